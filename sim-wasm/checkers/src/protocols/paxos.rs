//! Paxos: at most one value is chosen.

use super::ballot::Ballot;
use super::fields::{about, field, living, locations, missing, must_be_shown, named, number, word};
use crate::check::{Check, Needs};
use crate::evidence::{Evidence, Record};
use crate::intern::Interner;
use crate::verdict::{Finding, Malformed};
use crate::words::listed;
use std::collections::{BTreeMap, BTreeSet};
use trace::settings::count;
use trace::{Setting, SettingType, Settings, Value};

/// The largest quorum that may be asked for.
const QUORUM_MAX: u64 = 1_000;

pub(super) const CHECK: Check = Check {
    name: "one_value_chosen",
    needs: Needs::Records,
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
        Setting {
            name: "members",
            value_type: SettingType::Words,
            description: "The acceptors. If the list is empty, these are all nodes that have a record.",
        },
        count(
            "quorum",
            0,
            (0, QUORUM_MAX),
            "How many acceptors form a quorum. 0 stands for a majority of the members.",
        ),
    ],
    description: "At most one value is **chosen** in each instance of Paxos. A value is chosen as soon as a quorum of acceptors has \
           accepted it in the same ballot. A value that a node shows as chosen counts too. A ballot is a whole number, or a \
           list that begins with one, such as `[3, \"n1\"]`. If only learners have records, use `agreement` instead.\n\n\
           The verdict is unknown if no value was chosen.\n\n\
           Results: `chosen` is the number of instances with a chosen value.\n\n\
           Source: Lamport, \"Paxos Made Simple\", 2001, section 2.1.",
    is_number: false,
    run,
};

/// A value that was chosen, and how that is known.
#[derive(Clone)]
struct Choice<'a> {
    value: &'a Value,
    how: String,
    shown_by: Vec<&'a Record>,
}

/// Everything that was accepted.
struct Accepted<'a, 's> {
    settings: &'s Settings,
    members: Vec<&'s str>,
    quorum: usize,
    values: Interner,
    /// The first to show it of each acceptor, by slot, ballot and value.
    by: BTreeMap<(String, Ballot, u32), BTreeMap<&'a str, &'a Record>>,
}

fn run(evidence: &Evidence, settings: &Settings) -> Result<Finding, Malformed> {
    let living = living(evidence)?;
    must_be_shown(&living, settings, "ballot")?;
    must_be_shown(&living, settings, "value")?;
    let slot = settings.word("slot");
    let mut accepted = Accepted::of(evidence, settings);
    let mut chosen: BTreeMap<String, Choice<'_>> = BTreeMap::new();
    for record in living {
        let choices = [accepted.take(record)?, shown(record, settings.word("chosen"))];
        for choice in choices.into_iter().flatten() {
            let first = chosen.entry(about(record, slot)).or_insert_with(|| choice.clone());
            if first.value != choice.value {
                return Ok(two(first, &choice, &named(record, slot)));
            }
        }
    }
    if chosen.is_empty() {
        return Ok(Finding::unknown("no value was ever chosen, so there is nothing to judge"));
    }
    Ok(Finding::pass().with("chosen", number(chosen.len())))
}

impl<'a, 's> Accepted<'a, 's> {
    fn of(evidence: &Evidence, settings: &'s Settings) -> Self {
        let members = settings.words("members");
        let nodes = evidence.records.iter().map(|record| record.who.as_str());
        let acceptors: BTreeSet<&str> =
            if members.is_empty() { nodes.collect() } else { members.iter().copied().collect() };
        let quorum = match settings.count("quorum") {
            0 => acceptors.len() / 2 + 1,
            set => usize::try_from(set).unwrap_or(usize::MAX),
        };
        Self { settings, members, quorum, values: Interner::default(), by: BTreeMap::new() }
    }

    /// What is chosen now that this was accepted.
    fn take(&mut self, record: &'a Record) -> Result<Option<Choice<'a>>, Malformed> {
        let name = self.settings.word("ballot");
        let ballot = Ballot::read(record, name)?;
        let Some(value) = field(record, self.settings.word("value")) else { return Ok(None) };
        let ballot = ballot.ok_or_else(|| missing(record, name, "has accepted a value"))?;
        if !self.members.is_empty() && !self.members.contains(&record.who.as_str()) {
            return Ok(None);
        }
        let how_end = format!("accepted {value} in ballot {ballot}");
        let proposal = (about(record, self.settings.word("slot")), ballot, self.values.number(value));
        let acceptors = self.by.entry(proposal).or_default();
        acceptors.entry(&record.who).or_insert(record);
        if acceptors.len() < self.quorum {
            return Ok(None);
        }
        let names: Vec<&str> = acceptors.keys().copied().collect();
        let how = format!("{} had {how_end}", listed(&names, "nobody"));
        Ok(Some(Choice { value, how, shown_by: acceptors.values().copied().collect() }))
    }
}

/// What a node shows as chosen.
fn shown<'a>(record: &'a Record, name: &str) -> Option<Choice<'a>> {
    let value = field(record, name)?;
    Some(Choice { value, how: format!("{} showed {value} as chosen", record.who), shown_by: vec![record] })
}

fn two(first: &Choice<'_>, second: &Choice<'_>, slot: &str) -> Finding {
    let by = |choice: &Choice<'_>| choice.shown_by.iter().map(|record| record.at).max().unwrap_or_default();
    let slot = if slot.is_empty() { String::new() } else { format!(" in slot{slot}") };
    let reason = format!(
        "Two different values were chosen{slot}: at {}, {}, and at {}, {}. Before it proposes a value, a proposer must ask a \
         majority which values they accepted.",
        by(first),
        first.how,
        by(second),
        second.how
    );
    Finding::fail(reason, locations(first.shown_by.iter().chain(&second.shown_by).copied()))
}
