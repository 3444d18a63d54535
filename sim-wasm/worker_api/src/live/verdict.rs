//! The verdict on a live session whose load the viewer has ended.

use super::Place;
use serde::{Deserialize, Serialize};
use trace::{CheckReport, Time};

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub enum LoadVerdict {
    Judged {
        /// The time at which the last request of the load ended.
        ended_at: Time,
        checks: Vec<LoadCheck>,
        /// Whether any check looks at the values in responses. Some workloads allow any value.
        are_values_checked: bool,
    },
    /// The load didn't reach its end, for this reason.
    Unfinished(String),
}

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct LoadCheck {
    /// A sentence that says what must hold.
    pub description: String,
    pub report: CheckReport,
    /// The place just after the last event that shows a failure.
    pub failed_at: Option<Place>,
}
