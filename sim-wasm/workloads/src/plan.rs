//! The configuration of a load: its pace, duration, timeouts, retries and ending.

use crate::pace::{Arrivals, BusyPolicy, ClientSelection, Pace, Rate};
use engine::Latency;
use trace::Time;

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct LoadPlan {
    pub pace: Pace,
    /// Operations start for this long after the setup has ended.
    pub time_limit: Time,
    /// Final requests and follow-up requests don't count towards this limit.
    pub operations_max: Option<u64>,
    /// The timeout of each attempt. With `None`, the workload's default applies.
    pub timeout: Option<Time>,
    /// The time after its arrival at which a client gives up an operation. Requests then carry the remaining
    /// whole milliseconds in the field `left_ms`.
    pub deadline: Option<Time>,
    pub retries: RetryPolicy,
    pub finish_mode: FinishMode,
}

/// Decides how a client reacts to a timeout or a retryable error.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct RetryPolicy {
    /// With 0 the client gives up immediately, as Maelstrom's clients do.
    pub retries_max: u32,
    /// The delay before a retry.
    pub backoff: Time,
    /// Whether the delay doubles with each retry.
    pub is_exponential: bool,
    /// Whether each retry goes to the next node.
    pub switches_node: bool,
    /// Whether a request is repeated although it may already have changed something.
    pub repeats_unknown: bool,
}

impl RetryPolicy {
    pub const NONE: Self = Self {
        retries_max: 0,
        backoff: Time::ZERO,
        is_exponential: false,
        switches_node: false,
        repeats_unknown: true,
    };

    /// Returns the delay before the next retry. `attempts` must be at least 1.
    pub(crate) fn backoff_after(&self, attempts: u32) -> Time {
        let doublings = if self.is_exponential { (attempts - 1).min(20) } else { 0 };
        Time(self.backoff.0.saturating_mul(1 << doublings))
    }
}

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum FinishMode {
    /// The load waits for [`crate::Load::finish`], so that the director can heal the cluster first.
    Manual,
    /// After the last operation, the load ends all faults, waits, and sends the final requests, as Maelstrom
    /// does. A workload without final requests is done immediately.
    Maelstrom {
        /// The wait before the final requests. Maelstrom uses 10 s.
        recovery: Time,
    },
}

impl FinishMode {
    pub(crate) const MAELSTROM: Self = Self::Maelstrom { recovery: Time::from_ms(10_000) };
}

impl LoadPlan {
    /// Returns Maelstrom's plan: staggered arrivals, then healing, 10 s of recovery, and the final requests.
    #[must_use]
    pub const fn maelstrom(rate: Rate, time_limit: Time) -> Self {
        let pace = Pace::Open {
            rate,
            arrivals: Arrivals::Staggered,
            busy: BusyPolicy::Wait,
            selection: ClientSelection::RoundRobin,
        };
        Self { pace, finish_mode: FinishMode::MAELSTROM, ..Self::closed(time_limit) }
    }

    /// Returns a closed loop without think time, which the director finishes manually.
    #[must_use]
    pub const fn closed(time_limit: Time) -> Self {
        Self {
            pace: Pace::Closed { think_time: Latency::Constant(Time::ZERO) },
            time_limit,
            operations_max: None,
            timeout: None,
            deadline: None,
            retries: RetryPolicy::NONE,
            finish_mode: FinishMode::Manual,
        }
    }
}
