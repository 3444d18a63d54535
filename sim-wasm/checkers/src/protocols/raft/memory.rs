//! A node's term never goes back, over restarts too.

use super::super::fields::{locations, number};
use super::views::{RaftField, View, Views};
use super::{Property, SETTINGS};
use crate::check::{Check, Needs};
use crate::verdict::Finding;
use std::collections::BTreeMap;

pub(super) const PROPERTY: Property =
    Property { check: CHECK.name, anomaly: "term-goes-back", needs: &[RaftField::Term], any: &[], judge };

pub(super) const CHECK: Check = Check {
    name: "term_never_goes_back",
    needs: Needs::Records,
    settings: SETTINGS,
    description: "The term of a node never decreases, not even after a restart.\n\n\
           The verdict is unknown if no term ever changed.\n\n\
           Results: `changes` is how often a term increased.\n\n\
           Source: Ongaro and Ousterhout, USENIX ATC 2014, section 5.1; `currentTerm` in figure 2.",
    is_number: false,
    run: |evidence, settings| PROPERTY.run(evidence, settings),
};

fn judge(views: &Views<'_>) -> Finding {
    let mut last: BTreeMap<&str, (&View<'_>, i64)> = BTreeMap::new();
    let mut changes = 0;
    for view in &views.all {
        let Some(term) = view.term else { continue };
        let Some((before, was)) = last.insert(view.who(), (view, term)) else { continue };
        if term < was {
            return Finding::fail(back(before, was, view, term), locations([before.record, view.record]));
        }
        changes += usize::from(term > was);
    }
    if changes == 0 {
        return Finding::unknown("no term ever changed, so there is nothing to judge");
    }
    Finding::pass().with("changes", number(changes))
}

fn back(before: &View<'_>, was: i64, view: &View<'_>, term: i64) -> String {
    let why = if before.incarnation == view.incarnation {
        "A node must ignore messages of lower terms."
    } else {
        "The node restarted in between and forgot its term. Save the term to disk whenever it changes."
    };
    format!(
        "The term of {} went back from {was} (at {}) to {term} (at {}). {why}",
        view.who(),
        before.record.at,
        view.record.at
    )
}
