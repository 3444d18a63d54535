//! Checks that the term of a node never decreases, even across restarts.

use super::super::fields::locations;
use super::views::{RaftField, RaftView, RaftViews};
use super::{RaftProperty, SETTINGS};
use crate::check::{Check, EvidenceKind};
use crate::values::int_value;
use crate::verdict::Finding;
use std::collections::BTreeMap;

pub(super) const PROPERTY: RaftProperty = RaftProperty {
    check: CHECK.name,
    anomaly: "term-goes-back",
    required: &[RaftField::Term],
    any_of: &[],
    judge,
};

pub(super) const CHECK: Check = Check {
    name: "term_never_goes_back",
    needs: EvidenceKind::Records,
    settings: SETTINGS,
    description: "The term of a node never decreases, not even after a restart.\n\n\
           The verdict is unknown if no term ever changed.\n\n\
           Results: `changes` is how often a term increased.\n\n\
           Source: Ongaro and Ousterhout, USENIX ATC 2014, section 5.1; `currentTerm` in figure 2.",
    is_measurement: false,
    run: |evidence, settings| PROPERTY.run(evidence, settings),
};

fn judge(views: &RaftViews<'_>) -> Finding {
    let mut last: BTreeMap<&str, (&RaftView<'_>, i64)> = BTreeMap::new();
    let mut changes = 0;
    for view in &views.all {
        let Some(term) = view.term else { continue };
        let Some((before, previous)) = last.insert(view.node(), (view, term)) else { continue };
        if term < previous {
            return Finding::fail(
                describe_decrease(before, previous, view, term),
                locations([before.record, view.record]),
            );
        }
        changes += usize::from(term > previous);
    }
    if changes == 0 {
        return Finding::unknown("no term ever changed, so there is nothing to judge");
    }
    Finding::pass().with("changes", int_value(changes))
}

fn describe_decrease(before: &RaftView<'_>, previous: i64, view: &RaftView<'_>, term: i64) -> String {
    let advice = if before.incarnation == view.incarnation {
        "A node must ignore messages of lower terms."
    } else {
        "The node restarted in between and forgot its term. Save the term to disk whenever it changes."
    };
    format!(
        "The term of {} went back from {previous} (at {}) to {term} (at {}). {advice}",
        view.node(),
        before.record.at,
        view.record.at
    )
}
