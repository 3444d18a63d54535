//! Edits copies of a trace. Inserting, removing or moving an event keeps the causes of the other events
//! intact.

use trace::{Event, EventId, EventKind, FaultKind, MessageId, ProcessId, Trace};

/// Returns the index of the first matching event.
pub fn find(trace: &Trace, predicate: impl Fn(&EventKind) -> bool) -> Option<usize> {
    trace.events.iter().position(|event| predicate(&event.kind))
}

pub fn send_index(trace: &Trace, target: MessageId) -> Option<usize> {
    find(trace, |kind| matches!(kind, EventKind::Send { message, .. } if *message == target))
}

pub fn receiver(trace: &Trace, target: MessageId) -> Option<ProcessId> {
    match trace.events[send_index(trace, target)?].kind {
        EventKind::Send { to, .. } => Some(to),
        _ => None,
    }
}

pub fn start_of(trace: &Trace, target: ProcessId) -> Option<usize> {
    find(trace, |kind| matches!(kind, EventKind::Start { process, .. } if *process == target))
}

pub fn has_fault(trace: &Trace, predicate: fn(&FaultKind) -> bool) -> bool {
    find(trace, |kind| matches!(kind, EventKind::FaultStart { kind, .. } if predicate(kind))).is_some()
}

pub fn log_event(process: ProcessId) -> EventKind {
    EventKind::Log { process, text: "unexpected line".to_owned() }
}

pub fn duplicated(trace: &Trace, at: usize) -> Option<Trace> {
    let event = trace.events.get(at)?;
    Some(inserted(trace, at + 1, event.cause.map(EventId::index), event.kind.clone()))
}

pub fn replaced(trace: &Trace, at: usize, kind: EventKind) -> Trace {
    let mut trace = trace.clone();
    trace.events[at].kind = kind;
    trace
}

/// The new event gets the time of its predecessor.
pub fn inserted(trace: &Trace, at: usize, cause: Option<usize>, kind: EventKind) -> Trace {
    let mut trace = trace.clone();
    remap_causes(&mut trace, |index| if index < at { index } else { index + 1 });
    let time = trace.events[at.saturating_sub(1)].at;
    trace.events.insert(at, Event { at: time, cause: cause.map(event_id), kind });
    trace
}

pub fn removed(trace: &Trace, at: usize) -> Trace {
    let mut trace = trace.clone();
    trace.events.remove(at);
    remap_causes(&mut trace, |index| if index > at { index - 1 } else { index });
    trace
}

/// The moved event gets the time of its new predecessor.
pub fn moved(trace: &Trace, from: usize, to: usize) -> Trace {
    let mut trace = trace.clone();
    let mut event = trace.events.remove(from);
    event.at = trace.events[to.saturating_sub(1)].at;
    trace.events.insert(to, event);
    remap_causes(&mut trace, |index| {
        if index == from {
            return to;
        }
        let without = if index > from { index - 1 } else { index };
        if without >= to { without + 1 } else { without }
    });
    trace
}

fn remap_causes(trace: &mut Trace, new_index: impl Fn(usize) -> usize) {
    for event in &mut trace.events {
        event.cause = event.cause.map(|cause| event_id(new_index(cause.index())));
    }
}

pub fn event_id(index: usize) -> EventId {
    EventId(u32::try_from(index).expect("traces of tests are short"))
}
