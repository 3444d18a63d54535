//! Measures how evenly the delivered messages are distributed over the nodes.

use super::measure::{AT_LEAST, AT_MOST, Measurement, Ratio, format_rounded};
use super::traffic::{describe_among, is_among};
use crate::check::{Check, EvidenceKind};
use crate::evidence::Evidence;
use crate::values::int_value;
use crate::verdict::{Finding, Location, MalformedEvidence};
use settings::{Setting, SettingType, Settings, words};
use std::collections::BTreeMap;
use trace::{EventId, EventKind, MessageId, ProcessId, ProcessKind, Trace, pluralize};

pub const LOAD_BALANCE: Check = Check {
    name: "load_balance",
    needs: EvidenceKind::Trace,
    settings: &[
        AT_MOST,
        AT_LEAST,
        Setting {
            name: "among",
            value_type: SettingType::Choice { default: "all", choices: &["servers", "clients", "all"] },
            description: "Which messages count: \"servers\" for those from nodes and services, \"clients\" for those from clients, or \
                   \"all\".",
        },
        words("nodes", "The nodes to compare. If the list is empty, the check compares all nodes."),
    ],
    description: "How much more the busiest node received than the average node: its number of delivered messages, divided by the mean \
           over all nodes. The value is 1 if all nodes received equally many messages, and n if one of n nodes received all of \
           them. Duplicated messages count each time.\n\n\
           The verdict is unknown if no message was delivered to these nodes.\n\n\
           Results: `value` is that ratio, `busiest` the name of the busiest node, and `most` the number of messages that it \
           received. `messages` is the number that all nodes received.",
    is_measurement: true,
    run,
};

struct NodeLoad<'a> {
    name: &'a str,
    received: usize,
    first_delivery: Option<Location>,
}

fn run(evidence: &Evidence, settings: &Settings) -> Result<Finding, MalformedEvidence> {
    let among = settings.choice("among");
    let mut loads = empty_loads(&evidence.trace, &settings.words("nodes"))?;
    count_deliveries(evidence, among, &mut loads);
    let total: usize = loads.values().map(|load| load.received).sum();
    let busiest = loads.values().rev().max_by_key(|load| load.received);
    let ratio = busiest.and_then(|busiest| Ratio::new(busiest.received * loads.len(), total));
    let (Some(busiest), Some(ratio)) = (busiest, ratio) else {
        return Ok(Finding::unknown(
            "no message was delivered to the compared nodes, so there is no load to compare",
        ));
    };
    let measurement = Measurement {
        subject: "The load of the busiest node, divided by the average load,".to_owned(),
        value: ratio.value(),
        unit: "",
        detail: format!(
            "{} received {} of {}{}. The average of {} is {}.",
            busiest.name,
            busiest.received,
            pluralize(total, "message"),
            describe_among(among),
            pluralize(loads.len(), "node"),
            format_rounded(total as f64 / loads.len() as f64)
        ),
        witness: busiest.first_delivery.into_iter().collect(),
    };
    let finding = measurement.judge(settings).with("busiest", trace::Value::text(busiest.name));
    Ok(finding.with("most", int_value(busiest.received)).with("messages", int_value(total)))
}

/// Returns a zero load for each node in `names`, or for all nodes if `names` is empty.
fn empty_loads<'a>(
    trace: &'a Trace,
    names: &[&str],
) -> Result<BTreeMap<ProcessId, NodeLoad<'a>>, MalformedEvidence> {
    let nodes = || trace.processes.iter().zip(0..).filter(|(info, _)| info.kind == ProcessKind::Node);
    if let Some(unknown) = names.iter().find(|name| !nodes().any(|(info, _)| info.name == **name)) {
        return Err(MalformedEvidence::new(format!("`nodes` contains {unknown}, but there is no such node")));
    }
    let selected = nodes().filter(|(info, _)| names.is_empty() || names.contains(&info.name.as_str()));
    let load = |name| NodeLoad { name, received: 0, first_delivery: None };
    Ok(selected.map(|(info, index)| (ProcessId(index), load(info.name.as_str()))).collect())
}

fn count_deliveries(evidence: &Evidence, among: &str, loads: &mut BTreeMap<ProcessId, NodeLoad<'_>>) {
    let trace = &evidence.trace;
    let mut receivers: BTreeMap<MessageId, ProcessId> = BTreeMap::new();
    for (event, index) in trace.events.iter().zip(0..) {
        match &event.kind {
            EventKind::Send { message, from, to, .. } if is_among(trace, among, *from, *to) => {
                receivers.insert(*message, *to);
            }
            EventKind::Deliver { message, .. } => {
                let load = receivers.get(message).and_then(|receiver| loads.get_mut(receiver));
                if let Some(load) = load {
                    load.received += 1;
                    load.first_delivery.get_or_insert(evidence.location(EventId(index)));
                }
            }
            _ => {}
        }
    }
}
