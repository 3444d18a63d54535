//! How a workload is asked: at what pace, how long, with what patience, and how the run ends.

use crate::pace::{Arrivals, BusyPolicy, ClientSelection, Pace, Rate};
use engine::Latency;
use trace::Time;

/// How a workload is asked.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct LoadPlan {
    /// When operations begin.
    pub pace: Pace,
    /// For how long operations begin, from the end of the set-up on.
    pub time_limit: Time,
    /// How many operations begin at most; final requests and those that follow up another one are not
    /// counted.
    pub operations_max: Option<u64>,
    /// How long a client waits for each answer; the workload's own habit when nothing is said.
    pub timeout: Option<Time>,
    /// How long after its arrival an operation is of no use any more. Requests then carry what is left
    /// of it in whole milliseconds, under `left_ms`, and a client gives up when nothing is.
    pub deadline: Option<Time>,
    /// What a client does when a request fails.
    pub retries: RetryPolicy,
    /// How it ends.
    pub finish_mode: FinishMode,
}

/// What a client does when no answer came in time, or an error that may pass.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct RetryPolicy {
    /// How many more times it asks; 0 to give up at once, as Maelstrom's clients do.
    pub retries_max: u32,
    /// How long it waits before it does.
    pub backoff: Time,
    /// Whether it waits twice as long each time.
    pub is_exponential: bool,
    /// Whether it turns to the next node each time.
    pub switches_node: bool,
}

impl RetryPolicy {
    /// None.
    pub const NONE: Self =
        Self { retries_max: 0, backoff: Time::ZERO, is_exponential: false, switches_node: false };

    /// How long it waits after so many requests, at least 1.
    pub(crate) fn backoff_after(&self, attempts: u32) -> Time {
        let doublings = if self.is_exponential { (attempts - 1).min(20) } else { 0 };
        Time(self.backoff.0.saturating_mul(1 << doublings))
    }
}

/// How a load ends.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum FinishMode {
    /// It waits for [`crate::Load::finish`], so that the director can make the cluster well first.
    Manual,
    /// As Maelstrom: when the last operation ended, every fault is ended, so long is waited, and the
    /// final requests are made. A workload that has none is over at once.
    Maelstrom {
        /// How long is waited; Maelstrom waits 10 s.
        recovery: Time,
    },
}

impl LoadPlan {
    /// Maelstrom's: so many operations a second for so long, staggered; heal, 10 s of rest, final
    /// requests.
    #[must_use]
    pub const fn maelstrom(rate: Rate, time_limit: Time) -> Self {
        let pace = Pace::Open {
            rate,
            arrivals: Arrivals::Staggered,
            busy: BusyPolicy::Wait,
            selection: ClientSelection::RoundRobin,
        };
        let finish_mode = FinishMode::Maelstrom { recovery: Time::from_ms(10_000) };
        Self { pace, finish_mode, ..Self::with_defaults(time_limit) }
    }

    /// Each client again and again for so long, as soon as it is answered; it ends by hand.
    #[must_use]
    pub const fn closed(time_limit: Time) -> Self {
        Self {
            pace: Pace::Closed { think_time: Latency::Constant(Time::ZERO) },
            ..Self::with_defaults(time_limit)
        }
    }

    const fn with_defaults(time_limit: Time) -> Self {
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
