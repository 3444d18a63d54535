//! Faults as text. A fault that lasts is a noun, so that it reads well after "fault starts" and after "fault ends".

use super::EventText;
use crate::{DiskFault, EventKind, FaultId, FaultKind, OutageFilter, ProcessId, Time};

const UNAUTHENTICATED: &str = "senders are not verified (a Byzantine process can pretend to be another one)";
const DETOUR: &str = "(which can delay, drop or change messages)";

impl EventText<'_> {
    /// A fault that happens once, such as a clock jump, is described without "starts".
    pub(super) fn fault_start(&self, kind: &FaultKind) -> String {
        let prefix = if is_instant(kind) { "fault" } else { "fault starts" };
        format!("{prefix}: {}", self.fault(kind))
    }

    /// The effect of a fault that happens once remains, so the text must not sound as if it were undone.
    pub(super) fn fault_end(&self, fault: FaultId) -> String {
        let kind = self.trace.events.iter().find_map(|event| match &event.kind {
            EventKind::FaultStart { fault: started, kind } if *started == fault => Some(kind),
            _ => None,
        });
        let Some(kind) = kind else { return "fault ends: unknown fault".to_owned() };
        let prefix = if is_instant(kind) { "fault applied" } else { "fault ends" };
        format!("{prefix}: {}", self.fault(kind))
    }

    pub(super) fn fault(&self, kind: &FaultKind) -> String {
        let name = |process: &ProcessId| self.name(*process);
        match kind {
            FaultKind::Loss { numerator, denominator } => rate("loss", *numerator, *denominator),
            FaultKind::Duplication { numerator, denominator } => {
                rate("duplication", *numerator, *denominator)
            }
            FaultKind::Corruption { numerator, denominator } => rate("corruption", *numerator, *denominator),
            FaultKind::Falsification { numerator, denominator } => {
                format!("undetected {}", rate("corruption", *numerator, *denominator))
            }
            FaultKind::Reordering { numerator, denominator, delay_max } => format!(
                "message reordering ({numerator} in {denominator} messages delayed by up to {delay_max})"
            ),
            FaultKind::Cut { links } => format!("network partition {}", self.links(links)),
            FaultKind::Outage(filter) => self.outage(filter),
            FaultKind::Down { process } => format!("crash of {}", name(process)),
            FaultKind::Paused { process } => format!("pause of {}", name(process)),
            FaultKind::Slow { process, percent } => slow_cpu(name(process), *percent),
            FaultKind::ClockJump { process, offset_us } => clock_jump(name(process), *offset_us),
            FaultKind::ClockDrift { process, ppm } => clock_drift(name(process), *ppm),
            FaultKind::ClockSmear { process, offset_us, duration } => {
                clock_smear(name(process), *offset_us, *duration)
            }
            FaultKind::Disk { process, detail } => disk_fault(name(process), detail),
            FaultKind::Byzantine { process } => {
                format!("Byzantine process {} (it may send false messages)", name(process))
            }
            FaultKind::Unauthenticated => UNAUTHENTICATED.to_owned(),
            FaultKind::Tap { from, to, by } => {
                format!("eavesdropping by {} on {} → {}", name(by), name(from), name(to))
            }
            FaultKind::Interception { from, to, by } => {
                format!("detour of {} → {} through {} {DETOUR}", name(from), name(to), name(by))
            }
        }
    }

    fn outage(&self, OutageFilter { message_type, from, to }: &OutageFilter) -> String {
        let end = |word, end: &Option<ProcessId>| {
            end.map(|end| format!(" {word} {}", self.name(end))).unwrap_or_default()
        };
        format!("loss of all {message_type} messages{}{}", end("from", from), end("to", to))
    }

    /// Writes `n1 | n2` if both directions are cut, and `n1 ⇸ n2` if only one is.
    fn links(&self, links: &[(ProcessId, ProcessId)]) -> String {
        let is_symmetric = |(from, to): &(ProcessId, ProcessId)| links.contains(&(*to, *from));
        let shown = links.iter().filter(|link| link.0 < link.1 || !is_symmetric(link));
        let descriptions = shown.map(|link| {
            let sign = if is_symmetric(link) { "|" } else { "⇸" };
            format!("{} {sign} {}", self.name(link.0), self.name(link.1))
        });
        descriptions.collect::<Vec<_>>().join(", ")
    }
}

/// Returns whether a fault of this kind happens once instead of lasting for some time.
const fn is_instant(kind: &FaultKind) -> bool {
    match kind {
        FaultKind::ClockJump { .. } | FaultKind::ClockSmear { .. } => true,
        FaultKind::Disk { detail, .. } => match detail {
            DiskFault::BitRot { .. }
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
        | FaultKind::Outage(_)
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

fn rate(fault: &str, numerator: u32, denominator: u32) -> String {
    format!("message {fault} ({numerator} in {denominator} messages)")
}

fn slow_cpu(name: &str, percent: u32) -> String {
    format!("slow CPU on {name} ({percent}% speed)")
}

fn disk_fault(name: &str, fault: &DiskFault) -> String {
    match fault {
        DiskFault::Full => format!("full disk on {name}"),
        DiskFault::Unreadable { file } => format!("read errors for {file} on {name}"),
        DiskFault::BitRot { file, offset } => format!("one bit flips in {file} on {name}, at byte {offset}"),
        DiskFault::SyncFails { file } => format!("the next sync of {file} on {name} will fail"),
        DiskFault::Misdirected => format!("the next disk write on {name} will go to the wrong place"),
        DiskFault::Erased => format!("the disk of {name} is erased"),
    }
}

fn clock_jump(name: &str, offset_us: i64) -> String {
    format!("the clock of {name} jumps {}", clock_offset(offset_us))
}

fn clock_drift(name: &str, ppm: i32) -> String {
    let direction = if ppm < 0 { "slow" } else { "fast" };
    format!("clock drift on {name} ({} parts per million too {direction})", ppm.unsigned_abs())
}

fn clock_smear(name: &str, offset_us: i64, duration: Time) -> String {
    format!("the clock of {name} moves {} gradually, over {duration}", clock_offset(offset_us))
}

/// Returns a phrase such as `1.5 ms ahead`.
fn clock_offset(offset_us: i64) -> String {
    format!("{} {}", Time(offset_us.unsigned_abs()), if offset_us < 0 { "back" } else { "ahead" })
}
