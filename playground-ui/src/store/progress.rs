//! How far a learner has come in a task, a stage or a game. The field names are part of the saved JSON format.

use super::entries;
use super::record::TaskRecord;
use serde::{Deserialize, Serialize};
use std::collections::BTreeSet;

#[derive(Debug, Clone, Copy, PartialEq, Eq, Default, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct TaskProgress {
    /// The highest number of seeds that one program has passed in every scenario, or 0 if the task is
    /// unsolved.
    pub seeds: u32,
    /// Whether the learner has ever run this task.
    #[serde(default)]
    pub tried: bool,
}

impl TaskRecord for TaskProgress {
    const KIND: &str = "progress";

    fn merge(self, newer: &Self) -> Self {
        Self { seeds: self.seeds.max(newer.seeds), tried: self.tried || newer.tried }
    }
}

impl TaskProgress {
    pub fn load(task: &str) -> Option<Self> {
        Some(Self::read(task)).filter(|progress| *progress != Self::default())
    }

    /// Adds to the stored progress, because another tab may have got further.
    pub fn save(self, task: &str) {
        self.add_to(task);
    }

    /// Returns the tasks and games whose tick would be lost with the page.
    pub fn unsaved_wins() -> BTreeSet<String> {
        let mut tasks = entries::unsaved_tasks(|kind| kind == Self::KIND);
        tasks.retain(|task| Self::read(task).is_solved());
        tasks
    }

    pub const fn is_solved(self) -> bool {
        self.seeds > 0
    }

    pub fn with_run(self, seeds_passed: u32) -> Self {
        Self { seeds: self.seeds.max(seeds_passed), tried: true }
    }
}

#[cfg(test)]
mod tests {
    use super::TaskProgress;

    #[test]
    fn progress_never_decreases() {
        let solved = TaskProgress::default().with_run(0).with_run(3).with_run(0);
        assert!(solved.is_solved());
        assert_eq!(solved.seeds, 3);
    }
}
