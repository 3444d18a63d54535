//! Follows a value back through its copies, until a line computed it or it came from outside the program.

use super::hops::UpdatedEntry;
use super::sources::ValueSource;
use super::{BODY, DETAIL_CHARS, HOPS_MAX, TrailStop, ValueCursor, WhyTrail};
use crate::run::record::flow::code::{AssignedValue, FlowProbeKind, FlowSiteKind, ProbedKey};
use crate::run::record::flow::heap::{EntryKey, EntryWrite, FlowShape, ValueId, name_key};
use crate::run::record::flow::run::{FlowHandler, ReadingId, RunFlow};
use worker_api::why::{HopRole, TrailEnd};

/// A value can pass through many expressions without adding a stop.
const MOVES_MAX: usize = 1_000;
const EARLIER_WRITES_MAX: usize = 3;

/// Returns the line that stored or computed the value. If there is none, that is the last line that sent it.
pub fn landing(trail: &WhyTrail) -> Option<usize> {
    let roles = || trail.stops.iter().map(|stop| &stop.role).filter(|role| !role.is_related());
    let write = roles().position(|role| matches!(role, HopRole::Set | HopRole::Removed));
    let is_computed =
        trail.end == TrailEnd::Complete && matches!(roles().next_back()?, HopRole::Computed | HopRole::Sent);
    let origin = is_computed.then(|| roles().count() - 1);
    write.or(origin).or_else(|| roles().position(|role| !matches!(role, HopRole::Copied | HopRole::ReadFile)))
}

struct ValueWalk<'a> {
    flow: &'a RunFlow,
    trail: WhyTrail,
    /// The latest reading on the way, which is at first that of the question.
    now: ReadingId,
    asked_at: ReadingId,
    /// The text of the value, or `None` if the walk follows a missing entry.
    value: Option<String>,
    /// The first scalar on the way.
    scalar: Option<ValueId>,
    /// Whether the last stop has only passed on a local variable or a result, so that the next one can replace it.
    is_plumbing: bool,
    /// The other lines that matter for the first write outside of local variables.
    related: Option<Vec<TrailStop>>,
}

impl RunFlow {
    pub(super) fn input_trail(&self, reading: ReadingId, path: &[EntryKey]) -> Option<WhyTrail> {
        let label = self.label(reading).unwrap_or_else(|| BODY.to_owned());
        if let Some(UpdatedEntry { owner, key }) = self.updated_entry(reading) {
            return self.entry_trail(&label, owner, key, path, ReadingId(reading.0 - 1));
        }
        let result = self.task_result(reading).unwrap_or(reading);
        let subject = self.subject(&label, self.value(result), path, result)?;
        Some(
            ValueWalk::new(self, subject, reading)
                .follow(ValueSource::Expression(ValueCursor::new(result, path))),
        )
    }

    pub(super) fn entry_trail(
        &self,
        label: &str,
        owner: ValueId,
        key: EntryKey,
        path: &[EntryKey],
        now: ReadingId,
    ) -> Option<WhyTrail> {
        let root = self.heap.last_write(owner, &key, now)?.value?;
        let subject = self.subject(label, root, path, now)?;
        Some(ValueWalk::new(self, subject, now).follow(self.variable_source(owner, key, path, now)?))
    }

    pub(super) fn sent_trail(
        &self,
        handler: &FlowHandler,
        nth: usize,
        path: &[EntryKey],
    ) -> Option<WhyTrail> {
        let (sender, payload) = handler.sent.get(nth)?;
        let sender = (*sender)?;
        let Some(cursor) =
            self.body_cursor(sender, payload, path).filter(|cursor| self.value_at(cursor).is_some())
        else {
            return Some(WhyTrail {
                stops: vec![TrailStop::new(HopRole::Sent, sender)],
                ..WhyTrail::new(TrailEnd::Unknown)
            });
        };
        let subject = self.subject(BODY, self.value(cursor.reading), &cursor.path, cursor.reading)?;
        Some(ValueWalk::new(self, subject, sender).follow(ValueSource::Expression(cursor)))
    }

    fn subject(&self, label: &str, root: ValueId, path: &[EntryKey], now: ReadingId) -> Option<String> {
        let mut text = label.to_owned();
        let mut value = root;
        for key in path {
            text += &self.selector(value, key);
            value = self.heap.last_write(value, key, now)?.value?;
        }
        Some(format!("{text} = {}", self.heap.text(value, now, DETAIL_CHARS)))
    }

    /// Returns whether an expression has chosen nothing. One of several `return` statements is a choice.
    fn is_plumbing(&self, reading: ReadingId) -> bool {
        let own = self.code.sites.iter().filter(|site| site.function == self.site(reading).function);
        let returns = own.filter(|site| matches!(site.kind, FlowSiteKind::Jump { has_result: true, .. }));
        match self.kind(reading) {
            _ if self.frame(reading).result == Some(reading) && returns.count() > 1 => false,
            FlowProbeKind::Variable(variable) => variable.distance.is_some(),
            FlowProbeKind::Bind(..) | FlowProbeKind::Await(_) => true,
            FlowProbeKind::Entry(access) if let ProbedKey::Constant(key) = &access.key => {
                *key == name_key("body")
            }
            _ => self.callee(reading).is_some(),
        }
    }

    fn selector(&self, owner: ValueId, key: &str) -> String {
        match self.heap.shape(owner) {
            FlowShape::Instance(_) => format!(".{}", key.trim_matches('"')),
            _ => format!("[{key}]"),
        }
    }

    /// Returns the latest earlier write of each other line, and the write that began a series of equal values.
    /// For a container as a whole, the writes to all its entries count.
    fn earlier_writes(&self, last: &EntryWrite, is_within: bool) -> Vec<TrailStop> {
        let is_earlier = |write: &&EntryWrite| write.at < last.at && !write.is_initial;
        let earlier = self.heap.writes(last.owner, last.at).iter().rev().filter(is_earlier);
        let of_key = earlier.clone().filter(|write| write.key == last.key);
        let mut chosen = Vec::from_iter(of_key.take_while(|write| write.value == last.value).last());
        for write in
            earlier.filter(|write| if write.key == last.key { write.value != last.value } else { is_within })
        {
            let is_like = |other: &&EntryWrite| {
                self.statement(other.at).site == self.statement(write.at).site
                    && other.value.is_some() == write.value.is_some()
            };
            if chosen.len() < EARLIER_WRITES_MAX && !chosen.iter().any(is_like) {
                chosen.push(write);
            }
        }
        chosen.into_iter().map(|write| self.earlier_stop(write, is_within)).collect()
    }

    pub(super) fn earlier_stop(&self, write: &EntryWrite, names_key: bool) -> TrailStop {
        TrailStop {
            role: if write.value.is_some() { HopRole::SetEarlier } else { HopRole::RemovedEarlier },
            reading: write.at,
            detail: self.write_detail(write, names_key),
        }
    }

    fn write_detail(&self, write: &EntryWrite, names_key: bool) -> String {
        let selector = self.selector(write.owner, &write.key);
        let Some(value) = write.value else { return selector };
        let text = self.heap.text(value, write.at, DETAIL_CHARS);
        let is_member = matches!(self.heap.shape(write.owner), FlowShape::Set);
        if names_key && !is_member { format!("{selector} = {text}") } else { text }
    }
}

impl<'a> ValueWalk<'a> {
    const fn new(flow: &'a RunFlow, subject: String, now: ReadingId) -> Self {
        let trail = WhyTrail { subject, stops: Vec::new(), end: TrailEnd::Continues, opening: None };
        Self { flow, trail, now, asked_at: now, value: None, scalar: None, is_plumbing: false, related: None }
    }

    fn follow(mut self, mut source: ValueSource<'a>) -> WhyTrail {
        for _ in 0..MOVES_MAX {
            source = match source {
                ValueSource::End(end) => {
                    self.finish(end);
                    break;
                }
                _ if self.trail.stops.len() > HOPS_MAX => break,
                ValueSource::Expression(cursor) => self.visit(&cursor),
                ValueSource::Write { write, rest, is_within } => self.visit_write(write, &rest, is_within),
                ValueSource::Lines(stops, next) => {
                    stops.into_iter().for_each(|stop| self.push(stop));
                    *next
                }
            };
        }
        let unsent = self.prevented_sends();
        self.trail.stops.extend(self.related.unwrap_or_default());
        self.trail.stops.extend(unsent);
        self.trail
    }

    /// A stored copy of another node's value is stale if that node hasn't sent it again.
    fn prevented_sends(&self) -> Vec<TrailStop> {
        let mut before_write = self.trail.stops.iter().skip_while(|stop| stop.role != HopRole::Set);
        let Some(sent) = before_write.find(|stop| stop.role == HopRole::Sent) else { return Vec::new() };
        self.flow.prevented(&[self.flow.statement(sent.reading).site], sent.reading..=self.asked_at)
    }

    fn push(&mut self, stop: TrailStop) {
        let is_same_line = self.flow.is_same_statement(self.now, stop.reading);
        self.trail.stops.pop_if(|last| last.role == HopRole::Copied && (self.is_plumbing || is_same_line));
        self.is_plumbing = true;
        self.now = stop.reading;
        self.trail.stops.push(stop);
    }

    fn visit(&mut self, cursor: &ValueCursor) -> ValueSource<'a> {
        let flow = self.flow;
        let value = flow.value_at(cursor);
        // A key and a test with `in` lead to the entry, but don't come from the entry's value.
        if cursor.path.is_empty() && self.scalar.is_some() && value != self.scalar {
            self.value = self.scalar.map(|scalar| flow.heap.text(scalar, cursor.reading, DETAIL_CHARS));
            return ValueSource::End(TrailEnd::Complete);
        }
        self.scalar = self.scalar.or(value.filter(|value| flow.heap.scalar(*value).is_some()));
        self.value = value.map(|value| flow.heap.text(value, cursor.reading, DETAIL_CHARS));
        if !flow.is_same_statement(self.now, cursor.reading) {
            self.push(TrailStop::new(HopRole::Copied, cursor.reading));
        }
        self.now = cursor.reading;
        self.is_plumbing &= flow.is_plumbing(cursor.reading);
        flow.source(cursor)
    }

    fn visit_write(&mut self, write: &'a EntryWrite, rest: &[EntryKey], is_within: bool) -> ValueSource<'a> {
        let flow = self.flow;
        let scope = flow.heap.shape(write.owner);
        let is_local = matches!(scope, FlowShape::Locals);
        let is_copy = is_local || (!is_within && flow.fills_local(write));
        if !is_copy && self.related.is_none() {
            let mut related = flow.earlier_writes(write, is_within);
            related.extend(flow.prevented_writes(write, rest, self.now));
            self.related = Some(related);
        }
        let value = write.value.and_then(|value| flow.heap.part(value, rest, write.at));
        self.value = value.map(|value| flow.heap.text(value, write.at, DETAIL_CHARS));
        let (role, detail) = match write.value {
            _ if is_copy => (HopRole::Copied, String::new()),
            Some(_) => (HopRole::Set, flow.write_detail(write, is_within)),
            None => (HopRole::Removed, flow.write_detail(write, true)),
        };
        self.push(TrailStop { role, reading: write.at, detail });
        self.is_plumbing = is_local;
        if is_local || matches!(scope, FlowShape::Globals) {
            return ValueSource::Expression(ValueCursor::new(write.at, rest));
        }
        flow.written_value(write, rest).map_or(ValueSource::End(TrailEnd::Complete), ValueSource::Expression)
    }

    /// The last line has done more than copy the value.
    fn finish(&mut self, end: TrailEnd) {
        if self.trail.stops.is_empty() {
            self.push(TrailStop::new(HopRole::Copied, self.now));
        }
        let last = self.trail.stops.last_mut().expect("the trail has a stop");
        let is_missing = end == TrailEnd::Complete && self.value.is_none() && last.role != HopRole::Removed;
        self.trail.end = if is_missing { TrailEnd::Missing } else { end };
        if last.role == HopRole::Copied {
            let is_parameter =
                matches!(self.flow.kind(self.now), FlowProbeKind::Bind(_, AssignedValue::Parameter { .. }));
            last.role = if end == TrailEnd::Complete && !is_parameter {
                HopRole::Computed
            } else {
                HopRole::Received
            };
            last.detail = self.value.take().unwrap_or_default();
        }
    }
}
