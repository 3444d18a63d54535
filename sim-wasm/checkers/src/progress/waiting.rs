//! Liveness checks for clients: an operation succeeds soon after the faults end, and no wait is too long.

use super::views::{HealEvent, end_time, last_heal};
use crate::check::{Check, EvidenceKind};
use crate::evidence::Evidence;
use crate::values::int_value;
use crate::verdict::{Finding, Location, MalformedEvidence};
use settings::{Setting, SettingType, Settings, count, flag};
use std::collections::BTreeMap;
use trace::{EventId, EventKind, OpId, OpOutcome, Payload, ProcessId, Time, Value};

const WITHIN: Setting = count(
    "within",
    1_000,
    1..=1_000_000_000,
    "How long it may take after all faults have ended (phase `heal`), in ms.",
);
const GAP: Setting = count("gap", 1_000, 1..=1_000_000_000, "The longest allowed wait, in ms.");
const EACH_CLIENT: Setting = flag(
    "each_client",
    false,
    "Whether every client needs a successful response, or one for any client is enough.",
);
const SINCE: Setting = Setting {
    name: "since",
    value_type: SettingType::Choice { default: "heal", choices: &["heal", "start"] },
    description: "From when on waits count: from the end of all faults (phase `heal`), or from the start of the run.",
};
const REFUSALS: Setting = flag(
    "refusals",
    false,
    "Whether the response that an operation failed (such as a `cas` from the wrong value) also ends a wait.",
);

const NEVER_HEALED: &str = "the run never reached the phase `heal`, which marks the end of all faults";

pub(super) const PROGRESS: Check = Check {
    name: "progress",
    needs: EvidenceKind::Trace,
    settings: &[WITHIN, EACH_CLIENT],
    description: "The cluster recovers after all faults have ended (phase `heal`): at least one operation succeeds within the time \
           limit. The client may have called it before. With `each_client`, every client that calls something in that time \
           has such an operation.\n\n\
           The verdict is unknown if the run has no phase `heal`, if no client calls anything in that time, or if the run ends too early.\n\n\
           Results: `after_ms` is the time from the end of all faults to the first success. With `each_client`, it is the \
           longest of these times.",
    is_measurement: false,
    run: progress,
};

pub(super) const BOUNDED_WAIT: Check = Check {
    name: "bounded_wait",
    needs: EvidenceKind::Trace,
    settings: &[GAP, SINCE, EACH_CLIENT, REFUSALS],
    description: "Clients never wait longer than `gap` for a successful response.\n\n\
           A wait begins with the first call after a success, or with the success itself if other calls are still open. It \
           ends with the next success. A call that fails or times out doesn't end it. If no call is open any more, the wait \
           lasted until the last call ended. With `each_client`, the check measures the waits of each client on its own. That \
           is the bounded waiting of mutual exclusion, measured in time.\n\n\
           The verdict is unknown if the run has no phase `heal` and `since` isn't \"start\", or if no client waits.\n\n\
           Results: `worst_ms` is the longest wait.",
    is_measurement: false,
    run: bounded_wait,
};

/// The invocation of an operation, or one of its three completions.
#[derive(Clone, Copy)]
enum CallEventKind {
    Call,
    Ok,
    Refused,
    Unknown,
}

#[derive(Clone, Copy)]
struct CallEvent {
    index: usize,
    at: Time,
    client: ProcessId,
    kind: CallEventKind,
    op: OpId,
}

fn call_events(evidence: &Evidence) -> Vec<CallEvent> {
    let mut clients: BTreeMap<OpId, ProcessId> = BTreeMap::new();
    let mut events = Vec::new();
    for (index, event) in evidence.trace.events.iter().enumerate() {
        let (op, kind) = match &event.kind {
            EventKind::Invoke { op, client, .. } => {
                clients.insert(*op, *client);
                (*op, CallEventKind::Call)
            }
            EventKind::Return { op, outcome: OpOutcome::Ok(_) } => (*op, CallEventKind::Ok),
            EventKind::Return { op, outcome: OpOutcome::Refused { .. } } => (*op, CallEventKind::Refused),
            EventKind::Return { op, outcome: OpOutcome::Unknown { .. } } => (*op, CallEventKind::Unknown),
            _ => continue,
        };
        let Some(client) = clients.get(&op).copied() else { continue };
        events.push(CallEvent { index, at: event.at, client, kind, op });
    }
    events
}

/// Returns one group per client if `per_client` is set, and otherwise one group with the key `None`.
fn group_by_client(events: &[CallEvent], per_client: bool) -> BTreeMap<Option<ProcessId>, Vec<CallEvent>> {
    let mut groups: BTreeMap<Option<ProcessId>, Vec<CallEvent>> = BTreeMap::new();
    for event in events {
        groups.entry(per_client.then_some(event.client)).or_default().push(*event);
    }
    groups
}

fn progress(evidence: &Evidence, settings: &Settings) -> Result<Finding, MalformedEvidence> {
    let Some(HealEvent { at: from, location: heal, index: heal_index }) = last_heal(evidence) else {
        return Ok(Finding::unknown(NEVER_HEALED));
    };
    let deadline = from + Time::from_ms(settings.count(WITHIN.name));
    let mut worst = Time::ZERO;
    let mut undecided = false;
    let mut has_calls = false;
    for (client, events) in group_by_client(&call_events(evidence), settings.flag(EACH_CLIENT.name)) {
        let after = events.iter().filter(|event| event.index > heal_index && event.at <= deadline);
        let Some(call) = first_pending_call(&events, heal_index, deadline) else { continue };
        has_calls = true;
        if let Some(ok) = after.clone().find(|event| matches!(event.kind, CallEventKind::Ok)) {
            worst = worst.max(ok.at.since(from));
        } else if end_time(evidence) < deadline {
            undecided = true;
        } else {
            return Ok(no_progress_failure(evidence, client, from, deadline, heal, call));
        }
    }
    Ok(match (has_calls, undecided) {
        (false, _) => Finding::unknown(format!(
            "no client called anything between {from} (the end of all faults) and {deadline}"
        )),
        (_, true) => Finding::unknown(format!("the run ended before the time limit at {deadline}")),
        _ => Finding::pass().with("after_ms", int_value(worst.as_ms())),
    })
}

/// Returns the first call that was pending when the faults ended, or was made between then and the deadline.
fn first_pending_call(events: &[CallEvent], heal_index: usize, deadline: Time) -> Option<CallEvent> {
    let ends = events.iter().filter(|event| !matches!(event.kind, CallEventKind::Call));
    let ended: BTreeMap<OpId, usize> = ends.map(|end| (end.op, end.index)).collect();
    let mut calls =
        events.iter().filter(|event| matches!(event.kind, CallEventKind::Call) && event.at <= deadline);
    calls
        .find(|call| call.index > heal_index || ended.get(&call.op).is_none_or(|end| *end > heal_index))
        .copied()
}

fn no_progress_failure(
    evidence: &Evidence,
    client: Option<ProcessId>,
    from: Time,
    deadline: Time,
    heal: Location,
    call: CallEvent,
) -> Finding {
    let owner = client.map_or_else(String::new, |id| format!(" of {}", evidence.trace.process_name(id)));
    let reason = format!(
        "No operation{owner} succeeded between {from} (the end of all faults) and {deadline}. The first open call was {}.",
        describe_call(evidence, call)
    );
    let mut locations = vec![heal, location(evidence, call)];
    locations.sort_unstable();
    Finding::fail(reason, locations)
}

/// The witness of a long wait has its start, and this many of the last calls that ended in it.
const WITNESS_COMPLETIONS_MAX: usize = 3;

/// The start of a wait for a successful response, and the event that started it.
#[derive(Clone, Copy)]
struct ClientWait {
    since: Time,
    trigger: CallEvent,
}

fn bounded_wait(evidence: &Evidence, settings: &Settings) -> Result<Finding, MalformedEvidence> {
    let start = match (settings.choice(SINCE.name), last_heal(evidence)) {
        ("start", _) => None,
        (_, Some(heal)) => Some(heal),
        _ => {
            return Ok(Finding::unknown(NEVER_HEALED));
        }
    };
    let gap = Time::from_ms(settings.count(GAP.name));
    let mut worst: Option<Time> = None;
    for (client, events) in group_by_client(&call_events(evidence), settings.flag(EACH_CLIENT.name)) {
        let waits = find_waits(&events, start, settings.flag(REFUSALS.name), end_time(evidence));
        if let Some(FinishedWait { wait, until }) =
            waits.iter().find(|FinishedWait { wait, until }| until.since(wait.since) > gap)
        {
            return Ok(long_wait_failure(evidence, client, &events, wait, *until, gap));
        }
        worst = worst.max(waits.iter().map(|FinishedWait { wait, until }| until.since(wait.since)).max());
    }
    Ok(worst.map_or_else(
        || Finding::unknown("no client waited for a response, so there is nothing to judge"),
        |worst| Finding::pass().with("worst_ms", int_value(worst.as_ms())),
    ))
}

struct FinishedWait {
    wait: ClientWait,
    until: Time,
}

/// Returns all waits after `start`.
fn find_waits(
    events: &[CallEvent],
    start: Option<HealEvent>,
    refusals_end_wait: bool,
    end: Time,
) -> Vec<FinishedWait> {
    let from = start.map_or(Time::ZERO, |heal| heal.at);
    let heal_index = start.map_or(0, |heal| heal.index);
    let mut pending: BTreeMap<OpId, CallEvent> = BTreeMap::new();
    let mut wait: Option<ClientWait> = None;
    let mut finished: Vec<FinishedWait> = Vec::new();
    // This is the time of the last unsuccessful completion during the current wait.
    let mut last_completion: Option<Time> = None;
    for event in events {
        if event.index > heal_index && wait.is_none() {
            wait = oldest_wait(&pending, from);
        }
        let ends_wait = update_pending(&mut pending, event, refusals_end_wait);
        if event.index < heal_index {
            continue;
        }
        if ends_wait {
            finished.extend(wait.take().map(|wait| FinishedWait { wait, until: event.at }));
            wait = (!pending.is_empty()).then_some(ClientWait { since: event.at, trigger: *event });
            last_completion = None;
        } else if matches!(event.kind, CallEventKind::Call) {
            wait = wait.or(Some(ClientWait { since: event.at, trigger: *event }));
        } else {
            last_completion = Some(event.at);
        }
    }
    let wait = wait.or_else(|| oldest_wait(&pending, from));
    let until = if pending.is_empty() { last_completion } else { Some(end) };
    finished.extend(wait.zip(until).map(|(wait, until)| FinishedWait { wait, until }));
    finished
}

/// Returns the wait of the oldest pending call, counted from `from` at the earliest.
fn oldest_wait(pending: &BTreeMap<OpId, CallEvent>, from: Time) -> Option<ClientWait> {
    pending.values().next().map(|call| ClientWait { since: from.max(call.at), trigger: *call })
}

/// Applies an event to the pending calls, and returns whether it ends a wait.
fn update_pending(
    pending: &mut BTreeMap<OpId, CallEvent>,
    event: &CallEvent,
    refusals_end_wait: bool,
) -> bool {
    match event.kind {
        CallEventKind::Call => {
            pending.insert(event.op, *event);
            false
        }
        CallEventKind::Ok => pending.remove(&event.op).is_some(),
        CallEventKind::Refused => pending.remove(&event.op).is_some() && refusals_end_wait,
        CallEventKind::Unknown => {
            pending.remove(&event.op);
            false
        }
    }
}

fn long_wait_failure(
    evidence: &Evidence,
    client: Option<ProcessId>,
    events: &[CallEvent],
    wait: &ClientWait,
    until: Time,
    gap: Time,
) -> Finding {
    let subject = client.map_or("Clients", |id| evidence.trace.process_name(id));
    let began = match wait.trigger.kind {
        CallEventKind::Call => format!("The wait began with {}", describe_call(evidence, wait.trigger)),
        _ => format!(
            "The wait began with the last response, at {}, while other calls were open",
            wait.trigger.at
        ),
    };
    let reason = format!(
        "{subject} waited {} for a successful response, from {} to {until} (expected at most {gap}). {began}.",
        until.since(wait.since),
        wait.since
    );
    let during = events.iter().filter(|event| event.index > wait.trigger.index && event.at <= until);
    let completions = during.rev().filter(|event| !matches!(event.kind, CallEventKind::Call));
    let shown = completions.take(WITNESS_COMPLETIONS_MAX).chain([&wait.trigger]);
    let mut locations: Vec<Location> = shown.map(|event| location(evidence, *event)).collect();
    locations.reverse();
    Finding::fail(reason, locations)
}

fn location(evidence: &Evidence, event: CallEvent) -> Location {
    evidence.location(EventId(u32::try_from(event.index).unwrap_or(u32::MAX)))
}

/// Returns a text such as "c1's `write`, sent at 12 ms".
fn describe_call(evidence: &Evidence, call: CallEvent) -> String {
    let kind = evidence.trace.events.get(call.index).map(|event| &event.kind);
    let function = match kind {
        Some(EventKind::Invoke { body, .. }) => match &**body {
            Payload::Body(body) => body.get("type").and_then(Value::as_text),
            Payload::Text(_) => None,
        },
        _ => None,
    };
    format!(
        "{}'s `{}`, sent at {}",
        evidence.trace.process_name(call.client),
        function.unwrap_or("call"),
        call.at
    )
}
