//! The recorded random choices of a run. With the same scenario, they can be replayed against another
//! program. Wherever that program behaves the same, it gets the same delays and faults.

use super::chooser::{Choice, Random, Replay};
use serde::{Deserialize, Serialize};

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct RecordedChoices {
    /// The seed for draws that are not in `choices`.
    pub seed: u64,
    pub choices: Vec<Choice>,
}

impl RecordedChoices {
    /// Returns a chooser that replays these choices.
    #[must_use]
    pub fn chooser(&self) -> Replay {
        Replay::new(&self.choices, Random { seed: self.seed })
    }
}
