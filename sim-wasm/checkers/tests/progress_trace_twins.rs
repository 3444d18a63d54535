//! Compares the trace-based progress checks and happened-before with naive reference models. These count
//! events by name, scan all pairs of events, or compute a transitive closure.

mod common;
mod delivery_agreement;

use checkers::Evidence;
use checkers::delivery::causality::Causality;
use common::Dice;
use delivery_agreement::{PassOrUnknown, VerdictComparison, run_check};
use std::sync::Arc;
use trace::{
    ConnectionId, DropReason, Event, EventId, EventKind, FaultId, FaultKind, MessageId, OpId, OpOutcome,
    Payload, Phase, ProcessId, ProcessInfo, ProcessKind, StreamEvent, Time, Value,
};

const RUNS: u64 = 20_000;

fn empty_payload() -> Arc<Payload> {
    Arc::new(Payload::Body(Value::Null))
}

fn processes() -> Vec<ProcessInfo> {
    ["n1", "n2", "n3", "c1"].map(|name| ProcessInfo { name: name.to_owned(), kind: ProcessKind::Node }).into()
}

// ---- waiting ------------------------------------------------------------------------------------

/// Generates calls and completions of three clients, usually with a `heal` phase between them.
fn random_calls(rng: &mut Dice) -> Evidence {
    let mut run = Evidence::default();
    run.trace.processes = processes();
    let mut pending: Vec<OpId> = Vec::new();
    let (mut now, mut ops) = (0, 0);
    let heal = rng.below(8);
    for step in 0..2 + rng.below(9) {
        now += rng.below(4);
        let kind = if step == heal {
            EventKind::Phase(Phase::Heal)
        } else if pending.is_empty() || rng.falls(1, 3) {
            let op = OpId(ops);
            ops += 1;
            pending.push(op);
            let client = ProcessId(rng.below(3) as u32);
            EventKind::Invoke { op, client, node: ProcessId(3), body: empty_payload() }
        } else {
            let op = pending.remove(rng.below(pending.len() as u64) as usize);
            let outcome = match rng.below(6) {
                0 => OpOutcome::Unknown { code: 0 },
                1 => OpOutcome::Refused { code: 22, body: empty_payload() },
                _ => OpOutcome::Ok(empty_payload()),
            };
            EventKind::Return { op, outcome }
        };
        run.trace.events.push(Event { at: Time::from_ms(now), cause: None, kind });
    }
    run
}

/// An operation with the event indexes of its call and its completion.
struct TracedCall {
    client: u32,
    called: usize,
    ended: Option<(usize, OpOutcome)>,
}

fn all_calls(events: &[Event]) -> Vec<TracedCall> {
    let ended = |op: &OpId| {
        events.iter().enumerate().find_map(|(index, event)| match &event.kind {
            EventKind::Return { op: returned_op, outcome } if returned_op == op => {
                Some((index, outcome.clone()))
            }
            _ => None,
        })
    };
    let call = |(called, event): (usize, &Event)| match &event.kind {
        EventKind::Invoke { op, client, .. } => {
            Some(TracedCall { client: client.0, called, ended: ended(op) })
        }
        _ => None,
    };
    events.iter().enumerate().filter_map(call).collect()
}

fn heal_index(events: &[Event]) -> Option<usize> {
    events.iter().position(|event| event.kind == EventKind::Phase(Phase::Heal))
}

/// Returns the groups of clients that are judged together.
fn client_groups(per_client: bool) -> Vec<Vec<u32>> {
    if per_client { vec![vec![0], vec![1], vec![2]] } else { vec![vec![0, 1, 2]] }
}

fn progress_reference(run: &Evidence, within: u64, per_client: bool) -> PassOrUnknown {
    let events = &run.trace.events;
    let heal = heal_index(events)?;
    let until = events[heal].at + Time::from_ms(within);
    let is_over = events.last()?.at >= until;
    let (mut has_calls, mut undecided) = (false, false);
    for clients in client_groups(per_client) {
        let calls: Vec<TracedCall> =
            all_calls(events).into_iter().filter(|call| clients.contains(&call.client)).collect();
        let after = |index: usize| index > heal && events[index].at <= until;
        let waits = |call: &&TracedCall| {
            events[call.called].at <= until && call.ended.as_ref().is_none_or(|(index, _)| *index > heal)
        };
        if calls.iter().find(waits).is_none() {
            continue;
        }
        has_calls = true;
        let is_ok = |call: &TracedCall| matches!(&call.ended, Some((at, OpOutcome::Ok(_))) if after(*at));
        match calls.iter().any(is_ok) {
            true => {}
            false if is_over => return Some(false),
            false => undecided = true,
        }
    }
    (has_calls && !undecided).then_some(true)
}

#[test]
fn progress_matches_a_search_for_a_response() {
    let (mut verdicts, mut rng) = (VerdictComparison::default(), Dice::of(31));
    for _ in 0..RUNS {
        let run = random_calls(&mut rng);
        let (within, per_client) = (1 + rng.below(7), rng.falls(1, 2));
        let options = format!(r#"{{"within": {within}, "each_client": {per_client}}}"#);
        verdicts.assert_equal(
            &run,
            run_check("progress", &run, &options),
            progress_reference(&run, within, per_client),
        );
    }
    verdicts.assert_balanced("progress");
}

/// A wait spans two events without a response between them. A call must be pending after the first and before
/// the second. The end of the run counts as an event.
fn bounded_wait_reference(
    run: &Evidence,
    gap: u64,
    from: Option<usize>,
    (per_client, refusals): (bool, bool),
) -> PassOrUnknown {
    let events = &run.trace.events;
    let count = events.len();
    let at = |index: usize| events[index.min(count - 1)].at;
    let (mut waits, mut is_valid) = (false, true);
    for clients in client_groups(per_client) {
        let calls: Vec<TracedCall> =
            all_calls(events).into_iter().filter(|call| clients.contains(&call.client)).collect();
        let open_after = |index: usize| {
            calls
                .iter()
                .any(|call| call.called <= index && call.ended.as_ref().is_none_or(|(end, _)| *end > index))
        };
        let open_before = |index: usize| {
            calls
                .iter()
                .any(|call| call.called < index && call.ended.as_ref().is_none_or(|(end, _)| *end >= index))
        };
        let is_response = |index: usize| {
            calls.iter().any(|call| match &call.ended {
                Some((end, OpOutcome::Ok(_))) => *end == index,
                Some((end, OpOutcome::Refused { .. })) => refusals && *end == index,
                _ => false,
            })
        };
        for first in from.unwrap_or(0)..count {
            for second in first + 1..=count {
                if !open_after(first) || !open_before(second) || (first + 1..second).any(is_response) {
                    continue;
                }
                waits = true;
                is_valid &= at(second).since(at(first)) <= Time::from_ms(gap);
            }
        }
    }
    waits.then_some(is_valid)
}

#[test]
fn bounded_wait_matches_a_scan_of_all_pairs_of_events() {
    let (mut verdicts, mut rng) = (VerdictComparison::default(), Dice::of(32));
    for _ in 0..RUNS {
        let run = random_calls(&mut rng);
        let (gap, per_client, refusals, start) =
            (1 + rng.below(7), rng.falls(1, 2), rng.falls(1, 2), rng.falls(1, 2));
        let since = if start { "start" } else { "heal" };
        let options = format!(
            r#"{{"gap": {gap}, "each_client": {per_client}, "refusals": {refusals}, "since": "{since}"}}"#
        );
        let heal = heal_index(&run.trace.events);
        let expected = if !start && heal.is_none() {
            None
        } else {
            bounded_wait_reference(&run, gap, heal.filter(|_| !start), (per_client, refusals))
        };
        verdicts.assert_equal(&run, run_check("bounded_wait", &run, &options), expected);
    }
    verdicts.assert_balanced("bounded_wait");
}

// ---- event counts and happened-before -----------------------------------------------------------

/// An event with its process and its direct predecessors.
struct GeneratedEvent {
    event: Event,
    owner: Option<u32>,
    predecessors: Vec<usize>,
    is_scenario: bool,
}

/// Tracks the messages, connections and operations that later events can refer to.
#[derive(Default)]
struct EventGenerator {
    /// The send event and the receiver of each message.
    sends: Vec<(usize, u32)>,
    /// The responder of each connection.
    responders: Vec<u32>,
    /// The client of each operation.
    clients: Vec<u32>,
}

/// The kind of an event, its process, and the send event that it follows.
type EventDraft = (EventKind, Option<u32>, Option<usize>);

impl EventGenerator {
    fn next_event(&mut self, rng: &mut Dice, index: usize) -> EventDraft {
        match rng.below(16) {
            0..=5 => standalone_event(rng),
            6 | 7 => self.connection_event(rng),
            8 | 9 => self.client_event(rng),
            _ => self.message_event(rng, index),
        }
    }

    fn connection_event(&mut self, rng: &mut Dice) -> EventDraft {
        let (actor, to) = (rng.below(4) as u32, rng.below(4) as u32);
        let process = ProcessId(actor);
        if self.responders.is_empty() || rng.falls(1, 2) {
            self.responders.push(to);
            let connection = ConnectionId(self.responders.len() as u32 - 1);
            let event = StreamEvent::Connect { from: process, to: ProcessId(to) };
            return (EventKind::Stream { connection, detail: event }, Some(actor), None);
        }
        let connection = rng.below(self.responders.len() as u64) as usize;
        let (event, owner) = match rng.below(3) {
            0 => (StreamEvent::Accept, self.responders[connection]),
            1 => (StreamEvent::Arrive { to: process, data: Vec::new() }, actor),
            _ => (StreamEvent::Handle { by: process }, actor),
        };
        (EventKind::Stream { connection: ConnectionId(connection as u32), detail: event }, Some(owner), None)
    }

    fn client_event(&mut self, rng: &mut Dice) -> EventDraft {
        let actor = rng.below(4) as u32;
        if self.clients.is_empty() || rng.falls(1, 2) {
            self.clients.push(actor);
            let (op, client) = (OpId(self.clients.len() as u32 - 1), ProcessId(actor));
            return (
                EventKind::Invoke { op, client, node: client, body: empty_payload() },
                Some(actor),
                None,
            );
        }
        let op = rng.below(self.clients.len() as u64) as usize;
        let outcome =
            if actor == 0 { OpOutcome::Unknown { code: 0 } } else { OpOutcome::Ok(empty_payload()) };
        (EventKind::Return { op: OpId(op as u32), outcome }, Some(self.clients[op]), None)
    }

    fn message_event(&mut self, rng: &mut Dice, index: usize) -> EventDraft {
        let (actor, to) = (rng.below(4) as u32, rng.below(4) as u32);
        if self.sends.is_empty() || rng.falls(1, 3) {
            self.sends.push((index, to));
            let message = MessageId(self.sends.len() as u32 - 1);
            let (from, to) = (ProcessId(actor), ProcessId(to));
            return (EventKind::Send { message, from, to, payload: empty_payload() }, Some(actor), None);
        }
        let sent = rng.below(self.sends.len() as u64) as usize;
        let (message, (send_index, receiver)) = (MessageId(sent as u32), self.sends[sent]);
        let (kind, owner) = match rng.below(4) {
            0 => (EventKind::Copy { message, copy: 1 }, None),
            1 => (EventKind::Drop { message, copy: 0, reason: DropReason::Loss }, None),
            _ => (EventKind::Deliver { message, copy: 0, altered: None }, Some(receiver)),
        };
        (kind, owner, Some(send_index))
    }
}

/// Generates an event that refers to no other event.
fn standalone_event(rng: &mut Dice) -> EventDraft {
    let (actor, other) = (rng.below(4) as u32, rng.below(4) as u32);
    let process = ProcessId(actor);
    match rng.below(6) {
        0 => (EventKind::Start { process, incarnation: 1 + other }, Some(actor), None),
        1 => (EventKind::Kill { process }, Some(actor), None),
        2 => (EventKind::Timer { process }, Some(actor), None),
        3 => (EventKind::Log { process, text: format!("a{other}") }, Some(actor), None),
        4 => (EventKind::Phase(Phase::Heal), None, None),
        _ => {
            let kind =
                if other == 0 { FaultKind::Cut { links: Vec::new() } } else { FaultKind::Paused { process } };
            (EventKind::FaultStart { fault: FaultId(0), kind }, None, None)
        }
    }
}

fn random_events(rng: &mut Dice) -> Vec<GeneratedEvent> {
    let mut all: Vec<GeneratedEvent> = Vec::new();
    let mut generator = EventGenerator::default();
    for index in 0..2 + rng.below(11) as usize {
        let (kind, owner, send_index) = generator.next_event(rng, index);
        let cause = (index > 0 && rng.falls(1, 6)).then(|| rng.below(index as u64) as usize);
        let is_scenario = matches!(kind, EventKind::Phase(_) | EventKind::FaultStart { .. });
        let own = owner.and_then(|owner| all.iter().rposition(|generated| generated.owner == Some(owner)));
        let predecessors = [own, cause, send_index].into_iter().flatten().collect();
        let event = Event { at: Time(index as u64), cause: cause.map(|cause| EventId(cause as u32)), kind };
        all.push(GeneratedEvent { event, owner, predecessors, is_scenario });
    }
    all
}

#[test]
fn happened_before_matches_the_transitive_closure() {
    let mut rng = Dice::of(33);
    let (mut related, mut all) = (0, 0);
    for _ in 0..RUNS {
        let generated = random_events(&mut rng);
        let mut run = Evidence::default();
        run.trace.processes = processes();
        run.trace.events = generated.iter().map(|generated| generated.event.clone()).collect();
        let causality = Causality::from_trace(&run.trace);
        let count = generated.len();
        let mut before = vec![vec![false; count]; count];
        for (later, entry) in generated.iter().enumerate().filter(|(_, generated)| !generated.is_scenario) {
            entry
                .predecessors
                .iter()
                .filter(|earlier| !generated[**earlier].is_scenario)
                .for_each(|a| before[*a][later] = true);
        }
        for through in 0..count {
            for a in 0..count {
                for b in 0..count {
                    before[a][b] |= before[a][through] && before[through][b];
                }
            }
        }
        let id = |index: usize| EventId(index as u32);
        for a in 0..count {
            for b in 0..count {
                let expected = before[a][b] && generated[a].owner.is_some();
                assert_eq!(
                    causality.happened_before(id(a), id(b)),
                    expected,
                    "{a} before {b}: {:#?}",
                    run.trace.events
                );
                let neither = a != b && !expected && !(before[b][a] && generated[b].owner.is_some());
                assert_eq!(causality.are_concurrent(id(a), id(b)), neither);
                related += u64::from(expected);
                all += 1;
            }
        }
        assert!(!causality.happened_before(id(0), id(count)) && !causality.happened_before(id(count), id(0)));
    }
    assert!(related * 10 > all && related * 10 < all * 9, "{related} of {all} pairs are ordered");
}

#[test]
fn happened_matches_a_count_of_event_names() {
    let table = [
        ("operations", "Invoke {"),
        ("messages", "Send {"),
        ("deliveries", "Deliver {"),
        ("drops", "Drop {"),
        ("copies", "Copy {"),
        ("kills", "Kill {"),
        ("timers", "Timer {"),
        ("faults", "FaultStart {"),
        ("cuts", "FaultStart { fault: FaultId(0), kind: Cut"),
    ];
    let (mut verdicts, mut rng) = (VerdictComparison::default(), Dice::of(34));
    for _ in 0..RUNS {
        let mut run = Evidence::default();
        run.trace.events = random_events(&mut rng).into_iter().map(|generated| generated.event).collect();
        let names: Vec<String> = run.trace.events.iter().map(|event| format!("{:?}", event.kind)).collect();
        let count =
            |predicate: &dyn Fn(&str) -> bool| names.iter().filter(|name| predicate(name)).count() as i64;
        let (name, prefix) = *rng.one_of(&table);
        let (minimum, other) = (1 + rng.below(2) as i64, rng.below(2) as i64);
        let mut expected = count(&|name| name.starts_with(prefix)) >= minimum;
        let (second, found) = match rng.below(2) {
            0 => ("ok_operations", count(&|name| name.starts_with("Return") && name.contains("Ok("))),
            _ => ("restarts", count(&|name| name.starts_with("Start") && !name.contains("life: 1"))),
        };
        expected &= found >= other;
        let log_text = if rng.falls(1, 5) { "a1" } else { "" };
        expected &= log_text.is_empty() || count(&|name| name.starts_with("Say") && name.contains("a1")) > 0;
        let options = Value::map([
            (name, Value::Int(minimum)),
            (second, Value::Int(other)),
            ("says", Value::text(log_text)),
        ]);
        verdicts.assert_equal(&run, run_check("happened", &run, &options.to_json()), Some(expected));
    }
    verdicts.assert_balanced("happened");
}
