//! Election safety: one leader a term.

use super::super::fields::{locations, number};
use super::views::{RaftField, View, Views};
use super::{Property, SETTINGS};
use crate::check::{Check, Needs};
use crate::verdict::Finding;
use std::collections::BTreeMap;

/// Why there is no verdict.
pub(super) const NOBODY_LED: &str = "no node ever became leader, so there is nothing to judge";

pub(super) const PROPERTY: Property = Property {
    check: CHECK.name,
    anomaly: "election-safety",
    needs: &[RaftField::Role, RaftField::Term],
    any: &[],
    judge,
};

pub(super) const CHECK: Check = Check {
    name: "one_leader_a_term",
    needs: Needs::Records,
    settings: SETTINGS,
    description: "**Election safety**: each term has at most one leader. There may be two leaders at the same time if their terms \
           differ, because the old leader may not know of the new one yet.\n\n\
           The verdict is unknown if no node became leader.\n\n\
           Results: `terms` is the number of terms with a leader.\n\n\
           Source: Ongaro and Ousterhout, USENIX ATC 2014, section 5.2 and figure 3.",
    is_number: false,
    run: |evidence, settings| PROPERTY.run(evidence, settings),
};

fn judge(views: &Views<'_>) -> Finding {
    let mut leaders: BTreeMap<i64, &View<'_>> = BTreeMap::new();
    for view in &views.all {
        let Some(term) = view.led() else { continue };
        let first = *leaders.entry(term).or_insert(view);
        if first.who() != view.who() {
            let reason = format!(
                "{} was leader of term {term} at {}, and {} was leader of the same term at {}. Each term must have at most one \
                 leader.",
                first.who(),
                first.record.at,
                view.who(),
                view.record.at
            );
            return Finding::fail(reason, locations([first.record, view.record]));
        }
    }
    if leaders.is_empty() {
        return Finding::unknown(NOBODY_LED);
    }
    Finding::pass().with("terms", number(leaders.len()))
}
