//! Short texts about the events of a run: labels, filters and the bars of the diagram. The full sentences come from
//! `trace::tell`.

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
pub const NOTES: &str = "Logs and metrics";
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
pub const KNOWN_AS: &str = "Kind of fault";
pub const CHANCE: &str = "Probability";
pub const AT_MOST: &str = "Longest delay";
pub const LINKS: &str = "Links";
pub const BY: &str = "Attacker";
pub const PROCESS: &str = "Process";
pub const LASTS: &str = "Duration";
pub const TO_THE_END: &str = "until the end of the run";
pub const AN_INSTANT: &str = "happens once";

pub fn chance(chance: u32, of: u32) -> String {
    format!("{chance} in {of}")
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

pub fn loss(chance: u32, of: u32) -> String {
    format!("{chance} in {of} lost")
}

pub fn duplication(chance: u32, of: u32) -> String {
    format!("{chance} in {of} duplicated")
}

pub fn corruption(chance: u32, of: u32) -> String {
    format!("{chance} in {of} corrupted")
}

pub fn cut(what: &str) -> String {
    format!("partition {what}")
}

pub fn down(who: &str) -> String {
    format!("{who} crashed")
}

pub fn paused(who: &str) -> String {
    format!("{who} paused")
}

pub fn falsification(chance: u32, of: u32) -> String {
    format!("{chance} in {of} altered")
}

pub fn reordering(chance: u32, of: u32) -> String {
    format!("{chance} in {of} reordered")
}

pub fn slow(percent: u32) -> String {
    format!("{percent}% speed")
}

pub fn clock_jump(by: i64) -> String {
    format!("clock jumps {}", shift(by))
}

pub fn clock_smear(by: i64) -> String {
    format!("clock moves {}", shift(by))
}

pub fn clock_drift(ppm: i32) -> &'static str {
    if ppm < 0 { "clock runs slow" } else { "clock runs fast" }
}

fn shift(by: i64) -> String {
    format!("{} {}", Time(by.unsigned_abs()), if by < 0 { "back" } else { "ahead" })
}

pub fn unreadable(file: &str) -> String {
    format!("can't read {file}")
}

pub fn rot(file: &str) -> String {
    format!("bit flip in {file}")
}

pub fn sync_fails(file: &str) -> String {
    format!("next sync of {file} fails")
}

pub fn tap(who: &str, link: &str) -> String {
    format!("{who} reads {link}")
}

pub fn interception(who: &str, link: &str) -> String {
    format!("{who} intercepts {link}")
}

pub fn phase(phase: Phase) -> &'static str {
    match phase {
        Phase::Run => "run",
        Phase::Heal => "heal",
        Phase::Recover => "recover",
    }
}
