//! The invariants that every trace must satisfy.

/// Each variant is named after the violation, and its comment states the invariant.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub enum TraceInvariant {
    /// Events are in order of time, and none is later than the end of the run.
    TimeGoesBack,
    /// A cause comes before its effect.
    CauseAhead,
    /// The IDs of messages, copies, operations and faults are consecutive from 0.
    IdGap,
    /// Every ID refers to something that exists.
    Unknown,
    /// A copy arrives after it was sent.
    BeforeSending,
    /// A copy takes at least the minimum latency of its link.
    TooEarly,
    /// A copy takes at most the maximum latency of its link, unless its receiver was paused or blocked.
    TooLate,
    /// Nothing arrives over a link that is cut.
    AcrossCut,
    /// Nothing arrives at a crashed process.
    ToDead,
    /// Nothing arrives at a paused process.
    ToPaused,
    /// Nothing arrives at a process before it starts.
    ToUnstarted,
    /// A copy is delivered or dropped once, an operation returns once.
    Twice,
    /// A copy that is neither delivered nor dropped is still in flight.
    Vanished,
    /// A copy is dropped for a reason that is true.
    FalseReason,
    /// A copy is altered only during a corruption or falsification fault.
    Altered,
    /// A copy is made only while messages are duplicated, and right after its message is sent.
    Copied,
    /// The cause of an arrival is its send. The cause of an effect is an input of the same process.
    WrongCause,
    /// A crashed process has no effects.
    ByDead,
    /// A paused process has no effects.
    ByPaused,
    /// A process has no effects before it starts.
    ByUnstarted,
    /// Events that one incarnation scheduled never reach a later one.
    StaleIncarnation,
    /// A process starts only after it joins or restarts, and its incarnation number increases.
    InvalidLifecycle,
    /// A fault starts and ends once. Every kill, pause and resume belongs to a fault.
    Unpaired,
    /// No fault is active when the heal phase starts.
    Unhealed,
    /// The statistics match the trace.
    Miscounted,
    /// Only messages from the interceptor arrive over an intercepted link.
    PastInterceptor,
    /// Ordered links and inboxes are FIFO.
    OutOfOrder,
    /// Only an interceptor, or a Byzantine process without authentication, forges a sender.
    Forged,
    /// All effects of a handler precede the next input of its process.
    Interleaved,
    /// Syncs finish at most once, in order, and in the incarnation that started them.
    UnmatchedSync,
    /// A connection event concerns one of its two processes, which is alive.
    Unconnected,
    /// The byte counts satisfy written >= sent >= delivered >= read.
    InconsistentFlow,
    /// The checks inside the programs pass: timers aren't early, clocks are monotonic, and bytes and
    /// signatures are correct.
    BrokenGuarantee,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct TraceViolation {
    /// The position of the event, or the length of the trace for a violation at the end.
    pub index: usize,
    pub rule: TraceInvariant,
}

impl TraceInvariant {
    pub const ALL: [Self; 33] = [
        Self::TimeGoesBack,
        Self::CauseAhead,
        Self::IdGap,
        Self::Unknown,
        Self::BeforeSending,
        Self::TooEarly,
        Self::TooLate,
        Self::AcrossCut,
        Self::ToDead,
        Self::ToPaused,
        Self::ToUnstarted,
        Self::Twice,
        Self::Vanished,
        Self::FalseReason,
        Self::Altered,
        Self::Copied,
        Self::WrongCause,
        Self::ByDead,
        Self::ByPaused,
        Self::ByUnstarted,
        Self::StaleIncarnation,
        Self::InvalidLifecycle,
        Self::Unpaired,
        Self::Unhealed,
        Self::Miscounted,
        Self::PastInterceptor,
        Self::OutOfOrder,
        Self::Forged,
        Self::Interleaved,
        Self::UnmatchedSync,
        Self::Unconnected,
        Self::InconsistentFlow,
        Self::BrokenGuarantee,
    ];
}
