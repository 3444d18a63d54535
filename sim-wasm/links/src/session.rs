//! A session as text for an address: its compressed record, with a position and a digest.

use crate::text::{self, LinkError};
use protocol::live::{LiveRun, Place, SessionRecord, TIME_MAX};
use serde::{Deserialize, Serialize};
use trace::Digest;

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct SessionLink {
    pub record: SessionRecord,
    pub position: Place,
    /// The result of [`LiveRun::digest`] at the position. It is `None` if the learner's program didn't
    /// fit into the link, so that the modules run in its place.
    pub digest: Option<Digest>,
}

impl SessionLink {
    #[must_use]
    pub fn new(run: &LiveRun, position: Place) -> Self {
        Self { record: run.record().clone(), position, digest: Some(run.digest(position)) }
    }

    /// Returns text that needs no escaping in an address, and whether it omits the learner's program.
    ///
    /// # Errors
    /// Fails if the session is too long even without the program.
    pub fn encode(mut self) -> Result<(String, bool), LinkError> {
        if let Some(text) = text::encode(&self) {
            return Ok((text, false));
        }
        self.record.setup.program.take().ok_or(LinkError::TooLong)?;
        self.digest = None;
        Ok((text::encode(&self).ok_or(LinkError::TooLong)?, true))
    }

    /// # Errors
    /// Fails unless the text holds a session within all limits.
    pub fn decode(text: &str) -> Result<Self, LinkError> {
        let link: Self = text::decode(text)?;
        let is_valid = link.record.validate().is_ok() && link.position.at <= TIME_MAX;
        is_valid.then_some(link).ok_or(LinkError::Malformed)
    }
}
