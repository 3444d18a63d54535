//! Loads the learner's solutions of earlier tasks, and remembers whether they run in place of ours.
//!
//! They load as one more given file. If a run with them fails, `state::CulpritSearch` finds the task whose code is
//! the cause.

use super::{Draft, Passes, TaskProgress, local};
use std::rc::Rc;
use tracks::{EarlierSolution, EarlierTask, Task};

const KEY: &str = "uses-earlier-code";

/// Returns the solutions that a task runs with, according to the learner's choice or else to its own default.
pub fn used_earlier_solutions(task: &Task) -> Rc<[EarlierSolution]> {
    let uses = local::read_text(KEY).map_or(task.prefers_earlier_code, |text| text == "true");
    if uses { earlier_solutions(task) } else { Rc::default() }
}

pub fn set_uses_earlier_code(uses: bool) {
    local::write_text(KEY, &uses.to_string());
}

/// Returns the programs of those earlier tasks that the learner has solved.
pub fn earlier_solutions(task: &Task) -> Rc<[EarlierSolution]> {
    let is_solved =
        |earlier: &&EarlierTask| TaskProgress::load(&earlier.id).is_some_and(TaskProgress::is_solved);
    let load = |earlier: &EarlierTask| task.earlier_solution(earlier, solution_of(&earlier.id)?);
    task.earlier.iter().filter(is_solved).filter_map(load).collect()
}

/// Prefers the current program if it has passed, or if it isn't known which one has.
fn solution_of(task: &str) -> Option<String> {
    let passes = Passes::load(task);
    let current = Draft::load(task).map(|draft| draft.text);
    let passed = current.as_deref().and_then(|text| passes.of(text)).or_else(|| passes.in_python().next());
    passed.map(|entry| entry.program.clone()).or(current)
}
