//! Finds the step to mark without a reference solution. A clue states only facts of the run.
//!
//! A wrong mark costs a learner more than a missing one, so a clue must be right nine times in ten.
//! `./dev bench stories` measures that.

mod disk;
mod responses;
mod values;

use super::failure::StoryFailure;
use super::steps::SteppedRun;
use super::value::ValueLife;
use crate::verdict::uncaught::first_programming_error;

type ClueFinder = fn(&ClueFacts<'_>) -> Option<StoryCause>;

/// The first clue that applies decides.
const CLUES: &[(&str, ClueFinder)] = &[
    ("exception", exception),
    ("early rename", disk::early_rename),
    ("kept torn write", disk::kept_torn_write),
    ("overtaken message", values::overtaken_message),
    ("missing sync", disk::missing_sync),
    ("response before sync", disk::response_before_sync),
    ("refusal after wait", responses::refusal_after_wait),
    ("stale response", responses::stale_response),
    ("second copy", values::second_copy),
    ("last attempt", values::last_attempt),
];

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
    /// The lines that the story would list.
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
    pub fn all_causes(&self) -> impl Iterator<Item = (&'static str, StoryCause)> {
        CLUES.iter().filter_map(|(clue, find)| Some((*clue, find(self)?)))
    }

    fn end(&self) -> usize {
        self.failure.end(self.run)
    }

    fn has_before(&self, end: usize, selects: fn(&SteppedRun, usize) -> bool) -> bool {
        (0..end).any(|step| selects(self.run, step))
    }
}

/// After a fault, an exception is often only a symptom of a state that went wrong earlier. That doesn't apply to the
/// code that loads the state, or to a line that has never worked.
pub fn exception(facts: &ClueFacts<'_>) -> Option<StoryCause> {
    let run = facts.run;
    let error = first_programming_error(&run.report.diagnostics, &run.report.trace)?;
    let step = run.step_at(error.event?)?;
    let line = error.line();
    let has_worked =
        line.is_none_or(|line| run.steps[..step].iter().any(|earlier| earlier.lines.contains(&line)));
    let is_symptom = has_worked && !run.is_restart(step) && facts.has_before(step, SteppedRun::is_fault);
    let cause = StoryCause::at(step, "This step ends with an exception.".to_owned());
    (!is_symptom).then_some(StoryCause { line, ..cause })
}
