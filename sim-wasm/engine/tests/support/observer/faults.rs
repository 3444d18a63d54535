//! Tracks the active faults while the observer reads a trace.

use scenes::plan::{PlannedFault, ScenarioPlan};
use trace::{FaultId, FaultKind, ProcessId, Time};

#[derive(Debug)]
struct ObservedFault {
    kind: FaultKind,
    active: bool,
    since: Time,
    /// The active and inactive durations of a flapping cut.
    flap_periods: Option<(Time, Time)>,
}

#[derive(Debug, Default)]
pub struct FaultTracker {
    faults: Vec<ObservedFault>,
}

impl FaultTracker {
    /// Adds a fault and returns whether its ID is the next in sequence.
    pub fn start(&mut self, plan: &ScenarioPlan, fault: FaultId, kind: &FaultKind, since: Time) -> bool {
        let flap_periods = plan.faults.iter().find_map(|planned| match (&planned.fault, kind) {
            (PlannedFault::Flapping(links, on, off), FaultKind::Cut { links: cut }) => {
                (planned.from == since && links.iter().eq(cut)).then_some((*on, *off))
            }
            _ => None,
        });
        self.faults.push(ObservedFault { kind: kind.clone(), active: true, since, flap_periods });
        fault.0 as usize == self.faults.len() - 1
    }

    /// Returns `None` if the fault isn't active.
    pub fn end(&mut self, fault: FaultId) -> Option<FaultKind> {
        let fault = self.faults.get_mut(fault.0 as usize)?;
        std::mem::replace(&mut fault.active, false).then(|| fault.kind.clone())
    }

    /// Returns whether a fault is active that healing must end.
    pub fn has_healable(&self) -> bool {
        self.any_active(|kind| !matches!(kind, FaultKind::Byzantine { .. } | FaultKind::Unauthenticated))
    }

    pub fn has_loss(&self) -> bool {
        self.any_active(|kind| matches!(kind, FaultKind::Loss { .. }))
    }

    pub fn has_duplication(&self) -> bool {
        self.any_active(|kind| matches!(kind, FaultKind::Duplication { .. }))
    }

    pub fn has_corruption(&self) -> bool {
        self.any_active(|kind| matches!(kind, FaultKind::Corruption { .. }))
    }

    pub fn has_falsification(&self) -> bool {
        self.any_active(|kind| matches!(kind, FaultKind::Falsification { .. }))
    }

    pub fn reorder_delay_max(&self) -> Option<Time> {
        let active = self.faults.iter().filter(|fault| fault.active);
        let delays = active.filter_map(|fault| match fault.kind {
            FaultKind::Reordering { delay_max, .. } => Some(delay_max),
            _ => None,
        });
        delays.max()
    }

    /// Returns whether the link is certainly cut. At the instant when a flapping cut toggles, either state is
    /// possible.
    pub fn is_cut(&self, from: ProcessId, to: ProcessId, now: Time) -> bool {
        self.has_cut(from, to, |fault| {
            fault
                .flap_periods
                .is_none_or(|flap_periods| phase(flap_periods, now.since(fault.since)) == Some(true))
        })
    }

    pub fn may_be_cut(&self, from: ProcessId, to: ProcessId, now: Time) -> bool {
        self.has_cut(from, to, |fault| {
            fault
                .flap_periods
                .is_none_or(|flap_periods| phase(flap_periods, now.since(fault.since)) != Some(false))
        })
    }

    fn has_cut(&self, from: ProcessId, to: ProcessId, predicate: impl Fn(&ObservedFault) -> bool) -> bool {
        let cuts = |kind: &FaultKind| matches!(kind, FaultKind::Cut { links } if links.contains(&(from, to)));
        self.faults.iter().any(|fault| fault.active && cuts(&fault.kind) && predicate(fault))
    }

    pub fn is_down(&self, process: ProcessId) -> bool {
        self.any_active(|kind| *kind == FaultKind::Down { process })
    }

    pub fn is_paused(&self, process: ProcessId) -> bool {
        self.any_active(|kind| *kind == FaultKind::Paused { process })
    }

    pub fn can_forge(&self, process: ProcessId) -> bool {
        self.any_active(|kind| *kind == FaultKind::Byzantine { process })
            && self.any_active(|kind| *kind == FaultKind::Unauthenticated)
    }

    pub fn tapper(&self, link: (ProcessId, ProcessId)) -> Option<ProcessId> {
        self.find(|kind| match *kind {
            FaultKind::Tap { from, to, by } if (from, to) == link => Some(by),
            _ => None,
        })
    }

    pub fn interceptor(&self, link: (ProcessId, ProcessId)) -> Option<ProcessId> {
        self.find(|kind| match *kind {
            FaultKind::Interception { from, to, by } if (from, to) == link => Some(by),
            _ => None,
        })
    }

    fn any_active(&self, predicate: impl Fn(&FaultKind) -> bool) -> bool {
        self.faults.iter().any(|fault| fault.active && predicate(&fault.kind))
    }

    fn find<T>(&self, select: impl Fn(&FaultKind) -> Option<T>) -> Option<T> {
        self.faults.iter().rev().filter(|fault| fault.active).find_map(|fault| select(&fault.kind))
    }
}

/// Returns whether a flapping cut is active after `elapsed`, or `None` at the instant when it toggles.
fn phase((on, off): (Time, Time), elapsed: Time) -> Option<bool> {
    let within = elapsed.0 % (on.0 + off.0);
    if elapsed == Time::ZERO {
        return Some(true);
    }
    (within != 0 && within != on.0).then_some(within < on.0)
}
