//! Compares happened-before with a transitive closure, and `happened` with a count of events by name.

use crate::progress::{empty_payload, processes};
use crate::support::comparison::{VerdictComparison, run_check};
use checkers::Evidence;
use checkers::delivery::causality::Causality;
use rand::rngs::SmallRng;
use rand::seq::SliceRandom;
use rand::{Rng, SeedableRng};
use trace::{
    ConnectionId, DropReason, Event, EventId, EventKind, FaultId, FaultKind, MessageId, OpId, OpOutcome,
    Phase, ProcessId, StreamEvent, Time, Value,
};

const RUNS: u64 = 20_000;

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
    fn next_event(&mut self, rng: &mut SmallRng, index: usize) -> EventDraft {
        match rng.gen_range(0..16) {
            0..=5 => standalone_event(rng),
            6 | 7 => self.connection_event(rng),
            8 | 9 => self.client_event(rng),
            _ => self.message_event(rng, index),
        }
    }

    fn connection_event(&mut self, rng: &mut SmallRng) -> EventDraft {
        let (actor, to) = (rng.gen_range(0..4), rng.gen_range(0..4));
        let process = ProcessId(actor);
        if self.responders.is_empty() || rng.gen_ratio(1, 2) {
            self.responders.push(to);
            let connection = ConnectionId(self.responders.len() as u32 - 1);
            let event = StreamEvent::Connect { from: process, to: ProcessId(to) };
            return (EventKind::Stream { connection, detail: event }, Some(actor), None);
        }
        let connection = rng.gen_range(0..self.responders.len());
        let (event, owner) = match rng.gen_range(0..3) {
            0 => (StreamEvent::Accept, self.responders[connection]),
            1 => (StreamEvent::Arrive { to: process, data: Vec::new() }, actor),
            _ => (StreamEvent::Handle { by: process }, actor),
        };
        (EventKind::Stream { connection: ConnectionId(connection as u32), detail: event }, Some(owner), None)
    }

    fn client_event(&mut self, rng: &mut SmallRng) -> EventDraft {
        let actor = rng.gen_range(0..4);
        if self.clients.is_empty() || rng.gen_ratio(1, 2) {
            self.clients.push(actor);
            let (op, client) = (OpId(self.clients.len() as u32 - 1), ProcessId(actor));
            return (
                EventKind::Invoke { op, client, node: client, body: empty_payload() },
                Some(actor),
                None,
            );
        }
        let op = rng.gen_range(0..self.clients.len());
        let outcome =
            if actor == 0 { OpOutcome::Unknown { code: 0 } } else { OpOutcome::Ok(empty_payload()) };
        (EventKind::Return { op: OpId(op as u32), outcome }, Some(self.clients[op]), None)
    }

    fn message_event(&mut self, rng: &mut SmallRng, index: usize) -> EventDraft {
        let (actor, to) = (rng.gen_range(0..4), rng.gen_range(0..4));
        if self.sends.is_empty() || rng.gen_ratio(1, 3) {
            self.sends.push((index, to));
            let message = MessageId(self.sends.len() as u32 - 1);
            let (from, to) = (ProcessId(actor), ProcessId(to));
            return (EventKind::Send { message, from, to, payload: empty_payload() }, Some(actor), None);
        }
        let sent = rng.gen_range(0..self.sends.len());
        let (message, (send_index, receiver)) = (MessageId(sent as u32), self.sends[sent]);
        let (kind, owner) = match rng.gen_range(0..4) {
            0 => (EventKind::Copy { message, copy: 1 }, None),
            1 => (EventKind::Drop { message, copy: 0, reason: DropReason::Loss }, None),
            _ => (EventKind::Deliver { message, copy: 0, altered: None }, Some(receiver)),
        };
        (kind, owner, Some(send_index))
    }
}

/// Generates an event that refers to no other event.
fn standalone_event(rng: &mut SmallRng) -> EventDraft {
    let (actor, other) = (rng.gen_range(0..4), rng.gen_range(0..4));
    let process = ProcessId(actor);
    match rng.gen_range(0..6) {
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

fn random_events(rng: &mut SmallRng) -> Vec<GeneratedEvent> {
    let mut all: Vec<GeneratedEvent> = Vec::new();
    let mut generator = EventGenerator::default();
    for index in 0..rng.gen_range(2..=12) {
        let (kind, owner, send_index) = generator.next_event(rng, index);
        let cause = (index > 0 && rng.gen_ratio(1, 6)).then(|| rng.gen_range(0..index));
        let is_scenario = matches!(kind, EventKind::Phase(_) | EventKind::FaultStart { .. });
        let own = owner.and_then(|owner| all.iter().rposition(|generated| generated.owner == Some(owner)));
        let predecessors = [own, cause, send_index].into_iter().flatten().collect();
        let event = Event { at: Time(index as u64), cause: cause.map(|cause| EventId(cause as u32)), kind };
        all.push(GeneratedEvent { event, owner, predecessors, is_scenario });
    }
    all
}

/// Returns the happened-before matrix. Scenario events have no edges.
fn transitive_closure(generated: &[GeneratedEvent]) -> Vec<Vec<bool>> {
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
    before
}

#[test]
fn happened_before_matches_the_transitive_closure() {
    let mut rng = SmallRng::seed_from_u64(33);
    let (mut related, mut all) = (0, 0);
    for _ in 0..RUNS {
        let generated = random_events(&mut rng);
        let mut run = Evidence::default();
        run.trace.processes = processes();
        run.trace.events = generated.iter().map(|generated| generated.event.clone()).collect();
        let causality = Causality::from_trace(&run.trace);
        let count = generated.len();
        let before = transitive_closure(&generated);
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
    let (mut verdicts, mut rng) = (VerdictComparison::default(), SmallRng::seed_from_u64(34));
    for _ in 0..RUNS {
        let mut run = Evidence::default();
        run.trace.events = random_events(&mut rng).into_iter().map(|generated| generated.event).collect();
        let names: Vec<String> = run.trace.events.iter().map(|event| format!("{:?}", event.kind)).collect();
        let count =
            |predicate: &dyn Fn(&str) -> bool| names.iter().filter(|name| predicate(name)).count() as i64;
        let (name, prefix) = *table.choose(&mut rng).unwrap();
        let (minimum, other) = (rng.gen_range(1..=2), rng.gen_range(0..2));
        let mut expected = count(&|name| name.starts_with(prefix)) >= minimum;
        let (second, found) = match rng.gen_range(0..2) {
            0 => ("ok_operations", count(&|name| name.starts_with("Return") && name.contains("Ok("))),
            _ => ("restarts", count(&|name| name.starts_with("Start") && !name.contains("incarnation: 1"))),
        };
        expected &= found >= other;
        let log_text = if rng.gen_ratio(1, 5) { "a1" } else { "" };
        expected &= log_text.is_empty() || count(&|name| name.starts_with("Log") && name.contains("a1")) > 0;
        let options = Value::map([
            (name, Value::Int(minimum)),
            (second, Value::Int(other)),
            ("says", Value::text(log_text)),
        ]);
        verdicts.assert_equal(&run, run_check("happened", &run, &options.to_json()), Some(expected));
    }
    verdicts.assert_balanced("happened");
}
