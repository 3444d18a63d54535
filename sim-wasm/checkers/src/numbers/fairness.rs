//! Measures Jain's fairness index of the successful calls.

use super::calls::locations;
use super::measure::{AT_LEAST, AT_MOST, Measurement, Ratio};
use crate::check::{Check, EvidenceKind};
use crate::evidence::Evidence;
use crate::history::{History, Operation};
use crate::intern::Interner;
use crate::values::{int_value, unquoted};
use crate::verdict::{Finding, MalformedEvidence};
use settings::{Settings, word};
use trace::{Value, pluralize};

pub const FAIRNESS: Check = Check {
    name: "fairness",
    needs: EvidenceKind::History,
    settings: &[
        AT_MOST,
        AT_LEAST,
        word(
            "by",
            "",
            "The request field that groups the calls, such as `tenant`. Without it, the check compares clients.",
        ),
    ],
    description: "How evenly the successful calls are distributed over the clients, as **Jain's fairness index**. The index is 1 if \
           all clients have equally many, and 1/n if one of n clients has all of them. For the counts x1 to xn it is \
           (x1 + ... + xn)² / (n * (x1² + ... + xn²)). A client whose calls all failed counts as 0.\n\n\
           The verdict is unknown if no call succeeded.\n\n\
           Results: `value` is the index, `parties` the number of compared clients. `least` and `most` are the lowest and the \
           highest count.\n\n\
           Source: Jain, Chiu, Hawe, A quantitative measure of fairness, DEC-TR-301, 1984.",
    is_measurement: true,
    run,
};

/// The calls of one client, or the calls with one value of the field `by`.
struct CallGroup<'a> {
    ok_count: usize,
    first_call: &'a Operation,
}

fn run(evidence: &Evidence, settings: &Settings) -> Result<Finding, MalformedEvidence> {
    let history = &evidence.history;
    let group_by = settings.word("by");
    let CallGroups { names, groups } = group_calls(history, group_by)?;
    let total: u128 = groups.iter().map(|group| group.ok_count as u128).sum();
    let squares: u128 = groups.iter().map(|group| (group.ok_count as u128).pow(2)).sum();
    let numbered = || groups.iter().zip(0_u32..);
    let min = numbered().min_by_key(|(group, index)| (group.ok_count, u32::MAX - index));
    let max = numbered().max_by_key(|(group, index)| (group.ok_count, u32::MAX - index));
    let ratio = Ratio::new(total * total, groups.len() as u128 * squares);
    let (Some(ratio), Some((min, bottom)), Some((max, top))) = (ratio, min, max) else {
        return Ok(Finding::unknown("no call succeeded, so there is nothing to compare"));
    };
    let subject = describe_groups(group_by, groups.len());
    let named = |index, group: &CallGroup<'_>| NamedCount {
        name: unquoted(names.value(index)),
        ok_count: group.ok_count,
    };
    let top = named(top, max);
    let bottom = named(bottom, min);
    let measurement = Measurement {
        subject: "The fairness index".to_owned(),
        value: ratio.value(),
        unit: "",
        detail: format!(
            "{} The index is 1 if all have equally many.",
            describe_extremes(&subject, &top, &bottom)
        ),
        witness: locations([max.first_call, min.first_call]),
    };
    let finding = measurement.judge(settings).with("parties", int_value(groups.len()));
    Ok(finding.with("least", int_value(min.ok_count)).with("most", int_value(max.ok_count)))
}

struct CallGroups<'a> {
    names: Interner,
    groups: Vec<CallGroup<'a>>,
}

fn group_calls<'a>(history: &'a History, group_by: &str) -> Result<CallGroups<'a>, MalformedEvidence> {
    let mut names = Interner::default();
    let mut groups: Vec<CallGroup<'a>> = Vec::new();
    for operation in &history.operations {
        let index = if group_by.is_empty() {
            names.intern(&Value::text(client(history.process(operation))))
        } else {
            names.intern(operation.required_argument(group_by)?)
        };
        if index as usize == groups.len() {
            groups.push(CallGroup { ok_count: 0, first_call: operation });
        }
        groups[index as usize].ok_count += usize::from(operation.is_ok());
    }
    Ok(CallGroups { names, groups })
}

struct NamedCount {
    name: String,
    ok_count: usize,
}

fn describe_extremes(
    subject: &str,
    NamedCount { name: top, ok_count: max }: &NamedCount,
    NamedCount { name: bottom, ok_count: min }: &NamedCount,
) -> String {
    if max == min {
        return format!("Of {subject}, each had {}.", pluralize(*max, "successful call"));
    }
    format!("Of {subject}, {top} had the most successful calls ({max}), and {bottom} the fewest ({min}).")
}

/// Returns a text such as `2 clients` or `2 values of tenant`.
fn describe_groups(group_by: &str, group_count: usize) -> String {
    if group_by.is_empty() {
        pluralize(group_count, "client")
    } else {
        format!("{} of `{group_by}`", pluralize(group_count, "value"))
    }
}

/// Returns the client of a process. After a call with an unknown outcome, client `c1` continues as process
/// `c1/2`.
fn client(process: &str) -> &str {
    process.split_once('/').map_or(process, |(client, _)| client)
}
