//! `g_counter` and `pn_counter`: in the end every read is the sum of what was added. What is added by calls of which
//! nobody knows whether they happened may count or not, in any choice.

use super::words::{response_location, whole};
use crate::budget::{Budget, Spent};
use crate::check::{Check, Needs};
use crate::evidence::Evidence;
use crate::history::{History, Operation};
use crate::verdict::{Finding, Malformed};
use crate::words::{counted, either};
use trace::settings::count;
use trace::{Setting, Settings, Value};

/// How many ranges the results list.
const RANGES_MAX: usize = 256;

/// How many ranges a sentence names.
const NAMED_MAX: usize = 4;

const SETTINGS: &[Setting] = &[count(
    "budget",
    1_000_000,
    (1, 1_000_000_000),
    "The most steps that the search for possible sums may take. Each `add` with an unknown outcome takes one step per \
     range of sums found so far.",
)];

/// The counter that only grows.
pub(super) const G_COUNTER: Check = Check {
    name: "g_counter",
    needs: Needs::History,
    settings: SETTINGS,
    description: "The same as `pn_counter`, for a counter that only grows: an `add` with a negative `delta` is an error in the \
           scenario.\n\n\
           Source: Maelstrom's workload `g-counter`.",
    is_number: false,
    run: |evidence, settings| judge(evidence, settings, false),
};

/// The counter that goes both ways.
pub(super) const PN_COUNTER: Check = Check {
    name: "pn_counter",
    needs: Needs::History,
    settings: SETTINGS,
    description: "Every final `read` returns the sum of the `delta` of all adds that succeeded. A final read is one that a client \
           called after all faults had ended and the cluster had had time to recover. An `add` with an unknown outcome may \
           be part of the sum or not. An `add` that failed must not be part of it.\n\n\
           The verdict is unknown if there is no final read or no `add`.\n\n\
           Results:\n\n\
           - `errors`: the final reads that returned a wrong sum, each with `process` and `value`.\n\
           - `final_reads`: the values of all final reads.\n\
           - `acceptable`: the correct sums as ranges [lowest, highest], up to 256 of them.\n\n\
           Source: Maelstrom's workload `pn-counter`.",
    is_number: false,
    run: |evidence, settings| judge(evidence, settings, true),
};

/// Sums that would be right, as ranges from a lowest to a highest that neither touch nor overlap, in order.
type Ranges = Vec<(i128, i128)>;

/// What was added and what was read in the end.
struct Counted<'a> {
    sum: i128,
    open: Vec<i64>,
    reads: Vec<(&'a Operation, i64)>,
    adds: usize,
}

fn judge(evidence: &Evidence, settings: &Settings, goes_down: bool) -> Result<Finding, Malformed> {
    let counted = Counted::read(&evidence.history, goes_down)?;
    let final_reads = counted.reads.iter().map(|(_, value)| Value::Int(*value)).collect();
    let ranges = match counted.acceptable(&mut Budget::of(settings.count("budget"))) {
        Ok(ranges) => ranges,
        Err(spent) => return Ok(Finding::unknown(spent.why()).with("final_reads", Value::List(final_reads))),
    };
    let invalid_reads: Vec<&(&Operation, i64)> =
        counted.reads.iter().filter(|(_, value)| !contains(&ranges, i128::from(*value))).collect();
    let finding = match invalid_reads.first() {
        Some((read, value)) => Finding::fail(
            counted.describe_invalid_read(&evidence.history, read, *value, &ranges),
            read.locations().collect(),
        ),
        None if counted.reads.is_empty() => Finding::unknown(
            "no final read succeeded, and a read before the end of all faults may still miss some adds",
        ),
        None if counted.adds == 0 => {
            Finding::unknown("no client called `add`, so there is no sum to compare")
        }
        None => Finding::pass(),
    };
    let errors = invalid_reads.iter().map(|(read, value)| {
        Value::map([("process", Value::text(evidence.history.process(read))), ("value", Value::Int(*value))])
    });
    let acceptable =
        ranges.iter().take(RANGES_MAX).map(|(low, high)| Value::List(vec![held(*low), held(*high)]));
    Ok(finding
        .with("errors", Value::List(errors.collect()))
        .with("final_reads", Value::List(final_reads))
        .with("acceptable", Value::List(acceptable.collect())))
}

/// A sum for the results: one beyond 64 bits is told as the nearest that fits.
fn held(sum: i128) -> Value {
    let limit = if sum < 0 { i64::MIN } else { i64::MAX };
    Value::Int(i64::try_from(sum).unwrap_or(limit))
}

fn contains(ranges: &Ranges, sum: i128) -> bool {
    let after = ranges.partition_point(|(low, _)| *low <= sum);
    after.checked_sub(1).is_some_and(|index| sum <= ranges[index].1)
}

impl<'a> Counted<'a> {
    fn read(history: &'a History, goes_down: bool) -> Result<Self, Malformed> {
        let mut counted = Self { sum: 0, open: Vec::new(), reads: Vec::new(), adds: 0 };
        for operation in &history.operations {
            match operation.f.as_str() {
                "add" => counted.add(operation, goes_down)?,
                "read" => {
                    let Some(value) = operation.response_field("value")? else { continue };
                    let value = whole(value, response_location(operation), "the counter's `value`")?;
                    if operation.is_final {
                        counted.reads.push((operation, value));
                    }
                }
                _ => return Err(operation.unknown_function(&["add", "read"])),
            }
        }
        Ok(counted)
    }

    fn add(&mut self, operation: &Operation, goes_down: bool) -> Result<(), Malformed> {
        let delta = whole(operation.required("delta")?, operation.called, "`delta`")?;
        if delta < 0 && !goes_down {
            let message =
                format!("a counter that only grows can't add {delta}; use `pn_counter` for one that can");
            return Err(Malformed::at(operation.called, message));
        }
        self.adds += 1;
        if operation.is_ok() {
            self.sum += i128::from(delta);
        } else if operation.is_open() {
            self.open.push(delta);
        }
        Ok(())
    }

    /// All sums of what was certainly added and any choice of what was perhaps added.
    fn acceptable(&self, budget: &mut Budget) -> Result<Ranges, Spent> {
        let mut ranges = vec![(self.sum, self.sum)];
        for delta in self.parts() {
            for _ in &ranges {
                budget.step()?;
            }
            let moved = ranges.iter().map(|(low, high)| (low + delta, high + delta));
            let mut both: Ranges = ranges.iter().copied().chain(moved).collect();
            both.sort_unstable();
            ranges = joined(&both);
        }
        Ok(ranges)
    }

    /// Numbers any choice of which makes the same sums as any choice of what was perhaps added: of five equal ones,
    /// one, two together, and the other two together. Small ones come first: they make unbroken ranges.
    fn parts(&self) -> Vec<i128> {
        let mut open: Vec<i64> = self.open.iter().copied().filter(|delta| *delta != 0).collect();
        open.sort_unstable_by_key(|delta| (delta.unsigned_abs(), *delta));
        let mut parts = Vec::new();
        for equal in open.chunk_by(|a, b| a == b) {
            let (mut left, mut together) = (equal.len(), 1);
            while left > 0 {
                let count = left.min(together);
                parts.push(i128::from(equal[0]) * count as i128);
                left -= count;
                together *= 2;
            }
        }
        parts
    }

    fn describe_invalid_read(
        &self,
        history: &History,
        read: &Operation,
        value: i64,
        ranges: &Ranges,
    ) -> String {
        let (read, sum) = (history.describe_as(read, "final read"), self.sum);
        if self.open.is_empty() {
            let off = i128::from(value) - sum;
            let by = if off < 0 { format!("{} too low", -off) } else { format!("{off} too high") };
            return format!(
                "{read} returned {value} (expected {sum}, the sum of all acknowledged adds). It is {by}."
            );
        }
        let open = if self.open.len() == 1 {
            format!("The sum may also include 1 add (of {}) with an unknown outcome", self.open[0])
        } else {
            format!("The sum may also include any of {} adds with an unknown outcome", self.open.len())
        };
        format!(
            "{read} returned {value} (expected {}). The acknowledged adds sum to {sum}. {open}.",
            describe_ranges(ranges)
        )
    }
}

/// Ranges in order of their beginnings, those that touch or overlap as one.
fn joined(ordered: &[(i128, i128)]) -> Ranges {
    let mut joined: Ranges = Vec::with_capacity(ordered.len());
    for &(low, high) in ordered {
        match joined.last_mut() {
            Some((_, end)) if low <= *end + 1 => *end = high.max(*end),
            _ => joined.push((low, high)),
        }
    }
    joined
}

/// `3`, `3 to 5 or 9`, for a sentence.
fn describe_ranges(ranges: &Ranges) -> String {
    let mut named: Vec<String> = ranges
        .iter()
        .take(NAMED_MAX)
        .map(|(low, high)| if low == high { low.to_string() } else { format!("{low} to {high}") })
        .collect();
    if let Some(rest) = ranges.len().checked_sub(NAMED_MAX).filter(|rest| *rest > 0) {
        named.push(format!("a value in {}", counted(rest, "more range")));
    }
    either(&named, "nothing")
}
