//! A leader only appends to its log.

use super::super::fields::{locations, number};
use super::election::NOBODY_LED;
use super::logs::Log;
use super::views::{RaftField, View, Views};
use super::{Property, SETTINGS};
use crate::check::{Check, Needs};
use crate::verdict::Finding;
use std::collections::BTreeMap;

pub(super) const PROPERTY: Property = Property {
    check: CHECK.name,
    anomaly: "leader-append-only",
    needs: &[RaftField::Role, RaftField::Term, RaftField::Log],
    any: &[],
    judge,
};

pub(super) const CHECK: Check = Check {
    name: "leader_append_only",
    needs: Needs::Records,
    settings: SETTINGS,
    description: "**Leader append-only**: while a node is leader of a term, it never overwrites or deletes an entry of its log. It only \
           appends new entries.\n\n\
           The verdict is unknown if no node became leader, or if no log of a leader changed.\n\n\
           Results: `appended` is how often the log of a leader grew.\n\n\
           Source: Ongaro and Ousterhout, USENIX ATC 2014, section 5.3 and figure 3.",
    is_number: false,
    run: |evidence, settings| PROPERTY.run(evidence, settings),
};

fn judge(views: &Views<'_>) -> Finding {
    let mut last: BTreeMap<(&str, i64), (&View<'_>, Log)> = BTreeMap::new();
    let mut appended = 0;
    for view in &views.all {
        let (Some(term), Some(log)) = (view.led(), view.log) else { continue };
        let Some((before, had)) = last.insert((view.who(), term), (view, log)) else { continue };
        if let Some(lost) = views.logs.parting(had, log) {
            let reason = format!(
                "At {}, {} was leader of term {term} and had {} at index {} of its log. At {}, it was still leader, but its log \
                 {}. A leader must only append to its log.",
                before.record.at,
                view.who(),
                lost.entry,
                views.index(lost.length),
                view.record.at,
                views.logs.instead(log, lost)
            );
            return Finding::fail(reason, locations([before.record, view.record]));
        }
        appended += usize::from(had != log);
    }
    match (last.is_empty(), appended) {
        (true, _) => Finding::unknown(NOBODY_LED),
        (_, 0) => Finding::unknown("the log of a leader never changed, so there is nothing to judge"),
        _ => Finding::pass().with("appended", number(appended)),
    }
}
