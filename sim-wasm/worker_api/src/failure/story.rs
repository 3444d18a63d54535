//! A failing run in a few sentences, and its comparison with the run of another program.

use crate::program_files::marked_path;
use serde::{Deserialize, Serialize};
use trace::{EventId, Time};

#[derive(Debug, Clone, PartialEq, Eq, Default, Serialize, Deserialize)]
pub struct Story {
    pub steps: Vec<StoryStep>,
    /// The index of the marked step, in which the fault most likely is.
    pub suspect: Option<usize>,
    /// The lines of that step to read first, the likeliest one first.
    pub suspect_lines: Vec<u32>,
    /// Why that step is marked, or that the cause isn't known.
    pub cause: String,
    /// The failure message. It is `None` if the program passes in this run.
    pub reason: Option<String>,
}

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct StoryStep {
    pub event: EventId,
    pub at: Time,
    pub text: String,
    /// One short sentence, without the fields of messages and the values of variables.
    pub summary: String,
    /// This step's effect on the value that the story follows.
    pub note: Option<String>,
    /// The lines of the learner's program that ran, counted from 1.
    pub lines: Vec<u32>,
    pub gap_before: StoryGap,
}

/// The steps that a story leaves out between two others.
#[derive(Debug, Clone, PartialEq, Eq, Default, Serialize, Deserialize)]
pub struct StoryGap {
    pub count: usize,
    /// A very long gap has only its first steps.
    pub steps: Vec<StoryStep>,
}

/// A longer function is shown only where it ran.
const WHOLE_FUNCTION_LINES_MAX: usize = 20;

#[derive(Clone, Copy, Debug)]
pub struct ExcerptLine<'a> {
    pub number: u32,
    pub text: &'a str,
    pub has_run: bool,
}

impl Story {
    #[must_use]
    pub fn marked_step(&self) -> Option<&StoryStep> {
        self.steps.get(self.suspect?)
    }

    #[must_use]
    pub fn first_lines<'a>(&self, source: &'a str) -> Vec<ExcerptLine<'a>> {
        let line = |number: &u32| {
            Some(ExcerptLine {
                number: *number,
                text: source.lines().nth(*number as usize - 1)?.trim(),
                has_run: true,
            })
        };
        self.suspect_lines.iter().filter_map(line).collect()
    }
}

impl StoryStep {
    /// Returns the functions that ran, because the fault can also be a line that didn't.
    #[must_use]
    pub fn excerpt<'a>(&self, source: &'a str) -> Vec<ExcerptLine<'a>> {
        let is_code = |text: &str| !text.trim().is_empty() && marked_path(text).is_none();
        let lines = (1..).zip(source.lines()).filter(|(_, text)| is_code(text));
        let lines: Vec<_> = lines
            .map(|(number, text)| ExcerptLine { number, text, has_run: self.lines.contains(&number) })
            .collect();
        let definitions = lines.chunk_by(|_, line| line.text.starts_with([' ', '\t', ')', '#']));
        let functions = definitions.flat_map(|lines| {
            let is_class = lines[0].text.starts_with("class ");
            let starts_method = |text: &str| {
                ["def ", "async def ", "@"].iter().any(|word| text.trim_start().starts_with(word))
            };
            lines.chunk_by(move |_, line| !(is_class && starts_method(line.text)))
        });
        let mut shown = Vec::new();
        for function in functions.filter(|function| function.iter().any(|line| line.has_run)) {
            let header = function[0].number;
            let is_short = function.len() <= WHOLE_FUNCTION_LINES_MAX;
            shown.extend(function.iter().filter(|line| is_short || line.has_run || line.number == header));
        }
        shown
    }
}

/// The runs of two programs with the same plan.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct RunComparison {
    /// The plan of the second run. It continues a list of moves until the cluster is quiet.
    pub plan: super::RunPlan,
    pub verdict: ReplayVerdict,
    /// The steps around the first difference.
    pub rows: Vec<AlignedSteps>,
    /// The number of equal steps before the first row.
    pub skipped: usize,
}

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub enum ReplayVerdict {
    StillFails {
        reason: String,
    },
    PassesNow,
    /// Another check fails, or the run ended before the check had a result.
    FailsElsewhere {
        check: Option<String>,
        reason: String,
    },
}

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct AlignedSteps {
    pub before: Option<StoryStep>,
    pub after: Option<StoryStep>,
    pub differs: bool,
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn an_excerpt_has_only_the_functions_that_ran() {
        let source = "def a():\n    pass\n\n\ndef b(x):\n    if x:\n        return 1\n";
        let step = StoryStep {
            event: EventId(0),
            at: Time::ZERO,
            text: String::new(),
            summary: String::new(),
            lines: vec![6],
            note: None,
            gap_before: StoryGap::default(),
        };
        let excerpt =
            Vec::from_iter(step.excerpt(source).iter().map(|line| (line.number, line.text, line.has_run)));
        assert_eq!(
            excerpt,
            [(5, "def b(x):", false), (6, "    if x:", true), (7, "        return 1", false)]
        );
    }
}
