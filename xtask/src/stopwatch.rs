//! What work costs: CPU time, which says the same on a busy machine, and waiting time. Neither decides about a task.

#![allow(clippy::disallowed_types, reason = "a runner's own wall time; no trace can see it")]

use std::time::{Duration, Instant};

/// Time since something began.
#[derive(Debug, Clone, Copy)]
pub struct Stopwatch(Instant);

impl Stopwatch {
    /// Begins now.
    #[must_use]
    pub fn start() -> Self {
        Self(Instant::now())
    }

    /// How long it has been.
    #[must_use]
    pub fn elapsed(self) -> Duration {
        self.0.elapsed()
    }
}

/// CPU time that the current thread has used since something began.
#[derive(Debug, Clone, Copy)]
pub struct CpuClock(Duration);

impl CpuClock {
    /// Begins now.
    #[must_use]
    pub fn start() -> Self {
        Self(thread_time())
    }

    /// How much it has been.
    #[must_use]
    pub fn elapsed(self) -> Duration {
        thread_time().saturating_sub(self.0)
    }
}

#[cfg(unix)]
fn thread_time() -> Duration {
    let time = rustix::time::clock_gettime(rustix::time::ClockId::ThreadCPUTime);
    Duration::new(time.tv_sec.unsigned_abs(), u32::try_from(time.tv_nsec).unwrap_or_default())
}

/// Where there is no such clock, waiting time is the nearest to it.
#[cfg(not(unix))]
fn thread_time() -> Duration {
    static BEGAN: std::sync::OnceLock<Instant> = std::sync::OnceLock::new();
    BEGAN.get_or_init(Instant::now).elapsed()
}

/// A duration as a person reads it: `1.2 s`, `340 ms`.
#[must_use]
pub fn format_duration(duration: Duration) -> String {
    if duration.as_millis() < 1_000 {
        format!("{} ms", duration.as_millis())
    } else {
        format!("{:.1} s", duration.as_secs_f64())
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn waiting_costs_no_cpu_time() {
        let (clock, stopwatch) = (CpuClock::start(), Stopwatch::start());
        std::thread::sleep(Duration::from_millis(200));
        assert!(stopwatch.elapsed() >= Duration::from_millis(200));
        assert!(clock.elapsed() < Duration::from_millis(100), "{:?}", clock.elapsed());
    }
}
