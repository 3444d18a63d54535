//! Remembers the step of a road that the learner opened last. Only Continue depends on it.

use super::{LAST_TASK_KEY, local, moves, write_setting};
use serde::{Deserialize, Serialize};

/// The value is the slug of the path, a slash, and the ID of the step.
const KEY: &str = "road-step";
/// Up to format 8, this had `true` for the short path, `false` for none, or the slug of another path.
const EARLIER_KEY: &str = "follows-path";

/// The field names are part of the format of backups.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct RoadMark {
    /// The slug of the path.
    pub path: String,
    pub step: String,
}

impl RoadMark {
    pub fn load() -> Option<Self> {
        let text = local::read_text(KEY).or_else(earlier_text)?;
        let (path, step) = text.split_once('/')?;
        Some(Self { path: path.to_owned(), step: moves::new_id(step).unwrap_or_else(|| step.to_owned()) })
    }

    pub fn save(&self) {
        write_setting(KEY, &format!("{}/{}", self.path, self.step));
    }
}

fn earlier_text() -> Option<String> {
    let value = local::read_text(EARLIER_KEY).filter(|value| value != "false")?;
    let path = if value == "true" { "" } else { &value };
    Some(format!("{path}/{}", local::read_text(LAST_TASK_KEY).unwrap_or_default()))
}
