//! The categories by which the event table can be filtered.

use crate::strings::events as texts;
use trace::EventKind;

#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub enum EventCategory {
    Message,
    Connection,
    /// Invocations and returns of client operations.
    Operation,
    /// Faults, phases, and process lifecycle events such as starts and crashes.
    Fault,
    Disk,
    /// Log lines and metrics.
    Log,
    /// Program errors and failed checks.
    Error,
    Timer,
}

impl EventCategory {
    /// The filter shows the categories in this order.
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

    pub const fn title(self) -> &'static str {
        match self {
            Self::Message => texts::MESSAGES,
            Self::Connection => texts::CONNECTIONS,
            Self::Operation => texts::OPERATIONS,
            Self::Fault => texts::FAULTS,
            Self::Disk => texts::DISKS,
            Self::Log => texts::LOGS,
            Self::Error => texts::ERRORS,
            Self::Timer => texts::TIMERS,
        }
    }

    /// Returns the identifier for HTML attributes.
    pub const fn slug(self) -> &'static str {
        match self {
            Self::Message => "message",
            Self::Connection => "connection",
            Self::Operation => "operation",
            Self::Fault => "fault",
            Self::Disk => "disk",
            Self::Log => "log",
            Self::Error => "error",
            Self::Timer => "timer",
        }
    }
}
