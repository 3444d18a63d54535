//! Short texts about the events of a run: labels, filters and the bars of the diagram. The full sentences come from
//! `trace::describe`.

use trace::{Phase, Time};

/// Shown as the process of events that belong to no process.
pub const NETWORK: &str = "network";
pub const SCENARIO: &str = "scenario";
pub const CHECK: &str = "check";

/// The kinds of events, for the filter.
pub const MESSAGES: &str = "Messages";
pub const CONNECTIONS: &str = "Connections";
pub const OPERATIONS: &str = "Client requests";
pub const FAULTS: &str = "Faults and crashes";
pub const DISKS: &str = "Disks";
pub const LOGS: &str = "Logs and metrics";
pub const ERRORS: &str = "Errors";
pub const TIMERS: &str = "Timers";

/// Labels in the details of an event.
pub const OPERATION: &str = "Operation";
pub const FILE: &str = "File";
pub const BYTES: &str = "Bytes";
pub const LENGTH: &str = "New length";
pub const DURABLE: &str = "Survives a crash";
pub const YES: &str = "yes";
pub const NO: &str = "no";
pub const CONNECTION: &str = "Connection";
pub const INITIATOR: &str = "Opened by";
pub const RESPONDER: &str = "Opened to";
pub const FAULT_KIND: &str = "Kind of fault";
pub const PROBABILITY: &str = "Probability";
pub const DELAY_MAX: &str = "Longest delay";
pub const LINKS: &str = "Links";
pub const THIRD_PARTY: &str = "Third party";
pub const PROCESS: &str = "Process";
pub const DURATION: &str = "Duration";
pub const UNTIL_END: &str = "until the end of the run";
pub const INSTANT: &str = "happens once";

pub fn probability(numerator: u32, denominator: u32) -> String {
    format!("{numerator} in {denominator}")
}

pub fn more_bytes(count: usize) -> String {
    match count {
        1 => "… 1 more byte".to_owned(),
        _ => format!("… {count} more bytes"),
    }
}

/// Faults, short enough for the bars of the diagram.
pub const BYZANTINE: &str = "Byzantine";
pub const UNAUTHENTICATED: &str = "senders not verified";
pub const DISK_FULL: &str = "disk full";
pub const MISDIRECTED: &str = "next write misdirected";
pub const ERASED: &str = "disk erased";

pub fn loss(numerator: u32, denominator: u32) -> String {
    format!("{numerator} in {denominator} lost")
}

pub fn duplication(numerator: u32, denominator: u32) -> String {
    format!("{numerator} in {denominator} duplicated")
}

pub fn corruption(numerator: u32, denominator: u32) -> String {
    format!("{numerator} in {denominator} corrupted")
}

pub fn cut(groups: &str) -> String {
    format!("partition {groups}")
}

pub fn outage(message_type: &str) -> String {
    format!("{message_type} is lost")
}

pub fn down(process: &str) -> String {
    format!("{process} crashed")
}

pub fn paused(process: &str) -> String {
    format!("{process} paused")
}

pub fn falsification(numerator: u32, denominator: u32) -> String {
    format!("{numerator} in {denominator} altered")
}

pub fn reordering(numerator: u32, denominator: u32) -> String {
    format!("{numerator} in {denominator} reordered")
}

pub fn slow(percent: u32) -> String {
    format!("{percent}% speed")
}

pub fn clock_jump(offset_us: i64) -> String {
    format!("clock jumps {}", shift(offset_us))
}

pub fn clock_smear(offset_us: i64) -> String {
    format!("clock moves {}", shift(offset_us))
}

pub fn clock_drift(ppm: i32) -> &'static str {
    if ppm < 0 { "clock runs slow" } else { "clock runs fast" }
}

fn shift(offset_us: i64) -> String {
    format!("{} {}", Time(offset_us.unsigned_abs()), if offset_us < 0 { "back" } else { "ahead" })
}

pub fn unreadable(file: &str) -> String {
    format!("can't read {file}")
}

pub fn bit_rot(file: &str) -> String {
    format!("bit flip in {file}")
}

pub fn sync_fails(file: &str) -> String {
    format!("next sync of {file} fails")
}

pub fn tap(process: &str, link: &str) -> String {
    format!("{process} reads {link}")
}

pub fn interception(process: &str, link: &str) -> String {
    format!("{process} intercepts {link}")
}

pub fn phase(phase: Phase) -> &'static str {
    match phase {
        Phase::Run => "run",
        Phase::Heal => "heal",
        Phase::Recover => "recover",
    }
}
