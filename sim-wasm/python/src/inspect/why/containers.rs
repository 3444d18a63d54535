//! Follows a value into and out of containers: through copies, loops, slices, and methods such as `append`.

use super::ValueCursor;
use crate::run::record::flow::code::{AssignedValue, FlowProbeKind, FlowSiteKind, ProbeId, ProbedCall};
use crate::run::record::flow::heap::{EntryKey, EntryWrite, FlowShape, ValueId, index_key, name_key};
use crate::run::record::flow::run::{ReadingId, RunFlow};

/// The result of these functions has the entries of their operand, under the same keys.
const COPYING: &str = "asdict copy deepcopy dict list replace tuple";
/// These return items of their operand.
const SELECTING: &str =
    "deque frozenset heappop items keys list pop popleft reversed set sorted tuple values";
/// These put their last argument into a container, or the entries of that argument.
const ADDING: &str = "add append appendleft extend heappush insert insort setattr setdefault update";

impl RunFlow {
    /// Follows a copy such as `dict(a, b=1)`, and the fields of a new dataclass.
    pub(super) fn copied_entry(&self, cursor: &ValueCursor) -> Option<ValueCursor> {
        let call = self.kind(cursor.reading).call().filter(|_| self.callee(cursor.reading).is_none())?;
        let fields = self.code.classes.get(&call.name);
        let mut items = match fields {
            Some(fields) => {
                fields.iter().map(|field| Some(name_key(field))).zip(call.arguments.clone()).collect()
            }
            None if call.is_one_of(COPYING) => vec![(None, call.operand())],
            None => return None,
        };
        items.extend(call.keywords.iter().cloned());
        self.keyed_item(cursor.reading, &items, &cursor.path).filter(|item| self.agree(item, cursor))
    }

    /// Finds an object of the cursor's path in what the statement has read. Equal scalars can't be told apart, so they
    /// only count in a container that the expression is known to take items from.
    pub(super) fn selected_item(&self, cursor: &ValueCursor) -> Option<ValueCursor> {
        let reading = cursor.reading;
        let container = self.selected_container(reading);
        let last = match self.site(reading).kind {
            FlowSiteKind::Iteration { choice, .. } => {
                self.operand(reading, self.code.sites[choice].last_probe)?
            }
            _ if matches!(self.kind(reading), FlowProbeKind::Bind(_, AssignedValue::Parameter { .. })) => {
                self.frame(reading).caller?
            }
            _ => self.readings[reading].previous,
        };
        for depth in 0..=cursor.path.len() {
            let (outer, rest) = cursor.path.split_at(depth);
            let item = self.heap.part(self.value(reading), outer, reading)?;
            let found = if self.heap.scalar(item).is_some() {
                container.filter(|_| depth <= 1).and_then(|container| self.find_in(container, item, rest))
            } else {
                self.readings_until(last).find_map(|earlier| self.find_in(earlier, item, rest))
            };
            if found.is_some() {
                return found;
            }
        }
        None
    }

    /// Returns the item of a list or a tuple that this round of a loop has taken.
    pub(super) fn loop_item(
        &self,
        reading: ReadingId,
        items: ProbeId,
        part: &[EntryKey],
    ) -> Option<ValueCursor> {
        let FlowSiteKind::Iteration { choice, .. } = self.site(reading).kind else { return None };
        let items = self.operand(reading, items)?;
        let round = self.statement(reading);
        let earlier = self.statements_until(round.previous).map(|statement| self.statements[statement].site);
        let index = earlier.take_while(|site| *site != choice).filter(|site| *site == round.site).count();
        let is_sequence = matches!(self.heap.shape(self.value(items)), FlowShape::List | FlowShape::Tuple);
        is_sequence.then(|| ValueCursor::under(items, index_key(index), part))
    }

    /// Returns whether a write only fills a container that its own call has created and keeps in a local variable.
    pub(super) fn fills_local(&self, write: &EntryWrite) -> bool {
        let owner = match self.kind(write.at) {
            FlowProbeKind::Store { owner, .. } => Some(*owner),
            kind => kind.call().and_then(|call| call.changed),
        };
        let Some(FlowProbeKind::Variable(variable)) = owner.map(|owner| &self.code.probes[owner].kind) else {
            return false;
        };
        let born = self.heap.values[write.owner].born;
        let is_own = matches!(self.kind(born), FlowProbeKind::Literal(_))
            && self.statement(born).frame == self.statement(write.at).frame;
        is_own && variable.distance == Some(0) && write.value.is_some()
    }

    fn selected_container(&self, reading: ReadingId) -> Option<ReadingId> {
        let probe = match self.kind(reading) {
            FlowProbeKind::Slice(container) | FlowProbeKind::Bind(_, AssignedValue::Item(container, _)) => {
                *container
            }
            FlowProbeKind::Call(call) if call.is_one_of(SELECTING) && call.access.is_none() => {
                call.operand()?
            }
            _ => return None,
        };
        let container = self.operand(reading, probe)?;
        if self.heap.is_opaque(self.value(container)) {
            self.selected_container(container)
        } else {
            Some(container)
        }
    }

    /// Returns the place of a value if a reading is that value, or has it once as an item or as a key.
    fn find_in(&self, reading: ReadingId, wanted: ValueId, rest: &[EntryKey]) -> Option<ValueCursor> {
        let container = self.value(reading);
        if container == wanted {
            return Some(ValueCursor::new(reading, rest));
        }
        let as_item = match self.heap.shape(container) {
            FlowShape::Locals | FlowShape::Globals => return None,
            _ => self.heap.only_key_of(container, wanted, reading),
        };
        let is_dict = matches!(self.heap.shape(container), FlowShape::Dict { .. });
        let key = (is_dict && self.heap.scalar(wanted).is_some()).then(|| self.heap.key(wanted, reading));
        let as_key =
            key.filter(|key| self.heap.part(container, std::slice::from_ref(key), reading).is_some());
        Some(ValueCursor::under(reading, as_item.xor(as_key)?, rest))
    }

    /// Returns the expression whose value a write has put into a container.
    pub(super) fn written_value(&self, write: &EntryWrite, rest: &[EntryKey]) -> Option<ValueCursor> {
        let value = write.value?;
        let (probe, part) = match self.kind(write.at) {
            FlowProbeKind::Store { value: AssignedValue::Part(probe, part), .. } => (*probe, part.as_slice()),
            FlowProbeKind::Store { .. } if write.owner == self.value(write.at) => return None,
            FlowProbeKind::Store { value: AssignedValue::Update(operand), .. }
            | FlowProbeKind::Bind(_, AssignedValue::Update(operand)) => ((*operand)?, &[][..]),
            FlowProbeKind::Call(call) if call.is_one_of(ADDING) => {
                return self.added_value(write, call, rest);
            }
            _ => return None,
        };
        let operand = self.operand(write.at, probe)?;
        if self.heap.part(self.value(operand), part, operand) == Some(value) {
            return Some(ValueCursor::new(operand, &[part, rest].concat()));
        }
        self.find_in(operand, value, rest)
    }

    fn added_value(&self, write: &EntryWrite, call: &ProbedCall, rest: &[EntryKey]) -> Option<ValueCursor> {
        let argument = call.arguments.last().copied().flatten();
        if call.name == "update" && matches!(self.heap.shape(write.owner), FlowShape::Dict { .. }) {
            let items = [&[(None, argument)], call.keywords.as_slice()].concat();
            let item = self.keyed_item(write.at, &items, std::slice::from_ref(&write.key))?;
            let is_same = self.value_at(&item) == write.value;
            return is_same.then(|| ValueCursor::new(item.reading, &[&item.path, rest].concat()));
        }
        self.find_in(self.operand(write.at, argument?)?, write.value?, rest)
    }

    /// An object keeps its identity on any way, so its unchanged parts are those that it had at first.
    pub(super) fn first_sighting(&self, cursor: &ValueCursor) -> Option<ValueCursor> {
        for depth in 0..=cursor.path.len() {
            let mut object =
                self.heap.part(self.value(cursor.reading), &cursor.path[..depth], cursor.reading)?;
            let born = self.heap.values[object].born;
            if born >= cursor.reading || self.heap.scalar(object).is_some() || self.heap.is_opaque(object) {
                continue;
            }
            let mut path = cursor.path[depth..].to_vec();
            while let Some((parent, key)) = &self.heap.values[object].parent {
                path.insert(0, key.clone());
                object = *parent;
            }
            return (object == self.value(born)).then_some(ValueCursor { reading: born, path });
        }
        None
    }
}
