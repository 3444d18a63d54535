//! Short labels for the fault bars of the diagram, and the standard names by which learners can look faults
//! up.

use super::EventDescriber;
use crate::strings::events as texts;
use picture::CutShape;
use trace::{DiskFault, FaultKind, ProcessId};

impl EventDescriber<'_> {
    /// Most labels omit the process, because the bar is drawn under its lane.
    pub fn fault_label(&self, kind: &FaultKind) -> String {
        match kind {
            FaultKind::Loss { numerator, denominator } => texts::loss(*numerator, *denominator),
            FaultKind::Duplication { numerator, denominator } => texts::duplication(*numerator, *denominator),
            FaultKind::Corruption { numerator, denominator } => texts::corruption(*numerator, *denominator),
            FaultKind::Falsification { numerator, denominator } => {
                texts::falsification(*numerator, *denominator)
            }
            FaultKind::Reordering { numerator, denominator, .. } => {
                texts::reordering(*numerator, *denominator)
            }
            FaultKind::Cut { links } => self.cut_label(links),
            FaultKind::Outage(filter) => texts::outage(&filter.message_type),
            FaultKind::Down { process } => texts::down(self.name(*process)),
            FaultKind::Paused { process } => texts::paused(self.name(*process)),
            FaultKind::Slow { percent, .. } => texts::slow(*percent),
            FaultKind::ClockJump { offset_us, .. } => texts::clock_jump(*offset_us),
            FaultKind::ClockDrift { ppm, .. } => texts::clock_drift(*ppm).to_owned(),
            FaultKind::ClockSmear { offset_us, .. } => texts::clock_smear(*offset_us),
            FaultKind::Disk { detail, .. } => disk_fault_label(detail),
            FaultKind::Byzantine { .. } => texts::BYZANTINE.to_owned(),
            FaultKind::Unauthenticated => texts::UNAUTHENTICATED.to_owned(),
            FaultKind::Tap { from, to, by } => texts::tap(self.name(*by), &self.link_label(*from, *to)),
            FaultKind::Interception { from, to, by } => {
                texts::interception(self.name(*by), &self.link_label(*from, *to))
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
        texts::cut(&label)
    }
}

fn disk_fault_label(fault: &DiskFault) -> String {
    match fault {
        DiskFault::Full => texts::DISK_FULL.to_owned(),
        DiskFault::Unreadable { file } => texts::unreadable(file),
        DiskFault::BitRot { file, .. } => texts::bit_rot(file),
        DiskFault::SyncFails { file } => texts::sync_fails(file),
        DiskFault::Misdirected => texts::MISDIRECTED.to_owned(),
        DiskFault::Erased => texts::ERASED.to_owned(),
    }
}

pub(super) const fn standard_name(kind: &FaultKind) -> &'static str {
    match kind {
        FaultKind::Loss { .. } | FaultKind::Outage(_) => "message loss",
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
        FaultKind::Interception { .. } => "message interception",
    }
}
