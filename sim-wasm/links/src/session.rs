//! A session as text for an address: its compressed record, with a position and a digest. The link to a
//! scenario's run has no setup, because the rest of the address names the task, the scenario and the program.

use crate::text::{self, LinkError};
use protocol::live::{
    LiveRun, LiveSetup, LoadSetup, Place, PlacedAction, ProcessSetup, SessionRecord, StepStart, TIME_MAX,
};
use serde::{Deserialize, Serialize};
use trace::Digest;

/// Released links have these fields in this order.
#[derive(Serialize, Deserialize)]
struct LinkedSetup {
    seed: u64,
    nodes: Vec<ProcessSetup>,
    services: Vec<ProcessSetup>,
    clients: u8,
    timeout_ms: u32,
    latency_ms: (u32, u32),
    topology: Option<String>,
    load: Option<LoadSetup>,
    program: Option<String>,
}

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
        if let Some(text) = self.text() {
            return Ok((text, false));
        }
        self.record.setup.program.take().ok_or(LinkError::TooLong)?;
        self.digest = None;
        Ok((self.text().ok_or(LinkError::TooLong)?, true))
    }

    fn text(&self) -> Option<String> {
        let SessionRecord { setup, actions, steps } = self.record.clone();
        let actions: LinkedActions = (actions, steps, self.position, self.digest);
        let LiveSetup {
            seed,
            nodes,
            services,
            clients,
            timeout_ms,
            latency_ms,
            topology,
            load,
            program,
            scenario: None,
        } = setup
        else {
            return text::encode(&actions);
        };
        let setup =
            LinkedSetup { seed, nodes, services, clients, timeout_ms, latency_ms, topology, load, program };
        text::encode(&(setup, actions))
    }

    /// # Errors
    /// Fails unless the text holds a session within all limits.
    pub fn decode(text: &str) -> Result<Self, LinkError> {
        let (setup, actions) = text::decode(text)?;
        let LinkedSetup { seed, nodes, services, clients, timeout_ms, latency_ms, topology, load, program } =
            setup;
        let setup = LiveSetup {
            seed,
            nodes,
            services,
            clients,
            timeout_ms,
            latency_ms,
            topology,
            load,
            program,
            scenario: None,
        };
        Self::validated(setup, actions)
    }

    /// Reads the link to a run of this scenario.
    ///
    /// # Errors
    /// Fails like [`Self::decode`].
    pub fn decode_for(scenario: LiveSetup, text: &str) -> Result<Self, LinkError> {
        Self::validated(scenario, text::decode(text)?)
    }

    fn validated(
        setup: LiveSetup,
        (actions, steps, position, digest): LinkedActions,
    ) -> Result<Self, LinkError> {
        let link = Self { record: SessionRecord { setup, actions, steps }, position, digest };
        let is_valid = link.record.validate().is_ok() && link.position.at <= TIME_MAX;
        is_valid.then_some(link).ok_or(LinkError::Malformed)
    }
}
