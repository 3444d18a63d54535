//! Watches and copies messages for the adversary of a hunt. `tracks/lib/adversary.py` has its strategy.
//!
//! It tells messages apart by their shape, and gives them no meaning. So it works for any design and any language.

use super::host::DirectorHost;
use super::queries::dict;
use super::state::PendingWait;
use crate::arguments::Arguments;
use crate::interpreter::{HostResponse, HostResult};
use engine::{Trigger, TriggerAction, World};
use monty_types::MontyObject;
use std::collections::{BTreeMap, BTreeSet};
use trace::{DiskOp, EventId, EventKind, Payload, ProcessId, ProcessKind, Time, Value};

const DEFAULT_QUIET: Time = Time::from_ms(250);
const DEFAULT_TIMEOUT: Time = Time::from_ms(1_000);
/// Programs often wrap their messages in one more dict.
const SHAPE_DEPTH: usize = 2;
/// A dict with more keys is data, and each new key would make a new shape.
const SHAPE_FIELDS_MAX: usize = 12;

#[derive(Debug, Default, Clone)]
pub struct ActionWatch {
    /// The number of events that have been read.
    position: usize,
    last_seen: BTreeMap<(ProcessId, String), Time>,
    counts: BTreeMap<String, i64>,
    waiter: Option<ActionWaiter>,
    has_triggers: bool,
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
    shape: String,
}

impl NodeAction {
    fn of(event: &EventKind, world: &World) -> Option<Self> {
        let action = match event {
            EventKind::Send { from, to, payload, .. } => {
                let kind = if world.kind(*to) == Some(ProcessKind::Client) { "response" } else { "message" };
                Self { node: *from, peer: Some(*to), kind, shape: shape_of(payload) }
            }
            EventKind::Disk { process, op, file, .. } if *op != DiskOp::Read => {
                let shape = format!("{} {}", op.name(), file.replace(char::is_numeric, ""));
                Self { node: *process, peer: None, kind: "disk", shape }
            }
            _ => return None,
        };
        (world.kind(action.node) == Some(ProcessKind::Node)).then_some(action)
    }
}

/// Returns a message's type, with its flags and which of its lists are empty.
fn shape_of(payload: &Payload) -> String {
    let Payload::Body(body) = payload else { return String::new() };
    let mut shape = body.get("type").and_then(Value::as_text).unwrap_or_default().to_owned();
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

impl DirectorHost<'_> {
    pub(super) fn wait_for_unusual(&mut self, call: u32, arguments: &Arguments<'_>) -> HostResult {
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
    pub(super) fn on_action(&mut self, trigger: Trigger) {
        let token = self.state.register_wait(PendingWait::Action(trigger.clone()));
        self.world.add_trigger(trigger, 1, false, false, TriggerAction::Wakeup(token));
        if let Some((action, count)) = self.rarest_new_action() {
            self.end_wait_for_unusual(dict([
                ("node", self.name_of(action.node)),
                ("peer", action.peer.map_or_else(MontyObject::none, |peer| self.name_of(peer))),
                ("kind", MontyObject::string(action.kind)),
                ("shape", MontyObject::string(action.shape)),
                ("count", MontyObject::int(count)),
            ]));
        }
    }

    pub(super) fn end_wait_for_unusual(&mut self, result: MontyObject) {
        if let Some(waiter) = self.state.actions.waiter.take() {
            self.state.waits.remove(&waiter.timeout_token);
            self.state.respond(waiter.call, HostResponse::Value(result));
        }
    }

    fn rarest_new_action(&mut self) -> Option<(NodeAction, i64)> {
        let (log, watch) = (&self.world.recorder().log, &mut self.state.actions);
        let mut unusual = Vec::new();
        for event in log.iter_from(watch.position) {
            let Some(action) = NodeAction::of(&event.kind, self.world) else { continue };
            let last = watch.last_seen.insert((action.node, action.shape.clone()), event.at);
            let count = watch.counts.entry(action.shape.clone()).or_default();
            *count += 1;
            if watch.waiter.is_some_and(|waiter| last.is_none_or(|last| last + waiter.quiet <= event.at)) {
                unusual.push((action, *count));
            }
        }
        watch.position = log.len();
        unusual.into_iter().min_by_key(|(_, count)| *count)
    }

    pub(super) fn replay_messages(&mut self, arguments: &Arguments<'_>) -> HostResult {
        let (receiver, senders) =
            (self.hardware_target(arguments)?, self.process_list_argument(arguments, "senders")?);
        let since = arguments.duration("since")?.unwrap_or_default();
        let until = arguments.duration("until")?.unwrap_or_else(|| self.world.now());
        let log = &self.world.recorder().log;
        let ids = (0..log.len() as u32).rev().map(EventId);
        let backwards =
            ids.filter_map(|id| Some((id, log.get(id)?))).take_while(|(_, event)| event.at >= since);
        let (mut copied, mut shapes, mut chosen) = (BTreeSet::new(), BTreeSet::new(), Vec::new());
        for (id, event) in backwards {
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
