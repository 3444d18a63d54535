//! Short labels for the fault bars of the diagram, and the standard names by which learners can look faults
//! up.

use super::EventDescriber;
use crate::strings::events as say;
use picture::CutShape;
use trace::{DiskFault, FaultKind, ProcessId};

impl EventDescriber<'_> {
    /// Most labels omit the process, because the bar is drawn under its lane.
    pub fn fault_label(&self, kind: &FaultKind) -> String {
        match kind {
            FaultKind::Loss { numerator, denominator } => say::loss(*numerator, *denominator),
            FaultKind::Duplication { numerator, denominator } => say::duplication(*numerator, *denominator),
            FaultKind::Corruption { numerator, denominator } => say::corruption(*numerator, *denominator),
            FaultKind::Falsification { numerator, denominator } => {
                say::falsification(*numerator, *denominator)
            }
            FaultKind::Reordering { numerator, denominator, .. } => say::reordering(*numerator, *denominator),
            FaultKind::Cut { links } => self.cut_label(links),
            FaultKind::Down { process } => say::down(self.name(*process)),
            FaultKind::Paused { process } => say::paused(self.name(*process)),
            FaultKind::Slow { percent, .. } => say::slow(*percent),
            FaultKind::ClockJump { offset_us, .. } => say::clock_jump(*offset_us),
            FaultKind::ClockDrift { ppm, .. } => say::clock_drift(*ppm).to_owned(),
            FaultKind::ClockSmear { offset_us, .. } => say::clock_smear(*offset_us),
            FaultKind::Disk { detail, .. } => disk_fault_label(detail),
            FaultKind::Byzantine { .. } => say::BYZANTINE.to_owned(),
            FaultKind::Unauthenticated => say::UNAUTHENTICATED.to_owned(),
            FaultKind::Tap { from, to, by } => say::tap(self.name(*by), &self.link_label(*from, *to)),
            FaultKind::Interception { from, to, by } => {
                say::interception(self.name(*by), &self.link_label(*from, *to))
            }
        }
    }

    pub(super) fn link_label(&self, from: ProcessId, to: ProcessId) -> String {
        format!("{}→{}", self.name(from), self.name(to))
    }

    fn cut_label(&self, links: &[(ProcessId, ProcessId)]) -> String {
        let label = match picture::classify_cut(links) {
            CutShape::Groups(groups) => {
                let group = |group: &Vec<ProcessId>| {
                    group.iter().map(|process| self.name(*process)).collect::<Vec<_>>().join(" ")
                };
                groups.iter().map(group).collect::<Vec<_>>().join(" | ")
            }
            CutShape::Links(links) => {
                links.iter().map(|(from, to)| self.link_label(*from, *to)).collect::<Vec<_>>().join(" ")
            }
        };
        say::cut(&label)
    }
}

fn disk_fault_label(fault: &DiskFault) -> String {
    match fault {
        DiskFault::Full => say::DISK_FULL.to_owned(),
        DiskFault::Unreadable { file } => say::unreadable(file),
        DiskFault::BitRot { file, .. } => say::bit_rot(file),
        DiskFault::SyncFails { file } => say::sync_fails(file),
        DiskFault::Misdirected => say::MISDIRECTED.to_owned(),
        DiskFault::Erased => say::ERASED.to_owned(),
    }
}

pub(super) const fn standard_name(kind: &FaultKind) -> &'static str {
    match kind {
        FaultKind::Loss { .. } => "message loss",
        FaultKind::Duplication { .. } => "message duplication",
        FaultKind::Corruption { .. } => "detected corruption",
        FaultKind::Falsification { .. } => "undetected corruption",
        FaultKind::Reordering { .. } => "message reordering",
        FaultKind::Cut { .. } => "network partition",
        FaultKind::Down { .. } => "crash",
        FaultKind::Paused { .. } => "process pause",
        FaultKind::Slow { .. } => "slow process",
        FaultKind::ClockJump { .. } => "clock jump",
        FaultKind::ClockDrift { .. } => "clock drift",
        FaultKind::ClockSmear { .. } => "clock smear",
        FaultKind::Disk { detail, .. } => match detail {
            DiskFault::Full => "full disk",
            DiskFault::Unreadable { .. } => "read error",
            DiskFault::BitRot { .. } => "bit rot",
            DiskFault::SyncFails { .. } => "failed sync",
            DiskFault::Misdirected => "misdirected write",
            DiskFault::Erased => "disk loss",
        },
        FaultKind::Byzantine { .. } => "Byzantine process",
        FaultKind::Unauthenticated => "unauthenticated senders",
        FaultKind::Tap { .. } => "eavesdropping",
        FaultKind::Interception { .. } => "man in the middle",
    }
}
