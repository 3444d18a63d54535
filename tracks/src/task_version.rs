//! Tells whether a task has changed in a way that can change a program's verdict.
//!
//! The lesson, the hints, the starter, the solution and the task's address are no part of a version.

use crate::{Task, Track};
use serde::{Deserialize, Serialize};
use trace::Digest;
use worker_api::TaskSpec;

/// The start of a digest. It is short, because the home page loads one for each task.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub struct TaskVersion(pub u32);

impl Task {
    /// A stage doesn't change with the scenarios of later ones.
    fn version_at(&self, stage: usize) -> TaskVersion {
        let spec = TaskSpec { task: String::new(), solution: String::new(), ..self.at_stage(stage).spec() };
        let bytes = postcard::to_allocvec(&spec).expect("a spec has only types that postcard supports");
        let Digest([a, b, c, d, ..]) = Digest::of_bytes(&bytes);
        TaskVersion(u32::from_le_bytes([a, b, c, d]))
    }
}

impl Track {
    /// Fills in [`crate::TaskCard::versions`].
    pub fn note_versions(&mut self) {
        for task in &mut self.tasks {
            task.card.versions = (1..=task.card.last_stage()).map(|stage| task.version_at(stage)).collect();
        }
        self.card.tasks = self.tasks.iter().map(|task| task.card.clone()).collect();
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::{Project, Stage};
    use worker_api::GivenFile;

    fn changes_version(change: fn(&mut Task)) -> bool {
        let mut task = Task::default();
        change(&mut task);
        task.version_at(1) != Task::default().version_at(1)
    }

    #[test]
    fn only_the_parts_that_judge_a_program_make_a_version() {
        assert!(changes_version(|task| task.scenarios.push('x')));
        assert!(changes_version(|task| task.library.push(Default::default())));
        assert!(changes_version(|task| task.checks.push(Default::default())));
        assert!(changes_version(|task| task.given.push(GivenFile { name: "a.py".into(), text: "x".into() })));
        assert!(!changes_version(|task| task.id.push('x')));
        assert!(!changes_version(|task| task.lesson.push('x')));
        assert!(!changes_version(|task| task.starter.push('x')));
    }

    #[test]
    fn a_stage_keeps_its_version_when_a_later_one_changes() {
        let stages = [1, 2].map(|scenarios_end| Stage { scenarios_end, ..Stage::default() }).into();
        let project = Some(Project { stages, ..Project::default() });
        let before = Task { scenarios: "ab".to_owned(), project, ..Task::default() };
        let after = Task { scenarios: "ac".to_owned(), ..before.clone() };
        assert_eq!([1, 2].map(|stage| before.version_at(stage) == after.version_at(stage)), [true, false]);
    }
}
