//! Checks the engine's invariants on the traces of ten thousand small random runs. `observer.rs` shows that
//! the checks can fail.

use crate::support::observer::observe;
use crate::support::plan::ScenarioPlan;
use crate::support::run::{PlanRun, run_plan};
use std::collections::BTreeMap;
use testing::cases;
use trace::{DropReason, Event, EventId, EventKind, FaultKind, Payload, StreamEvent};

const RUNS: u64 = 10_000;

#[test]
fn ten_thousand_random_runs_satisfy_the_invariants() {
    let mut counts = BTreeMap::new();
    let runs = cases(RUNS);
    for seed in 0..runs {
        let plan = ScenarioPlan::random(seed);
        let result = run_plan(&plan);
        let violations = observe(&plan, &result);
        assert!(violations.is_empty(), "seed {seed}: {violations:?}\n{}", transcript(&result));
        assert_eq!(result.digest, run_plan(&plan).digest, "seed {seed}: the run is not deterministic");
        result.trace.events.iter().for_each(|event| *counts.entry(event_name(event)).or_insert(0) += 1);
    }
    // The invariants only cover events that actually occur. A smaller sample must still have each kind.
    let count_min = if runs >= RUNS { 300 } else { 1 };
    for name in EVENT_NAMES {
        let count = counts.get(name).copied().unwrap_or(0);
        assert!(count >= count_min, "{name} happened {count} times in {runs} runs");
    }
}

#[test]
fn different_seeds_give_different_runs() {
    let digests: std::collections::BTreeSet<_> =
        (0..200).map(|seed| run_plan(&ScenarioPlan::random(seed)).digest).collect();
    assert!(digests.len() > 190, "{} of 200 runs differ", digests.len());
}

fn transcript(result: &PlanRun) -> String {
    let line = |(index, event): (u32, &Event)| {
        let cause = event.cause.map(|cause| format!(" by {}", cause.0)).unwrap_or_default();
        format!("{index}{cause}  {}  {}\n", event.at, trace::describe(&result.trace, EventId(index)))
    };
    (0..).zip(&result.trace.events).map(line).collect()
}

/// The kinds of events that the runs must cover.
const EVENT_NAMES: [&str; 52] = [
    "start",
    "restart",
    "kill",
    "exit",
    "leave",
    "pause",
    "resume",
    "send",
    "copy",
    "delivery",
    "corrupted delivery",
    "falsified delivery",
    "lost",
    "cut off",
    "dead receiver",
    "corrupted",
    "overflow",
    "intercepted",
    "timer",
    "append",
    "write",
    "read",
    "truncate",
    "rename",
    "delete",
    "sync",
    "synced",
    "failed sync",
    "connect",
    "accept",
    "refuse",
    "bytes",
    "end of bytes",
    "reset",
    "notice",
    "invocation",
    "return",
    "fault",
    "cut",
    "reordering",
    "tap",
    "interception",
    "byzantine",
    "unauthenticated",
    "slow",
    "clock",
    "bad disk",
    "phase",
    "line",
    "number",
    "program error",
    "forged sender",
];

fn event_name(event: &Event) -> &'static str {
    match &event.kind {
        EventKind::Start { incarnation: 1, .. } => "start",
        EventKind::Start { .. } => "restart",
        EventKind::Kill { .. } => "kill",
        EventKind::Exit { .. } => "exit",
        EventKind::Leave { .. } => "leave",
        EventKind::Pause { .. } => "pause",
        EventKind::Resume { .. } => "resume",
        EventKind::Send { .. } => "send",
        EventKind::Copy { .. } => "copy",
        EventKind::Deliver { altered: None, .. } => "delivery",
        EventKind::Deliver { altered: Some(payload), .. } => match **payload {
            Payload::Text(_) => "corrupted delivery",
            Payload::Body(_) => "falsified delivery",
        },
        EventKind::Drop { reason, .. } => drop_name(*reason),
        EventKind::Timer { .. } => "timer",
        EventKind::Disk { op, .. } => op.name(),
        EventKind::Synced { ok: true, .. } => "synced",
        EventKind::Synced { ok: false, .. } => "failed sync",
        EventKind::Stream { detail, .. } => stream_event_name(detail),
        EventKind::Invoke { .. } => "invocation",
        EventKind::Return { .. } => "return",
        EventKind::FaultStart { kind, .. } => fault_name(kind),
        EventKind::FaultEnd { .. } => "fault",
        EventKind::Phase(_) => "phase",
        EventKind::Log { .. } => "line",
        EventKind::Metric { .. } => "number",
        EventKind::ProgramError { message, .. } if message.contains("in the name of") => "forged sender",
        EventKind::ProgramError { .. } => "program error",
        EventKind::Violation { .. } => "violation",
    }
}

const fn drop_name(reason: DropReason) -> &'static str {
    match reason {
        DropReason::Loss => "lost",
        DropReason::Cut => "cut off",
        DropReason::ReceiverDown => "dead receiver",
        DropReason::Corrupted => "corrupted",
        DropReason::Overflow => "overflow",
        DropReason::Intercepted => "intercepted",
    }
}

const fn stream_event_name(event: &StreamEvent) -> &'static str {
    match event {
        StreamEvent::Connect { .. } => "connect",
        StreamEvent::Accept => "accept",
        StreamEvent::Refuse => "refuse",
        StreamEvent::Arrive { .. } => "bytes",
        StreamEvent::End { .. } => "end of bytes",
        StreamEvent::Reset { .. } => "reset",
        StreamEvent::Handle { .. } => "notice",
    }
}

const fn fault_name(kind: &FaultKind) -> &'static str {
    match kind {
        FaultKind::Cut { .. } => "cut",
        FaultKind::Reordering { .. } => "reordering",
        FaultKind::Tap { .. } => "tap",
        FaultKind::Interception { .. } => "interception",
        FaultKind::Byzantine { .. } => "byzantine",
        FaultKind::Unauthenticated => "unauthenticated",
        FaultKind::Slow { .. } => "slow",
        FaultKind::ClockJump { .. } | FaultKind::ClockSmear { .. } | FaultKind::ClockDrift { .. } => "clock",
        FaultKind::Disk { .. } => "bad disk",
        _ => "fault",
    }
}
