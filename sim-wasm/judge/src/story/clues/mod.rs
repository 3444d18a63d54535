//! Finds the step to mark without a reference solution. A clue states only facts of the run.
//!
//! A wrong mark costs a learner more than a missing one, so `./dev bench stories` measures how often each clue is right.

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
    ("false refusal", responses::false_refusal),
    ("early rename", disk::early_rename),
    ("kept torn write", disk::kept_torn_write),
    ("overtaken message", values::overtaken_message),
    ("missing sync", disk::missing_sync),
    ("response before sync", disk::response_before_sync),
    ("wait for lost message", responses::wait_for_lost_message),
    ("refusal after wait", responses::refusal_after_wait),
    ("stale response", responses::stale_response),
    ("lone promise", responses::lone_promise),
    ("second copy", values::second_copy),
    ("forgetful restart", disk::forgetful_restart),
    ("single node", responses::single_node),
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

    fn end(&self) -> usize {
        self.failure.end(self.run)
    }

    fn has_before(&self, end: usize, selects: fn(&SteppedRun, usize) -> bool) -> bool {
        (0..end).any(|step| selects(self.run, step))
    }
}

/// After a fault, an exception is often only a symptom of a state that went wrong earlier. That doesn't apply to the
/// code that loads the state, or to a line that has never worked.
fn exception(facts: &ClueFacts<'_>) -> Option<StoryCause> {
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
