//! Checks log matching: if two logs have an entry with the same index and term, they are equal up to it.

use super::super::fields::locations;
use super::logs::{LogId, LogPrefix};
use super::views::{RaftField, RaftViews};
use super::{RaftProperty, SETTINGS};
use crate::check::{Check, EvidenceKind};
use crate::values::int_value;
use crate::verdict::Finding;
use std::collections::BTreeMap;

pub(super) const PROPERTY: RaftProperty = RaftProperty {
    check: CHECK.name,
    anomaly: "log-matching",
    required: &[RaftField::Log],
    any_of: &[],
    judge,
};

pub(super) const CHECK: Check = Check {
    name: "log_matching",
    needs: EvidenceKind::Records,
    settings: SETTINGS,
    description: "**Log matching**: if two logs have an entry with the same index and term, all entries up to that index are equal. The \
           check compares all logs of all nodes with each other, also those from different times.\n\n\
           The verdict is unknown if no log had an entry.\n\n\
           Results: `entries` is the number of different pairs of index and term.\n\n\
           Source: Ongaro and Ousterhout, USENIX ATC 2014, section 5.3 and figure 3.",
    is_measurement: false,
    run: |evidence, settings| PROPERTY.run(evidence, settings),
};

fn judge(views: &RaftViews<'_>) -> Finding {
    let mut by_index_and_term: BTreeMap<(usize, i64), LogId> = BTreeMap::new();
    for (log, prefix) in views.logs.all() {
        let first = *by_index_and_term.entry((prefix.length, prefix.term)).or_insert(log);
        if let Some(other) = views.logs.get(first).filter(|_| first != log) {
            let witness = locations([other.first_record, prefix.first_record]);
            return Finding::fail(describe_mismatch(views, first, other, log, prefix), witness);
        }
    }
    if by_index_and_term.is_empty() {
        return Finding::unknown("no log ever had an entry, so there is nothing to judge");
    }
    Finding::pass().with("entries", int_value(by_index_and_term.len()))
}

fn describe_mismatch(
    views: &RaftViews<'_>,
    first: LogId,
    first_prefix: &LogPrefix<'_>,
    log: LogId,
    other: &LogPrefix<'_>,
) -> String {
    let index = views.index(first_prefix.length);
    let term = first_prefix.term;
    let describe_log = |prefix: &LogPrefix<'_>| {
        format!("the log of {} (at {})", prefix.first_record.node, prefix.first_record.at)
    };
    let divergence =
        views.logs.first_divergence(first, log).filter(|divergence| divergence.length < first_prefix.length);
    let Some(divergence) = divergence else {
        return format!(
            "At index {index}, {} has {}, but {} has {}. Both entries are of term {term}, so they must be equal.",
            describe_log(first_prefix),
            first_prefix.entry,
            describe_log(other),
            other.entry
        );
    };
    let conflicting = views
        .logs
        .get(views.logs.truncated(log, divergence.length))
        .map_or(divergence.entry, |conflicting| conflicting.entry);
    format!(
        "At index {}, {} has {}, but {} has {conflicting}. Both have an entry of term {term} at index {index}, so all earlier entries \
         must be equal. A follower must reject new entries if the entry before them doesn't match.",
        views.index(divergence.length),
        describe_log(first_prefix),
        divergence.entry,
        describe_log(other)
    )
}
