//! A failing run as text for an address. The task is in the address itself.

use crate::text::{self, LinkError};
use serde::{Deserialize, Serialize};
use worker_api::NodePrograms;
use worker_api::failure::FailingRun;

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct FailureLink {
    pub run: FailingRun,
    /// Without a program, the link shows the same faults with the program of the person who opens it.
    pub program: Option<String>,
    pub node_programs: NodePrograms,
    /// The functions that are taken from the reference solution.
    pub reference: Vec<String>,
}

impl FailureLink {
    /// Returns text that needs no escaping in an address, or `None` if it would be too long.
    #[must_use]
    pub fn encode(&self) -> Option<String> {
        text::encode(self)
    }

    /// # Errors
    /// Fails unless the text is a whole link of this version.
    pub fn decode(text: &str) -> Result<Self, LinkError> {
        text::decode(text)
    }
}
