//! The inputs of a director, in borrowed and owned form.

use crate::stream::{Notice, Socket};
use std::sync::Arc;
use trace::{EventId, MessageId, Payload, ProcessId};

#[derive(Debug, Clone, Copy)]
pub enum DirectorInput<'a> {
    Start,
    /// A scheduled wakeup is due, or a trigger fired.
    Time {
        /// The token that the director passed when it scheduled the wakeup or added the trigger.
        token: u64,
    },
    /// A message reached one of the director's clients.
    Message {
        client: ProcessId,
        from: ProcessId,
        /// The addressee. It differs from `client` if the client taps or intercepts the link.
        to: ProcessId,
        message: MessageId,
        payload: &'a Arc<Payload>,
        /// The delivery event in the trace.
        event: EventId,
    },
    /// A connection of one of the director's clients changed.
    Stream {
        client: ProcessId,
        socket: Socket,
        notice: Notice,
    },
}

/// Owns its payload, so that the director can mutate the world while it handles the input.
#[derive(Debug)]
pub(crate) enum OwnedDirectorInput {
    Time {
        token: u64,
    },
    Message {
        client: ProcessId,
        from: ProcessId,
        to: ProcessId,
        message: MessageId,
        payload: Arc<Payload>,
        event: EventId,
    },
    Stream {
        client: ProcessId,
        socket: Socket,
        notice: Notice,
    },
}

impl OwnedDirectorInput {
    pub const fn borrow(&self) -> DirectorInput<'_> {
        match self {
            Self::Time { token } => DirectorInput::Time { token: *token },
            Self::Message { client, from, to, message, payload, event } => DirectorInput::Message {
                client: *client,
                from: *from,
                to: *to,
                message: *message,
                payload,
                event: *event,
            },
            Self::Stream { client, socket, notice } => {
                DirectorInput::Stream { client: *client, socket: *socket, notice: *notice }
            }
        }
    }
}
