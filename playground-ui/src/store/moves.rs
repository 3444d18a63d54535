//! Lets the work on a task follow it when its track gets another number, and lists the programs that have no task.
//!
//! The work is copied and not moved, because another site on this origin may still have the task under its old ID.

use super::backup::TaskBackup;
use super::{Draft, DraftVersions, LAST_TASK_KEY, entries, local};
use links::Assignment;
use std::cell::RefCell;
use std::rc::Rc;
use trace::Digest;
use tracks::Course;

thread_local! {
    /// This is empty until the course has loaded.
    static TASK_IDS: RefCell<Vec<String>> = RefCell::default();
}

/// This must come before a page reads the work on any task.
pub fn follow_course(course: &Course) {
    TASK_IDS.set(course.task_ids());
    copy_work();
    if let Some(id) = local::read_text(LAST_TASK_KEY).and_then(|id| new_id(&id)) {
        local::write_text(LAST_TASK_KEY, &id);
    }
}

/// Returns the present ID of a task whose track was renumbered.
pub fn new_id(task: &str) -> Option<String> {
    TASK_IDS.with_borrow(|known| tracks::renumbered(task, known).map(str::to_owned))
}

pub(super) fn present_ids(tasks: &[String]) -> Vec<String> {
    TASK_IDS.with_borrow(|known| tracks::follow_renumbering(tasks, known))
}

pub fn with_new_ids(assignment: &Assignment) -> Rc<Assignment> {
    Rc::new(Assignment { tasks: present_ids(&assignment.tasks), ..assignment.clone() })
}

/// Returns the IDs of the tasks for which the learner has a program, but which the course neither has nor has renumbered.
pub fn lost_tasks() -> Vec<String> {
    let is_unknown = |id: &String| TASK_IDS.with_borrow(|known| !known.is_empty() && !known.contains(id));
    let unknown = entries::tasks().into_iter().filter(|id| tracks::is_task_id(id) && is_unknown(id));
    unknown.filter(|id| new_id(id).is_none() && Draft::load(id).is_some()).collect()
}

/// Work is copied again only if it has changed, so that a version that the learner deletes doesn't come back.
pub(super) fn copy_work() {
    for old in entries::tasks() {
        let Some(new) = new_id(&old).filter(|_| !is_copied(&old)) else { continue };
        // A track can return to an earlier number, where its work is older than the copy.
        let is_return = is_copied(&new);
        TaskBackup::load(&old).add_to(&new);
        if is_return && let Some(draft) = Draft::load(&old) {
            DraftVersions::select(&new, &draft.text);
        }
        local::write_note::<String>(&copy_key(&new), None);
        if DraftVersions::is_saved(&new) {
            local::write_note(&copy_key(&old), Some(&digest_of_work(&old)));
        }
    }
}

/// This key holds the digest of the work at the time when it was copied.
fn copy_key(task: &str) -> String {
    format!("copied/{task}")
}

fn is_copied(task: &str) -> bool {
    local::read_note::<String>(&copy_key(task)).is_some_and(|digest| digest == digest_of_work(task))
}

fn digest_of_work(task: &str) -> String {
    Digest::of_text(&local::to_json(&TaskBackup::load(task))).to_string()
}
