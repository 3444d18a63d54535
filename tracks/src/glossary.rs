//! The terms of a course, and the search for them in a lesson.

use serde::{Deserialize, Serialize};
use std::ops::Range;

pub const GLOSSARY_NAME: &str = "glossary.pack";
/// This pack has the glossary [without its definitions](Glossary::without_texts), which is all that a lesson needs at first.
pub const TERMS_NAME: &str = "terms.pack";

#[derive(Debug, Clone, PartialEq, Eq, Default, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Glossary {
    pub terms: Vec<GlossaryTerm>,
}

#[derive(Debug, Clone, PartialEq, Eq, Default, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct GlossaryTerm {
    pub name: String,
    /// Other forms of the name. A plural in "s" needs no entry.
    #[serde(default)]
    pub also: Vec<String>,
    pub text: String,
    /// The address of the task or demo that teaches the term, such as `03-gossip/flood` or `demo/gossip`.
    pub see: String,
    /// If there are any, the name has this meaning only in these tracks and tasks.
    #[serde(default)]
    pub only_in: Vec<String>,
    /// The name is also an everyday word, such as "run", so no lesson marks it.
    #[serde(default)]
    pub unmarked: bool,
}

impl Glossary {
    #[must_use]
    pub fn without_texts(&self) -> Self {
        Self { terms: self.terms.iter().map(GlossaryTerm::without_text).collect() }
    }
}

impl GlossaryTerm {
    #[must_use]
    pub fn without_text(&self) -> Self {
        Self { text: String::new(), ..self.clone() }
    }
}

/// The forms of the terms that one lesson can use, sorted by their first letter and then by priority.
#[derive(Debug, Default)]
pub struct TermFinder<'a>(Vec<(&'a str, &'a GlossaryTerm)>);

fn initial(text: &str) -> Option<u8> {
    text.bytes().next().map(|byte| byte.to_ascii_lowercase())
}

fn is_in_word(letter: char) -> bool {
    letter.is_alphanumeric() || letter == '-' || letter == '_'
}

pub struct FoundTerm<'a> {
    /// The term's bytes in the text.
    pub place: Range<usize>,
    pub term: &'a GlossaryTerm,
}

impl<'a> TermFinder<'a> {
    /// `task` is the ID of the lesson's task. The longest form wins, and then the meaning with the narrowest scope.
    #[must_use]
    pub fn new(glossary: &'a Glossary, task: &str) -> Self {
        let scope = |term: &GlossaryTerm| {
            let scopes =
                term.only_in.iter().filter(|scope| *scope == task || task.split('/').next() == Some(scope));
            scopes.map(String::len).max().or(term.only_in.is_empty().then_some(0))
        };
        let terms = glossary.terms.iter().filter(|term| !term.unmarked && scope(term).is_some());
        let mut forms: Vec<_> = terms
            .flat_map(|term| term.also.iter().chain([&term.name]).map(move |form| (form.as_str(), term)))
            .collect();
        forms
            .sort_by_cached_key(|(form, term)| (initial(form), std::cmp::Reverse((form.len(), scope(term)))));
        Self(forms)
    }

    /// Returns the first term of a text.
    #[must_use]
    pub fn find(&self, text: &str) -> Option<FoundTerm<'a>> {
        let mut starts =
            text.char_indices().map(|(at, _)| at).filter(|at| !text[..*at].ends_with(is_in_word));
        starts.find_map(|at| {
            let letter = initial(&text[at..]);
            let forms = &self.0[self.0.partition_point(|(form, _)| initial(form) < letter)..];
            let mut forms = forms.iter().take_while(|(form, _)| initial(form) == letter);
            forms.find_map(|(form, term)| {
                Some(FoundTerm { place: at..at + matched_length(&text[at..], form)?, term })
            })
        })
    }
}

/// A capital letter of the form must be one in the text, so that "CAP" isn't found in "a cap".
fn matched_length(text: &str, form: &str) -> Option<usize> {
    let (start, rest) = text.split_at_checked(form.len())?;
    let is_same = start
        .bytes()
        .zip(form.bytes())
        .all(|(found, wanted)| found == wanted || found.to_ascii_lowercase() == wanted);
    let rest = rest.strip_prefix('s').unwrap_or(rest);
    (is_same && !rest.starts_with(is_in_word)).then_some(text.len() - rest.len())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_term_is_found_as_whole_words_with_the_meaning_of_its_track() {
        let term = |(name, text, scope): (&str, &str, Option<&str>)| GlossaryTerm {
            name: name.to_owned(),
            text: text.to_owned(),
            only_in: scope.map(str::to_owned).into_iter().collect(),
            ..GlossaryTerm::default()
        };
        let terms = [
            ("partition", "fault", None),
            ("partition", "log", Some("13-queues")),
            ("partition key", "key", None),
            ("CAP", "theorem", None),
        ];
        let glossary = Glossary { terms: terms.map(term).into() };
        for (task, text, expected) in [
            ("01-a/b", "Ä: Partitions heal.", Some(("Partitions", "fault"))),
            ("13-queues/b", "a partition's leader", Some(("partition", "log"))),
            ("13-queues/b", "the partition key", Some(("partition key", "key"))),
            ("01-a/b", "repartition, partitioned, a cap, Ca€", None),
        ] {
            let found = TermFinder::new(&glossary, task).find(text);
            assert_eq!(found.map(|found| (&text[found.place], found.term.text.as_str())), expected);
        }
    }
}
