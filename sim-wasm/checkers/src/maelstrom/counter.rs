//! The checks `g_counter` and `pn_counter`: every final read must return the sum of all adds. The sum may
//! include any subset of the adds with an unknown outcome.

use super::independent::judge_objects;
use super::values::{require_int, response_location};
use crate::budget::{Budget, BudgetExhausted};
use crate::check::{Check, EvidenceKind};
use crate::history::{History, Operation};
use crate::phrases::join_or;
use crate::verdict::{Finding, Location, MalformedEvidence};
use settings::{Setting, Settings, count};
use trace::{Value, pluralize};

/// The results list at most this many ranges.
const RANGES_MAX: usize = 256;

/// A failure message lists at most this many ranges.
const DESCRIBED_RANGES_MAX: usize = 4;

/// A witness has all adds if there are at most this many.
const WITNESS_ADDS_MAX: usize = 6;

const EARLY_READS: &str =
    "The check didn't judge the reads before the final ones; `linearizable` with the model `counter` does.";

const SETTINGS: &[Setting] = &[count(
    "budget",
    1_000_000,
    1..=1_000_000_000,
    "The most steps that the search for possible sums may take. Each `add` with an unknown outcome takes one step per \
     range of sums found so far.",
)];

pub(super) const G_COUNTER: Check = Check {
    name: "g_counter",
    needs: EvidenceKind::History,
    settings: SETTINGS,
    description: "The same as `pn_counter`, for a counter that only grows: an `add` with a negative `delta` is an error in the \
           scenario.\n\n\
           Source: Maelstrom's workload `g-counter`.",
    is_measurement: false,
    run: |evidence, settings| judge_objects(&evidence.history, &|history| judge(history, settings, false)),
};

pub(super) const PN_COUNTER: Check = Check {
    name: "pn_counter",
    needs: EvidenceKind::History,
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
    is_measurement: false,
    run: |evidence, settings| judge_objects(&evidence.history, &|history| judge(history, settings, true)),
};

/// Acceptable sums as sorted inclusive ranges that neither touch nor overlap.
type SumRanges = Vec<SumRange>;

/// The adds and the final reads of a history.
struct CounterHistory<'a> {
    sum: i128,
    indeterminate: Vec<i64>,
    reads: Vec<(&'a Operation, i64)>,
    has_early_reads: bool,
    adds: usize,
}

fn judge(
    history: &History,
    settings: &Settings,
    allows_decrement: bool,
) -> Result<Finding, MalformedEvidence> {
    let counter = CounterHistory::read(history, allows_decrement)?;
    let final_reads = counter.reads.iter().map(|(_, value)| Value::Int(*value)).collect();
    let ranges = match counter.acceptable_sums(&mut Budget::new(settings.count("budget"))) {
        Ok(ranges) => ranges,
        Err(exhausted) => {
            return Ok(Finding::unknown(exhausted.reason()).with("final_reads", Value::List(final_reads)));
        }
    };
    let invalid_reads: Vec<&(&Operation, i64)> =
        counter.reads.iter().filter(|(_, value)| !contains(&ranges, i128::from(*value))).collect();
    let finding = match invalid_reads.first() {
        Some((read, value)) => Finding::fail(
            counter.describe_invalid_read(history, read, *value, &ranges),
            counter.witness(history, read, *value),
        ),
        None if counter.reads.is_empty() => Finding::unknown(
            "no final read succeeded, and a read before the end of all faults may still miss some adds",
        ),
        None if counter.adds == 0 => {
            Finding::unknown("no client called `add`, so there is no sum to compare")
        }
        None => Finding::pass().with_blind_spot(counter.has_early_reads, EARLY_READS),
    };
    let errors = invalid_reads.iter().map(|(read, value)| {
        Value::map([("process", Value::text(history.process(read))), ("value", Value::Int(*value))])
    });
    Ok(finding
        .with("errors", Value::List(errors.collect()))
        .with("final_reads", Value::List(final_reads))
        .with("acceptable", ranges_value(&ranges)))
}

fn ranges_value(ranges: &SumRanges) -> Value {
    let pair = |&SumRange { low, high }| Value::List(vec![saturated_value(low), saturated_value(high)]);
    Value::List(ranges.iter().take(RANGES_MAX).map(pair).collect())
}

/// Converts a sum for the results, saturating at the limits of `i64`.
fn saturated_value(sum: i128) -> Value {
    let limit = if sum < 0 { i64::MIN } else { i64::MAX };
    Value::Int(i64::try_from(sum).unwrap_or(limit))
}

fn contains(ranges: &SumRanges, sum: i128) -> bool {
    let after = ranges.partition_point(|range| range.low <= sum);
    after.checked_sub(1).is_some_and(|index| sum <= ranges[index].high)
}

impl<'a> CounterHistory<'a> {
    fn read(history: &'a History, allows_decrement: bool) -> Result<Self, MalformedEvidence> {
        let mut counter =
            Self { sum: 0, indeterminate: Vec::new(), reads: Vec::new(), has_early_reads: false, adds: 0 };
        for operation in &history.operations {
            match operation.function.as_str() {
                "add" => counter.add(operation, allows_decrement)?,
                "read" => {
                    let Some(value) = operation.response_field("value")? else { continue };
                    let value = require_int(value, response_location(operation), "the counter's `value`")?;
                    counter.has_early_reads |= !operation.is_final;
                    if operation.is_final {
                        counter.reads.push((operation, value));
                    }
                }
                _ => return Err(operation.unknown_function(&["add", "read"])),
            }
        }
        Ok(counter)
    }

    fn add(&mut self, operation: &Operation, allows_decrement: bool) -> Result<(), MalformedEvidence> {
        let delta = require_int(operation.required_argument("delta")?, operation.called, "`delta`")?;
        if delta < 0 && !allows_decrement {
            let message =
                format!("a counter that only grows can't add {delta}; use `pn_counter` for one that can");
            return Err(MalformedEvidence::at(operation.called, message));
        }
        self.adds += 1;
        if operation.is_ok() {
            self.sum += i128::from(delta);
        } else if operation.is_open() {
            self.indeterminate.push(delta);
        }
        Ok(())
    }

    /// Returns every sum of the acknowledged adds and a subset of the indeterminate ones.
    fn acceptable_sums(&self, budget: &mut Budget) -> Result<SumRanges, BudgetExhausted> {
        let mut ranges = vec![SumRange { low: self.sum, high: self.sum }];
        for delta in self.grouped_deltas() {
            for _ in &ranges {
                budget.step()?;
            }
            let shifted =
                ranges.iter().map(|SumRange { low, high }| SumRange { low: low + delta, high: high + delta });
            let mut both: SumRanges = ranges.iter().copied().chain(shifted).collect();
            both.sort_unstable();
            ranges = merge_ranges(&both);
        }
        Ok(ranges)
    }

    /// Groups equal indeterminate deltas by powers of two, which keeps all subset sums: five become groups of
    /// 1, 2 and 2. Small deltas come first, because they produce contiguous ranges.
    fn grouped_deltas(&self) -> Vec<i128> {
        let mut indeterminate: Vec<i64> =
            self.indeterminate.iter().copied().filter(|delta| *delta != 0).collect();
        indeterminate.sort_unstable_by_key(|delta| (delta.unsigned_abs(), *delta));
        let mut groups = Vec::new();
        for equal in indeterminate.chunk_by(|a, b| a == b) {
            let mut remaining = equal.len();
            let mut group_size = 1;
            while remaining > 0 {
                let count = remaining.min(group_size);
                groups.push(i128::from(equal[0]) * count as i128);
                remaining -= count;
                group_size *= 2;
            }
        }
        groups
    }

    /// No few of many adds show that their sum is wrong. Then a final read with another value stands in for them.
    fn witness(&self, history: &History, read: &Operation, value: i64) -> Vec<Location> {
        let has_few_adds = self.adds <= WITNESS_ADDS_MAX;
        let mut operations = vec![read];
        if has_few_adds {
            operations.extend(history.operations.iter().filter(|operation| operation.function == "add"));
        } else if let Some((other, _)) = self.reads.iter().find(|(_, other)| *other != value) {
            operations.push(other);
        }
        let mut locations: Vec<Location> = operations.into_iter().flat_map(Operation::locations).collect();
        locations.sort_unstable();
        locations
    }

    fn describe_invalid_read(
        &self,
        history: &History,
        read: &Operation,
        value: i64,
        ranges: &SumRanges,
    ) -> String {
        let read = history.describe_as(read, "final read");
        let sum = self.sum;
        if self.indeterminate.is_empty() {
            let difference = i128::from(value) - sum;
            let deviation = if difference < 0 {
                format!("{} too low", -difference)
            } else {
                format!("{difference} too high")
            };
            return format!(
                "{read} returned {value} (expected {sum}, the sum of all acknowledged adds). It is {deviation}."
            );
        }
        let indeterminate = if self.indeterminate.len() == 1 {
            format!("The sum may also include 1 add (of {}) with an unknown outcome", self.indeterminate[0])
        } else {
            format!(
                "The sum may also include any of {} adds with an unknown outcome",
                self.indeterminate.len()
            )
        };
        format!(
            "{read} returned {value} (expected {}). The acknowledged adds sum to {sum}. {indeterminate}.",
            describe_ranges(ranges)
        )
    }
}

/// Both ends are included. Unlike `RangeInclusive`, these can be sorted.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
struct SumRange {
    low: i128,
    high: i128,
}

/// Merges ranges that touch or overlap. The input must be sorted.
fn merge_ranges(ordered: &[SumRange]) -> SumRanges {
    let mut merged: SumRanges = Vec::with_capacity(ordered.len());
    for &SumRange { low, high } in ordered {
        match merged.last_mut() {
            Some(SumRange { high: end, .. }) if low <= *end + 1 => *end = high.max(*end),
            _ => merged.push(SumRange { low, high }),
        }
    }
    merged
}

/// Returns a text such as `3` or `3 to 5 or 9`.
fn describe_ranges(ranges: &SumRanges) -> String {
    let mut parts: Vec<String> = ranges
        .iter()
        .take(DESCRIBED_RANGES_MAX)
        .map(|SumRange { low, high }| if low == high { low.to_string() } else { format!("{low} to {high}") })
        .collect();
    if let Some(rest) = ranges.len().checked_sub(DESCRIBED_RANGES_MAX).filter(|rest| *rest > 0) {
        parts.push(format!("a value in {}", pluralize(rest, "more range")));
    }
    join_or(&parts, "nothing")
}
