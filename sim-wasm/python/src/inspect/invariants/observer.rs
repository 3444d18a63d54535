//! Follows a run, and gives the checker each step that can matter to an invariant.

use super::checker::{InvariantChecker, InvariantMessage, SkippedStep, StepVerdict};
use super::{InvariantFile, add_note, table};
use crate::inspect::mirror::NodeMirror;
use crate::syntax::text::NO_COLUMNS;
use engine::{StepObserver, World};
use std::collections::BTreeMap;
use std::ops::ControlFlow;
use std::sync::Arc;
use trace::{
    BrokenInvariant, Diagnostic, EventId, EventKind, HeldInvariants, NodeColumn, Payload, ProcessId,
    ProcessKind, Value,
};

pub struct InvariantObserver {
    file: Arc<InvariantFile>,
    checker: InvariantChecker,
    run: ObservedRun,
}

#[derive(Clone, Default)]
struct ObservedRun {
    seen_events: usize,
    steps: u64,
    /// The event that sent each message.
    sends: Vec<EventId>,
    nodes: BTreeMap<ProcessId, ObservedNode>,
    /// Whether a node has started, crashed or left since the last step.
    has_new_members: bool,
}

#[derive(Clone, Default)]
struct ObservedNode {
    mirror: NodeMirror,
    starts: i64,
    is_down: bool,
    has_sent: bool,
    /// The messages that the node has sent since its last step.
    unreported: Vec<EventId>,
    /// A pause can cut a step in two, and then only the first part has the received message.
    last_step: Option<EventId>,
}

impl ObservedRun {
    fn follow(&mut self, world: &World) {
        let log = &world.recorder().log;
        for (index, event) in (self.seen_events as u32..).zip(log.iter_from(self.seen_events)) {
            match event.kind {
                EventKind::Send { from, to, .. } => {
                    self.sends.push(EventId(index));
                    if let Some(node) = self.nodes.get_mut(&from) {
                        node.unreported.push(EventId(index));
                        node.has_sent |= to != from && world.kind(to) == Some(ProcessKind::Node);
                    }
                }
                EventKind::Start { process, .. } => {
                    let node = self.nodes.entry(process).or_default();
                    node.starts += 1;
                    node.has_sent = false;
                    node.unreported.clear();
                    // It counts as down until its first step has been read.
                    node.is_down = true;
                }
                EventKind::Kill { process } | EventKind::Exit { process } => {
                    self.nodes.entry(process).or_default().is_down = true;
                    self.has_new_members = true;
                }
                EventKind::Leave { process } => self.has_new_members |= self.nodes.remove(&process).is_some(),
                _ => {}
            }
        }
        self.seen_events = log.len();
    }

    /// A step that a crash cuts short counts only if it has sent something. Otherwise nobody can know of it.
    fn interrupted_step(&self, world: &World, node: ProcessId) -> Option<EventId> {
        let send = self.nodes.get(&node)?.unreported.last()?;
        world.recorder().log.get(*send)?.cause
    }

    fn read_nodes(&self) -> impl Iterator<Item = (&ProcessId, &ObservedNode)> {
        self.nodes.iter().filter(|(_, node)| node.mirror.latest().is_some())
    }

    /// Returns the names of the running nodes and of the crashed ones, if they have changed.
    fn take_members(&mut self, world: &World) -> Value {
        if !std::mem::take(&mut self.has_new_members) {
            return Value::Null;
        }
        let mut names = [Vec::new(), Vec::new()];
        for (id, node) in self.read_nodes() {
            names[usize::from(node.is_down)].push(Value::text(world.directory().name(*id)));
        }
        Value::List(names.map(Value::List).into())
    }

    /// Returns the event that sent the message which began a step.
    fn send_before(&self, world: &World, step: EventId) -> Option<EventId> {
        let EventKind::Deliver { message, .. } = world.recorder().log.get(step)?.kind else { return None };
        Some(self.sends[message.index()])
    }
}

/// Leaves out raw texts, which have no body.
fn messages(world: &World, sends: &[EventId]) -> Value {
    let name = |process: &ProcessId| Value::text(world.directory().name(*process));
    let mut messages = Vec::new();
    for event in sends.iter().filter_map(|send| world.recorder().log.get(*send)) {
        if let EventKind::Send { from, to, payload, .. } = &event.kind
            && let Payload::Body(body) = &**payload
        {
            messages.push(Value::map([("src", name(from)), ("dest", name(to)), ("body", body.clone())]));
        }
    }
    Value::List(messages)
}

impl InvariantObserver {
    pub fn new(file: Arc<InvariantFile>, selected: &[String]) -> Result<Self, Diagnostic> {
        let checker = InvariantChecker::start(&file, selected)?;
        if checker.held().next().is_none() {
            let advice =
                "Write `@invariant` above each function to check, after `from sim import invariant`.";
            let name = file.script.file.as_deref().unwrap_or(worker_api::INVARIANTS_FILE);
            return Err(file.note(format!("{name} has no invariant"), advice));
        }
        Ok(Self { file, checker, run: ObservedRun::default() })
    }

    fn check(&mut self, world: &mut World, id: ProcessId, step: EventId) -> Result<StepVerdict, Diagnostic> {
        let name = world.directory().name(id).to_owned();
        let node = self.run.nodes.get_mut(&id).expect("a node starts before it takes a step");
        self.run.has_new_members |= std::mem::take(&mut node.is_down);
        let extra = [
            ("id", Value::text(&name)),
            ("restarts", Value::Int(node.starts - 1)),
            ("has_sent", Value::Bool(node.has_sent)),
        ];
        let has_changed = node.mirror.update(world, id, &self.file.names, &extra);
        let has_changed = has_changed.map_err(|message| self.file.note(message, "Read fewer of them."))?;
        let mut sent = std::mem::take(&mut node.unreported);
        if !self.checker.takes("sent") {
            sent.clear();
        }
        let is_new = node.last_step.replace(step) != Some(step);
        let received = self.run.send_before(world, step).filter(|_| is_new && self.checker.takes("received"));
        let has_news = has_changed || self.run.has_new_members || !sent.is_empty() || received.is_some();
        if !has_news && !self.checker.takes("now") {
            return Ok(StepVerdict::default());
        }
        let now = Value::Float(world.now().0 as f64 / 1_000.0);
        let members = self.run.take_members(world);
        let step =
            Value::List(vec![members, messages(world, &sent), messages(world, received.as_slice()), now]);
        self.checker.check(&name, has_changed.then(|| &self.run.nodes[&id].mirror), &step, &self.file)
    }

    fn describe(
        &self,
        InvariantMessage { name, message }: InvariantMessage,
        world: &World,
        id: ProcessId,
        event: EventId,
    ) -> BrokenInvariant {
        let mut columns = Vec::new();
        let mut snapshots = Vec::new();
        for (other, node) in self.run.read_nodes() {
            columns
                .push(NodeColumn { node: world.directory().name(*other).to_owned(), is_down: node.is_down });
            snapshots.push(node.mirror.latest());
        }
        let rows = table::rows(snapshots, &self.run.nodes[&id].mirror, &self.file.names_of(&name));
        let at = world.recorder().log.get(event).expect("the step has happened").at;
        BrokenInvariant {
            name,
            message,
            event,
            at,
            node: world.directory().name(id).to_owned(),
            columns,
            rows,
        }
    }

    fn skipped_step_note(&self, SkippedStep { name, reason, advice, exception }: SkippedStep) -> Diagnostic {
        let note = self.file.note(format!("the invariant `{name}` {reason}"), advice);
        // Notes with the same line are merged, so they can't crowd out the program's errors.
        let import = self.file.script.imports.first().map(|(_, line)| *line);
        let raised_at =
            exception.map(|exception| self.checker.frames(&exception, &self.file)).unwrap_or_default();
        let frames = match (self.file.definitions.get(&name), import) {
            _ if !raised_at.is_empty() => raised_at,
            (Some(frame), _) => vec![frame.clone()],
            (None, line) => {
                self.file
                    .script
                    .source()
                    .diagnostic(line.unwrap_or(1), NO_COLUMNS, String::new(), None)
                    .frames
            }
        };
        Diagnostic { frames, ..note }
    }
}

impl StepObserver for InvariantObserver {
    fn observe(&mut self, world: &mut World, node: ProcessId, event: Option<EventId>) -> ControlFlow<()> {
        self.run.follow(world);
        let Some(step) = event.or_else(|| self.run.interrupted_step(world, node)) else {
            return ControlFlow::Continue(());
        };
        if event.is_none() && !NodeMirror::can_read(world, node) {
            return ControlFlow::Continue(());
        }
        self.run.steps += 1;
        let verdict = match self.check(world, node, step) {
            Ok(verdict) => verdict,
            Err(error) => {
                let message =
                    format!("the invariants weren't checked from {} on: {}", world.now(), error.message);
                add_note(world, Diagnostic { message, ..error });
                return ControlFlow::Break(());
            }
        };
        for skipped in verdict.skipped {
            add_note(
                world,
                Diagnostic { process: Some(node), event: Some(step), ..self.skipped_step_note(skipped) },
            );
        }
        let Some(broken) = verdict.broken else { return ControlFlow::Continue(()) };
        world.record_broken_invariant(self.describe(broken, world, node, step));
        ControlFlow::Break(())
    }

    fn held(&self) -> HeldInvariants {
        let names = self.checker.held().filter(|name| self.run.steps > 0 && !self.file.asserts_tuple(name));
        HeldInvariants { names: names.map(str::to_owned).collect(), steps: self.run.steps }
    }

    fn fork(&self) -> Option<Box<dyn StepObserver>> {
        Some(Box::new(Self {
            file: Arc::clone(&self.file),
            checker: self.checker.fork()?,
            run: self.run.clone(),
        }))
    }
}
