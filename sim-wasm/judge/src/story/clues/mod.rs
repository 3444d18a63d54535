//! Finds the step to mark without a reference solution. A clue states only facts of the run.
//!
//! Architecture Invariant: alone, each clue marks the guilty function at least four times in five. `./dev bench stories`
//! measures that. A wrong mark costs a learner more than a missing one.

use super::failure::StoryFailure;
use super::steps::SteppedRun;
use super::value::ValueLife;
use crate::uncaught::is_programming_error;
use trace::EventKind;

type ClueFinder = fn(&ClueFacts<'_>) -> Option<StoryCause>;

/// The first clue that applies decides.
const CLUES: &[(&str, ClueFinder)] = &[("exception", exception)];

pub struct ClueFacts<'a> {
    pub run: &'a SteppedRun,
    pub failure: &'a StoryFailure,
    pub life: Option<ValueLife<'a>>,
}

pub struct StoryCause {
    pub step: usize,
    pub text: String,
    /// The lines at fault probably have one of these names.
    pub names: Vec<String>,
    /// The line that raised an exception.
    pub line: Option<u32>,
}

/// The step that one clue would mark.
#[derive(Debug, Clone)]
pub struct ClueMark {
    pub clue: &'static str,
    /// The lines that ran in it.
    pub lines: Vec<u32>,
}

impl StoryCause {
    pub const fn at(step: usize, text: String) -> Self {
        Self { step, text, names: Vec::new(), line: None }
    }

    /// Code reaches `raft.log.entries` by many ways, so only the last name counts.
    pub fn about<'a>(self, variables: impl IntoIterator<Item = &'a str>) -> Self {
        let names = variables.into_iter().filter_map(|path| path.rsplit('.').next()?.split('[').next());
        Self { names: names.map(str::to_owned).collect(), ..self }
    }
}

impl ClueFacts<'_> {
    pub fn first_cause(&self) -> Option<StoryCause> {
        CLUES.iter().find_map(|(_, find)| find(self))
    }

    pub fn all_marks(&self) -> Vec<ClueMark> {
        let mut marks = Vec::new();
        for (clue, find) in CLUES {
            if let Some(cause) = find(self) {
                marks.push(ClueMark { clue, lines: self.run.steps[cause.step].lines.clone() });
            }
        }
        marks
    }
}

fn exception(ClueFacts { run, .. }: &ClueFacts<'_>) -> Option<StoryCause> {
    for (index, step) in run.steps.iter().enumerate() {
        for output in &step.outputs {
            if let EventKind::ProgramError { message, line, .. } = &run.event(*output).kind
                && is_programming_error(message, &run.report.trace)
            {
                let cause = StoryCause::at(index, "This step ends with an exception.".to_owned());
                return Some(StoryCause { line: *line, ..cause });
            }
        }
    }
    None
}
