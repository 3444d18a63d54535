//! Finds where one expression took a value from. The syntax proposes a place, and the recorded values must confirm it.

use super::{TrailStop, ValueCursor};
use crate::run::record::flow::code::{AssignedValue, FlowProbeKind, ProbeId, ProbedKey};
use crate::run::record::flow::heap::{EntryKey, EntryWrite, FlowShape, ValueId, name_key};
use crate::run::record::flow::run::{ReadingId, RunFlow, UsedEntry};
use crate::run::record::sites::MODULE_BODY;
use worker_api::why::{HopRole, TrailEnd};

pub enum ValueSource<'a> {
    Expression(ValueCursor),
    /// The value is the part `rest` of what was written. With `is_within`, the write has changed a part of the value.
    Write {
        write: &'a EntryWrite,
        rest: Vec<EntryKey>,
        is_within: bool,
    },
    /// The value has passed these lines, as a message or as a file.
    Lines(Vec<TrailStop>, Box<Self>),
    End(TrailEnd),
}

impl ValueSource<'_> {
    pub fn last_line(stop: TrailStop) -> Self {
        Self::Lines(vec![stop], Box::new(Self::End(TrailEnd::Complete)))
    }
}

impl RunFlow {
    pub(super) fn value_at(&self, cursor: &ValueCursor) -> Option<ValueId> {
        self.heap.part(self.value(cursor.reading), &cursor.path, cursor.reading)
    }

    /// Returns whether two cursors have the same value, or containers that can be copies of each other.
    pub(super) fn agree(&self, first: &ValueCursor, second: &ValueCursor) -> bool {
        match [self.value_at(first), self.value_at(second)] {
            [Some(first), Some(second)] => {
                first == second || self.heap.scalar(first).or(self.heap.scalar(second)).is_none()
            }
            [first, second] => first == second,
        }
    }

    pub(super) fn source(&self, cursor: &ValueCursor) -> ValueSource<'_> {
        let reading = cursor.reading;
        if let FlowProbeKind::Variable(variable) = self.kind(reading)
            && let Some(scope) = self.scope(reading, variable)
            && self.heap.part(scope, &[name_key(&variable.name)], reading) == Some(self.value(reading))
            && let Some(source) = self.variable_source(scope, name_key(&variable.name), &cursor.path, reading)
        {
            return source;
        }
        let expression = |found: Option<ValueCursor>| found.map(ValueSource::Expression);
        expression(self.accessed_entry(cursor).or_else(|| self.passed_value(cursor)))
            .or_else(|| self.last_change(self.value(reading), &cursor.path, reading))
            .or_else(|| expression(self.copied_entry(cursor).or_else(|| self.selected_item(cursor))))
            .or_else(|| self.file_source(cursor))
            .or_else(|| self.message_source(cursor))
            .or_else(|| expression(self.first_sighting(cursor)))
            .or_else(|| self.last_line(reading).map(ValueSource::last_line))
            .unwrap_or_else(|| ValueSource::End(self.dead_end(reading)))
    }

    fn dead_end(&self, reading: ReadingId) -> TrailEnd {
        match self.kind(reading) {
            FlowProbeKind::Entry(_) if self.is_part_of_scalar(reading) => TrailEnd::Complete,
            FlowProbeKind::Variable(_)
            | FlowProbeKind::Namespace
            | FlowProbeKind::Entry(_)
            | FlowProbeKind::Await(_)
            | FlowProbeKind::Bind(_, AssignedValue::Parameter { .. }) => TrailEnd::Unknown,
            _ => TrailEnd::Complete,
        }
    }

    /// Returns whether the reading takes a character out of a text, which is a computation.
    fn is_part_of_scalar(&self, reading: ReadingId) -> bool {
        let owner = self.kind(reading).access().and_then(|access| self.operand(reading, access.owner));
        owner.is_some_and(|owner| self.heap.scalar(self.value(owner)).is_some())
    }

    /// A local variable is mostly another name for an object, so a change of that object goes first.
    pub(super) fn variable_source(
        &self,
        scope: ValueId,
        key: EntryKey,
        path: &[EntryKey],
        now: ReadingId,
    ) -> Option<ValueSource<'_>> {
        if matches!(self.heap.shape(scope), FlowShape::Locals)
            && let Some(change) = self.last_change(self.heap.last_write(scope, &key, now)?.value?, path, now)
        {
            return Some(change);
        }
        self.last_change(scope, &[&[key], path].concat(), now)
    }

    /// Returns the latest write on the way from `root` to a part, or within that part.
    fn last_change(&self, root: ValueId, path: &[EntryKey], now: ReadingId) -> Option<ValueSource<'_>> {
        let mut latest = None;
        let mut source = None;
        let mut owner = root;
        for (index, key) in path.iter().enumerate() {
            let Some(write) = self.heap.last_write(owner, key, now) else { return source };
            if !write.is_initial && Some(write.at) > latest {
                // The top level only gives a name to what it has imported or built, so an earlier write inside says more.
                latest = if self.is_at_top_level(write.at) { latest } else { Some(write.at) };
                source =
                    Some(ValueSource::Write { write, rest: path[index + 1..].to_vec(), is_within: false });
            }
            let Some(value) = write.value else { return source };
            owner = value;
        }
        match self.heap.last_change_within(owner, now) {
            Some(write) if Some(write.at) > latest => {
                Some(ValueSource::Write { write, rest: Vec::new(), is_within: true })
            }
            _ => source,
        }
    }

    fn is_at_top_level(&self, reading: ReadingId) -> bool {
        self.site(reading)
            .function
            .is_none_or(|header| self.code.sites[header].function_name() == Some(MODULE_BODY))
    }

    /// Moves from `a[k]`, `a.k`, `a.get(k)` or `k in a` to that entry of `a`, which may be missing.
    fn accessed_entry(&self, cursor: &ValueCursor) -> Option<ValueCursor> {
        let reading = cursor.reading;
        let access = self.kind(reading).access()?;
        let UsedEntry { owner, key } = self.entry(reading, access.owner, &access.key)?;
        let entry = self.heap.part(self.value(owner), std::slice::from_ref(&key), owner);
        let has_keys = matches!(self.heap.shape(self.value(owner)), FlowShape::Dict { .. } | FlowShape::Set);
        let result = self.heap.scalar(self.value(reading));
        let is_confirmed = match self.kind(reading) {
            FlowProbeKind::Membership(_, operator) => {
                has_keys && result?.as_bool()? == (entry.is_some() == (*operator == "in"))
            }
            FlowProbeKind::Call(call) if entry.is_none() && has_keys => {
                if let Some(default) = self.looked_up_default(reading) {
                    return Some(ValueCursor::new(default, &cursor.path));
                }
                // Another key than a scalar can be equal to one that looks different.
                let is_plain_key =
                    self.heap.scalar(self.value(self.operand(reading, call.operand()?)?)).is_some();
                call.name != "setdefault" && (is_plain_key || result?.type_name() == "NoneType")
            }
            _ => entry == Some(self.value(reading)),
        };
        is_confirmed.then(|| ValueCursor::under(owner, key, &cursor.path))
    }

    /// Returns `b[k]` for `a.get(k, b[k])`. For a constant default, it matters more why the entry is missing.
    fn looked_up_default(&self, reading: ReadingId) -> Option<ReadingId> {
        let default = self.operand(reading, (*self.kind(reading).call()?.arguments.get(1)?)?)?;
        let is_lookup = !matches!(self.kind(default).access()?.key, ProbedKey::Field(_));
        (is_lookup && self.value(default) == self.value(reading)).then_some(default)
    }

    /// Follows an assignment, an argument, a result or an item of a literal.
    fn passed_value(&self, cursor: &ValueCursor) -> Option<ValueCursor> {
        let ValueCursor { reading, path } = cursor;
        let whole = match self.kind(*reading) {
            FlowProbeKind::Literal(items) => {
                let keyed = items
                    .iter()
                    .map(|(key, item)| (key.as_ref().and_then(|key| self.key(*reading, key)), *item));
                return self
                    .keyed_item(*reading, &keyed.collect::<Vec<_>>(), path)
                    .filter(|item| self.agree(item, cursor));
            }
            FlowProbeKind::Bind(_, AssignedValue::Part(value, part)) => {
                ValueCursor::new(self.operand(*reading, *value)?, part)
            }
            FlowProbeKind::Bind(variable, AssignedValue::Parameter { position }) => {
                self.argument(*reading, &variable.name, *position)?
            }
            FlowProbeKind::Bind(_, AssignedValue::Item(items, part)) => {
                let yielded = self.yielded_before(self.statement(*reading).first);
                yielded
                    .map(|item| ValueCursor::new(item, part))
                    .or_else(|| self.loop_item(*reading, *items, part))?
            }
            FlowProbeKind::Await(_) => ValueCursor::new(self.awaited_value(*reading)?, &[]),
            FlowProbeKind::Yielded(operand) => ValueCursor::new(self.operand(*reading, (*operand)?)?, &[]),
            FlowProbeKind::Call(call)
                if call.is_one_of("next send")
                    && let Some(item) = self.yielded_before(*reading) =>
            {
                ValueCursor::new(item, &[])
            }
            _ => ValueCursor::new(self.callee(*reading)?.result?, &[]),
        };
        let is_same = self.value_at(&whole) == Some(self.value(*reading));
        is_same.then(|| ValueCursor::new(whole.reading, &[whole.path.as_slice(), path].concat()))
    }

    /// No line runs between a `yield` and the line that takes its item.
    fn yielded_before(&self, reading: ReadingId) -> Option<ReadingId> {
        let before = ReadingId(reading.0.checked_sub(1)?);
        matches!(self.kind(before), FlowProbeKind::Yielded(_)).then_some(before)
    }

    /// Finds the start of `path` among keyword arguments or a literal's items, where later ones win.
    pub(super) fn keyed_item(
        &self,
        reading: ReadingId,
        items: &[(Option<EntryKey>, Option<ProbeId>)],
        path: &[EntryKey],
    ) -> Option<ValueCursor> {
        let (wanted, rest) = path.split_first()?;
        for (key, item) in items.iter().rev() {
            if key.as_ref() == Some(wanted) {
                return Some(ValueCursor::new(self.operand(reading, (*item)?)?, rest));
            }
            if key.is_none() {
                let unpacked = self.operand(reading, (*item)?)?;
                if self.heap.part(self.value(unpacked), &path[..1], unpacked).is_some() {
                    return Some(ValueCursor::new(unpacked, path));
                }
            }
        }
        None
    }

    fn argument(&self, parameter: ReadingId, name: &str, position: usize) -> Option<ValueCursor> {
        let caller = self.frame(parameter).caller?;
        let next = &self.code.probes.get(self.readings[caller].probe.0 + 1)?.kind;
        let Some(call) = next.call() else {
            // A property has only the parameter `self`.
            return next.access().map(|_| ValueCursor::new(caller, &[]));
        };
        if let Some(keyword) = self.keyed_item(caller, &call.keywords, &[name_key(name)]) {
            return Some(keyword);
        }
        let first = self.kind(ReadingId(self.statement(parameter).first.0 + 1));
        let is_method =
            matches!(first, FlowProbeKind::Bind(first, _) if matches!(&*first.name, "self" | "cls"));
        let probe = match position.checked_sub(usize::from(is_method)) {
            Some(index) => *call.arguments.get(index)?,
            None => call.receiver,
        };
        Some(ValueCursor::new(self.operand(caller, probe?)?, &[]))
    }

    /// Returns the `return` of an awaited function, or the argument that another task has put into a future or a queue.
    fn awaited_value(&self, wait: ReadingId) -> Option<ReadingId> {
        if let Some(callee) = self.awaited_frame(wait) {
            return callee.result;
        }
        let signal = self.signal(wait)?;
        self.operand(signal, (*self.kind(signal).call()?.arguments.first()?)?)
    }

    /// Returns the line behind a value that no expression has passed on. That line ended a function or a wait, or had a
    /// constant argument.
    fn last_line(&self, reading: ReadingId) -> Option<TrailStop> {
        let callee = match self.kind(reading) {
            FlowProbeKind::Bind(_, AssignedValue::Parameter { .. }) => {
                return Some(TrailStop::new(HopRole::Called, self.frame(reading).caller?));
            }
            FlowProbeKind::Await(_) if let Some(signal) = self.signal(reading) => {
                return Some(TrailStop::new(HopRole::Woke, signal));
            }
            FlowProbeKind::Await(_) => self.awaited_frame(reading)?,
            _ => self.callee(reading)?,
        };
        let is_none = self.heap.scalar(self.value(reading))?.type_name() == "NoneType";
        let last = self.statements[callee.last?].last;
        (is_none && last < reading).then_some(TrailStop::new(HopRole::RanLast, last))
    }
}
