//! That enough happened: a check of what must never be is shown by no run in which nothing happens.

use crate::check::{Check, Needs};
use crate::evidence::Evidence;
use crate::verdict::{Finding, Malformed};
use crate::words;
use trace::settings::count;
use trace::{EventId, EventKind, FaultKind, OpOutcome, Setting, SettingType, Settings, Value};

const MANY: (u64, u64) = (0, 1_000_000_000);

/// What is counted: its setting, the name of one in a sentence, and which events count.
struct Counted {
    setting: Setting,
    name: &'static str,
    is_one: fn(&EventKind) -> bool,
}

macro_rules! counted {
    ($name:literal, $says:literal, $thing:literal, $pattern:pat) => {
        Counted {
            setting: count($name, 0, MANY, $says),
            name: $thing,
            is_one: |kind| matches!(kind, $pattern),
        }
    };
}

const COUNTED: [Counted; 15] = [
    counted!(
        "operations",
        "The minimum number of operations that clients called.",
        "operation",
        EventKind::Invoke { .. }
    ),
    counted!(
        "ok_operations",
        "The minimum number of operations that succeeded.",
        "successful operation",
        EventKind::Return { outcome: OpOutcome::Ok(_), .. }
    ),
    counted!("messages", "The minimum number of sent messages.", "sent message", EventKind::Send { .. }),
    counted!(
        "deliveries",
        "The minimum number of delivered messages. Each copy counts.",
        "delivered message",
        EventKind::Deliver { .. }
    ),
    counted!(
        "drops",
        "The minimum number of lost messages. Each copy counts.",
        "lost message",
        EventKind::Drop { .. }
    ),
    counted!(
        "copies",
        "The minimum number of messages that the network duplicated.",
        "duplicated message",
        EventKind::Copy { .. }
    ),
    counted!("kills", "The minimum number of process crashes.", "process kill", EventKind::Kill { .. }),
    counted!(
        "restarts",
        "The minimum number of process restarts.",
        "process restart",
        EventKind::Start { incarnation: 2.., .. }
    ),
    counted!("pauses", "The minimum number of process pauses.", "process pause", EventKind::Pause { .. }),
    counted!(
        "faults",
        "The minimum number of injected faults of any kind.",
        "fault",
        EventKind::FaultStart { .. }
    ),
    counted!(
        "cuts",
        "The minimum number of link cuts (partitions).",
        "link cut",
        EventKind::FaultStart { kind: FaultKind::Cut { .. }, .. }
    ),
    counted!(
        "clock_faults",
        "The minimum number of clock jumps, drifts and smears.",
        "clock fault",
        EventKind::FaultStart {
            kind: FaultKind::ClockJump { .. } | FaultKind::ClockDrift { .. } | FaultKind::ClockSmear { .. },
            ..
        }
    ),
    counted!(
        "disk_faults",
        "The minimum number of disk faults.",
        "disk fault",
        EventKind::FaultStart { kind: FaultKind::Disk { .. }, .. }
    ),
    counted!(
        "liars",
        "The minimum number of Byzantine nodes.",
        "Byzantine node",
        EventKind::FaultStart { kind: FaultKind::Byzantine { .. }, .. }
    ),
    counted!("timers", "The minimum number of timers that fired.", "fired timer", EventKind::Timer { .. }),
];

const LOG_TEXT: Setting = Setting {
    name: "says",
    value_type: SettingType::Word { default: "" },
    description: "A text that at least one log line of a process must contain. If it is empty, no line is needed.",
};

const SETTINGS: [Setting; COUNTED.len() + 1] = {
    let mut all = [LOG_TEXT; COUNTED.len() + 1];
    let mut index = 0;
    while index < COUNTED.len() {
        all[index] = COUNTED[index].setting;
        index += 1;
    }
    all
};

pub(super) const CHECK: Check = Check {
    name: "happened",
    needs: Needs::Trace,
    settings: &SETTINGS,
    description: "Enough happened in the run: operations, messages, faults. Use it together with checks of what must never happen, \
           because those also pass in a run in which nothing happens. Every number that you set must be reached.\n\n\
           Results: for each number that you set, the number that was found, under the same name.",
    is_number: false,
    run,
};

fn run(evidence: &Evidence, settings: &Settings) -> Result<Finding, Malformed> {
    let text = settings.word(LOG_TEXT.name);
    let required: Vec<(&Counted, u64)> = COUNTED
        .iter()
        .map(|counted| (counted, settings.count(counted.setting.name)))
        .filter(|(_, least)| *least > 0)
        .collect();
    if required.is_empty() && text.is_empty() {
        let names: Vec<&str> = SETTINGS.iter().map(|setting| setting.name).collect();
        return Err(Malformed::whole(format!("no number is set; set {}", words::either(&names, ""))));
    }
    let mut missing: Vec<String> = Vec::new();
    let mut numbers: Vec<(&str, u64)> = Vec::new();
    for (counted, least) in required {
        let found = how_many(evidence, counted.is_one);
        numbers.push((counted.setting.name, found));
        if found < least {
            missing.push(format!("{} (expected at least {least})", words::counted(found, counted.name)));
        }
    }
    if !text.is_empty() && !has_log_line(evidence, text) {
        missing.push(format!("no log line with {}", Value::text(text)));
    }
    // What is missing is seen where the run ends.
    let last = evidence.trace.events.len().checked_sub(1);
    let last = last.map(|last| evidence.location(EventId(u32::try_from(last).unwrap_or(u32::MAX))));
    let finding = match missing.as_slice() {
        [] => Finding::pass(),
        _ => Finding::fail(
            format!("Too little happened to test your program: {}.", words::listed(&missing, "")),
            last.into_iter().collect(),
        ),
    };
    let number = |found: u64| Value::Int(i64::try_from(found).unwrap_or(i64::MAX));
    Ok(numbers.into_iter().fold(finding, |finding, (name, found)| finding.with(name, number(found))))
}

fn how_many(evidence: &Evidence, is_one: fn(&EventKind) -> bool) -> u64 {
    evidence.trace.events.iter().filter(|event| is_one(&event.kind)).count() as u64
}

fn has_log_line(evidence: &Evidence, text: &str) -> bool {
    let is_match =
        |kind: &EventKind| matches!(kind, EventKind::Log { text: line, .. } if line.contains(text));
    evidence.trace.events.iter().any(|event| is_match(&event.kind))
}
