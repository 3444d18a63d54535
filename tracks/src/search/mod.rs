//! Finds tasks by a few keywords or by a pasted message.
//!
//! Keywords must all be found. A message also has names and numbers that no text of the course contains, so
//! it is matched by its phrases, and a phrase counts less if many tasks have it.
//!
//! The index also has the string literals of the scenarios, and the digests of the messages that known mistakes get.

#[cfg(not(target_arch = "wasm32"))]
mod build;
#[cfg(test)]
mod tests;

use crate::signature::template_digest;
use serde::{Deserialize, Serialize};

pub const SEARCH_INDEX_NAME: &str = "search.pack";

const PHRASE_WORDS: usize = 3;
/// The rest of a longer query is ignored, so that a pasted log can't block the page.
const QUERY_WORDS_MAX: usize = 100;
/// The tasks that have a phrase share this score.
const PHRASE_SCORE: usize = 10_000;
/// A message that a known mistake gets counts like this many phrases.
const TEMPLATE_PHRASES: usize = 3;

/// Tasks are identified by their position in the whole course.
#[derive(Debug, PartialEq, Eq, Default, Serialize, Deserialize)]
pub struct SearchIndex {
    /// Each text is stored once, with the tasks that have it. The most relevant kinds come first.
    texts: Vec<(SearchField, String, Vec<usize>)>,
    /// The template digests of the messages that known mistakes get. They cover the ready-made checks, whose
    /// texts are in no task.
    templates: Vec<(String, Vec<usize>)>,
    task_count: usize,
}

/// The kinds of text, the most relevant first.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub enum SearchField {
    Title,
    Concept,
    /// The titles of track and task with all concepts, for keywords that are spread over them.
    Topic,
    Function,
    Check,
    Mistake,
    Scenario,
}

#[derive(Debug, Clone, PartialEq, Eq)]
pub struct SearchHit {
    pub task: usize,
    pub field: SearchField,
    /// The text that matches best.
    pub text: String,
}

fn words(text: &str) -> impl Iterator<Item = &str> {
    let is_separator = |letter: char| !letter.is_ascii_alphanumeric() && letter != '_';
    text.split(is_separator).filter(|word| !word.is_empty())
}

/// Returns whether every word of the query begins a word of the text. Case and a plural's "s" don't matter.
#[must_use]
pub fn has_keywords(text: &str, query: &str) -> bool {
    let is_found = |keyword: &str| {
        let stem = keyword.strip_suffix(['s', 'S']).filter(|stem| stem.len() > 2).unwrap_or(keyword);
        let begins =
            |word: &str| word.get(..keyword.len()).is_some_and(|start| start.eq_ignore_ascii_case(keyword));
        words(text).any(|word| begins(word) || word.eq_ignore_ascii_case(stem))
    };
    words(query).next().is_some() && words(query).all(is_found)
}

/// The name of a function or an exception is a phrase by itself, because Python's errors have little else.
fn phrases<'a>(words: &'a [&'a str]) -> impl Iterator<Item = &'a [&'a str]> {
    let is_name = |word: &str| word.contains('_') || (word.ends_with("error") && word != "error");
    words.windows(PHRASE_WORDS).chain(words.windows(1).filter(move |word| is_name(word[0])))
}

/// What one task has in common with a message.
#[derive(Clone, Default)]
struct MessageMatch<'a> {
    score: usize,
    /// The text with the most phrases, after their number.
    best: Option<(usize, SearchField, &'a str)>,
}

impl SearchIndex {
    /// Returns the matching tasks, the best first.
    #[must_use]
    pub fn search(&self, query: &str) -> Vec<SearchHit> {
        let mut hits: Vec<SearchHit> = Vec::new();
        let mut is_hit = vec![false; self.task_count];
        for (field, text, tasks) in self.texts.iter().filter(|(_, text, _)| has_keywords(text, query)) {
            let new_tasks = tasks.iter().filter(|task| !std::mem::replace(&mut is_hit[**task], true));
            hits.extend(new_tasks.map(|&task| SearchHit { task, field: *field, text: text.clone() }));
        }
        if hits.is_empty() { self.search_message(query.trim()) } else { hits }
    }

    fn search_message(&self, message: &str) -> Vec<SearchHit> {
        let (mut matches, digest) = (self.match_phrases(message), template_digest(message));
        for (_, tasks) in self.templates.iter().filter(|(template, _)| *template == digest) {
            for &task in tasks {
                matches[task].score += TEMPLATE_PHRASES * PHRASE_SCORE / tasks.len();
                matches[task].best = Some((0, SearchField::Scenario, message));
            }
        }
        // A task far behind the best one shares only a common turn of phrase.
        let score_min = matches.iter().map(|found| found.score).max().unwrap_or_default() / 4;
        let mut hits: Vec<SearchHit> = Vec::new();
        for (task, found) in matches.iter().enumerate().filter(|(_, found)| found.score > score_min) {
            if let Some((_, field, text)) = found.best {
                let rank = hits.partition_point(|hit| matches[hit.task].score >= found.score);
                hits.insert(rank, SearchHit { task, field, text: text.to_owned() });
            }
        }
        hits
    }

    fn match_phrases(&self, message: &str) -> Vec<MessageMatch<'_>> {
        let message = message.to_ascii_lowercase();
        let message: Vec<&str> = words(&message).take(QUERY_WORDS_MAX).collect();
        let wanted: Vec<_> = phrases(&message).collect();
        let mut tasks_by_phrase = vec![Vec::new(); wanted.len()];
        let mut matches = vec![MessageMatch::default(); self.task_count];
        for (field, text, tasks) in &self.texts {
            let lower_case = text.to_ascii_lowercase();
            let words: Vec<&str> = words(&lower_case).collect();
            let shared =
                phrases(&words).filter_map(|phrase| wanted.iter().position(|other| *other == phrase));
            for (count, phrase) in (1..).zip(shared) {
                for &task in tasks {
                    if !tasks_by_phrase[phrase].contains(&task) {
                        tasks_by_phrase[phrase].push(task);
                    }
                    matches[task].best = matches[task].best.max(Some((count, *field, text)));
                }
            }
        }
        for tasks in tasks_by_phrase {
            tasks.iter().for_each(|&task| matches[task].score += PHRASE_SCORE / tasks.len());
        }
        matches
    }
}
