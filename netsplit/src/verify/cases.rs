//! The rules for tasks that are made from another task's folder: a round of "Find the bug", and the first step of an incident.

use super::probe::{TaskContext, TaskProbe};
use tracks::Task;
use worker_api::FIRST_SEED;

/// Such a task has no mistakes of its own.
pub fn is_derived(task: &Task) -> bool {
    task.case.is_some() && task.mistakes.is_empty()
}

/// The round's task proves the scenarios. Only the two programs are new.
pub fn probes_of_round<'a>(context: &'a TaskContext<'a>) -> Vec<TaskProbe<'a>> {
    let first = context.scenarios.iter().take(1);
    first
        .map(|scenario| TaskProbe::Solution { scenario: &scenario.name, seed: FIRST_SEED })
        .chain([TaskProbe::Starter])
        .collect()
}
