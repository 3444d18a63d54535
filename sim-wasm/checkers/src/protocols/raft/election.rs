//! Checks election safety: each term has at most one leader.

use super::super::fields::locations;
use super::views::{RaftField, RaftView, RaftViews};
use super::{RaftProperty, SETTINGS};
use crate::check::{Check, EvidenceKind};
use crate::values::int_value;
use crate::verdict::Finding;
use std::collections::BTreeMap;

pub(super) const NO_LEADER: &str = "no node ever became leader, so there is nothing to judge";

pub(super) const PROPERTY: RaftProperty = RaftProperty {
    check: CHECK.name,
    anomaly: "election-safety",
    required: &[RaftField::Role, RaftField::Term],
    any_of: &[],
    judge,
};

pub(super) const CHECK: Check = Check {
    name: "one_leader_a_term",
    needs: EvidenceKind::Records,
    settings: SETTINGS,
    description: "**Election safety**: each term has at most one leader. There may be two leaders at the same time if their terms \
           differ, because the old leader may not know of the new one yet.\n\n\
           The verdict is unknown if no node became leader.\n\n\
           Results: `terms` is the number of terms with a leader.\n\n\
           Source: Ongaro and Ousterhout, USENIX ATC 2014, section 5.2 and figure 3.",
    is_measurement: false,
    run: |evidence, settings| PROPERTY.run(evidence, settings),
};

fn judge(views: &RaftViews<'_>) -> Finding {
    let mut leaders: BTreeMap<i64, &RaftView<'_>> = BTreeMap::new();
    for view in &views.all {
        let Some(term) = view.leader_term() else { continue };
        let first = *leaders.entry(term).or_insert(view);
        if first.node() != view.node() {
            let reason = format!(
                "{} was leader of term {term} at {}, and {} was leader of the same term at {}. Each term must have at most one \
                 leader.",
                first.node(),
                first.record.at,
                view.node(),
                view.record.at
            );
            return Finding::fail(reason, locations([first.record, view.record]));
        }
    }
    if leaders.is_empty() {
        return Finding::unknown(NO_LEADER);
    }
    Finding::pass().with("terms", int_value(leaders.len()))
}
