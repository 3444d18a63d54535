//! Explains the result of a search in sentences and as a picture: which operation cannot come next and why, and the
//! longest order that works.

use super::judge::{Judged, Keeps};
use super::models::Blamed;
use super::subhistory::{EncodedOperation, Subhistory};
use crate::history::Operation;
use crate::verdict::{Failure, Finding, HistoryDiagram, Interval, Location, Verdict};

use std::collections::BTreeMap;

/// How many of the operations that could come next are told.
const REJECTIONS_SHOWN_MAX: usize = 5;

/// How many of the operations of the longest order are told.
const ORDER_SHOWN_MAX: usize = 6;

/// How many operations a picture has at most.
const DIAGRAM_OPERATIONS_MAX: usize = 2_000;

/// What is told of one that could come next, and cannot.
struct Objection {
    operation: usize,
    why: String,
    /// Where what is in its way was brought about, and why that came before.
    because: Vec<usize>,
}

/// Where the longest order has led to.
struct Reached {
    /// What each key holds.
    states: Vec<u32>,
    /// The order, and which of it changed anything.
    order: Vec<(EncodedOperation, bool)>,
}

/// A part that no order explains.
pub(super) fn stuck(judged: &mut Judged, index: usize, longest: &[u32], next: &[u32]) -> Finding {
    let reached = Reached::by(judged, index, longest);
    let part = &judged.parts.parts[index];
    let objections: Vec<Objection> =
        next.iter().map(|operation| judged.objection(part.ops[*operation as usize], &reached)).collect();
    let (claim, longest_order) = (judged.claim(part), judged.longest(part, longest, &reached));
    let lines = match objections.as_slice() {
        // The operation that cannot be explained is what a reader wants to know first.
        [only] => vec![judged.sentence(only), claim, longest_order],
        _ => {
            let mut lines = vec![claim, longest_order, "None of these operations can come next:".to_owned()];
            lines.extend(
                objections.iter().take(REJECTIONS_SHOWN_MAX).map(|objection| judged.sentence(objection)),
            );
            if objections.len() > REJECTIONS_SHOWN_MAX {
                lines.push(format!(
                    "{} more can't come next either.",
                    objections.len() - REJECTIONS_SHOWN_MAX
                ));
            }
            lines
        }
    };
    let failure =
        Failure { reason: lines.join("\n"), witness: judged.witness(&objections), anomalies: Vec::new() };
    let diagram = judged.failure_diagram(part, longest, &objections);
    Finding { diagram: Some(diagram), ..Finding::of(Verdict::Fail(failure)) }
}

impl Reached {
    /// Follows the order from the start.
    fn by(judged: &mut Judged, index: usize, longest: &[u32]) -> Self {
        let keys = judged.parts.keys.len();
        let mut reached = Self { states: vec![judged.model.start(); keys], order: Vec::new() };
        for operation in longest {
            let op = judged.parts.parts[index].ops[*operation as usize];
            let state = &mut reached.states[op.key];
            let after = judged.model.step(*state, op.call).unwrap_or(*state);
            reached.order.push((op, after != *state));
            *state = after;
        }
        reached
    }
}

impl Judged<'_> {
    fn operation(&self, op: EncodedOperation) -> &Operation {
        &self.history.operations[op.place]
    }

    fn name(&self, key: usize) -> String {
        self.model.name(self.parts.keys[key].as_ref())
    }

    /// `c1's write 5`.
    fn short(&self, op: EncodedOperation) -> String {
        let operation = self.operation(op);
        let label = self.label(op, self.has_mixed_keys());
        let open = if operation.is_open() { " (outcome unknown)" } else { "" };
        format!("{}'s {label}{open}", self.history.client(operation))
    }

    /// `c1's write 5 on n1 (10 to 12 ms)`.
    fn described(&self, op: EncodedOperation) -> String {
        self.history.describe_as(self.operation(op), &self.label(op, self.has_mixed_keys()))
    }

    fn label(&self, op: EncodedOperation, with_key: bool) -> String {
        let operation = self.operation(op);
        let details = self.model.details(op.call, self.history.process(operation));
        let key = if with_key { format!(" ({})", self.name(op.key)) } else { String::new() };
        format!("{}{key}", format!("{} {details}", operation.f).trim_end())
    }

    /// Whether several keys are judged together.
    fn has_mixed_keys(&self) -> bool {
        self.parts.keys.len() > 1 && self.keeps == Keeps::Processes
    }

    fn claim(&self, part: &Subhistory) -> String {
        let on =
            if self.has_mixed_keys() { String::new() } else { format!(" on {}", self.name(part.ops[0].key)) };
        let operations = match part.closed {
            1 => "this operation".to_owned(),
            closed => format!("these {closed} operations"),
        };
        let (level, rule) = match self.keeps {
            Keeps::RealTime => ("linearizable", "respects real time"),
            Keeps::Processes => ("sequentially consistent", "keeps the order of each client"),
        };
        let open = match part.ops.len() - part.closed {
            0 => String::new(),
            1 => " 1 more operation has an unknown outcome, so the order may contain it or not.".to_owned(),
            open => format!(
                " {open} more operations have an unknown outcome, so the order may contain any of them or not."
            ),
        };
        format!("The history is not {level}: no order that {rule} explains {operations}{on}.{open}")
    }

    fn longest(&self, part: &Subhistory, longest: &[u32], reached: &Reached) -> String {
        let key = part.ops[0].key;
        if longest.is_empty() {
            let start = if self.has_mixed_keys() {
                String::new()
            } else {
                format!(": at the start, {}", self.describe_state(key, reached))
            };
            return format!("No operation can come first{start}.");
        }
        let skipped = longest.len().saturating_sub(ORDER_SHOWN_MAX);
        let order: Vec<String> = reached.order[skipped..].iter().map(|(op, _)| self.short(*op)).collect();
        let mut text = format!(
            "The longest order that works explains {} of them{}: {}.",
            part.closed_in(longest),
            if skipped == 0 { "" } else { " and ends with" },
            order.join(", then ")
        );
        if !self.has_mixed_keys() {
            text += &format!(" After that, {}.", self.describe_state(key, reached));
        }
        text
    }

    fn describe_state(&self, key: usize, reached: &Reached) -> String {
        format!("{} {}", self.name(key), self.model.describe_state(reached.states[key]))
    }

    fn objection(&self, op: EncodedOperation, reached: &Reached) -> Objection {
        let why = self.model.objection(reached.states[op.key], op.call, &self.name(op.key));
        let Some(index) = self.change(op, reached) else {
            return Objection { operation: op.place, why, because: Vec::new() };
        };
        let change = reached.order[index].0;
        let other = self.coming_before(op, index, reached);
        Objection {
            operation: op.place,
            why: why + &self.describe_cause(op, change, other),
            because: other.into_iter().chain([change]).map(|op| op.place).collect(),
        }
    }

    /// What brought about what is in the way of an operation: its index in the order.
    fn change(&self, op: EncodedOperation, reached: &Reached) -> Option<usize> {
        let blamed = self.model.blamed(reached.states[op.key], op.call);
        let is_blamed = |(change, changed): &(EncodedOperation, bool)| {
            let fits = match &blamed {
                Blamed::Nothing => false,
                Blamed::AnyChange => true,
                Blamed::Of(calls) => calls.contains(&change.call),
            };
            *changed && change.key == op.key && fits
        };
        reached.order.iter().rposition(is_blamed)
    }

    /// The first at that change or after it that has to come before an operation.
    fn coming_before(
        &self,
        op: EncodedOperation,
        index: usize,
        reached: &Reached,
    ) -> Option<EncodedOperation> {
        let operation = self.operation(op);
        let comes_before = |(other, _): &&(EncodedOperation, bool)| {
            let earlier = self.operation(*other);
            match self.keeps {
                Keeps::RealTime => earlier.returned.is_some_and(|returned| returned < operation.called),
                Keeps::Processes => {
                    earlier.is_ok() && earlier.process == operation.process && other.place < op.place
                }
            }
        };
        reached.order[index..].iter().find(comes_before).map(|(op, _)| *op)
    }

    /// Which change led to the state that an operation does not fit, and why the operation comes after it.
    fn describe_cause(
        &self,
        op: EncodedOperation,
        change: EncodedOperation,
        other: Option<EncodedOperation>,
    ) -> String {
        let (changed, f) = (self.described(change), &self.operation(op).f);
        let rule = match self.keeps {
            Keeps::RealTime => format!("had returned before this {f} started"),
            Keeps::Processes => format!("comes before this {f} in the same process"),
        };
        match other {
            None => format!(". That state comes from {changed}"),
            Some(other) if other.place == change.place => format!(". {changed} {rule}"),
            Some(other) => {
                format!(". {changed} comes before {}, which {rule}", self.described(other))
            }
        }
    }

    fn sentence(&self, objection: &Objection) -> String {
        let operation = &self.history.operations[objection.operation];
        format!("{} {}.", self.history.describe(operation), objection.why)
    }

    fn witness(&self, objections: &[Objection]) -> Vec<Location> {
        let shown = objections.iter().take(REJECTIONS_SHOWN_MAX);
        let places =
            shown.flat_map(|objection| objection.because.iter().copied().chain([objection.operation]));
        let mut locations: Vec<Location> =
            places.flat_map(|place| self.history.operations[place].locations()).collect();
        locations.sort_unstable();
        locations.dedup();
        locations
    }

    /// The part around where it is stuck.
    fn failure_diagram(
        &self,
        part: &Subhistory,
        longest: &[u32],
        objections: &[Objection],
    ) -> HistoryDiagram {
        let points =
            longest.iter().zip(0..).map(|(operation, point)| (part.ops[*operation as usize].place, point));
        let points: BTreeMap<usize, u32> = points.collect();
        let mut ops = part.ops.clone();
        ops.sort_by_key(|op| op.place);
        let stuck = objections.first().map_or(0, |objection| objection.operation);
        let at = ops.partition_point(|op| op.place < stuck);
        let from = at.saturating_sub(DIAGRAM_OPERATIONS_MAX / 2);
        let shown = ops.iter().skip(from).take(DIAGRAM_OPERATIONS_MAX);
        HistoryDiagram { intervals: shown.map(|op| self.interval(*op, &points, objections)).collect() }
    }

    fn interval(
        &self,
        op: EncodedOperation,
        points: &BTreeMap<usize, u32>,
        objections: &[Objection],
    ) -> Interval {
        let with_key = self.has_mixed_keys() || (objections.is_empty() && self.parts.keys.len() > 1);
        let operation = self.operation(op);
        let objection = objections.iter().find(|objection| objection.operation == op.place);
        Interval {
            process: self.history.process(operation).to_owned(),
            label: self.label(op, with_key),
            called: operation.called,
            returned: operation.returned,
            point: points.get(&op.place).copied(),
            stuck: objection.is_some(),
            why: objection.map(|objection| objection.why.clone()),
        }
    }
}

/// Everything with its place in one order; nothing when that would be too large.
pub(super) fn success_diagram(judged: &Judged, orders: &[Vec<u32>]) -> Option<HistoryDiagram> {
    if judged.parts.operations() > DIAGRAM_OPERATIONS_MAX {
        return None;
    }
    let mut positions: Vec<(Location, usize)> = Vec::new();
    for (part, order) in judged.parts.parts.iter().zip(orders) {
        // Each as early as its call and the one before it allow: so orders of several keys become one.
        let mut position = Location(0);
        for operation in order {
            let place = part.ops[*operation as usize].place;
            position = position.max(judged.history.operations[place].called);
            positions.push((position, place));
        }
    }
    positions.sort_by_key(|(position, _)| *position);
    let points = positions.iter().zip(0..).map(|((_, place), point)| (*place, point)).collect();
    let mut ops: Vec<EncodedOperation> =
        judged.parts.parts.iter().flat_map(|part| part.ops.iter().copied()).collect();
    ops.sort_by_key(|op| op.place);
    Some(HistoryDiagram { intervals: ops.iter().map(|op| judged.interval(*op, &points, &[])).collect() })
}
