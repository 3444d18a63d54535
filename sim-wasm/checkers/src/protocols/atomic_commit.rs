//! Atomic commitment: a transaction commits everywhere or nowhere.

use super::fields::{about, choice, living, locations, named, number, other, word};
use crate::check::{Check, Needs};
use crate::evidence::{Evidence, Record};
use crate::verdict::{Finding, Malformed};
use std::collections::{BTreeMap, BTreeSet};
use trace::{Setting, SettingType, Settings};

pub(super) const CHECK: Check = Check {
    name: "atomic_commit",
    needs: Needs::Records,
    settings: &[
        word("vote", "vote", "The field with the vote of a participant, or null before it votes."),
        word("yes", "yes", "The value of that field for a yes: a word, or `true`."),
        word("no", "no", "The value of that field for a no: a word, or `false`."),
        word("decision", "decision", "The field with the decision of a node, or null before it decides."),
        word("commit", "commit", "The value of that field for a commit."),
        word("abort", "abort", "The value of that field for an abort."),
        word("transaction", "transaction", "The field that names the transaction, if there are several."),
        Setting {
            name: "participants",
            value_type: SettingType::Words,
            description: "The nodes whose yes a commit needs. If the list is empty, a commit only needs that no node votes no.",
        },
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
    is_number: false,
    run,
};

/// What is known of a transaction: the first record of each kind.
#[derive(Default)]
struct Transaction<'a> {
    /// What it is called in a sentence.
    name: String,
    decided: Option<(bool, &'a Record)>,
    committed: Option<&'a Record>,
    refused: Option<&'a Record>,
    agreed: BTreeSet<&'a str>,
}

fn run(evidence: &Evidence, settings: &Settings) -> Result<Finding, Malformed> {
    let word = |setting| settings.word(setting);
    let participants = settings.words("participants");
    let mut transactions: BTreeMap<String, Transaction<'_>> = BTreeMap::new();
    for record in living(evidence)? {
        let vote = choice(record, word("vote"), (word("yes"), word("no")))?;
        let decision = choice(record, word("decision"), (word("commit"), word("abort")))?;
        let key = about(record, word("transaction"));
        let transaction = transactions.entry(key).or_insert_with(|| Transaction::of(record, settings));
        let violation = transaction.apply_record(record, vote, decision);
        if let Some((reason, witness)) =
            violation.or_else(|| transaction.too_early(record, decision, &participants))
        {
            return Ok(Finding::fail(reason, locations(witness)));
        }
    }
    let count = |commit| {
        let decided = transactions.values().filter_map(|transaction| transaction.decided);
        decided.filter(|(decision, _)| *decision == commit).count()
    };
    let (committed, aborted) = (count(true), count(false));
    if committed + aborted == 0 {
        return Ok(Finding::unknown("no node ever decided, so there is nothing to judge"));
    }
    Ok(Finding::pass().with("committed", number(committed)).with("aborted", number(aborted)))
}

/// What is wrong, and the records that show it.
type AtomicityViolation<'a> = (String, Vec<&'a Record>);

impl<'a> Transaction<'a> {
    fn of(record: &Record, settings: &Settings) -> Self {
        let name = match named(record, settings.word("transaction")) {
            none if none.is_empty() => "the transaction".to_owned(),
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
                self.agreed.insert(&record.who);
            }
            Some(false) => self.refused = self.refused.or(Some(record)),
            None => {}
        }
        if let Some(decision) = decision {
            let (first, by) = *self.decided.get_or_insert((decision, record));
            if first != decision {
                return Some(self.torn((first, by), record));
            }
            if decision {
                self.committed = self.committed.or(Some(record));
            }
        }
        let (committed, refused) = self.committed.zip(self.refused)?;
        let reason = format!(
            "{} decided to commit {} at {}, but {} voted no at {}. A single no must abort the transaction.",
            committed.who, self.name, committed.at, refused.who, refused.at
        );
        Some((reason, vec![committed, refused]))
    }

    fn torn(&self, (commits, first): (bool, &'a Record), second: &'a Record) -> AtomicityViolation<'a> {
        let to = |commits| if commits { "commit" } else { "abort" };
        let why = if first.who == second.who {
            "A decision must never change, not even after a restart."
        } else {
            "All nodes must make the same decision."
        };
        let reason = format!(
            "{} decided to {} {} at {}, but {} decided to {} it at {}. {why}",
            first.who,
            to(commits),
            self.name,
            first.at,
            other(first, second),
            to(!commits),
            second.at
        );
        (reason, vec![first, second])
    }

    /// Whether a commit was decided before all that must agree had agreed.
    fn too_early(
        &self,
        record: &'a Record,
        decision: Option<bool>,
        participants: &[&str],
    ) -> Option<AtomicityViolation<'a>> {
        let lacking = participants.iter().find(|name| !self.agreed.contains(*name));
        let lacking = lacking.filter(|_| decision == Some(true))?;
        let reason = format!(
            "{} decided to commit {} at {}, but {lacking} had not voted yes. A commit needs a yes from every participant.",
            record.who, self.name, record.at
        );
        Some((reason, vec![record]))
    }
}
