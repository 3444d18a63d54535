//! Remembers the assignment that the learner opened last. Its tasks offer only the help that it allows.

use super::{local, moves};
use links::Assignment;
use std::cell::RefCell;
use std::rc::Rc;

const KEY: &str = "assignment";

thread_local! {
    /// This copy also holds if the storage is blocked.
    static CURRENT: RefCell<Option<Rc<Assignment>>> =
        RefCell::new(local::read_text(KEY).and_then(|link| Assignment::decode(&link).ok()).map(Rc::new));
}

pub fn current() -> Option<Rc<Assignment>> {
    CURRENT.with_borrow(|current| current.as_deref().map(moves::with_new_ids))
}

pub fn follow(assignment: Option<Rc<Assignment>>) {
    let link = assignment.as_ref().and_then(|assignment| assignment.encode().ok());
    local::write_text(KEY, &link.unwrap_or_default());
    CURRENT.set(assignment);
}

/// Returns the current assignment if it has this task, or a stage of this project.
pub fn with_task(task: &str) -> Option<Rc<Assignment>> {
    current().filter(|assignment| assignment.tasks.iter().any(|id| tracks::split_stage(id).task == task))
}

pub fn offers_hints(task: &str) -> bool {
    with_task(task).is_none_or(|assignment| assignment.offers_hints)
}

pub fn offers_solution(task: &str) -> bool {
    with_task(task).is_none_or(|assignment| assignment.offers_solutions)
}
