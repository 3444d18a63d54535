//! Nodes agree on who is a member.

use super::fields::{field, list, living, locations, must_be_shown, number, plain, word};
use crate::check::{Check, Needs};
use crate::evidence::{Evidence, Record};
use crate::verdict::{Finding, Malformed};
use crate::words::listed;
use std::collections::{BTreeMap, BTreeSet};
use trace::{Setting, SettingType, Settings, Value};

pub(super) const CHECK: Check = Check {
    name: "membership_agreement",
    needs: Needs::Records,
    settings: &[
        word("members", "members", "The field with the list of members that a node sees."),
        word("view", "view", "The field with the number or the name of the node's view."),
        Setting {
            name: "judge",
            value_type: SettingType::Choice { default: "view", choices: &["view", "end"] },
            description: "What to compare: \"view\" for all member lists of the same view, \"end\" for the last list of each node that is \
                   alive at the end of the run.",
        },
    ],
    description: "Nodes agree on the **membership** of their group. With judge=\"view\", all nodes in the same view see the same members \
           at all times, but nodes may be in different views. With judge=\"end\", all nodes that are alive at the end of the run \
           see the same members then. The order of the members doesn't matter.\n\n\
           The verdict is unknown if no two nodes were in the same view, or if fewer than two nodes are alive at the end.\n\n\
           Results: `views` is the number of views. With judge=\"end\", `nodes` is the number of compared nodes instead.\n\n\
           Source: Birman and Joseph, \"Exploiting Virtual Synchrony in Distributed Systems\", SOSP 1987; Chockler, Keidar and \
           Vitenberg, \"Group Communication Specifications\", ACM Computing Surveys 2001.",
    is_number: false,
    run,
};

type MemberSet = BTreeSet<String>;

fn run(evidence: &Evidence, settings: &Settings) -> Result<Finding, Malformed> {
    let living = living(evidence)?;
    must_be_shown(&living, settings, "members")?;
    if settings.choice("judge") == "end" {
        return at_the_end(evidence, settings.word("members"));
    }
    must_be_shown(&living, settings, "view")?;
    by_view(&living, settings.word("members"), settings.word("view"))
}

fn read_members(record: &Record, name: &str) -> Result<Option<MemberSet>, Malformed> {
    Ok(list(record, name)?.map(|nodes| nodes.iter().map(plain).collect()))
}

fn by_view(living: &[&Record], name: &str, view: &str) -> Result<Finding, Malformed> {
    let mut views: BTreeMap<String, (MemberSet, &Record)> = BTreeMap::new();
    let mut shared = BTreeSet::new();
    for record in living {
        let (Some(version), Some(members)) = (field(record, view), read_members(record, name)?) else {
            continue;
        };
        let (first, by) = views.entry(plain(version)).or_insert_with(|| (members.clone(), record));
        if *first != members {
            let reason = format!(
                "View {} has two different member lists: {} on {} at {}, and {} on {} at {}. {} When the members change, the \
                 view needs a new number.",
                plain(version),
                describe_members(first),
                by.who,
                by.at,
                describe_members(&members),
                record.who,
                record.at,
                difference(first, &members)
            );
            return Ok(Finding::fail(reason, locations([*by, *record])));
        }
        if by.who != record.who {
            shared.insert(plain(version));
        }
    }
    if shared.is_empty() {
        return Ok(Finding::unknown("no two nodes were in the same view, so there is nothing to compare"));
    }
    Ok(Finding::pass().with("views", number(views.len())))
}

fn at_the_end(evidence: &Evidence, name: &str) -> Result<Finding, Malformed> {
    let mut last: BTreeMap<&str, Option<(MemberSet, &Record)>> = BTreeMap::new();
    for record in &evidence.records {
        if record.what == Value::Null {
            last.insert(&record.who, None);
        } else if let Some(members) = read_members(record, name)? {
            last.insert(&record.who, Some((members, record)));
        }
    }
    let shown: Vec<(MemberSet, &Record)> = last.into_values().flatten().collect();
    let [(first, by), others @ ..] = shown.as_slice() else {
        return Ok(Finding::unknown("no node was alive at the end, so there is nothing to compare"));
    };
    if others.is_empty() {
        return Ok(Finding::unknown(format!(
            "only {} was alive at the end, so there is nothing to compare",
            by.who
        )));
    }
    for (members, record) in others {
        if members != first {
            let reason = format!(
                "At the end, {} saw the members {} (since {}), but {} saw {} (since {}). {}",
                by.who,
                describe_members(first),
                by.at,
                record.who,
                describe_members(members),
                record.at,
                difference(first, members)
            );
            return Ok(Finding::fail(reason, locations([*by, *record])));
        }
    }
    Ok(Finding::pass().with("nodes", number(shown.len())))
}

fn describe_members(members: &MemberSet) -> String {
    format!("[{}]", members.iter().map(String::as_str).collect::<Vec<_>>().join(", "))
}

fn difference(one: &MemberSet, other: &MemberSet) -> String {
    let names: Vec<&str> = one.symmetric_difference(other).map(String::as_str).collect();
    let is = if names.len() == 1 { "is" } else { "are" };
    format!("{} {is} in only one of these lists.", listed(&names, "nobody"))
}
