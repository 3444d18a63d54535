//! The records in local storage. Their field names are part of the saved JSON format.

use super::local;
use serde::{Deserialize, Serialize};

/// A learner's program for a task.
///
/// Format 1 also stored the editable parts of the text (`ranges`, `unlocked`). These fields are accepted and
/// ignored.
#[derive(Debug, Clone, PartialEq, Eq, Default, Serialize, Deserialize)]
pub struct Draft {
    pub text: String,
}

impl Draft {
    pub(super) fn key(task: &str) -> String {
        format!("draft:{task}")
    }

    pub fn load(task: &str) -> Option<Self> {
        local::read(&Self::key(task))
    }
}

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

impl TaskProgress {
    fn key(task: &str) -> String {
        format!("progress:{task}")
    }

    pub fn load(task: &str) -> Option<Self> {
        let key = Self::key(task);
        local::read(&key).into_iter().chain(local::read_shadowed(&key)).reduce(Self::merge)
    }

    /// Adds to the stored progress, because another tab may have got further.
    pub fn save(self, task: &str) {
        if self != Self::default() {
            local::write(&Self::key(task), &self.merge(Self::load(task).unwrap_or_default()));
        }
    }

    fn merge(self, other: Self) -> Self {
        Self { seeds: self.seeds.max(other.seeds), tried: self.tried || other.tried }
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
    use super::{Draft, TaskProgress};

    #[test]
    fn drafts_of_format_1_still_load() {
        let stored = r#"{"text":"x = 1\n","ranges":[[0,5]],"unlocked":true}"#;
        assert_eq!(serde_json::from_str::<Draft>(stored).unwrap(), Draft { text: "x = 1\n".to_owned() });
        assert!(serde_json::from_str::<Draft>(r#"{"program": "x"}"#).is_err(), "text is required");
    }

    #[test]
    fn progress_never_decreases() {
        let solved = TaskProgress::default().with_run(0).with_run(3).with_run(0);
        assert!(solved.is_solved());
        assert_eq!(solved.seeds, 3);
    }
}
