//! Checks state machine safety: no two nodes apply different entries at the same index.

use super::super::fields::{describe_second_node, locations};
use super::logs::{LogId, LogPrefix};
use super::views::{RaftField, RaftView, RaftViews};
use super::{RaftProperty, SETTINGS};
use crate::check::{Check, EvidenceKind};
use crate::values::int_value;
use crate::verdict::Finding;

pub(super) const PROPERTY: RaftProperty = RaftProperty {
    check: CHECK.name,
    anomaly: "state-machine-safety",
    required: &[RaftField::Log],
    any_of: &[RaftField::Commit, RaftField::Applied],
    judge,
};

pub(super) const CHECK: Check = Check {
    name: "state_machine_safety",
    needs: EvidenceKind::Records,
    settings: SETTINGS,
    description: "**State machine safety**: no two nodes commit or apply different entries at the same index, and no node does so at \
           different times. A node has committed or applied its log up to `commit` or `applied`, whichever is higher. One of \
           the two fields is enough.\n\n\
           The verdict is unknown if no entry was committed.\n\n\
           Results: `committed` is the number of committed entries.\n\n\
           Source: Ongaro and Ousterhout, USENIX ATC 2014, section 5.4.3 and figure 3.",
    is_measurement: false,
    run: |evidence, settings| PROPERTY.run(evidence, settings),
};

fn judge(views: &RaftViews<'_>) -> Finding {
    // For each index, this holds the applied log up to it and the first view that applied it.
    let mut applied: Vec<(LogId, &RaftView<'_>)> = Vec::new();
    for view in &views.all {
        let mut conflict = None;
        let mut new = Vec::new();
        for (log, prefix) in views.logs.ancestors(view.applied) {
            match applied.get(prefix.length - 1) {
                Some((first, _)) if *first == log => break,
                Some(first) => conflict = Some((*first, prefix)),
                None => new.push((log, view)),
            }
        }
        if let Some(((first, first_view), prefix)) = conflict {
            return Finding::fail(
                describe_conflict(views, first, first_view, prefix, view),
                locations([first_view.record, view.record]),
            );
        }
        applied.extend(new.into_iter().rev());
    }
    if applied.is_empty() {
        return Finding::unknown("no entry was ever committed, so there is nothing to judge");
    }
    Finding::pass().with("committed", int_value(applied.len()))
}

fn describe_conflict(
    views: &RaftViews<'_>,
    first: LogId,
    first_view: &RaftView<'_>,
    prefix: &LogPrefix<'_>,
    view: &RaftView<'_>,
) -> String {
    let entry = views.logs.get(first).map_or(prefix.entry, |prefix| prefix.entry);
    let verb = |view: &RaftView<'_>| {
        if views.logs.length(view.committed) < prefix.length { "applied" } else { "committed" }
    };
    format!(
        "At index {}, {} had {} {entry} (at {}), but {} had {} {} (at {}). All nodes must apply the same entries in the same \
         order.",
        views.index(prefix.length),
        first_view.node(),
        verb(first_view),
        first_view.record.at,
        describe_second_node(first_view.record, view.record),
        verb(view),
        prefix.entry,
        view.record.at
    )
}
