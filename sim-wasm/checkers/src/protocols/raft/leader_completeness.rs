//! Checks leader completeness: the log of every leader contains all entries committed in earlier terms.

use super::super::fields::locations;
use super::election::NO_LEADER;
use super::logs::{LogId, LogPrefix};
use super::views::{RaftField, RaftView, RaftViews};
use super::{RaftProperty, SETTINGS};
use crate::check::{Check, EvidenceKind};
use crate::values::int_value;
use crate::verdict::Finding;
use std::collections::{BTreeMap, BTreeSet};

pub(super) const PROPERTY: RaftProperty = RaftProperty {
    check: CHECK.name,
    anomaly: "leader-completeness",
    required: &[RaftField::Role, RaftField::Term, RaftField::Log, RaftField::Commit],
    any_of: &[],
    judge,
};

pub(super) const CHECK: Check = Check {
    name: "leader_completeness",
    needs: EvidenceKind::Records,
    settings: SETTINGS,
    description: "**Leader completeness**: the log of every leader contains all entries that were committed in earlier terms. An entry \
           was committed in the lowest term in which a node showed a commit index that covers it. A commit index after the \
           end of a log covers the whole log.\n\n\
           The verdict is unknown if no node became leader after an entry was committed.\n\n\
           Results: `committed` is the number of committed entries with a later leader.\n\n\
           Source: Ongaro and Ousterhout, USENIX ATC 2014, section 5.4 and figure 3.",
    is_measurement: false,
    run: |evidence, settings| PROPERTY.run(evidence, settings),
};

/// The lowest term in which a prefix was known to be committed, and the view that shows it.
struct FirstCommit<'v, 'a> {
    term: i64,
    view: &'v RaftView<'a>,
}

type CommitTerms<'v, 'a> = BTreeMap<LogId, FirstCommit<'v, 'a>>;

fn judge(views: &RaftViews<'_>) -> Finding {
    let committed = commit_terms(views);
    let leaders = leader_logs(views);
    for LeaderLog { log, term, leader } in &leaders {
        let mut prefixes: Vec<LogId> = views.logs.ancestors(*log).map(|(log, _)| log).collect();
        prefixes.reverse();
        let lacks = |log: LogId, prefix: &LogPrefix<'_>| prefixes.get(prefix.length - 1) != Some(&log);
        let earlier = committed.iter().filter(|(_, commit)| commit.term < *term);
        let missing = earlier.filter_map(|(entry, commit)| {
            views.logs.get(*entry).filter(|prefix| lacks(*entry, prefix)).map(|prefix| (prefix, commit.view))
        });
        if let Some((prefix, committer)) = missing.min_by_key(|(prefix, _)| prefix.length) {
            let reason = describe_missing_entry(views, leader, *term, *log, committer, prefix);
            return Finding::fail(reason, locations([committer.record, leader.record]));
        }
    }
    let last_term = leaders.iter().map(|found| found.term).max();
    let judged = committed.values().filter(|commit| Some(commit.term) < last_term).count();
    match (leaders.is_empty(), judged) {
        (true, _) => Finding::unknown(NO_LEADER),
        (_, 0) => Finding::unknown(
            "no node became leader after an entry was committed, so there is nothing to judge",
        ),
        _ => Finding::pass().with("committed", int_value(judged)),
    }
}

/// Committing an entry commits all earlier ones, so commit terms never decrease along a log. The backward
/// scan can therefore stop at the first prefix whose term is not higher.
fn commit_terms<'v, 'a>(views: &'v RaftViews<'a>) -> CommitTerms<'v, 'a> {
    let mut committed = CommitTerms::new();
    for view in &views.all {
        let Some(term) = view.term else { continue };
        for (log, _) in views.logs.ancestors(view.committed) {
            match committed.get(&log) {
                Some(commit) if commit.term <= term => break,
                _ => committed.insert(log, FirstCommit { term, view }),
            };
        }
    }
    committed
}

struct LeaderLog<'v, 'a> {
    log: LogId,
    term: i64,
    leader: &'v RaftView<'a>,
}

/// Returns each distinct pair of a leader's log and term, in order of first appearance.
fn leader_logs<'v, 'a>(views: &'v RaftViews<'a>) -> Vec<LeaderLog<'v, 'a>> {
    let mut seen = BTreeSet::new();
    let logs = views
        .all
        .iter()
        .filter_map(|view| Some(LeaderLog { log: view.log?, term: view.leader_term()?, leader: view }));
    logs.filter(|found| seen.insert((found.log, found.term))).collect()
}

fn describe_missing_entry(
    views: &RaftViews<'_>,
    leader: &RaftView<'_>,
    term: i64,
    log: LogId,
    committer: &RaftView<'_>,
    prefix: &LogPrefix<'_>,
) -> String {
    let newest = views.logs.get(committer.committed).map_or(prefix.term, |newest| newest.term);
    let advice = if committer.is_leader && Some(newest) < committer.term {
        format!(
            "{} had committed only entries up to term {newest}. A leader must not commit an entry of an earlier term on its own, \
             but only together with an entry of its current term.",
            committer.node()
        )
    } else {
        "An entry is committed only once a majority stores it. And a node must not vote for a candidate whose log is less \
         up to date than its own.".to_owned()
    };
    format!(
        "At {}, {} knew that {} at index {} was committed (in term {}). At {}, {} was leader of term {term}, but its log {}. \
         {advice}",
        committer.record.at,
        committer.node(),
        prefix.entry,
        views.index(prefix.length),
        committer.term.unwrap_or_default(),
        leader.record.at,
        leader.node(),
        views.logs.describe_entry_at(log, prefix)
    )
}
