//! Whether nodes had the same to do.

use super::calls::count;
use super::measure::{AT_LEAST, AT_MOST, Measured, Ratio, rounded};
use super::traffic::{among_whom, is_among};
use crate::check::{Check, Needs};
use crate::evidence::Evidence;
use crate::verdict::{Finding, Location, Malformed};
use crate::words::counted;
use std::collections::BTreeMap;
use trace::{EventId, EventKind, MessageId, ProcessId, ProcessKind, Setting, SettingType, Settings, Trace};

pub const LOAD_BALANCE: Check = Check {
    name: "load_balance",
    needs: Needs::Trace,
    settings: &[
        AT_MOST,
        AT_LEAST,
        Setting {
            name: "among",
            value_type: SettingType::Choice { default: "all", choices: &["servers", "clients", "all"] },
            description: "Which messages count: \"servers\" for those from nodes and services, \"clients\" for those from clients, or \
                   \"all\".",
        },
        Setting {
            name: "nodes",
            value_type: SettingType::Words,
            description: "The nodes to compare. If the list is empty, the check compares all nodes.",
        },
    ],
    description: "How much more the busiest node received than the average node: its number of delivered messages, divided by the mean \
           over all nodes. The value is 1 if all nodes received equally many messages, and n if one of n nodes received all of \
           them. Duplicated messages count each time.\n\n\
           The verdict is unknown if no message was delivered to these nodes.\n\n\
           Results: `value` is that ratio, `busiest` the name of the busiest node, and `most` the number of messages that it \
           received. `messages` is the number that all nodes received.",
    is_number: true,
    run,
};

/// A node: what arrived there, and the place of the first.
struct Load<'a> {
    name: &'a str,
    received: usize,
    first: Option<Location>,
}

fn run(evidence: &Evidence, settings: &Settings) -> Result<Finding, Malformed> {
    let among = settings.choice("among");
    let mut loads = compared(&evidence.trace, &settings.words("nodes"))?;
    receive(evidence, among, &mut loads);
    let all: usize = loads.values().map(|load| load.received).sum();
    let busiest = loads.values().rev().max_by_key(|load| load.received);
    let ratio = busiest.and_then(|busiest| Ratio::of(busiest.received * loads.len(), all));
    let (Some(busiest), Some(ratio)) = (busiest, ratio) else {
        return Ok(Finding::unknown(
            "no message was delivered to the compared nodes, so there is no load to compare",
        ));
    };
    let measured = Measured {
        subject: "The load of the busiest node, divided by the average load,".to_owned(),
        value: ratio.value(),
        unit: "",
        detail: format!(
            "{} received {} of {}{}. The average of {} is {}.",
            busiest.name,
            busiest.received,
            counted(all, "message"),
            among_whom(among),
            counted(loads.len(), "node"),
            rounded(all as f64 / loads.len() as f64)
        ),
        witness: busiest.first.into_iter().collect(),
    };
    let finding = measured.judged(settings).with("busiest", trace::Value::text(busiest.name));
    Ok(finding.with("most", count(busiest.received)).with("messages", count(all)))
}

/// The nodes that are compared, with no load as yet.
fn compared<'a>(trace: &'a Trace, names: &[&str]) -> Result<BTreeMap<ProcessId, Load<'a>>, Malformed> {
    let nodes = || trace.processes.iter().zip(0..).filter(|(info, _)| info.kind == ProcessKind::Node);
    if let Some(unknown) = names.iter().find(|name| !nodes().any(|(info, _)| info.name == **name)) {
        return Err(Malformed::whole(format!("`nodes` contains {unknown}, but there is no such node")));
    }
    let wanted = nodes().filter(|(info, _)| names.is_empty() || names.contains(&info.name.as_str()));
    let load = |name| Load { name, received: 0, first: None };
    Ok(wanted.map(|(info, number)| (ProcessId(number), load(info.name.as_str()))).collect())
}

fn receive(evidence: &Evidence, among: &str, loads: &mut BTreeMap<ProcessId, Load<'_>>) {
    let trace = &evidence.trace;
    let mut receivers: BTreeMap<MessageId, ProcessId> = BTreeMap::new();
    for (event, number) in trace.events.iter().zip(0..) {
        match &event.kind {
            EventKind::Send { message, from, to, .. } if is_among(trace, among, *from, *to) => {
                receivers.insert(*message, *to);
            }
            EventKind::Deliver { message, .. } => {
                let load = receivers.get(message).and_then(|receiver| loads.get_mut(receiver));
                if let Some(load) = load {
                    load.received += 1;
                    load.first.get_or_insert(evidence.location(EventId(number)));
                }
            }
            _ => {}
        }
    }
}
