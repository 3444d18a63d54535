//! Faults as text. A fault that lasts is a noun, so that it reads well after "fault starts" and after "fault ends".

use super::EventText;
use crate::{DiskFault, EventKind, FaultId, FaultKind, ProcessId, Time};

impl EventText<'_> {
    /// The start of a fault. A fault that happens once, such as a clock jump, has no "starts".
    pub(super) fn fault_begins(&self, kind: &FaultKind) -> String {
        let word = if is_instant(kind) { "fault" } else { "fault starts" };
        format!("{word}: {}", self.fault(kind))
    }

    /// The end of a fault. The effect of a fault that happens once remains, so the text must not sound as if it were
    /// undone.
    pub(super) fn fault_ends(&self, fault: FaultId) -> String {
        let kind = self.trace.events.iter().find_map(|event| match &event.kind {
            EventKind::FaultStart { fault: begun, kind } if *begun == fault => Some(kind),
            _ => None,
        });
        let Some(kind) = kind else { return "fault ends: unknown fault".to_owned() };
        let word = if is_instant(kind) { "fault applied" } else { "fault ends" };
        format!("{word}: {}", self.fault(kind))
    }

    fn fault(&self, kind: &FaultKind) -> String {
        match kind {
            FaultKind::Loss { chance, of } => format!("message loss ({chance} in {of} messages)"),
            FaultKind::Duplication { chance, of } => {
                format!("message duplication ({chance} in {of} messages)")
            }
            FaultKind::Corruption { chance, of } => format!("message corruption ({chance} in {of} messages)"),
            FaultKind::Falsification { chance, of } => {
                format!("undetected message corruption ({chance} in {of} messages)")
            }
            FaultKind::Reordering { chance, of, by } => {
                format!("message reordering ({chance} in {of} messages delayed by up to {by})")
            }
            FaultKind::Cut { links } => format!("network partition {}", self.links(links)),
            FaultKind::Down { process } => format!("crash of {}", self.name(*process)),
            FaultKind::Paused { process } => format!("pause of {}", self.name(*process)),
            FaultKind::Slow { process, percent } => {
                format!("slow CPU on {} ({percent}% speed)", self.name(*process))
            }
            FaultKind::ClockJump { process, by } => {
                format!("the clock of {} jumps {}", self.name(*process), shift(*by))
            }
            FaultKind::ClockDrift { process, ppm } => {
                let (who, how) = (self.name(*process), if *ppm < 0 { "slow" } else { "fast" });
                format!("clock drift on {who} ({} parts per million too {how})", ppm.unsigned_abs())
            }
            FaultKind::ClockSmear { process, by, over } => {
                let (who, by) = (self.name(*process), shift(*by));
                format!("the clock of {who} moves {by} gradually, over {over}")
            }
            FaultKind::Disk { process, what } => disk_fault(self.name(*process), what),
            FaultKind::Byzantine { process } => {
                format!("Byzantine process {} (it may send false messages)", self.name(*process))
            }
            FaultKind::Unauthenticated => {
                "senders are not verified (a Byzantine process can pretend to be another one)".to_owned()
            }
            FaultKind::Tap { from, to, by } => {
                format!("eavesdropping by {} on {} → {}", self.name(*by), self.name(*from), self.name(*to))
            }
            FaultKind::Interception { from, to, by } => {
                let (by, from, to) = (self.name(*by), self.name(*from), self.name(*to));
                format!("man in the middle ({by} intercepts {from} → {to})")
            }
        }
    }

    /// `n1 | n2` where both ways are cut, `n1 ⇸ n2` where one is.
    fn links(&self, links: &[(ProcessId, ProcessId)]) -> String {
        let both = |(from, to): &(ProcessId, ProcessId)| links.contains(&(*to, *from));
        let shown = links.iter().filter(|link| link.0 < link.1 || !both(link));
        let words = shown.map(|link| {
            let sign = if both(link) { "|" } else { "⇸" };
            format!("{} {sign} {}", self.name(link.0), self.name(link.1))
        });
        words.collect::<Vec<_>>().join(", ")
    }
}

/// Whether a fault of this kind happens once instead of lasting for some time.
const fn is_instant(kind: &FaultKind) -> bool {
    match kind {
        FaultKind::ClockJump { .. } | FaultKind::ClockSmear { .. } => true,
        FaultKind::Disk { what, .. } => match what {
            DiskFault::Rot { .. }
            | DiskFault::SyncFails { .. }
            | DiskFault::Misdirected
            | DiskFault::Erased => true,
            DiskFault::Full | DiskFault::Unreadable { .. } => false,
        },
        FaultKind::Loss { .. }
        | FaultKind::Duplication { .. }
        | FaultKind::Corruption { .. }
        | FaultKind::Falsification { .. }
        | FaultKind::Reordering { .. }
        | FaultKind::Cut { .. }
        | FaultKind::Down { .. }
        | FaultKind::Paused { .. }
        | FaultKind::Slow { .. }
        | FaultKind::ClockDrift { .. }
        | FaultKind::Byzantine { .. }
        | FaultKind::Unauthenticated
        | FaultKind::Tap { .. }
        | FaultKind::Interception { .. } => false,
    }
}

fn disk_fault(who: &str, what: &DiskFault) -> String {
    match what {
        DiskFault::Full => format!("full disk on {who}"),
        DiskFault::Unreadable { file } => format!("read errors for {file} on {who}"),
        DiskFault::Rot { file, at } => format!("one bit flips in {file} on {who}, at byte {at}"),
        DiskFault::SyncFails { file } => format!("the next sync of {file} on {who} will fail"),
        DiskFault::Misdirected => format!("the next disk write on {who} will go to the wrong place"),
        DiskFault::Erased => format!("the disk of {who} is erased"),
    }
}

/// By how much a clock moves: `1.5 ms ahead`.
fn shift(by: i64) -> String {
    format!("{} {}", Time(by.unsigned_abs()), if by < 0 { "back" } else { "ahead" })
}
