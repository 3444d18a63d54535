//! Stores what a Run has shown about its program. The editor may have another program by then.

use crate::hooks::announce_change;
use crate::state::{RunResults, RunStatus, ScenarioStatus, TaskState, stages_passed};
use crate::store::{PassedProgram, Passes, ProgramOutcome, TaskProgress, Verdicts};
use std::rc::Rc;
use trace::Diagnostic;
use tracks::Task;
use yew::prelude::*;

#[derive(Clone, PartialEq)]
struct FinishedProgram {
    program: Rc<str>,
    stage: usize,
    outcome: ProgramOutcome,
    /// This is false if an earlier find of a hunt fails again, even though all scenarios pass.
    is_green: bool,
}

impl FinishedProgram {
    fn of(task: &Task, state: &TaskState) -> Option<Self> {
        let runs = &state.runs;
        let RunStatus::Finished { passed: is_green, .. } = runs.status else { return None };
        let config = runs.config.as_ref().filter(|config| config.is_unassisted())?;
        let program = Rc::clone(&config.program);
        if is_green || runs.find().is_some() {
            let outcome = if config.is_as_graded() {
                ProgramOutcome::Passed
            } else {
                ProgramOutcome::PassedWithOptions
            };
            return Some(Self { program, stage: state.stage.unwrap_or(1), outcome, is_green });
        }
        // The fault can be in the solution of an earlier task.
        let stage = first_failed_stage(task, runs).filter(|_| config.earlier.is_empty())?;
        Some(Self { program, stage, outcome: ProgramOutcome::Failed, is_green })
    }

    fn save(&self, task: &Task) {
        if self.is_green {
            let program = self.program.to_string();
            Passes::record(
                &task.id,
                PassedProgram { program, passed: self.stage, ..PassedProgram::default() },
            );
        }
        // Before the first pass, a failure has nothing to correct.
        if self.is_green || stages_passed(&task.id, &task.card, TaskProgress::load) > 0 {
            Verdicts::record(task, self.stage, &self.program, self.outcome);
        }
    }
}

fn first_failed_stage(task: &Task, runs: &RunResults) -> Option<usize> {
    if runs.load_errors.iter().any(Diagnostic::blames_program) {
        return Some(1);
    }
    let failed = runs.scenarios.iter().filter(|result| result.status == ScenarioStatus::Failed);
    let names = failed.map(|result| &result.info.name).filter(|name| !runs.hunts.contains(name));
    names.map(|name| task.stage_of(name).unwrap_or(1)).min()
}

#[hook]
pub fn use_saved_verdict(task: &Task, state: &TaskState) {
    let finished = FinishedProgram::of(task, state);
    // Like the progress, this is saved while rendering, so that no reload can come between the two.
    use_memo(finished.clone(), |finished| finished.iter().for_each(|finished| finished.save(task)));
    use_effect_with(finished.is_some_and(|finished| finished.is_green), |is_green| {
        if *is_green {
            announce_change();
        }
    });
}
