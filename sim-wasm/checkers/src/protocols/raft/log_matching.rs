//! Log matching: logs that hold an entry of the same index and term are the same up to there.

use super::super::fields::{locations, number};
use super::logs::{Log, Prefix};
use super::views::{RaftField, Views};
use super::{Property, SETTINGS};
use crate::check::{Check, Needs};
use crate::verdict::Finding;
use std::collections::BTreeMap;

pub(super) const PROPERTY: Property =
    Property { check: CHECK.name, anomaly: "log-matching", needs: &[RaftField::Log], any: &[], judge };

pub(super) const CHECK: Check = Check {
    name: "log_matching",
    needs: Needs::Records,
    settings: SETTINGS,
    description: "**Log matching**: if two logs have an entry with the same index and term, all entries up to that index are equal. The \
           check compares all logs of all nodes with each other, also those from different times.\n\n\
           The verdict is unknown if no log had an entry.\n\n\
           Results: `entries` is the number of different pairs of index and term.\n\n\
           Source: Ongaro and Ousterhout, USENIX ATC 2014, section 5.3 and figure 3.",
    is_number: false,
    run: |evidence, settings| PROPERTY.run(evidence, settings),
};

fn judge(views: &Views<'_>) -> Finding {
    let mut known: BTreeMap<(usize, i64), Log> = BTreeMap::new();
    for (log, prefix) in views.logs.all() {
        let first = *known.entry((prefix.length, prefix.term)).or_insert(log);
        if let Some(other) = views.logs.get(first).filter(|_| first != log) {
            let witness = locations([other.first_record, prefix.first_record]);
            return Finding::fail(differ(views, (first, other), (log, prefix)), witness);
        }
    }
    if known.is_empty() {
        return Finding::unknown("no log ever had an entry, so there is nothing to judge");
    }
    Finding::pass().with("entries", number(known.len()))
}

fn differ(views: &Views<'_>, (first, one): (Log, &Prefix<'_>), (log, other): (Log, &Prefix<'_>)) -> String {
    let (index, term) = (views.index(one.length), one.term);
    let at = |prefix: &Prefix<'_>| {
        format!("the log of {} (at {})", prefix.first_record.who, prefix.first_record.at)
    };
    let parted = views.logs.parting(first, log).filter(|parted| parted.length < one.length);
    let Some(parted) = parted else {
        return format!(
            "At index {index}, {} has {}, but {} has {}. Both entries are of term {term}, so they must be equal.",
            at(one),
            one.entry,
            at(other),
            other.entry
        );
    };
    let there =
        views.logs.get(views.logs.first(log, parted.length)).map_or(parted.entry, |there| there.entry);
    format!(
        "At index {}, {} has {}, but {} has {there}. Both have an entry of term {term} at index {index}, so all earlier entries \
         must be equal. A follower must reject new entries if the entry before them doesn't match.",
        views.index(parted.length),
        at(one),
        parted.entry,
        at(other)
    )
}
