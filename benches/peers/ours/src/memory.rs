//! Measures the memory of a million recorded events. It runs in its own process, because reusing freed memory
//! would hide part of the cost.

use crate::gossip::gossip_engine;
use crate::rows::Row;
use engine::StopReason;
use trace::Time;

const EVENTS: u64 = 1_000_000;

/// Prints no row if the system does not report the memory of a process.
pub fn print() {
    let mut engine = gossip_engine(Time(u64::MAX), true);
    let before = resident_kb();
    assert_eq!(engine.run_to(EVENTS), StopReason::Paused);
    let after = resident_kb();
    let event_count = engine.world.recorder().log.len();
    let bytes = before.zip(after).map(|(before, after)| (after - before) * 1_024.0 / event_count as f64);
    let rows = bytes.map(|bytes| Row::new("memory of a kept event", bytes, "bytes"));
    Row::print(rows.as_slice());
}

/// Returns the resident memory of this process, in units of 1,024 bytes.
fn resident_kb() -> Option<f64> {
    let status = std::fs::read_to_string("/proc/self/status").ok()?;
    let line = status.lines().find_map(|line| line.strip_prefix("VmRSS:"))?;
    line.trim().strip_suffix(" kB")?.parse().ok()
}
