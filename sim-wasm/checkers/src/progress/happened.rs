//! The check `happened`: a run contains enough events. Without it, safety checks pass vacuously in an empty
//! run.

use crate::check::{Check, EvidenceKind};
use crate::evidence::Evidence;
use crate::phrases;
use crate::values::int_value;
use crate::verdict::{Finding, MalformedEvidence};
use settings::{Setting, Settings, count, word};
use std::ops::RangeInclusive;
use trace::{EventId, EventKind, FaultKind, OpOutcome, Value};

const COUNT_RANGE: RangeInclusive<u64> = 0..=1_000_000_000;

/// One kind of event to count, with the setting for its minimum and its singular noun for messages.
struct EventCounter {
    setting: Setting,
    noun: &'static str,
    matches: fn(&EventKind) -> bool,
}

macro_rules! counter {
    ($name:literal, $description:literal, $noun:literal, $pattern:pat) => {
        EventCounter {
            setting: count($name, 0, COUNT_RANGE, $description),
            noun: $noun,
            matches: |kind| matches!(kind, $pattern),
        }
    };
}

const COUNTERS: [EventCounter; 15] = [
    counter!(
        "operations",
        "The minimum number of operations that clients called.",
        "operation",
        EventKind::Invoke { .. }
    ),
    counter!(
        "ok_operations",
        "The minimum number of operations that succeeded.",
        "successful operation",
        EventKind::Return { outcome: OpOutcome::Ok(_), .. }
    ),
    counter!("messages", "The minimum number of sent messages.", "sent message", EventKind::Send { .. }),
    counter!(
        "deliveries",
        "The minimum number of delivered messages. Each copy counts.",
        "delivered message",
        EventKind::Deliver { .. }
    ),
    counter!(
        "drops",
        "The minimum number of lost messages. Each copy counts.",
        "lost message",
        EventKind::Drop { .. }
    ),
    counter!(
        "copies",
        "The minimum number of messages that the network duplicated.",
        "duplicated message",
        EventKind::Copy { .. }
    ),
    counter!("kills", "The minimum number of process crashes.", "process kill", EventKind::Kill { .. }),
    counter!(
        "restarts",
        "The minimum number of process restarts.",
        "process restart",
        EventKind::Start { incarnation: 2.., .. }
    ),
    counter!("pauses", "The minimum number of process pauses.", "process pause", EventKind::Pause { .. }),
    counter!(
        "faults",
        "The minimum number of injected faults of any kind.",
        "fault",
        EventKind::FaultStart { .. }
    ),
    counter!(
        "cuts",
        "The minimum number of link cuts (partitions).",
        "link cut",
        EventKind::FaultStart { kind: FaultKind::Cut { .. }, .. }
    ),
    counter!(
        "clock_faults",
        "The minimum number of clock jumps, drifts and smears.",
        "clock fault",
        EventKind::FaultStart {
            kind: FaultKind::ClockJump { .. } | FaultKind::ClockDrift { .. } | FaultKind::ClockSmear { .. },
            ..
        }
    ),
    counter!(
        "disk_faults",
        "The minimum number of disk faults.",
        "disk fault",
        EventKind::FaultStart { kind: FaultKind::Disk { .. }, .. }
    ),
    counter!(
        "liars",
        "The minimum number of Byzantine nodes.",
        "Byzantine node",
        EventKind::FaultStart { kind: FaultKind::Byzantine { .. }, .. }
    ),
    counter!("timers", "The minimum number of timers that fired.", "fired timer", EventKind::Timer { .. }),
];

const LOG_TEXT: Setting = word(
    "says",
    "",
    "A text that at least one log line of a process must contain. If it is empty, no line is needed.",
);

const SETTINGS: [Setting; COUNTERS.len() + 1] = {
    let mut all = [LOG_TEXT; COUNTERS.len() + 1];
    let mut index = 0;
    while index < COUNTERS.len() {
        all[index] = COUNTERS[index].setting;
        index += 1;
    }
    all
};

pub(super) const CHECK: Check = Check {
    name: "happened",
    needs: EvidenceKind::Trace,
    settings: &SETTINGS,
    description: "Enough happened in the run: operations, messages, faults. Use it together with checks of what must never happen, \
           because those also pass in a run in which nothing happens. Every number that you set must be reached.\n\n\
           Results: for each number that you set, the number that was found, under the same name.",
    is_measurement: false,
    run,
};

fn run(evidence: &Evidence, settings: &Settings) -> Result<Finding, MalformedEvidence> {
    let text = settings.word(LOG_TEXT.name);
    let required: Vec<(&EventCounter, u64)> = COUNTERS
        .iter()
        .map(|counter| (counter, settings.count(counter.setting.name)))
        .filter(|(_, minimum)| *minimum > 0)
        .collect();
    if required.is_empty() && text.is_empty() {
        let names: Vec<&str> = SETTINGS.iter().map(|setting| setting.name).collect();
        return Err(MalformedEvidence::new(format!(
            "no number is set; set {}",
            phrases::join_or(&names, "")
        )));
    }
    let mut missing: Vec<String> = Vec::new();
    let mut counts: Vec<(&str, u64)> = Vec::new();
    for (counter, minimum) in required {
        let actual = count_events(evidence, counter.matches);
        counts.push((counter.setting.name, actual));
        if actual < minimum {
            missing.push(format!("{} (expected at least {minimum})", trace::pluralize(actual, counter.noun)));
        }
    }
    if !text.is_empty() && !has_log_line(evidence, text) {
        missing.push(format!("no log line with {}", Value::text(text)));
    }
    // Missing events have no location, so the witness is the last event of the run.
    let last = evidence.trace.events.len().checked_sub(1);
    let last = last.map(|last| evidence.location(EventId(u32::try_from(last).unwrap_or(u32::MAX))));
    let finding = match missing.as_slice() {
        [] => Finding::pass(),
        _ => Finding::fail(
            format!("Too little happened to test your program: {}.", phrases::join_and(&missing, "")),
            last.into_iter().collect(),
        ),
    };
    Ok(counts.into_iter().fold(finding, |finding, (name, actual)| finding.with(name, int_value(actual))))
}

fn count_events(evidence: &Evidence, matches: fn(&EventKind) -> bool) -> u64 {
    evidence.trace.events.iter().filter(|event| matches(&event.kind)).count() as u64
}

fn has_log_line(evidence: &Evidence, text: &str) -> bool {
    let is_match =
        |kind: &EventKind| matches!(kind, EventKind::Log { text: line, .. } if line.contains(text));
    evidence.trace.events.iter().any(|event| is_match(&event.kind))
}
