//! A client's request at the node that coordinates it, with the responses of the replicas so far.

use super::entries::SiblingSet;
use super::picture::{EndedRingRequest, value_labels};
use crate::kit::{Item, ReplyTo, Tone};
use trace::{ProcessId, Value};

/// This is both R and W.
pub const QUORUM: usize = 2;

/// One attempt at a `put` or a `get`.
#[derive(Debug, Clone)]
pub struct RingRequest {
    pub client: ReplyTo,
    pub key: String,
    /// The ID and entry of a `put`.
    pub write: Option<(String, Value)>,
    pub attempt: u32,
    pub pending_count: usize,
    pub responses: Vec<(ProcessId, Value)>,
}

impl RingRequest {
    /// Returns the entry that a put writes, or that a get has found so far.
    pub fn entry(&self) -> SiblingSet {
        let mut merged = SiblingSet::default();
        for (_, entry) in &self.responses {
            merged.merge(entry);
        }
        if let Some((_, entry)) = &self.write {
            merged.merge(entry);
        }
        merged
    }

    pub fn summary(&self, unreachable: Vec<ProcessId>) -> EndedRingRequest {
        let values = value_labels(&self.entry()).join(", ");
        let (action, result) = match self.write {
            Some(_) => (format!("put {values}"), Item::new("confirmed")),
            None => (format!("get {}", self.key), Item::new(values)),
        };
        let result =
            if self.responses.len() < QUORUM { Item::new("timeout").tone(Tone::Bad) } else { result };
        EndedRingRequest {
            action,
            responders: self.responses.iter().map(|(node, _)| *node).collect(),
            unreachable,
            result,
        }
    }
}
