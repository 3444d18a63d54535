//! The resource limits of a run. They count events, messages and bytes but never real time, so verdicts are
//! the same on every machine.

use crate::disk::DiskRules;
use trace::Time;

/// The code that enforces a limit also provides its message for the learner.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Limits {
    /// Trace events per run.
    pub events_max: u64,
    /// Simulated time per run.
    pub time_max: Time,
    /// Events in the queue at one time, such as messages in flight and timers.
    pub pending_max: usize,
    pub effects_per_handler_max: usize,
    /// Values per message, including nested ones.
    pub message_values_max: usize,
    /// Bytes per raw text message.
    pub message_bytes_max: usize,
    /// Total bytes of messages and recorded view changes per run. The first kilobyte of each message is free,
    /// because `events_max` already bounds small messages.
    pub retained_bytes_max: usize,
    /// Lines from `log` and `print` per run.
    pub lines_max: u32,
    /// Longer log lines are truncated.
    pub line_bytes_max: usize,
    /// Distinct diagnostics per run.
    pub diagnostics_max: usize,
    pub processes_max: usize,
    /// Bytes per disk.
    pub disk_bytes_max: usize,
    /// Whether Maelstrom's rules decide which messages are valid, as in `netsplit test`. The course has its own rules.
    pub follows_maelstrom: bool,
}

impl Default for Limits {
    fn default() -> Self {
        Self {
            events_max: 1_000_000,
            time_max: Time::from_ms(3_600_000),
            pending_max: 50_000,
            effects_per_handler_max: 5_000,
            message_values_max: 25_000,
            message_bytes_max: 256 * 1024,
            retained_bytes_max: 64 * 1024 * 1024,
            lines_max: 2_000,
            line_bytes_max: 2_000,
            diagnostics_max: 50,
            processes_max: 200,
            disk_bytes_max: DiskRules::DEFAULT_CAPACITY,
            follows_maelstrom: false,
        }
    }
}
