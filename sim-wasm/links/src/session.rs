//! A session as text for an address: its compressed record, with a position and a digest. The link to a
//! scenario's run has no setup, because the rest of the address names the task, the scenario and the program.

use crate::text::{self, LinkError};
use serde::{Deserialize, Serialize};
use trace::Digest;
use worker_api::live::{
    LiveRun, LiveSetup, Place, PlacedAction, RunStart, SessionRecord, StepStart, TIME_MAX,
};

/// The fields that follow the setup.
type LinkedActions = (Vec<PlacedAction>, Vec<StepStart>, Place, Option<Digest>);

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct SessionLink {
    pub record: SessionRecord,
    pub position: Place,
    /// The result of [`LiveRun::digest`] at the position. It is `None` if the learner's program didn't
    /// fit into the link, so that the modules run in its place.
    pub digest: Option<Digest>,
}

#[derive(Debug, PartialEq)]
pub struct EncodedSession {
    /// Needs no escaping in an address.
    pub text: String,
    pub omits_program: bool,
}

impl SessionLink {
    #[must_use]
    pub fn new(run: &LiveRun, position: Place) -> Self {
        Self { record: run.record().clone(), position, digest: Some(run.digest(position)) }
    }

    /// Omits the learner's program if the link would be too long with it.
    ///
    /// # Errors
    /// Fails if the session is too long even without the program.
    pub fn encode(mut self) -> Result<EncodedSession, LinkError> {
        if let Some(text) = self.text() {
            return Ok(EncodedSession { text, omits_program: false });
        }
        let RunStart::Cluster(setup) = &mut self.record.start else { return Err(LinkError::TooLong) };
        setup.program.take().ok_or(LinkError::TooLong)?;
        self.digest = None;
        Ok(EncodedSession { text: self.text().ok_or(LinkError::TooLong)?, omits_program: true })
    }

    fn text(&self) -> Option<String> {
        let SessionRecord { start, actions, steps } = self.record.clone();
        let actions: LinkedActions = (actions, steps, self.position, self.digest);
        match start {
            RunStart::Cluster(setup) => text::encode(&(setup, actions)),
            RunStart::Scenario(_) | RunStart::RecordedRun => text::encode(&actions),
        }
    }

    /// # Errors
    /// Fails unless the text holds a session within all limits.
    pub fn decode(text: &str) -> Result<Self, LinkError> {
        let (setup, actions): (LiveSetup, _) = text::decode(text)?;
        Self::validated(setup.into(), actions)
    }

    /// Reads a link on a page whose run has this start. Only the link to a cluster brings its own.
    ///
    /// # Errors
    /// Fails like [`Self::decode`].
    pub fn decode_for(start: &RunStart, text: &str) -> Result<Self, LinkError> {
        match start {
            RunStart::Cluster(_) => Self::decode(text),
            RunStart::Scenario(_) | RunStart::RecordedRun => {
                Self::validated(start.clone(), text::decode(text)?)
            }
        }
    }

    fn validated(
        start: RunStart,
        (actions, steps, position, digest): LinkedActions,
    ) -> Result<Self, LinkError> {
        let link = Self { record: SessionRecord { start, actions, steps }, position, digest };
        let is_valid = link.record.validate().is_ok() && link.position.at <= TIME_MAX;
        is_valid.then_some(link).ok_or(LinkError::Malformed)
    }
}
