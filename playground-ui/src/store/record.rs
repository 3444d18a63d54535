//! The records that are kept, apart from where they are kept.

use serde::{Deserialize, Serialize};

/// A learner's program for a task.
///
/// Format 1 also kept which parts of the text could be edited (`ranges`, `unlocked`). Now all of it can, so these fields
/// are read and forgotten.
#[derive(Debug, Clone, PartialEq, Eq, Default, Serialize, Deserialize)]
pub struct Draft {
    /// The whole text.
    pub text: String,
}

/// What has been reached in a task.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Default, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct TaskProgress {
    /// The most seeds that one program has passed in every scenario; 0: not solved yet.
    pub seeds: u32,
    /// Whether anything was ever run.
    #[serde(default)]
    pub tried: bool,
}

impl TaskProgress {
    /// Whether the task is solved.
    pub const fn is_solved(self) -> bool {
        self.seeds > 0
    }

    /// With the result of one more run.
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
        assert!(serde_json::from_str::<Draft>(r#"{"program": "x"}"#).is_err(), "another shape is refused");
    }

    #[test]
    fn progress_never_decreases() {
        let solved = TaskProgress::default().with_run(0).with_run(3).with_run(0);
        assert!(solved.is_solved());
        assert_eq!(solved.seeds, 3);
    }
}
