//! Checks that the commit index of a node never decreases.

use super::super::fields::locations;
use super::views::{RaftField, RaftView, RaftViews};
use super::{RaftProperty, SETTINGS};
use crate::check::{Check, EvidenceKind};
use crate::verdict::Finding;
use std::collections::BTreeMap;
use trace::Value;

pub(super) const PROPERTY: RaftProperty = RaftProperty {
    check: CHECK.name,
    anomaly: "commit-goes-back",
    required: &[RaftField::Commit],
    any_of: &[],
    judge,
};

pub(super) const CHECK: Check = Check {
    name: "commit_never_goes_back",
    needs: EvidenceKind::Records,
    settings: SETTINGS,
    description: "The commit index of a node never decreases. After a restart it may start again from a lower index, because Raft keeps \
           it only in memory. With `durable`, it must not.\n\n\
           The verdict is unknown if no entry was committed.\n\n\
           Results: `highest` is the highest commit index.\n\n\
           Source: Ongaro and Ousterhout, USENIX ATC 2014, figure 2 (`commitIndex`: increases monotonically).",
    is_measurement: false,
    run: |evidence, settings| PROPERTY.run(evidence, settings),
};

fn judge(views: &RaftViews<'_>) -> Finding {
    let mut last: BTreeMap<&str, (&RaftView<'_>, i64)> = BTreeMap::new();
    let mut highest = None;
    for view in &views.all {
        let Some(commit) = view.commit else { continue };
        highest = highest.max(Some(commit));
        let Some((before, previous)) = last.insert(view.node(), (view, commit)) else { continue };
        if commit < previous && (views.is_durable || before.incarnation == view.incarnation) {
            let reason = format!(
                "The commit index of {} went back from {previous} (at {}) to {commit} (at {}). It must never decrease.",
                view.node(),
                before.record.at,
                view.record.at
            );
            return Finding::fail(reason, locations([before.record, view.record]));
        }
    }
    match highest.filter(|highest| views.covers_an_entry(*highest)) {
        None => Finding::unknown("no entry was ever committed, so there is nothing to judge"),
        Some(highest) => Finding::pass().with("highest", Value::Int(highest)),
    }
}
