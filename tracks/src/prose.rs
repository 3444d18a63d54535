//! Readability advice for a task's texts: long lessons, long sentences, unmentioned concepts and repeated
//! check descriptions. `netsplit verify` prints the advice below a task's problems.
//!
//! Architecture Invariant: advice never fails a task, because some long sentences are fine.

use crate::course::Task;
use crate::markdown::{BlockKind, MarkdownStructure, VisibleText, line_ranges};
use std::fmt;
use std::ops::Range;

/// The longest sentence that reads easily, in words.
pub const SENTENCE_WORDS_ADVISED: usize = 30;

/// The busiest run that a learner can still follow in a part, in messages.
pub const WATCHED_MESSAGES_ADVISED: usize = 120;

/// A check's description counts as repeated when the lesson has this many of its words in a row, or all of them.
const REPEATED_WORDS: usize = 8;

/// A shorter description can appear in a lesson by coincidence, so it never counts as repeated.
const REPEATED_WORDS_MIN: usize = 4;

/// The advice quotes this many words of a long sentence.
const QUOTED_WORDS: usize = 6;

/// This fills the place of code that is longer than its word.
const CODE_FILLER: char = '`';

/// Something that an author may want to rewrite.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum Advice {
    LongLesson {
        /// Words in fold-outs aren't counted.
        words: usize,
        words_max: usize,
    },
    LongSentence {
        /// The file and the line, or the hint, check or mistake.
        location: String,
        words: usize,
        first_words: String,
    },
    /// The lesson never mentions a concept of `task.toml`.
    ConceptNotMentioned(String),
    /// The lesson repeats the description of a check, which the page already shows.
    CheckRepeated(String),
    /// The starter passes the first scenario, and `task.toml` names no other. So the first Run opens this one.
    OpensLater(String),
    /// The first Run opens at this exception, and the lesson announces none.
    OpensAtException(String),
    /// The trap of the part with this number plays in a run that is too busy to watch.
    BusyPart { number: usize, messages: usize },
    /// The reference model of this hunt expects a variable that the solution lacks.
    IdleModel { hunt: String, reason: String },
}

impl fmt::Display for Advice {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::LongLesson { words, words_max } => write!(
                f,
                "lesson.md has {words} words, and {words_max} are enough. Split the task, or move details \
                 into a fold-out (<details>)."
            ),
            Self::LongSentence { location, words, first_words } => {
                write!(
                    f,
                    "{location}: the sentence that begins with \"{first_words}\" has {words} words. Split it."
                )
            }
            Self::ConceptNotMentioned(concept) => write!(
                f,
                "lesson.md never mentions \"{concept}\", which task.toml lists under `concepts`. Explain it there, or \
                 remove it from the list."
            ),
            Self::OpensLater(scenario) => write!(
                f,
                "The starter passes the first scenario, so the first Run opens a later one. Name the one that lesson.md \
                 describes in task.toml, as in `opens = \"{scenario}\"`."
            ),
            Self::OpensAtException(message) => write!(
                f,
                "The first Run opens at an exception ({message}). Catch it in starter.py, or mention the exception \
                 after \"Press **Run**\"."
            ),
            Self::BusyPart { number, messages } => write!(
                f,
                "The trap of part {number} plays in a run of {messages} messages, and {WATCHED_MESSAGES_ADVISED} are enough to \
                 watch. Begin its goal with a smaller scenario."
            ),
            Self::IdleModel { hunt, reason } => write!(
                f,
                "The hunt {hunt} tests nothing in the solution. {reason} Compare the names in `variables()` with the given code."
            ),
            Self::CheckRepeated(check) => write!(
                f,
                "lesson.md repeats the description of the check {check}. Remove it there: the page shows the checks \
                 beside the lesson."
            ),
        }
    }
}

#[must_use]
pub fn advice(task: &Task) -> Vec<Advice> {
    if task.project.is_some() {
        return project_advice(task);
    }
    let mut all_advice = Vec::new();
    let words = words_outside_of_folds(&task.lesson);
    let words_max = crate::lint::lesson_words_max(task);
    if words > words_max && !task.has_parts() {
        all_advice.push(Advice::LongLesson { words, words_max });
    }
    all_advice.extend(long_sentences(&task.lesson, |line| format!("lesson.md:{line}")));
    for (number, hint) in (1..).zip(&task.hints) {
        all_advice.extend(long_sentences(hint, |_| format!("task.toml, hint {number}")));
    }
    for (check, description) in &task.checks {
        all_advice.extend(long_sentences(description, |_| format!("task.toml, check {check}")));
    }
    for mistake in &task.mistakes {
        all_advice
            .extend(long_sentences(&mistake.explanation, |_| format!("mistakes/{}.py:2", mistake.slug)));
    }
    let lesson = normalized_words(&task.lesson);
    let concepts = task
        .concepts
        .iter()
        .filter(|concept| task.case.is_none() && !contains(&lesson, &normalized_words(concept)));
    all_advice.extend(concepts.cloned().map(Advice::ConceptNotMentioned));
    // The rules of parts are the contract, so they may say what a check says.
    let checks =
        task.checks.iter().filter(|(_, description)| !task.has_parts() && repeats(&lesson, description));
    all_advice.extend(checks.map(|(check, _)| Advice::CheckRepeated(check.clone())));
    all_advice
}

/// A brief names no algorithm, so it needn't mention the concepts.
fn project_advice(task: &Task) -> Vec<Advice> {
    let mut all_advice = long_sentences(&task.lesson, |line| format!("brief.md:{line}"));
    for (number, stage) in (1..).zip(task.stages()) {
        all_advice.extend(long_sentences(&stage.brief, |_| format!("brief.md, stage {number}")));
        let in_hint = |hint: &String| long_sentences(hint, |_| format!("project.toml, stage {number}"));
        all_advice.extend(stage.hints.iter().flat_map(in_hint));
    }
    all_advice
}

pub(crate) fn words_outside_of_folds(lesson: &str) -> usize {
    let mut parts = lesson.split("<details");
    let outside =
        parts.next().into_iter().chain(parts.filter_map(|part| Some(part.split_once("</details>")?.1)));
    outside.flat_map(str::split_whitespace).count()
}

// ---- sentences ---------------------------------------------------------------------------------

fn long_sentences(text: &str, location: impl Fn(u32) -> String) -> Vec<Advice> {
    let is_long = |sentence: &ProseSentence| sentence.words.len() > SENTENCE_WORDS_ADVISED;
    let advice = |sentence: ProseSentence| Advice::LongSentence {
        location: location(sentence.line),
        words: sentence.words.len(),
        first_words: sentence.words[..QUOTED_WORDS].join(" "),
    };
    sentences(text).into_iter().filter(is_long).map(advice).collect()
}

#[derive(Debug, Default)]
struct ProseSentence {
    /// The 1-based line on which the sentence begins.
    line: u32,
    words: Vec<String>,
}

/// Splits Markdown into sentences, skipping headings, tables, comments and code blocks.
fn sentences(markdown: &str) -> Vec<ProseSentence> {
    let visible = VisibleText::of(markdown);
    let structure = MarkdownStructure::of(&visible.text);
    let text = with_code_as_words(&visible.text, &structure.code_spans);
    let mut sentences = Vec::new();
    for block in
        structure.blocks.iter().filter(|block| matches!(block.kind, BlockKind::Paragraph | BlockKind::Html))
    {
        let paragraph = &text[block.range.clone()];
        let mut sentence = ProseSentence::default();
        for line in line_ranges(paragraph) {
            let words = without_tags(&paragraph[line.clone()]);
            for word in words.split_whitespace().filter(|word| word.contains(char::is_alphanumeric)) {
                if sentence.words.is_empty() {
                    sentence.line = visible.line_at(block.range.start + line.start);
                }
                sentence.words.push(word.replace(CODE_FILLER, ""));
                if word.trim_end_matches(['*', '_', '"', '\'', ')', ']']).ends_with(['.', '?', '!']) {
                    sentences.push(std::mem::take(&mut sentence));
                }
            }
        }
        sentences.push(sentence);
    }
    sentences
}

/// Makes one word of each piece of code. All offsets stay.
fn with_code_as_words(text: &str, code_spans: &[Range<usize>]) -> String {
    let mut text = text.to_owned();
    for span in code_spans {
        let word: String = "code".chars().chain(std::iter::repeat(CODE_FILLER)).take(span.len()).collect();
        text.replace_range(span.clone(), &word);
    }
    text
}

/// Removes HTML tags. A `<` that opens no tag stays.
fn without_tags(line: &str) -> String {
    let mut parts = line.split('<');
    let mut text = parts.next().unwrap_or_default().to_owned();
    for part in parts {
        match part
            .split_once('>')
            .filter(|_| part.starts_with(|first: char| first == '/' || first.is_alphabetic()))
        {
            Some((_, rest)) => text.push_str(rest),
            None => text.extend(["<", part]),
        }
    }
    text
}

// ---- repetitions -------------------------------------------------------------------------------

/// Splits a text into lower-case words without markup, hyphens or a plural `s`.
fn normalized_words(text: &str) -> Vec<String> {
    let words = text.split(|character: char| !character.is_alphanumeric()).filter(|word| !word.is_empty());
    let singular = |word: String| {
        word.strip_suffix('s').filter(|stem| stem.len() > 2).map_or(word.clone(), str::to_owned)
    };
    words.map(|word| singular(word.to_lowercase())).collect()
}

fn contains(text: &[String], words: &[String]) -> bool {
    words.is_empty() || text.windows(words.len()).any(|window| window == words)
}

fn repeats(lesson: &[String], description: &str) -> bool {
    let words = normalized_words(description);
    words.len() >= REPEATED_WORDS_MIN
        && words.windows(words.len().min(REPEATED_WORDS)).any(|part| contains(lesson, part))
}

#[cfg(test)]
mod tests {
    use super::*;

    fn lesson_advice(lesson: &str) -> Vec<Advice> {
        advice(&Task { lesson: lesson.to_owned(), ..Task::default() })
    }

    fn sentence(words: usize) -> String {
        format!("One {}end.", "more ".repeat(words - 2))
    }

    fn long_sentence(location: &str, words: usize) -> Advice {
        Advice::LongSentence {
            location: location.to_owned(),
            words,
            first_words: "One more more more more more".to_owned(),
        }
    }

    #[test]
    fn a_long_lesson_is_reported_with_its_length() {
        let lesson = "One two. ".repeat(300);
        assert_eq!(lesson_advice(&lesson), []);
        let advice = Advice::LongLesson { words: 601, words_max: 600 };
        assert_eq!(lesson_advice(&format!("{lesson} Three.")), [advice]);
    }

    #[test]
    fn a_lesson_of_level_three_may_have_900_words() {
        let mut task = Task { lesson: "One two. ".repeat(450), ..Task::default() };
        task.card.level = 3;
        assert_eq!(advice(&task), []);
        task.lesson.push_str("Three.");
        assert_eq!(advice(&task), [Advice::LongLesson { words: 901, words_max: 900 }]);
    }

    #[test]
    fn a_fold_out_does_not_count_as_part_of_the_lesson() {
        let lesson = "One two. ".repeat(300);
        let folded = format!("{lesson}<details><summary>Why?</summary>\n\n{lesson}\n</details>");
        assert_eq!(lesson_advice(&folded), []);
    }

    #[test]
    fn a_long_sentence_is_reported_with_its_line() {
        let short = sentence(30);
        let too_long = sentence(31);
        assert_eq!(lesson_advice(&format!("# Title\n\n{short} {short}\n")), []);
        assert_eq!(
            lesson_advice(&format!("# Title\n\n{short}\n{too_long}\n")),
            [long_sentence("lesson.md:4", 31)]
        );
    }

    #[test]
    fn a_sentence_spans_lines_but_not_paragraphs_or_list_items() {
        let half = sentence(20).replace('.', "");
        assert_eq!(lesson_advice(&format!("{half}\n{half}\n")), [long_sentence("lesson.md:1", 40)]);
        for separator in ["\n\n", "\n- ", "\n1. ", "\n~~~\nx\n~~~\n", "\n\n| a | b |\n| - | - |\n"] {
            assert_eq!(lesson_advice(&format!("{half}{separator}{half}\n")), [], "{separator:?}");
        }
    }

    #[test]
    fn code_counts_as_one_word() {
        let code = "`send(a, b, c, d, e, f)`";
        assert_eq!(lesson_advice(&format!("{} {code} {code}", sentence(28).replace('.', ""))), []);
        let over_two_lines = "`{\"type\": 1,\n\"a\": 2}`";
        assert_eq!(lesson_advice(&format!("{} {over_two_lines}", sentence(28).replace('.', ""))), []);
    }

    #[test]
    fn hints_checks_and_mistakes_are_checked_too() {
        let mistake = crate::Mistake {
            stage: None,
            find: None,
            slug: "late".to_owned(),
            failing_check: "c".to_owned(),
            explanation: sentence(33),
            program: String::new(),
            signatures: Vec::new(),
        };
        let task = Task {
            hints: vec!["Short.".to_owned(), sentence(31)],
            checks: vec![("c".to_owned(), sentence(32))],
            mistakes: vec![mistake],
            ..Task::default()
        };
        let locations = [("task.toml, hint 2", 31), ("task.toml, check c", 32), ("mistakes/late.py:2", 33)];
        assert_eq!(advice(&task), locations.map(|(location, words)| long_sentence(location, words)));
    }

    #[test]
    fn a_concept_is_mentioned_in_any_case_number_and_hyphenation() {
        let concepts = ["write-ahead logs", "Quorum", "jitter"].map(str::to_owned).to_vec();
        let lesson = "# A **write-ahead\nlog**\n\nMost quorums overlap.".to_owned();
        let task = Task { lesson, concepts, ..Task::default() };
        assert_eq!(advice(&task), [Advice::ConceptNotMentioned("jitter".to_owned())]);
    }

    #[test]
    fn a_check_that_the_lesson_repeats_is_reported() {
        let check = |name: &str, description: &str| (name.to_owned(), description.to_owned());
        let lesson =
            "Each value comes back equal. Every node answers within a second of any request, always.";
        let checks = vec![
            check("echoed", "Each value comes back equal."),
            check("in-time", "Each node answers within a second of any request while the network is whole."),
            check("quiet", "Each value comes back once."),
            check("short", "Each value."),
        ];
        let task = Task { lesson: lesson.to_owned(), checks, ..Task::default() };
        let repeated = ["echoed", "in-time"].map(|name| Advice::CheckRepeated(name.to_owned()));
        assert_eq!(advice(&task), repeated);
    }
}
