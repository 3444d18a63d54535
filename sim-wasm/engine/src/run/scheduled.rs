//! The entries of the event queue. Rare, large variants are boxed, because the queue moves entries often.

use crate::network::messages::EavesdroppedMessage;
use crate::process::Effect;
use crate::stream::{Notice, Segment, Socket};
use std::sync::Arc;
use trace::{EventId, FaultId, MessageId, Payload, ProcessId};

#[derive(Debug, Clone)]
pub(crate) enum ScheduledEvent {
    Start {
        process: ProcessId,
        incarnation: u32,
    },
    Arrive(InFlightMessage),
    /// A message reaches a process that taps or intercepts its link.
    Eavesdropped(Box<EavesdroppedMessage>),
    /// A timer fires, or CPU work finishes.
    Timer {
        process: ProcessId,
        incarnation: u32,
        token: u64,
        set_by: EventId,
    },
    /// A process that was paused or blocked handles the next event in its inbox.
    PollInbox {
        process: ProcessId,
        incarnation: u32,
    },
    /// The disk operations of a handler have finished, so its effects can be applied.
    Effects(Box<DeferredEffects>),
    Synced(Box<PendingSync>),
    /// The result of a sync. It only occurs in the inbox of a process that was busy when the sync finished.
    SyncResult {
        token: u64,
        ok: bool,
        event: EventId,
    },
    Segment(Box<InFlightSegment>),
    /// A link with limited bandwidth can take the next segment of a connection.
    LinkFree {
        writer: Socket,
        cause: Option<EventId>,
    },
    /// A process is notified about one of its connections.
    Notice(Box<PendingNotice>),
    /// A flapping cut becomes active or inactive.
    Flap {
        fault: FaultId,
    },
    /// The director is called.
    Wakeup {
        token: u64,
    },
}

#[derive(Debug, Clone)]
pub(crate) struct InFlightMessage {
    pub message: MessageId,
    pub from: ProcessId,
    pub to: ProcessId,
    pub payload: Arc<Payload>,
    /// The `Send` event, which becomes the cause of the delivery or drop.
    pub sent: EventId,
    /// The index of this copy among the duplicates of the message.
    pub copy: u16,
    pub altered: bool,
    pub outcome: DeliveryOutcome,
}

/// The outcome for a copy, as decided when it is sent.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum DeliveryOutcome {
    /// The copy is delivered, unless a cut, an interceptor or a crash prevents it.
    Normal,
    Lost,
    /// The link's queue was full.
    Overflow,
    /// The copy had arrived, and was still in the inbox when its receiver crashed.
    LostInInbox,
    /// The link's interceptor sent the copy, so it isn't intercepted again.
    Forwarded,
}

/// The effects of a handler that is blocked on its disk.
#[derive(Debug, Clone)]
pub(crate) struct DeferredEffects {
    pub process: ProcessId,
    pub incarnation: u32,
    pub event: EventId,
    pub effects: Vec<Effect>,
}

#[derive(Debug, Clone)]
pub(crate) struct PendingSync {
    pub process: ProcessId,
    pub incarnation: u32,
    pub token: u64,
    pub file: String,
    pub ticket: crate::disk::SyncTicket,
    pub requested_by: EventId,
}

#[derive(Debug, Clone)]
pub(crate) struct InFlightSegment {
    pub segment: Segment,
    /// The event that caused the segment.
    pub sent: Option<EventId>,
    pub retries: u32,
}

#[derive(Debug, Clone)]
pub(crate) struct PendingNotice {
    pub process: ProcessId,
    pub incarnation: u32,
    pub socket: Socket,
    pub notice: Notice,
    pub cause: Option<EventId>,
}
