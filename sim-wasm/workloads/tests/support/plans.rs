//! Shorthands for load plans and clusters.

use super::cluster::{LoadRun, LoadedCluster};
use super::stub::StubBehaviour;
use engine::StopReason;
use trace::Time;
use workloads::{Arrivals, BusyPolicy, ClientSelection, LoadPlan, Pace, Rate};

pub const SECOND: Time = ms(1_000);

pub const fn ms(ms: u64) -> Time {
    Time::from_ms(ms)
}

/// Returns an open loop of `rate` operations per second.
pub fn open(rate: u64, arrivals: Arrivals, busy: BusyPolicy, time_limit: Time) -> LoadPlan {
    let pace =
        Pace::Open { rate: Rate::per_second(rate), arrivals, busy, selection: ClientSelection::RoundRobin };
    LoadPlan { pace, ..staggered(rate, time_limit) }
}

pub fn periodic(rate: u64, time_limit: Time) -> LoadPlan {
    open(rate, Arrivals::Periodic, BusyPolicy::Wait, time_limit)
}

pub fn staggered(rate: u64, time_limit: Time) -> LoadPlan {
    LoadPlan::maelstrom(Rate::per_second(rate), time_limit)
}

/// Returns a closed loop that finishes like a Maelstrom run.
pub fn closed(time_limit: Time) -> LoadPlan {
    LoadPlan { finish_mode: staggered(1, time_limit).finish_mode, ..LoadPlan::closed(time_limit) }
}

/// Returns a cluster of stubs with one echo client each.
pub fn echo(nodes: usize, behaviour: StubBehaviour, plan: LoadPlan) -> LoadedCluster {
    LoadedCluster::with_stubs(nodes, behaviour, "echo", plan)
}

/// Asserts that the run ended normally and that every operation completed.
pub fn assert_completed(run: &LoadRun) {
    assert_eq!(run.stop_reason, StopReason::Done);
    assert!(run.load().operations().iter().all(|operation| operation.outcome.is_some()));
}
