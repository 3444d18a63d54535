//! A connection: its two ends, and the two pipes between them for as long as they are of use.

use super::pipe::{FlowCounters, Pipe};
use super::rules::StreamRules;
use super::segment::Side;
use super::socket::StreamError;
use trace::ProcessId;

/// How far an end has come.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum EndpointState {
    /// The answerer's, before it has heard of the caller.
    Absent,
    /// The caller's, before it has an answer.
    Opening,
    /// It reads and writes.
    Open,
    /// Both directions came to their end, and everything was read.
    Finished,
    /// It was reset, from either side, or gave up.
    Reset,
    /// The caller's, when the answer was no.
    Refused,
    /// Its process died, or never accepted it.
    Gone,
}

impl EndpointState {
    /// Whether something can still happen at this end.
    pub const fn is_open(self) -> bool {
        matches!(self, Self::Opening | Self::Open)
    }

    /// Whether nothing ever will again.
    pub const fn is_closed(self) -> bool {
        matches!(self, Self::Finished | Self::Reset | Self::Refused | Self::Gone)
    }

    /// Why its process cannot use it, apart from an end that came as it should.
    pub const fn check_usable(self) -> Result<(), StreamError> {
        match self {
            Self::Opening | Self::Open | Self::Finished => Ok(()),
            Self::Absent | Self::Gone => Err(StreamError::Unknown),
            Self::Reset => Err(StreamError::Reset),
            Self::Refused => Err(StreamError::Refused),
        }
    }
}

/// One end of a connection. It stays when the connection is over, so that sockets go on to be answered.
#[derive(Debug, Clone, Copy)]
pub(super) struct Endpoint {
    pub owner: ProcessId,
    pub state: EndpointState,
    /// The number of its next segment.
    pub next_sequence: u64,
    /// Whether one of its segments found a dead end: nobody has acknowledged it.
    pub unacknowledged: bool,
    /// Whether it is over, and no word of that is on its way to its peer.
    pub silent: bool,
}

/// What flows, or what is known of it when it is over.
#[derive(Debug, Clone)]
enum Pipes {
    Live(Box<[Pipe; 2]>),
    Closed([FlowCounters; 2]),
}

/// Two ends and what is between them.
#[derive(Debug, Clone)]
pub(super) struct Connection {
    pub endpoints: [Endpoint; 2],
    pub rules: StreamRules,
    pipes: Pipes,
}

impl Connection {
    pub fn new(from: ProcessId, to: ProcessId, rules: StreamRules) -> Self {
        let endpoint =
            |owner, state| Endpoint { owner, state, next_sequence: 0, unacknowledged: false, silent: false };
        Self {
            endpoints: [endpoint(from, EndpointState::Opening), endpoint(to, EndpointState::Absent)],
            rules: rules.clamped(),
            pipes: Pipes::Live(Box::default()),
        }
    }

    pub const fn state(&self, side: Side) -> EndpointState {
        self.endpoints[side.index()].state
    }

    pub const fn endpoint_mut(&mut self, side: Side) -> &mut Endpoint {
        &mut self.endpoints[side.index()]
    }

    /// The direction into which `writer` writes; `None` when the connection is over.
    pub fn pipe(&self, writer: Side) -> Option<&Pipe> {
        match &self.pipes {
            Pipes::Live(pipes) => Some(&pipes[writer.index()]),
            Pipes::Closed(_) => None,
        }
    }

    /// The same, to change it.
    pub fn pipe_mut(&mut self, writer: Side) -> Option<&mut Pipe> {
        match &mut self.pipes {
            Pipes::Live(pipes) => Some(&mut pipes[writer.index()]),
            Pipes::Closed(_) => None,
        }
    }

    /// How much of what `writer` wrote came how far.
    pub fn flow(&self, writer: Side) -> FlowCounters {
        match &self.pipes {
            Pipes::Live(pipes) => pipes[writer.index()].flow,
            Pipes::Closed(flows) => flows[writer.index()],
        }
    }

    /// Whether both directions have come to their end for `side`: its own end has arrived over there,
    /// and it has everything from there.
    pub fn is_finished(&self, side: Side) -> bool {
        let fin_arrived = self.pipe(side).is_some_and(|pipe| pipe.fin_received);
        fin_arrived && self.pipe(side.other()).is_some_and(Pipe::is_drained)
    }

    /// Ends an end for good. What it had not sent or not read is thrown away; what it has sent is still
    /// its peer's.
    pub fn close(&mut self, side: Side, state: EndpointState) {
        self.endpoint_mut(side).state = state;
        // A caller that has not even asked was never heard of.
        if side == Side::Initiator && self.endpoints[side.index()].next_sequence == 0 {
            self.endpoint_mut(Side::Responder).state = EndpointState::Gone;
        }
        if let Pipes::Live(pipes) = &mut self.pipes {
            pipes[side.index()].close_writer();
            pipes[side.other().index()].close_reader();
        }
        self.free_if_closed();
    }

    /// Keeps the counters alone when nothing can happen any more.
    pub fn free_if_closed(&mut self) {
        if let (true, Pipes::Live(pipes)) =
            (self.endpoints.iter().all(|endpoint| endpoint.state.is_closed()), &self.pipes)
        {
            self.pipes = Pipes::Closed([pipes[0].flow, pipes[1].flow]);
        }
    }
}
