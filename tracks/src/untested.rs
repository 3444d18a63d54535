//! The kinds of faults that a task never tests. The page warns a viewer who causes one, because the task's programs
//! needn't survive it.

use serde::{Deserialize, Serialize};
use trace::{DropReason, EventKind, FaultKind, ProcessId, ProcessKind, Trace};
use worker_api::live::LiveAction;

#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum FaultClass {
    /// A node crashes.
    Crash,
    /// A node starts again after a crash.
    Restart,
    ServiceCrash,
    /// The network loses a message, by chance or because a link is cut.
    Loss,
}

impl FaultClass {
    /// Returns the fault that an event of a scenario shows.
    #[must_use]
    pub fn of_event(trace: &Trace, event: &EventKind) -> Option<Self> {
        match *event {
            EventKind::Kill { process } | EventKind::Exit { process } => Self::crash_of(trace, process),
            EventKind::Start { process, incarnation: 2.. } => Self::restart_of(trace, process),
            EventKind::Drop { reason, .. } if reason != DropReason::ReceiverDown => Some(Self::Loss),
            EventKind::FaultStart {
                kind: FaultKind::Cut { .. } | FaultKind::Loss { .. } | FaultKind::Outage(_),
                ..
            } => Some(Self::Loss),
            _ => None,
        }
    }

    /// Returns the fault that a viewer's action causes.
    #[must_use]
    pub fn of_action(trace: &Trace, action: &LiveAction) -> Option<Self> {
        match *action {
            LiveAction::Crash(process) => Self::crash_of(trace, process),
            LiveAction::Restart(process) => Self::restart_of(trace, process),
            LiveAction::CutLink(..)
            | LiveAction::Split(_)
            | LiveAction::Drop(_)
            | LiveAction::SetLoss { percent: 1.. } => Some(Self::Loss),
            _ => None,
        }
    }

    fn crash_of(trace: &Trace, process: ProcessId) -> Option<Self> {
        match trace.processes.get(process.index())?.kind {
            ProcessKind::Node => Some(Self::Crash),
            ProcessKind::Service => Some(Self::ServiceCrash),
            ProcessKind::Client => None,
        }
    }

    fn restart_of(trace: &Trace, process: ProcessId) -> Option<Self> {
        (trace.processes.get(process.index())?.kind == ProcessKind::Node).then_some(Self::Restart)
    }
}

/// Writes the name that `task.toml` has.
impl std::fmt::Display for FaultClass {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        f.write_str(match self {
            Self::Crash => "crash",
            Self::Restart => "restart",
            Self::ServiceCrash => "service-crash",
            Self::Loss => "loss",
        })
    }
}
