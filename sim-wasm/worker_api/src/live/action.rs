//! The actions of a viewer, and their exact places in a run.

use serde::{Deserialize, Serialize};
use trace::{Event, EventKind, MessageRef, ProcessId, Time, Trace};

/// A point between two events. Unlike the index of an event, it keeps its meaning with another program.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Default, Serialize, Deserialize)]
pub struct Place {
    pub at: Time,
    /// The number of events that have already happened at this same instant.
    pub offset: u32,
}

impl Place {
    /// Returns the place at time `at`, after the first `events` events of the trace.
    #[must_use]
    pub fn new(trace: &Trace, at: Time, events: usize) -> Self {
        let offset = events.saturating_sub(trace.events.partition_point(|event| event.at < at));
        Self { at, offset: u32::try_from(offset).unwrap_or(u32::MAX) }
    }

    /// Returns the place at time `at`, after all events of that instant.
    #[must_use]
    pub fn after(trace: &Trace, at: Time) -> Self {
        Self::new(trace, at, trace.events.partition_point(|event| event.at <= at))
    }

    /// Returns the place at which the first nodes of a scenario have started, and no message has arrived.
    #[must_use]
    pub fn scenario_start(trace: &Trace) -> Self {
        let is_early =
            |event: &&Event| event.at == Time::ZERO && !matches!(event.kind, EventKind::Deliver { .. });
        Self::new(trace, Time::ZERO, trace.events.iter().take_while(is_early).count())
    }

    /// Returns the number of events before this place.
    #[must_use]
    pub fn event_count(self, trace: &Trace) -> usize {
        let earlier = trace.events.partition_point(|event| event.at < self.at);
        let simultaneous = trace.events[earlier..].partition_point(|event| event.at == self.at);
        earlier + simultaneous.min(self.offset as usize)
    }
}

/// Handlers are atomic. If the place lies among the events of a handler, the action follows that handler.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct PlacedAction {
    pub place: Place,
    pub action: LiveAction,
}

/// Links store the index of each variant, so add new ones at the end.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub enum LiveAction {
    Crash(ProcessId),
    Restart(ProcessId),
    Pause(ProcessId),
    Resume(ProcessId),
    /// Cuts a link in both directions.
    CutLink(ProcessId, ProcessId),
    /// Restores a link in both directions, even if it is part of a partition.
    HealLink(ProcessId, ProcessId),
    /// Cuts all links between different groups, in addition to earlier cuts.
    Split(Vec<Vec<ProcessId>>),
    /// Restores all links.
    HealNetwork,
    Drop(MessageRef),
    Delay {
        message: MessageRef,
        ms: u32,
    },
    /// A client of the viewer or of a scenario sends a request. The body is a JSON object.
    Request {
        client: ProcessId,
        node: ProcessId,
        body: String,
    },
    /// Sets the loss rate of future messages between nodes.
    SetLoss {
        percent: u8,
    },
    /// Sets the latency of all future messages.
    SetLatency {
        min_ms: u32,
        max_ms: u32,
    },
    /// Sets how far a wall clock is ahead of the true time.
    SetClockSkew {
        process: ProcessId,
        ms: i32,
    },
    /// Ends the load so that it can be judged: all faults end, the nodes recover, and the final requests follow.
    EndLoad,
    /// Restores these links in both directions, even if a scenario has cut them.
    HealLinks(Vec<(ProcessId, ProcessId)>),
    /// A client or an actor of a scenario sends something, and waits for no response.
    Send {
        from: ProcessId,
        to: ProcessId,
        content: SentContent,
    },
    /// Restarts a crashed process with an empty disk.
    RestartEmpty(ProcessId),
}

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub enum SentContent {
    /// The body of a message, as a JSON object.
    Body(String),
    /// A message of raw text.
    Line(String),
    /// The bytes travel over a new connection.
    Bytes(Vec<u8>),
}
