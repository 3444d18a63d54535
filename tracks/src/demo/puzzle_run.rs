//! Turns the run of a puzzle into the rows of its diagram, and says whether the promise has held.
//!
//! The rows end at the handler that breaks the promise. A node's change stands before the messages of the same handler.

use super::facts::DemoFacts;
use super::scope::DemoScope;
use super::{Demo, Puzzle, PuzzleAttempt, Selector};
use trace::template::{field, in_words, literal};
use trace::{Event, EventId, EventKind, Look, MessageId, Payload, ProcessId, Severity, Value, is_response};
use worker_api::live::{LiveRun, LiveSlice, MessageName, MoveKind, PuzzleMoves, SessionRecord};

#[derive(Debug, Clone, PartialEq, Eq)]
pub enum PuzzleRow {
    Message(PuzzleMessage),
    /// A delayed message arrives.
    Arrival(PuzzleMessage),
    /// The sender of this request stops waiting for its response.
    Timeout(MessageName),
    Crash(ProcessId),
    Change(BadgeChange),
}

#[derive(Debug, Clone, PartialEq, Eq)]
pub struct PuzzleMessage {
    pub name: MessageName,
    pub look: Look,
    pub is_response: bool,
    pub spoiled_by: Option<MoveKind>,
}

/// A field that a node shows has a new value, or none.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct BadgeChange {
    pub node: ProcessId,
    pub field: String,
    pub value: Option<String>,
}

#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct PuzzleRun {
    pub rows: Vec<PuzzleRow>,
    pub is_broken: bool,
    /// The indices of the rows that contradict the promise.
    pub evidence: Vec<usize>,
}

struct TrackedMessage {
    id: MessageId,
    handler: Option<EventId>,
    message: PuzzleMessage,
    /// The `msg_id` of a request whose sender still waits.
    awaited: Option<Value>,
    in_reply_to: Option<Value>,
}

struct RowWriter<'a> {
    demo: &'a Demo,
    moves: &'a PuzzleMoves,
    rows: Vec<PuzzleRow>,
    sent: Vec<TrackedMessage>,
}

impl PuzzleRun {
    /// `slice` is the response to [`Puzzle::request`].
    ///
    /// # Errors
    /// Returns a sentence if the program has failed, or the run is too long.
    pub fn read(demo: &Demo, attempt: &PuzzleAttempt, slice: LiveSlice) -> Result<Self, String> {
        let (puzzle, setup) = demo.puzzle().zip(demo.cluster()).expect("only a puzzle has such a run");
        if let Some(error) = slice.diagnostics.iter().find(|found| found.severity != Severity::Note) {
            return Err(error.message.clone());
        }
        let mut run = LiveRun::new(SessionRecord::new(setup.clone()));
        run.apply(slice);
        let mut writer = RowWriter { demo, moves: &attempt.moves, rows: Vec::new(), sent: Vec::new() };
        let mut facts = DemoFacts::default();
        while let Some(input) = run.trace.events.get(facts.event_count) {
            let first = facts.event_count;
            facts.seek(&run, first + 1);
            let mut scope = DemoScope { processes: &run.trace.processes, facts: &facts, names: Vec::new() };
            scope.define(&demo.names);
            writer.add(input);
            writer.add_changes(&scope, input);
            if puzzle.table.broken.iter().all(|condition| condition.holds(&scope)) {
                return Ok(Self {
                    evidence: writer.evidence(puzzle, &scope),
                    rows: writer.rows,
                    is_broken: true,
                });
            }
            run.trace.events[first + 1..facts.event_count].iter().for_each(|effect| writer.add(effect));
        }
        run.end.map_or(Ok(Self { rows: writer.rows, ..Self::default() }), Err)
    }

    pub fn messages(&self) -> impl Iterator<Item = &PuzzleMessage> {
        self.rows
            .iter()
            .filter_map(|row| if let PuzzleRow::Message(message) = row { Some(message) } else { None })
    }

    /// Returns the moves whose messages occur in this run.
    #[must_use]
    pub fn moves(&self) -> PuzzleMoves {
        self.messages().filter_map(|message| Some((message.name.clone(), message.spoiled_by?))).collect()
    }
}

impl RowWriter<'_> {
    fn add(&mut self, event: &Event) {
        match event.kind {
            EventKind::Send { message, from, to, ref payload } => {
                let earlier = Vec::from_iter(self.sent.iter().map(|sent| sent.message.name.clone()));
                self.send(message, event.cause, MessageName::after(&earlier, from, to, payload), payload);
            }
            EventKind::Deliver { message, .. } => self.deliver(message),
            // The handler that sends a request also sets the timer for its timeout.
            EventKind::Timer { .. } => {
                let mut requests = self.sent.iter_mut().filter(|sent| sent.handler == event.cause);
                if let Some(request) = requests.find(|sent| sent.awaited.is_some()) {
                    request.awaited = None;
                    self.rows.push(PuzzleRow::Timeout(request.message.name.clone()));
                }
            }
            EventKind::Kill { process } => self.rows.push(PuzzleRow::Crash(process)),
            _ => {}
        }
    }

    fn send(&mut self, id: MessageId, handler: Option<EventId>, name: MessageName, payload: &Payload) {
        let body = if let Payload::Body(body) = payload { body } else { &Value::Null };
        let mut look = Look::by_rules(&self.demo.cast.looks.messages, body).unwrap_or_default();
        if look.label.is_empty() {
            look.label = name.kind.replace('_', " ");
        }
        let in_reply_to = body.get("in_reply_to").cloned();
        let awaited = body.get("msg_id").filter(|_| in_reply_to.is_none()).cloned();
        let spoiled_by = self.moves.get(&name).copied();
        let message = PuzzleMessage { name, look, is_response: is_response(body), spoiled_by };
        self.rows.push(PuzzleRow::Message(message.clone()));
        self.sent.push(TrackedMessage { id, handler, message, awaited, in_reply_to });
    }

    fn deliver(&mut self, id: MessageId) {
        let Some(sent) = self.sent.iter().find(|sent| sent.id == id) else { return };
        let receiver = sent.message.name.to;
        let in_reply_to = sent.in_reply_to.clone();
        if sent.message.spoiled_by == Some(MoveKind::Delay) {
            self.rows.push(PuzzleRow::Arrival(sent.message.clone()));
        }
        for request in self.sent.iter_mut().filter(|request| request.message.name.from == receiver) {
            request.awaited.take_if(|awaited| in_reply_to.as_ref() == Some(awaited));
        }
    }

    /// A crashed node has no view. Its restart shows what it has lost.
    fn add_changes(&mut self, scope: &DemoScope<'_>, input: &Event) {
        for node in (0..scope.processes.len() as u32).map(ProcessId) {
            let Some(view) = scope.facts.views.get(node) else { continue };
            let mut place = if matches!(input.kind, EventKind::Start { .. }) {
                self.start_of(node)
            } else {
                self.rows.len()
            };
            let rule_fields = Look::by_rules(&self.demo.cast.looks.nodes, view).unwrap_or_default().show;
            let shown = if rule_fields.is_empty() { &self.demo.badges } else { &rule_fields };
            for name in shown {
                let value =
                    field(view, name).filter(|value| **value != Value::Null).map(|value| badge_text(&value));
                let before = self.last_change(node, name).and_then(|(_, change)| change.value.as_ref());
                if before != value.as_ref() {
                    self.rows
                        .insert(place, PuzzleRow::Change(BadgeChange { node, field: name.clone(), value }));
                    place += 1;
                }
            }
        }
    }

    /// Returns the row for a node's first values: the one under its last crash, or else the top.
    fn start_of(&self, node: ProcessId) -> usize {
        self.rows.iter().rposition(|row| *row == PuzzleRow::Crash(node)).map_or(0, |crash| crash + 1)
    }

    fn last_change(&self, node: ProcessId, field: &str) -> Option<(usize, &BadgeChange)> {
        self.rows.iter().enumerate().rev().find_map(|(index, row)| match row {
            PuzzleRow::Change(change) if change.node == node && change.field == field => {
                Some((index, change))
            }
            _ => None,
        })
    }

    /// Returns the last change of each field that a condition tests, on the nodes that it has found.
    fn evidence(&self, puzzle: &Puzzle, scope: &DemoScope<'_>) -> Vec<usize> {
        let mut rows = Vec::new();
        for condition in &puzzle.table.broken {
            for found in condition.matches(scope) {
                let fields = condition.selectors().flat_map(Selector::fields);
                rows.extend(
                    fields.filter_map(|field| self.last_change(found.process, field)).map(|(index, _)| index),
                );
            }
        }
        rows
    }
}

fn badge_text(value: &Value) -> String {
    match value {
        Value::List(items) if !items.is_empty() => Vec::from_iter(items.iter().map(literal)).join(", "),
        Value::List(_) => "empty".to_owned(),
        other => in_words(other),
    }
}
