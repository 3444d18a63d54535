//! The state of one connection: two endpoints and a pipe in each direction.

use super::pipe::{FlowCounters, Pipe};
use super::rules::StreamRules;
use super::segment::Side;
use super::socket::StreamError;
use trace::ProcessId;

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum EndpointState {
    /// The responder hasn't received the SYN yet.
    Absent,
    /// The initiator waits for the response to its SYN.
    Opening,
    Open,
    /// The process exited, and its host still sends the bytes that it wrote.
    Lingering,
    /// Both directions were shut down, and all bytes were read.
    Finished,
    /// Either side reset the connection, or it timed out.
    Reset,
    /// The initiator's SYN was refused.
    Refused,
    /// The process crashed, or never accepted the connection.
    Gone,
}

impl EndpointState {
    pub const fn is_open(self) -> bool {
        matches!(self, Self::Opening | Self::Open)
    }

    /// Returns whether the state is final. `Absent` and `Lingering` are neither open nor closed.
    pub const fn is_closed(self) -> bool {
        matches!(self, Self::Finished | Self::Reset | Self::Refused | Self::Gone)
    }

    /// An endpoint never returns to an earlier state.
    const fn may_become(self, next: Self) -> bool {
        matches!(
            (self, next),
            (Self::Absent, Self::Open | Self::Gone)
                | (Self::Opening, Self::Open | Self::Reset | Self::Refused | Self::Gone)
                | (Self::Open, Self::Lingering | Self::Finished | Self::Reset | Self::Gone)
                | (Self::Lingering, Self::Gone)
        )
    }

    /// Returns the error for a call in this state. An orderly close is not an error.
    pub const fn check_usable(self) -> Result<(), StreamError> {
        match self {
            Self::Opening | Self::Open | Self::Finished => Ok(()),
            Self::Absent | Self::Lingering | Self::Gone => Err(StreamError::Unknown),
            Self::Reset => Err(StreamError::Reset),
            Self::Refused => Err(StreamError::Refused),
        }
    }
}

/// An endpoint outlives its connection, so that calls on an old socket return the right result.
#[derive(Debug, Clone, Copy)]
pub(super) struct Endpoint {
    pub owner: ProcessId,
    /// This changes only through [`Connection::set_state`].
    pub state: EndpointState,
    /// The rules for the bytes that this endpoint writes.
    pub rules: StreamRules,
    pub next_sequence: u64,
    /// Whether one of its segments reached a closed endpoint.
    pub unacknowledged: bool,
    /// Whether it is closed and no reset is on the way to its peer.
    pub silent: bool,
}

/// A closed connection frees its buffers and keeps only the counters.
#[derive(Debug, Clone)]
enum Pipes {
    Live(Box<[Pipe; 2]>),
    Closed([FlowCounters; 2]),
}

#[derive(Debug, Clone)]
pub(super) struct Connection {
    pub endpoints: [Endpoint; 2],
    pipes: Pipes,
}

impl Connection {
    pub fn new(from: ProcessId, to: ProcessId, rules: StreamRules) -> Self {
        let endpoint = |owner, state| Endpoint {
            owner,
            state,
            rules: rules.clamped(),
            next_sequence: 0,
            unacknowledged: false,
            silent: false,
        };
        Self {
            endpoints: [endpoint(from, EndpointState::Opening), endpoint(to, EndpointState::Absent)],
            pipes: Pipes::Live(Box::default()),
        }
    }

    pub const fn state(&self, side: Side) -> EndpointState {
        self.endpoints[side.index()].state
    }

    pub const fn set_state(&mut self, side: Side, state: EndpointState) {
        assert!(self.state(side).may_become(state), "an endpoint follows its state machine");
        self.endpoint_mut(side).state = state;
    }

    pub const fn rules(&self, writer: Side) -> StreamRules {
        self.endpoints[writer.index()].rules
    }

    pub const fn endpoint_mut(&mut self, side: Side) -> &mut Endpoint {
        &mut self.endpoints[side.index()]
    }

    /// Returns the pipe that `writer` writes to, or `None` if the connection is closed.
    pub fn pipe(&self, writer: Side) -> Option<&Pipe> {
        match &self.pipes {
            Pipes::Live(pipes) => Some(&pipes[writer.index()]),
            Pipes::Closed(_) => None,
        }
    }

    pub fn pipe_mut(&mut self, writer: Side) -> Option<&mut Pipe> {
        match &mut self.pipes {
            Pipes::Live(pipes) => Some(&mut pipes[writer.index()]),
            Pipes::Closed(_) => None,
        }
    }

    pub fn flow(&self, writer: Side) -> FlowCounters {
        match &self.pipes {
            Pipes::Live(pipes) => pipes[writer.index()].flow,
            Pipes::Closed(flows) => flows[writer.index()],
        }
    }

    /// Returns whether the FIN of `side` has arrived and `side` has read everything up to its peer's FIN.
    pub fn is_finished(&self, side: Side) -> bool {
        let fin_arrived = self.pipe(side).is_some_and(|pipe| pipe.fin_received);
        fin_arrived && self.pipe(side.other()).is_some_and(Pipe::is_drained)
    }

    /// Closes an endpoint and discards its unsent and unread bytes. The peer can still read those already
    /// sent.
    pub fn close(&mut self, side: Side, state: EndpointState) {
        self.set_state(side, state);
        // If the SYN was never sent, the responder's endpoint will never exist.
        if side == Side::Initiator && self.endpoints[side.index()].next_sequence == 0 {
            self.set_state(Side::Responder, EndpointState::Gone);
        }
        if let Pipes::Live(pipes) = &mut self.pipes {
            pipes[side.index()].close_writer();
            pipes[side.other().index()].close_reader();
        }
        self.free_if_closed();
    }

    pub fn free_if_closed(&mut self) {
        if let (true, Pipes::Live(pipes)) =
            (self.endpoints.iter().all(|endpoint| endpoint.state.is_closed()), &self.pipes)
        {
            self.pipes = Pipes::Closed([pipes[0].flow, pipes[1].flow]);
        }
    }
}
