//! Measures staleness: how long before a read its value had been overwritten.

use super::calls::locations;
use super::measure::{
    AT_LEAST, AT_MOST, Measurement, QUANTILE, Ratio, describe_quantile, quantile, quantile_index,
};
use crate::check::{Check, EvidenceKind};
use crate::evidence::Evidence;
use crate::history::{History, Operation};
use crate::intern::Interner;
use crate::values::int_value;
use crate::verdict::{Finding, Location, MalformedEvidence};
use settings::{Settings, word};
use std::collections::BTreeMap;
use trace::{Time, Value, pluralize};

const FUNCTIONS: [&str; 3] = ["read", "write", "cas"];

pub const STALENESS: Check = Check {
    name: "staleness",
    needs: EvidenceKind::History,
    settings: &[
        AT_MOST,
        AT_LEAST,
        QUANTILE,
        word(
            "key",
            "key",
            "The request field that names the register. All calls without it use the same register.",
        ),
        word(
            "value",
            "value",
            "The field that holds the value, in the request of a write and in the response to a read.",
        ),
    ],
    description: "The **staleness** of successful reads, in milliseconds of simulated time: how long before the read its value had \
           been overwritten. It is 0 if no write had certainly overwritten the value by then. `quantile` says which of the \
           reads to judge.\n\n\
           The functions are `read`, `write`, and `cas`, which writes its `to` if it succeeds. A write certainly overwrites a \
           value if it succeeded and was called after the write of that value had returned. If several writes have the same \
           value, the check takes the one with the lowest staleness. A value that no client had written by then is older than \
           all writes.\n\n\
           The verdict is unknown if no read succeeded, or if the history doesn't contain the order of calls.\n\n\
           Results: `value` is the staleness, `reads` the number of successful reads, and `stale` the number of those with a \
           staleness above 0.",
    is_measurement: true,
    run,
};

/// A write that succeeded or has an unknown outcome.
struct RegisterWrite<'a> {
    operation: &'a Operation,
    value: u32,
}

/// The writes of a register in call order, and its successful reads with their interned values.
#[derive(Default)]
struct RegisterHistory<'a> {
    writes: Vec<RegisterWrite<'a>>,
    reads: Vec<(&'a Operation, u32)>,
}

/// The staleness of a read, and the write that had overwritten its value.
struct ReadAge<'a> {
    age: Time,
    read: &'a Operation,
    overwritten_by: Option<&'a Operation>,
}

fn run(evidence: &Evidence, settings: &Settings) -> Result<Finding, MalformedEvidence> {
    let quantile = quantile(settings)?;
    let history = &evidence.history;
    let mut values = Interner::default();
    let registers = registers(history, settings, &mut values)?;
    if !history.is_timed {
        return Ok(Finding::unknown(
            "the history doesn't contain the order of calls, so the check can't measure staleness",
        ));
    }
    let mut ages: Vec<ReadAge<'_>> = registers.iter().flat_map(RegisterHistory::read_ages).collect();
    ages.sort_by_key(|entry| (entry.age, entry.read.called));
    let Some(selected) = ages.get(quantile_index(quantile, ages.len())) else {
        return Ok(Finding::unknown("no read succeeded, so there is no staleness"));
    };
    let stale = ages.iter().filter(|entry| entry.overwritten_by.is_some() && entry.age > Time::ZERO).count();
    let measurement = Measurement {
        subject: describe_quantile(quantile, "staleness"),
        value: Ratio::ms(selected.age).value(),
        unit: " ms",
        detail: selected.describe(history, settings.word("value"), ages.len()),
        witness: locations(selected.overwritten_by.into_iter().chain([selected.read])),
    };
    Ok(measurement.judge(settings).with("reads", int_value(ages.len())).with("stale", int_value(stale)))
}

fn registers<'a>(
    history: &'a History,
    settings: &Settings,
    values: &mut Interner,
) -> Result<Vec<RegisterHistory<'a>>, MalformedEvidence> {
    let key = settings.word("key");
    let value = settings.word("value");
    let mut keys = Interner::default();
    let mut registers: Vec<RegisterHistory<'a>> = Vec::new();
    for operation in &history.operations {
        let index = keys.intern(operation.argument(key).unwrap_or(&Value::Null)) as usize;
        if index == registers.len() {
            registers.push(RegisterHistory::default());
        }
        let written = match operation.function.as_str() {
            "read" => {
                let read = operation.response_field(value)?.map(|read| (operation, values.intern(read)));
                registers[index].reads.extend(read);
                continue;
            }
            "write" => operation.required_argument(value)?,
            "cas" => operation.required_argument("to")?,
            _ => return Err(operation.unknown_function(&FUNCTIONS)),
        };
        if !operation.is_failed() {
            registers[index].writes.push(RegisterWrite { operation, value: values.intern(written) });
        }
    }
    Ok(registers)
}

struct Overwriter<'a> {
    called: Location,
    write: &'a Operation,
}

struct ValueWrite {
    called: Location,
    latest_return: Option<Location>,
}

impl<'a> RegisterHistory<'a> {
    fn read_ages(&self) -> impl Iterator<Item = ReadAge<'a>> {
        let overwriters = self.overwriters();
        let writes_by_value = self.writes_by_value();
        self.reads.iter().map(move |(read, value)| {
            let writes = writes_by_value.get(value).map_or(&[][..], Vec::as_slice);
            let called_before = writes.partition_point(|write| Some(write.called) < read.returned);
            let overwriter = match called_before.checked_sub(1).and_then(|index| writes.get(index)) {
                // No client had written the value, so any write overwrites it.
                None => overwriters.first(),
                // A write of the value may take effect at any time, so no write certainly overwrites it.
                Some(ValueWrite { latest_return: None, .. }) => None,
                Some(ValueWrite { latest_return: Some(returned), .. }) => {
                    overwriters.get(overwriters.partition_point(|overwriter| overwriter.called <= *returned))
                }
            };
            let write = overwriter
                .map(|overwriter| overwriter.write)
                .filter(|write| write.returned < Some(read.called));
            let overwritten_at = write.and_then(|write| write.returned_at).unwrap_or(read.called_at);
            ReadAge { age: read.called_at.since(overwritten_at), read, overwritten_by: write }
        })
    }

    /// Returns the call of each successful write, with the write that returned first among those called then
    /// or later.
    fn overwriters(&self) -> Vec<Overwriter<'a>> {
        let mut first: Option<&'a Operation> = None;
        let mut overwriters = Vec::new();
        for write in self.writes.iter().rev().filter(|write| write.operation.is_ok()) {
            if first.is_none_or(|first| write.operation.returned < first.returned) {
                first = Some(write.operation);
            }
            overwriters
                .extend(first.map(|first| Overwriter { called: write.operation.called, write: first }));
        }
        overwriters.reverse();
        overwriters
    }

    /// Returns the writes of each value in call order, each with the latest return so far. That return is
    /// `None` once a write has an unknown outcome.
    fn writes_by_value(&self) -> BTreeMap<u32, Vec<ValueWrite>> {
        let mut writes_by_value: BTreeMap<u32, Vec<ValueWrite>> = BTreeMap::new();
        for write in &self.writes {
            let writes = writes_by_value.entry(write.value).or_default();
            let returned = write.operation.returned;
            let last = writes.last().map_or(returned, |last| Some(last.latest_return?.max(returned?)));
            writes.push(ValueWrite { called: write.operation.called, latest_return: last });
        }
        writes_by_value
    }
}

impl ReadAge<'_> {
    fn describe(&self, history: &History, field: &str, reads: usize) -> String {
        let Self { read, overwritten_by, .. } = self;
        let value = read.output().and_then(|output| output.get(field)).unwrap_or(&Value::Null);
        let response = format!("{} returned {value}", history.describe(read));
        let total = format!("{} succeeded in total.", pluralize(reads, "read"));
        match overwritten_by {
            Some(write) => {
                format!(
                    "{response}, but {} had already overwritten that value. {total}",
                    history.describe(write)
                )
            }
            None => format!("{response}, and no write had certainly overwritten that value. {total}"),
        }
    }
}
