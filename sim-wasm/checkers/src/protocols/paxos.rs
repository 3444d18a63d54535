//! Checks the safety of Paxos: at most one value is chosen.

use super::ballot::Ballot;
use super::fields::{
    field, instance_key, live_records, locations, missing_field, name_suffix, require_field,
};
use crate::check::{Check, EvidenceKind};
use crate::evidence::{Evidence, Record};
use crate::intern::Interner;
use crate::phrases::join_and;
use crate::values::int_value;
use crate::verdict::{Finding, MalformedEvidence};
use settings::{Settings, count, word, words};
use std::collections::{BTreeMap, BTreeSet};
use trace::Value;

/// The upper bound of the setting `quorum`.
const QUORUM_MAX: u64 = 1_000;

pub(super) const CHECK: Check = Check {
    name: "one_value_chosen",
    needs: EvidenceKind::Records,
    settings: &[
        word(
            "ballot",
            "accepted_ballot",
            "The field with the ballot in which an acceptor last accepted a value.",
        ),
        word("value", "accepted_value", "The field with the value that an acceptor last accepted."),
        word(
            "chosen",
            "chosen",
            "The field with the value that a node believes to be chosen, if nodes show one.",
        ),
        word("slot", "slot", "The field that names the instance of Paxos, if there are several."),
        words("members", "The acceptors. If the list is empty, these are all nodes that have a record."),
        count(
            "quorum",
            0,
            0..=QUORUM_MAX,
            "How many acceptors form a quorum. 0 stands for a majority of the members.",
        ),
    ],
    description: "At most one value is **chosen** in each instance of Paxos. A value is chosen as soon as a quorum of acceptors has \
           accepted it in the same ballot. A value that a node shows as chosen counts too. A ballot is a whole number, or a \
           list that begins with one, such as `[3, \"n1\"]`. If only learners have records, use `agreement` instead.\n\n\
           The verdict is unknown if no value was chosen.\n\n\
           Results: `chosen` is the number of instances with a chosen value.\n\n\
           Source: Lamport, \"Paxos Made Simple\", 2001, section 2.1.",
    is_measurement: false,
    run,
};

/// A chosen value, and the records that prove it.
#[derive(Clone)]
struct ChosenValue<'a> {
    value: &'a Value,
    explanation: String,
    witness: Vec<&'a Record>,
}

struct Acceptances<'a, 's> {
    settings: &'s Settings,
    members: Vec<&'s str>,
    quorum: usize,
    values: Interner,
    /// The acceptors of each proposal (slot, ballot and value), each with its first record of the acceptance.
    by_proposal: BTreeMap<(String, Ballot, u32), BTreeMap<&'a str, &'a Record>>,
}

fn run(evidence: &Evidence, settings: &Settings) -> Result<Finding, MalformedEvidence> {
    let records = live_records(evidence)?;
    require_field(&records, settings, "ballot")?;
    require_field(&records, settings, "value")?;
    let slot = settings.word("slot");
    let mut acceptances = Acceptances::new(evidence, settings);
    let mut chosen: BTreeMap<String, ChosenValue<'_>> = BTreeMap::new();
    for record in records {
        let choices = [acceptances.add(record)?, reported_choice(record, settings.word("chosen"))];
        for choice in choices.into_iter().flatten() {
            let first = chosen.entry(instance_key(record, slot)).or_insert_with(|| choice.clone());
            if first.value != choice.value {
                return Ok(conflict_failure(first, &choice, &name_suffix(record, slot)));
            }
        }
    }
    if chosen.is_empty() {
        return Ok(Finding::unknown("no value was ever chosen, so there is nothing to judge"));
    }
    Ok(Finding::pass().with("chosen", int_value(chosen.len())))
}

impl<'a, 's> Acceptances<'a, 's> {
    fn new(evidence: &Evidence, settings: &'s Settings) -> Self {
        let members = settings.words("members");
        let nodes = evidence.records.iter().map(|record| record.node.as_str());
        let acceptors: BTreeSet<&str> =
            if members.is_empty() { nodes.collect() } else { members.iter().copied().collect() };
        let quorum = match settings.count("quorum") {
            0 => acceptors.len() / 2 + 1,
            size => usize::try_from(size).unwrap_or(usize::MAX),
        };
        Self { settings, members, quorum, values: Interner::default(), by_proposal: BTreeMap::new() }
    }

    /// Records an acceptance, and returns the value if a quorum has now accepted it.
    fn add(&mut self, record: &'a Record) -> Result<Option<ChosenValue<'a>>, MalformedEvidence> {
        let name = self.settings.word("ballot");
        let ballot = Ballot::read(record, name)?;
        let Some(value) = field(record, self.settings.word("value")) else { return Ok(None) };
        let ballot = ballot.ok_or_else(|| missing_field(record, name, "has accepted a value"))?;
        if !self.members.is_empty() && !self.members.contains(&record.node.as_str()) {
            return Ok(None);
        }
        let acceptance = format!("accepted {value} in ballot {ballot}");
        let proposal = (instance_key(record, self.settings.word("slot")), ballot, self.values.intern(value));
        let acceptors = self.by_proposal.entry(proposal).or_default();
        acceptors.entry(&record.node).or_insert(record);
        if acceptors.len() < self.quorum {
            return Ok(None);
        }
        let names: Vec<&str> = acceptors.keys().copied().collect();
        let explanation = format!("{} had {acceptance}", join_and(&names, "nobody"));
        Ok(Some(ChosenValue { value, explanation, witness: acceptors.values().copied().collect() }))
    }
}

/// Returns the value that the node itself reports as chosen.
fn reported_choice<'a>(record: &'a Record, name: &str) -> Option<ChosenValue<'a>> {
    let value = field(record, name)?;
    Some(ChosenValue {
        value,
        explanation: format!("{} showed {value} as chosen", record.node),
        witness: vec![record],
    })
}

fn conflict_failure(first: &ChosenValue<'_>, second: &ChosenValue<'_>, slot: &str) -> Finding {
    let chosen_at =
        |choice: &ChosenValue<'_>| choice.witness.iter().map(|record| record.at).max().unwrap_or_default();
    let slot = if slot.is_empty() { String::new() } else { format!(" in slot{slot}") };
    let reason = format!(
        "Two different values were chosen{slot}: at {}, {}, and at {}, {}. Before it proposes a value, a proposer must ask a \
         majority which values they accepted.",
        chosen_at(first),
        first.explanation,
        chosen_at(second),
        second.explanation
    );
    Finding::fail(reason, locations(first.witness.iter().chain(&second.witness).copied()))
}
