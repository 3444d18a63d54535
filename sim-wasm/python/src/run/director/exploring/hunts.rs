//! Watches and copies messages for the adversary of a hunt. `tracks/lib/adversary.py` has its strategy.
//!
//! It tells messages apart by their shape, and gives them no meaning. So it works for any design and any language.

use crate::interpreter::host::{HostResponse, HostResult};
use crate::run::arguments::Arguments;
use crate::run::director::evidence::queries::dict;
use crate::run::director::host::DirectorHost;
use crate::run::director::state::PendingWait;
use engine::{Trigger, TriggerAction, World};
use monty_types::MontyObject;
use std::collections::{BTreeMap, BTreeSet};
use trace::{DiskOp, Event, EventId, EventKind, Payload, ProcessId, ProcessKind, Time, Value};

const DEFAULT_QUIET: Time = Time::from_ms(250);
const DEFAULT_TIMEOUT: Time = Time::from_ms(1_000);
const DEFAULT_LATEST: u32 = 12;
/// Programs often wrap their messages in one more dict.
const SHAPE_DEPTH: usize = 2;
/// A dict with more keys is data, and each new key would make a new shape.
const SHAPE_FIELDS_MAX: usize = 12;

#[derive(Debug, Default, Clone)]
pub struct ActionWatch {
    /// The number of events that have been read.
    position: usize,
    shapes: BTreeMap<String, ShapeHistory>,
    /// The files with changes that a crash could lose.
    unsynced_files: BTreeSet<(ProcessId, String)>,
    waiter: Option<ActionWaiter>,
    has_triggers: bool,
}

impl ActionWatch {
    fn update_unsynced_files(&mut self, world: &World) {
        for event in world.recorder().log.iter_from(self.position) {
            if let EventKind::Disk { process, file, .. } = &event.kind {
                self.unsynced_files.insert((*process, file.clone()));
            }
        }
        self.unsynced_files.retain(|(process, file)| {
            world.disk(*process).is_some_and(|disk| disk.content(file) != disk.durable(file))
        });
    }

    /// Returns whether the action is a message that may tell of data that a crash would lose.
    fn is_unsynced(&self, action: &NodeAction) -> bool {
        action.peer.is_some() && self.unsynced_files.iter().any(|(process, _)| *process == action.node)
    }
}

#[derive(Debug, Default, Clone)]
struct ShapeHistory {
    count: i64,
    /// When each node last acted in this shape, with and without unsynced data. A restart removes the node.
    last_seen: BTreeMap<(ProcessId, bool), Time>,
}

#[derive(Debug, Clone, Copy)]
struct ActionWaiter {
    call: u32,
    quiet: Time,
    timeout_token: u64,
}

struct NodeAction {
    node: ProcessId,
    peer: Option<ProcessId>,
    kind: &'static str,
    /// The type of the message, or the name of the disk operation.
    operation: String,
    shape: String,
}

impl NodeAction {
    fn of(event: &EventKind, world: &World) -> Option<Self> {
        let action = match event {
            EventKind::Send { from, to, payload, .. } => {
                let kind = if world.kind(*to) == Some(ProcessKind::Client) { "response" } else { "message" };
                Self {
                    node: *from,
                    peer: Some(*to),
                    kind,
                    operation: type_of(payload).to_owned(),
                    shape: shape_of(payload),
                }
            }
            EventKind::Disk { process, op, file, .. } if *op != DiskOp::Read => {
                let shape = format!("{} {}", op.name(), file.replace(char::is_numeric, ""));
                Self { node: *process, peer: None, kind: "disk", operation: op.name().to_owned(), shape }
            }
            _ => return None,
        };
        (world.kind(action.node) == Some(ProcessKind::Node)).then_some(action)
    }
}

fn type_of(payload: &Payload) -> &str {
    match payload {
        Payload::Body(body) => body.get("type").and_then(Value::as_text).unwrap_or_default(),
        Payload::Text(_) => "",
    }
}

/// Returns a message's type, with its flags and which of its lists are empty.
fn shape_of(payload: &Payload) -> String {
    let Payload::Body(body) = payload else { return String::new() };
    let mut shape = type_of(payload).to_owned();
    add_marks(body, SHAPE_DEPTH, &mut shape);
    shape
}

fn add_marks(value: &Value, depth: usize, shape: &mut String) {
    match value {
        Value::Null | Value::Bool(false) => shape.push('-'),
        Value::Bool(true) => shape.push('+'),
        Value::List(items) => shape.push(if items.is_empty() { '-' } else { '+' }),
        Value::Map(fields) if depth > 0 && fields.len() <= SHAPE_FIELDS_MAX => {
            fields.iter().for_each(|(_, field)| add_marks(field, depth - 1, shape));
        }
        _ => {}
    }
}

fn newest_first(world: &World) -> impl Iterator<Item = (EventId, &Event)> {
    let log = &world.recorder().log;
    let ids = (0..log.len() as u32).rev().map(EventId);
    ids.filter_map(|id| Some((id, log.get(id)?)))
}

struct CountedAction {
    action: NodeAction,
    count: i64,
}

impl DirectorHost<'_> {
    pub(crate) fn wait_for_unusual(&mut self, call: u32, arguments: &Arguments<'_>) -> HostResult {
        if self.state.actions.waiter.is_some() {
            return Err(arguments.value_error("another part of the scenario already waits for it"));
        }
        let quiet = arguments.duration("quiet")?.unwrap_or(DEFAULT_QUIET);
        let timeout = arguments.duration("timeout")?.unwrap_or(DEFAULT_TIMEOUT);
        if !std::mem::replace(&mut self.state.actions.has_triggers, true) {
            self.on_action(Trigger::Sent { from: None, to: None, kind: None });
            self.on_action(Trigger::Disk { process: None, op: None, file: None });
        }
        let timeout_token = self.wake_after(timeout, PendingWait::ActionTimeout);
        self.state.actions.waiter = Some(ActionWaiter { call, quiet, timeout_token });
        Ok(HostResponse::Pending)
    }

    /// Reads the new events, and waits for the same trigger again.
    pub(crate) fn on_action(&mut self, trigger: Trigger) {
        let token = self.state.register_wait(PendingWait::Action(trigger.clone()));
        self.world.add_trigger(trigger, 1, false, false, TriggerAction::Wakeup(token));
        if let Some(CountedAction { action, count }) = self.rarest_new_action() {
            self.end_wait_for_unusual(dict([
                ("node", self.name_of(action.node)),
                ("peer", action.peer.map_or_else(MontyObject::none, |peer| self.name_of(peer))),
                ("kind", MontyObject::string(action.kind)),
                ("unsynced", MontyObject::bool(self.state.actions.is_unsynced(&action))),
                ("type", MontyObject::string(action.operation)),
                ("shape", MontyObject::string(action.shape)),
                ("count", MontyObject::int(count)),
            ]));
        }
    }

    pub(crate) fn end_wait_for_unusual(&mut self, result: MontyObject) {
        if let Some(waiter) = self.state.actions.waiter.take() {
            self.state.waits.remove(&waiter.timeout_token);
            self.state.respond(waiter.call, HostResponse::Value(result));
        }
    }

    fn rarest_new_action(&mut self) -> Option<CountedAction> {
        let log = &self.world.recorder().log;
        let watch = &mut self.state.actions;
        watch.update_unsynced_files(self.world);
        let mut unusual = Vec::new();
        for event in log.iter_from(watch.position) {
            if let EventKind::Start { process, .. } = &event.kind {
                for history in watch.shapes.values_mut() {
                    history.last_seen.retain(|(node, _), _| node != process);
                }
            }
            let Some(action) = NodeAction::of(&event.kind, self.world) else { continue };
            let is_unsynced = watch.is_unsynced(&action);
            let history = watch.shapes.entry(action.shape.clone()).or_default();
            history.count += 1;
            let last = history.last_seen.insert((action.node, is_unsynced), event.at);
            if let Some(waiter) = watch.waiter
                && last.is_none_or(|last| last + waiter.quiet <= event.at)
            {
                unusual.push(CountedAction { action, count: history.count });
            }
        }
        watch.position = log.len();
        unusual.into_iter().min_by_key(|counted| counted.count)
    }

    pub(crate) fn latest_messages(&self, arguments: &Arguments<'_>) -> HostResult {
        let count = arguments.count("count", 1, u32::MAX)?.unwrap_or(DEFAULT_LATEST) as usize;
        let nodes = &self.world.directory().nodes;
        let mut latest = Vec::new();
        for (_, event) in newest_first(self.world) {
            let EventKind::Send { from, to, payload, .. } = &event.kind else { continue };
            if from != to && nodes.contains(from) && nodes.contains(to) {
                let kind = MontyObject::string(type_of(payload));
                latest.push(MontyObject::tuple([self.name_of(*from), self.name_of(*to), kind]));
            }
            if latest.len() == count {
                break;
            }
        }
        Ok(HostResponse::Value(MontyObject::list(latest)))
    }

    pub(crate) fn replay_messages(&mut self, arguments: &Arguments<'_>) -> HostResult {
        let receiver = self.hardware_target(arguments)?;
        let senders = self.process_list_argument(arguments, "senders")?;
        let since = arguments.duration("since")?.unwrap_or_default();
        let until = arguments.duration("until")?.unwrap_or_else(|| self.world.now());
        let mut copied = BTreeSet::new();
        let mut shapes = BTreeSet::new();
        let mut chosen = Vec::new();
        for (id, event) in newest_first(self.world).take_while(|(_, event)| event.at >= since) {
            match &event.kind {
                EventKind::Copy { message, .. } => _ = copied.insert(*message),
                EventKind::Send { message, from, to, payload } if *to == receiver && event.at <= until => {
                    let is_candidate = from != to && senders.contains(from) && !copied.contains(message);
                    if is_candidate && shapes.insert((*from, shape_of(payload))) {
                        chosen.push(id);
                    }
                }
                _ => {}
            }
        }
        chosen.into_iter().rev().for_each(|sent| self.world.deliver_late_copy(sent));
        Ok(HostResponse::none())
    }
}
