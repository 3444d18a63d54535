//! The families of events, which the filter of the table tells apart.

use crate::strings::events as say;
use trace::EventKind;

/// What the filter of the table tells apart.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub enum EventCategory {
    /// Sent, copied, arrived, lost.
    Message,
    /// What happens to connections.
    Connection,
    /// Begun and ended by clients.
    Operation,
    /// Of the network and of processes, with the lives of processes and the phases.
    Fault,
    /// What processes do to their disks.
    Disk,
    /// Logged and measured.
    Log,
    /// Of steps and of checks.
    Error,
    /// Timers.
    Timer,
}

impl EventCategory {
    /// All of them, as the filter lists them.
    pub const ALL: [Self; 8] = [
        Self::Message,
        Self::Connection,
        Self::Operation,
        Self::Fault,
        Self::Disk,
        Self::Log,
        Self::Error,
        Self::Timer,
    ];

    /// The family of an event.
    pub const fn of(kind: &EventKind) -> Self {
        match kind {
            EventKind::Send { .. }
            | EventKind::Copy { .. }
            | EventKind::Deliver { .. }
            | EventKind::Drop { .. } => Self::Message,
            EventKind::Stream { .. } => Self::Connection,
            EventKind::Disk { .. } | EventKind::Synced { .. } => Self::Disk,
            EventKind::Invoke { .. } | EventKind::Return { .. } => Self::Operation,
            EventKind::Start { .. }
            | EventKind::Kill { .. }
            | EventKind::Exit { .. }
            | EventKind::Leave { .. }
            | EventKind::Pause { .. }
            | EventKind::Resume { .. }
            | EventKind::FaultStart { .. }
            | EventKind::FaultEnd { .. }
            | EventKind::Phase(_) => Self::Fault,
            EventKind::Log { .. } | EventKind::Metric { .. } => Self::Log,
            EventKind::ProgramError { .. } | EventKind::Violation { .. } => Self::Error,
            EventKind::Timer { .. } => Self::Timer,
        }
    }

    /// Its name in the filter.
    pub const fn title(self) -> &'static str {
        match self {
            Self::Message => say::MESSAGES,
            Self::Connection => say::CONNECTIONS,
            Self::Operation => say::OPERATIONS,
            Self::Fault => say::FAULTS,
            Self::Disk => say::DISKS,
            Self::Log => say::LOGS,
            Self::Error => say::ERRORS,
            Self::Timer => say::TIMERS,
        }
    }

    /// Its name in class names and values.
    pub const fn slug(self) -> &'static str {
        match self {
            Self::Message => "message",
            Self::Connection => "connection",
            Self::Operation => "operation",
            Self::Fault => "fault",
            Self::Disk => "disk",
            Self::Log => "note",
            Self::Error => "trouble",
            Self::Timer => "timer",
        }
    }
}
