//! Describes the lines of a trail for the page: where they are, which step of the debugger they are, and what they read.

use super::{BODY, DETAIL_CHARS, TrailStop};
use crate::run::record::flow::code::{AssignedValue, FlowProbeKind, FlowSiteKind, ProbeId, ProbedKey};
use crate::run::record::flow::heap::{EntryKey, FlowShape, ValueId, name_key};
use crate::run::record::flow::run::{FlowHandler, ReadingId, RunFlow};
use std::collections::BTreeSet;
use trace::EventId;
use worker_api::debug::{CodeLine, LineVisit};
use worker_api::why::{HopRole, LineCondition, LineInput, WhyHop};

const CONDITIONS_MAX: usize = 4;
const BODIES_MAX: usize = 3;
const INPUTS_MAX: usize = 12;
const INPUT_CHARS: usize = 600;
/// A comprehension can have any number of readings, and the first ones show what it works on.
const READINGS_MAX: usize = 200;

pub(super) struct UpdatedEntry {
    pub owner: ValueId,
    pub key: EntryKey,
}

impl RunFlow {
    pub(super) fn hop(&self, stop: TrailStop, asked_at: EventId) -> WhyHop {
        let TrailStop { role, reading, detail } = stop;
        let handler = self.handler(reading);
        let site = self.site(reading);
        let latest =
            self.handlers.iter().rfind(|later| later.process == handler.process && later.event <= asked_at);
        WhyHop {
            role,
            handler: handler.event,
            at: self.events[handler.event.index()].at,
            place: site.place.clone(),
            code: site.code.clone(),
            visit: self.visit(handler, reading),
            reading: reading.0,
            detail,
            is_before_restart: latest.is_some_and(|latest| latest.globals > handler.globals),
            inputs: self.inputs(handler, reading),
            conditions: self.conditions(reading),
        }
    }

    pub(super) fn sent_bodies(&self, stops: &[TrailStop]) -> Vec<LineInput> {
        let body = |stop: &TrailStop| {
            let (_, payload) =
                self.handler(stop.reading).sent.iter().find(|(sender, _)| *sender == Some(stop.reading))?;
            let reading = self.body_cursor(stop.reading, payload, &[])?.reading;
            let value = self.heap.copy(self.value(reading), reading).root().show_entries(INPUT_CHARS);
            Some(LineInput {
                label: BODY.to_owned(),
                value,
                handler: self.handler(reading).event,
                reading: reading.0,
            })
        };
        stops.iter().filter(|stop| stop.role == HopRole::Sent).filter_map(body).take(BODIES_MAX).collect()
    }

    fn conditions(&self, reading: ReadingId) -> Vec<LineCondition> {
        let mut conditions: Vec<LineCondition> = Vec::new();
        for (index, TrailStop { role, reading, detail }) in
            self.control_trail(reading).stops.into_iter().enumerate()
        {
            let count_max = match role {
                HopRole::Condition => 3,
                HopRole::Awaited | HopRole::Woke | HopRole::Sent => 1,
                _ => 0,
            };
            if conditions.iter().filter(|known| known.role == role).count() < count_max {
                conditions.push(LineCondition { index, code: self.site(reading).code.clone(), role, detail });
            }
        }
        conditions.truncate(CONDITIONS_MAX);
        conditions
    }

    /// Returns a reading for each statement of a line that began in a handler, or that began earlier and ended in it.
    pub(super) fn visits(
        &self,
        handler: &FlowHandler,
        place: &CodeLine,
        is_resumed: bool,
    ) -> impl Iterator<Item = ReadingId> {
        handler.readings.clone().map(ReadingId).filter(move |reading| {
            let site = self.site(*reading);
            let first = self.statement(*reading).first;
            let is_visit = if is_resumed {
                first.0 < handler.readings.start && self.ends_statement(*reading)
            } else {
                first == *reading
            };
            is_visit && site.has_steps && site.place == *place
        })
    }

    fn visit(&self, handler: &FlowHandler, reading: ReadingId) -> Option<LineVisit> {
        let is_resumed = self.statement(reading).first.0 < handler.readings.start;
        let mut visits = self.visits(handler, &self.site(reading).place, is_resumed);
        let nth = visits.position(|visit| self.is_same_statement(visit, reading))?;
        Some(LineVisit { is_resumed, nth: nth.try_into().ok()? })
    }

    fn inputs(&self, handler: &FlowHandler, reading: ReadingId) -> Vec<LineInput> {
        let mut readings: Vec<_> = self.readings_until(self.statement(reading).last).collect();
        if let FlowSiteKind::Iteration { choice, .. } = self.site(reading).kind {
            let iterable = self.operand(reading, self.code.sites[choice].last_probe);
            readings.extend(iterable.into_iter().flat_map(|last| self.readings_until(last)));
        }
        readings.retain(|reading| reading.0 < handler.readings.end);
        readings.reverse();
        readings.truncate(READINGS_MAX);
        let owners: BTreeSet<ProbeId> =
            readings.iter().filter_map(|reading| self.covered_probe(*reading)).collect();
        let mut inputs: Vec<LineInput> = Vec::new();
        for reading in readings {
            if inputs.len() < INPUTS_MAX
                && !owners.contains(&self.readings[reading].probe)
                && let Some(input) = self.input(reading)
                && inputs.iter().all(|known| known.label != input.label || known.value != input.value)
            {
                inputs.push(input);
            }
        }
        inputs
    }

    /// Returns the operand that needs no row of its own, such as `a` in `a[k]`.
    fn covered_probe(&self, reading: ReadingId) -> Option<ProbeId> {
        match self.kind(reading) {
            FlowProbeKind::Await(operand) => *operand,
            FlowProbeKind::Store { owner, .. } => Some(*owner),
            FlowProbeKind::Call(call) if self.callee(reading).is_some() => call.receiver,
            kind => kind.access().map(|access| access.owner).filter(|_| self.is_lookup(reading)),
        }
    }

    /// A search in a list and an index into a text depend on the whole.
    fn is_lookup(&self, reading: ReadingId) -> bool {
        let kind = self.kind(reading);
        let owner = kind.access().and_then(|access| self.operand(reading, access.owner));
        match owner.map(|owner| self.heap.shape(self.value(owner))) {
            None | Some(FlowShape::Scalar(_)) => false,
            Some(FlowShape::Dict { .. } | FlowShape::Set) => true,
            Some(_) => !matches!(kind, FlowProbeKind::Membership(..)),
        }
    }

    fn input(&self, reading: ReadingId) -> Option<LineInput> {
        let mut at = self.task_result(reading).unwrap_or(reading);
        let mut value = self.value(at);
        if let Some(UpdatedEntry { owner, key }) = self.updated_entry(reading) {
            at = ReadingId(reading.0 - 1);
            value = self.heap.part(owner, &[key], at)?;
        } else if !self.has_history(reading) {
            return None;
        }
        Some(LineInput {
            label: self.label(reading).filter(|_| !self.heap.is_opaque(value))?,
            value: self.heap.copy(value, at).root().show_entries(INPUT_CHARS),
            handler: self.handler(reading).event,
            reading: reading.0,
        })
    }

    /// Returns whether a reading's value comes from outside its line.
    fn has_history(&self, reading: ReadingId) -> bool {
        match self.kind(reading) {
            FlowProbeKind::Variable(_) | FlowProbeKind::Await(_) => true,
            FlowProbeKind::Bind(_, value) => matches!(value, AssignedValue::Parameter { .. }),
            _ => {
                self.is_lookup(reading) || self.callee(reading).is_some() || self.file_read(reading).is_some()
            }
        }
    }

    /// Returns the `return` of a coroutine that has ended within the statement of its call, as with `gather`.
    pub(super) fn task_result(&self, call: ReadingId) -> Option<ReadingId> {
        let result = self.callee(call).filter(|callee| callee.is_async)?.result?;
        (result < self.statement(call).last).then_some(result)
    }

    /// Returns the entry whose old value an operator such as `+=` has read.
    pub(super) fn updated_entry(&self, reading: ReadingId) -> Option<UpdatedEntry> {
        match self.kind(reading) {
            FlowProbeKind::Bind(variable, AssignedValue::Update(_)) => {
                Some(UpdatedEntry { owner: self.scope(reading, variable)?, key: name_key(&variable.name) })
            }
            FlowProbeKind::Store { owner, key: Some(key), value: AssignedValue::Update(_) } => {
                Some(UpdatedEntry { owner: self.value(reading), key: self.entry(reading, *owner, key)?.key })
            }
            _ => None,
        }
    }

    /// Writes an expression with the actual keys. Returns `None` if it begins with a value that has no name.
    pub(super) fn label(&self, reading: ReadingId) -> Option<String> {
        let label_of = |probe: ProbeId| self.label(self.operand(reading, probe)?);
        let key_of =
            |key: &ProbedKey| Some(self.key(reading, key)?.chars().take(DETAIL_CHARS).collect::<String>());
        let entry = |owner: ProbeId, key: &ProbedKey| match (&self.code.probes[owner].kind, key) {
            (FlowProbeKind::Namespace, ProbedKey::Field(name)) => Some(name.clone()),
            (_, ProbedKey::Field(name)) => Some(format!("{}.{name}", label_of(owner)?)),
            _ => Some(format!("{}[{}]", label_of(owner)?, key_of(key)?)),
        };
        Some(match self.kind(reading) {
            FlowProbeKind::Variable(variable) | FlowProbeKind::Bind(variable, _) => variable.name.clone(),
            FlowProbeKind::Entry(access) => entry(access.owner, &access.key)?,
            FlowProbeKind::Store { owner, key, .. } => entry(*owner, key.as_ref()?)?,
            FlowProbeKind::Membership(access, operator) => {
                format!("{} {operator} {}", key_of(&access.key)?, label_of(access.owner)?)
            }
            FlowProbeKind::Await(operand) => format!("await {}", label_of((*operand)?)?),
            FlowProbeKind::Call(call) => {
                let receiver =
                    call.receiver.and_then(label_of).map(|receiver| receiver + ".").unwrap_or_default();
                let arguments = match &call.access {
                    Some(access) => key_of(&access.key)?,
                    None if call.arguments.is_empty() && call.keywords.is_empty() => String::new(),
                    None => "…".to_owned(),
                };
                format!("{receiver}{}({arguments})", if call.name.is_empty() { "…" } else { &call.name })
            }
            _ => return None,
        })
    }
}
