//! Checks atomic commit: a transaction commits on all nodes or on none.

use super::fields::{describe_second_node, instance_key, live_records, locations, name_suffix, read_choice};
use crate::check::{Check, EvidenceKind};
use crate::evidence::{Evidence, Record};
use crate::values::int_value;
use crate::verdict::{Finding, MalformedEvidence};
use settings::{Settings, word, words};
use std::collections::{BTreeMap, BTreeSet};

pub(super) const CHECK: Check = Check {
    name: "atomic_commit",
    needs: EvidenceKind::Records,
    settings: &[
        word("vote", "vote", "The field with the vote of a participant, or null before it votes."),
        word("yes", "yes", "The value of that field for a yes: a word, or `true`."),
        word("no", "no", "The value of that field for a no: a word, or `false`."),
        word("decision", "decision", "The field with the decision of a node, or null before it decides."),
        word("commit", "commit", "The value of that field for a commit."),
        word("abort", "abort", "The value of that field for an abort."),
        word("transaction", "transaction", "The field that names the transaction, if there are several."),
        words(
            "participants",
            "The nodes whose yes a commit needs. If the list is empty, a commit only needs that no node votes no.",
        ),
    ],
    description: "Every transaction is **atomic**: it commits on all nodes or on none.\n\n\
           - No two nodes make different decisions.\n\
           - A node never changes its decision, not even after a restart.\n\
           - No node decides to commit if any node votes no.\n\
           - With `participants`, no node decides to commit before all of them have voted yes.\n\n\
           Nodes may stay undecided.\n\n\
           The verdict is unknown if no node decided.\n\n\
           Results: `committed` and `aborted` are the numbers of such transactions.\n\n\
           Source: Bernstein, Hadzilacos and Goodman, \"Concurrency Control and Recovery in Database Systems\", 1987, section \
           7.3 (AC1 to AC3).",
    is_measurement: false,
    run,
};

/// The votes and decisions of one transaction. Only the first record of each kind is kept.
#[derive(Default)]
struct CommitState<'a> {
    /// The transaction's name in failure messages.
    name: String,
    decided: Option<(bool, &'a Record)>,
    committed: Option<&'a Record>,
    no_vote: Option<&'a Record>,
    yes_voters: BTreeSet<&'a str>,
}

const NO_PARTICIPANTS: &str =
    "The check didn't look for a commit before all votes were in; it does with `participants`.";

fn run(evidence: &Evidence, settings: &Settings) -> Result<Finding, MalformedEvidence> {
    let name_of = |setting| settings.word(setting);
    let participants = settings.words("participants");
    let mut transactions: BTreeMap<String, CommitState<'_>> = BTreeMap::new();
    for record in live_records(evidence)? {
        let vote = read_choice(record, name_of("vote"), name_of("yes"), name_of("no"))?;
        let decision = read_choice(record, name_of("decision"), name_of("commit"), name_of("abort"))?;
        let key = instance_key(record, name_of("transaction"));
        let transaction = transactions.entry(key).or_insert_with(|| CommitState::new(record, settings));
        let violation = transaction.apply_record(record, vote, decision);
        if let Some(AtomicityViolation { reason, witness }) =
            violation.or_else(|| transaction.check_votes(record, decision, &participants))
        {
            return Ok(Finding::fail(reason, locations(witness)));
        }
    }
    let count = |commit| {
        let decided = transactions.values().filter_map(|transaction| transaction.decided);
        decided.filter(|(decision, _)| *decision == commit).count()
    };
    let committed = count(true);
    let aborted = count(false);
    if committed + aborted == 0 {
        return Ok(Finding::unknown("no node ever decided, so there is nothing to judge"));
    }
    let finding = Finding::pass().with_blind_spot(committed > 0 && participants.is_empty(), NO_PARTICIPANTS);
    Ok(finding.with("committed", int_value(committed)).with("aborted", int_value(aborted)))
}

struct AtomicityViolation<'a> {
    reason: String,
    witness: Vec<&'a Record>,
}

impl<'a> CommitState<'a> {
    fn new(record: &Record, settings: &Settings) -> Self {
        let name = match name_suffix(record, settings.word("transaction")) {
            empty if empty.is_empty() => "the transaction".to_owned(),
            name => format!("transaction{name}"),
        };
        Self { name, ..Self::default() }
    }

    fn apply_record(
        &mut self,
        record: &'a Record,
        vote: Option<bool>,
        decision: Option<bool>,
    ) -> Option<AtomicityViolation<'a>> {
        match vote {
            Some(true) => {
                self.yes_voters.insert(&record.node);
            }
            Some(false) => self.no_vote = self.no_vote.or(Some(record)),
            None => {}
        }
        if let Some(decision) = decision {
            let (first, first_record) = *self.decided.get_or_insert((decision, record));
            if first != decision {
                return Some(self.conflicting_decisions(first, first_record, record));
            }
            if decision {
                self.committed = self.committed.or(Some(record));
            }
        }
        let (committed, no_vote) = self.committed.zip(self.no_vote)?;
        let reason = format!(
            "{} decided to commit {} at {}, but {} voted no at {}. A single no must abort the transaction.",
            committed.node, self.name, committed.at, no_vote.node, no_vote.at
        );
        Some(AtomicityViolation { reason, witness: vec![committed, no_vote] })
    }

    fn conflicting_decisions(
        &self,
        commits: bool,
        first: &'a Record,
        second: &'a Record,
    ) -> AtomicityViolation<'a> {
        let verb = |commits| if commits { "commit" } else { "abort" };
        let advice = if first.node == second.node {
            "A decision must never change, not even after a restart."
        } else {
            "All nodes must make the same decision."
        };
        let reason = format!(
            "{} decided to {} {} at {}, but {} decided to {} it at {}. {advice}",
            first.node,
            verb(commits),
            self.name,
            first.at,
            describe_second_node(first, second),
            verb(!commits),
            second.at
        );
        AtomicityViolation { reason, witness: vec![first, second] }
    }

    /// Returns a violation if `record` decides to commit before all participants have voted yes.
    fn check_votes(
        &self,
        record: &'a Record,
        decision: Option<bool>,
        participants: &[&str],
    ) -> Option<AtomicityViolation<'a>> {
        let missing_voter = participants.iter().find(|name| !self.yes_voters.contains(*name));
        let missing_voter = missing_voter.filter(|_| decision == Some(true))?;
        let reason = format!(
            "{} decided to commit {} at {}, but {missing_voter} had not voted yes. A commit needs a yes from every participant.",
            record.node, self.name, record.at
        );
        Some(AtomicityViolation { reason, witness: vec![record] })
    }
}
