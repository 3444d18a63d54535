//! Checks the safety of Raft (Ongaro and Ousterhout, "In Search of an Understandable Consensus Algorithm",
//! USENIX ATC 2014). This covers the properties of figure 3 and the state rules of figure 2. Each property
//! has its own file, and [`CHECK`] runs them all.

mod commit;
mod election;
mod leader_append_only;
mod leader_completeness;
mod log_matching;
mod logs;
mod state_machine;
mod term;
mod views;
mod vote;

use crate::check::{Check, EvidenceKind};
use crate::evidence::Evidence;
use crate::phrases::join_and;
use crate::verdict::{Anomaly, Failure, Finding, MalformedEvidence, Verdict};
use settings::{Setting, Settings, count, flag, word};
use trace::Value;
use views::{RaftField, RaftViews};

pub const CHECKS: [Check; 9] = [
    CHECK,
    election::CHECK,
    vote::CHECK,
    term::CHECK,
    log_matching::CHECK,
    leader_append_only::CHECK,
    leader_completeness::CHECK,
    state_machine::CHECK,
    commit::CHECK,
];

/// All Raft checks share these settings.
const SETTINGS: &[Setting] = &[
    word("role", "role", "The field with the role of a node: a word, or true and false."),
    word("leader", "leader", "The value of that field for a leader: a word, or `true`."),
    word("term", "term", "The field with the current term of a node, a whole number."),
    word("vote", "vote", "The field with the candidate that a node voted for in its current term, or null."),
    word(
        "log",
        "log",
        "The field with the log of a node: a list of entries. Each entry is a map with its term, or a list that begins with its \
         term. The log must be complete, unless `compacted` is set.",
    ),
    word("entry_term", "term", "The field of a log entry with its term."),
    word(
        "commit",
        "commit",
        "The field with the commit index: the last entry that a node knows to be committed.",
    ),
    word("applied", "applied", "The field with the index of the last entry that a node has applied."),
    count("first", 1, 0..=1, "The index of the first log entry: 1 as in the paper, or 0."),
    flag(
        "compacted",
        false,
        "Whether logs begin after a snapshot. Then the fields `snapshot_index` and `snapshot_term` name the last \
                      removed entry. The check takes the removed entries from an earlier log that had this entry.",
    ),
    flag(
        "durable",
        false,
        "Whether nodes save the commit index to disk. Then it must not decrease after a restart either.",
    ),
];

struct RaftProperty {
    check: &'static str,
    /// The name under which a violation is reported.
    anomaly: &'static str,
    /// The records must have all of these fields, and at least one of `any_of`.
    required: &'static [RaftField],
    any_of: &'static [RaftField],
    judge: fn(&RaftViews<'_>) -> Finding,
}

const PROPERTIES: [RaftProperty; 8] = [
    election::PROPERTY,
    vote::PROPERTY,
    term::PROPERTY,
    log_matching::PROPERTY,
    leader_append_only::PROPERTY,
    leader_completeness::PROPERTY,
    state_machine::PROPERTY,
    commit::PROPERTY,
];

impl RaftProperty {
    /// Runs this property as a check of its own.
    fn run(&self, evidence: &Evidence, settings: &Settings) -> Result<Finding, MalformedEvidence> {
        let views = RaftViews::read_available(evidence, settings, self.required, self.any_of)?;
        if let (false, Some(field)) = (self.can_judge(&views), self.any_of.first()) {
            field.require(evidence, settings)?;
        }
        Ok((self.judge)(&views))
    }

    /// Returns whether the views have the fields that this property needs.
    fn can_judge(&self, views: &RaftViews<'_>) -> bool {
        let was_read = |field| views.fields.contains(field);
        self.required.iter().all(was_read) && (self.any_of.is_empty() || self.any_of.iter().any(was_read))
    }
}

/// Checks all properties at once.
pub const CHECK: Check = Check {
    name: "raft",
    needs: EvidenceKind::Records,
    settings: SETTINGS,
    description: "All safety properties of **Raft** hold. This check runs the eight checks below at once. Nodes must show `role` and \
           `term`. If they don't show the fields of a property, the check leaves it out. The message explains the violation \
           that happened first. All violations are listed as anomalies:\n\n\
           | check | anomaly |\n\
           | --- | --- |\n\
           | `one_leader_a_term` | `election-safety` |\n\
           | `one_vote_a_term` | `two-votes` |\n\
           | `term_never_goes_back` | `term-goes-back` |\n\
           | `log_matching` | `log-matching` |\n\
           | `leader_append_only` | `leader-append-only` |\n\
           | `leader_completeness` | `leader-completeness` |\n\
           | `state_machine_safety` | `state-machine-safety` |\n\
           | `commit_never_goes_back` | `commit-goes-back` |\n\n\
           The verdict is unknown if no node became leader.\n\n\
           Results: `judged` lists the checks that had something to judge, `unjudged` the others.\n\n\
           Source: Ongaro and Ousterhout, \"In Search of an Understandable Consensus Algorithm\", USENIX ATC 2014, figures 2 \
           and 3.",
    is_measurement: false,
    run,
};

fn run(evidence: &Evidence, settings: &Settings) -> Result<Finding, MalformedEvidence> {
    let views = RaftViews::read_available(
        evidence,
        settings,
        &[RaftField::Role, RaftField::Term],
        &RaftField::ALL[2..],
    )?;
    let mut anomalies = Vec::new();
    let mut judged = Vec::new();
    let mut unjudged = Vec::new();
    for property in &PROPERTIES {
        let finding = property.can_judge(&views).then(|| (property.judge)(&views));
        match finding.map(|finding| finding.verdict) {
            None | Some(Verdict::Unknown { .. }) => unjudged.push(Value::text(property.check)),
            Some(Verdict::Pass) => judged.push(Value::text(property.check)),
            Some(Verdict::Fail(Failure { reason, witness, .. })) => {
                judged.push(Value::text(property.check));
                anomalies.push(Anomaly { name: property.anomaly.to_owned(), reason, witness });
            }
        }
    }
    // The violation whose witness ends first is closest to the root cause.
    anomalies.sort_by_key(|anomaly| anomaly.witness.last().copied());
    let verdict = match anomalies.first() {
        Some(Anomaly { reason, witness, .. }) => {
            Verdict::Fail(Failure { reason: reason.clone(), witness: witness.clone(), anomalies })
        }
        None if views.all.iter().any(|view| view.is_leader) => Verdict::Pass,
        None => Verdict::Unknown { reason: election::NO_LEADER.to_owned() },
    };
    let hidden: Vec<&str> = PROPERTIES
        .iter()
        .filter(|property| !property.can_judge(&views))
        .map(|property| property.check)
        .collect();
    let sentence =
        format!("The check left out {}, because the nodes don't show the fields.", join_and(&hidden, ""));
    Ok(Finding::new(verdict)
        .with_blind_spot(!hidden.is_empty(), &sentence)
        .with("judged", Value::List(judged))
        .with("unjudged", Value::List(unjudged)))
}
