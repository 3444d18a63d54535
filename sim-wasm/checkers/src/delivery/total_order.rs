//! Checks total order broadcast, which keeps replicated state machines in the same state.

use super::facts::{DELIVERED, FROM, field};
use crate::check::{Check, EvidenceKind};
use crate::evidence::{Evidence, Record};
use crate::intern::Interner;
use crate::values::int_value;
use crate::verdict::{Finding, Location, MalformedEvidence};
use settings::{Setting, Settings, flag};
use std::collections::BTreeMap;
use trace::Value;

const PREFIX: Setting = flag(
    "prefix",
    false,
    "Whether nodes may not skip messages either: of the deliveries of two nodes, one sequence must be a prefix of the \
           other.",
);

pub(super) const CHECK: Check = Check {
    name: "total_order",
    needs: EvidenceKind::Records,
    settings: &[DELIVERED, FROM, PREFIX],
    description: "**Total order**: all nodes deliver their common messages in the same order, and no node delivers a message twice. \
           The deliveries of a node before its crash count too. With `prefix`, no node may skip a message either, as in the \
           copies of a replicated log. The id identifies a message, together with the sender if the delivery names one.\n\n\
           The verdict is unknown if no two nodes delivered the same two messages.\n\n\
           Results: `nodes` is the number of nodes that delivered anything, `delivered` the number of deliveries.\n\n\
           Source: Hadzilacos and Toueg, A Modular Approach to Fault-Tolerant Broadcasts, 1994, section 3; Defago, Schiper and \
           Urban, Total Order Broadcast and Multicast Algorithms, 2004.",
    is_measurement: false,
    run,
};

/// The deliveries of one node in order, with interned messages.
struct DeliveryLog<'a> {
    process: &'a str,
    order: Vec<(u32, &'a Record)>,
    /// The index of each message in `order`.
    positions: BTreeMap<u32, usize>,
}

fn run(evidence: &Evidence, settings: &Settings) -> Result<Finding, MalformedEvidence> {
    let mut ids = Interner::default();
    let delivered = settings.word(DELIVERED.name);
    let from = settings.word(FROM.name);
    let mut logs: BTreeMap<&str, DeliveryLog> = BTreeMap::new();
    let mut duplicate = None;
    let mut count = 0;
    for record in &evidence.records {
        let Some(id) = field(record, delivered)? else { continue };
        let sender = record.get(from).cloned().unwrap_or(Value::Null);
        let message = ids.intern(&Value::List(vec![id.clone(), sender]));
        let process = record.node.as_str();
        let log = logs.entry(process).or_insert_with(|| DeliveryLog {
            process,
            order: Vec::new(),
            positions: BTreeMap::new(),
        });
        if let Some(position) = log.positions.insert(message, log.order.len()) {
            duplicate = duplicate.or(Some((log.order[position].1, record, id)));
        }
        log.order.push((message, record));
        count += 1;
    }
    let logs: Vec<DeliveryLog> = logs.into_values().collect();
    let checker = TotalOrderChecker { logs: &logs, ids: &ids };
    let finding = match duplicate {
        Some((first, second, id)) => duplicate_failure(first, second, id),
        None if settings.flag(PREFIX.name) => checker.check_prefixes(),
        None => checker
            .check_pairs()
            .with_blind_spot(true, "The check didn't look for skipped messages; it does with `prefix`."),
    };
    Ok(finding.with("nodes", int_value(logs.len())).with("delivered", Value::Int(count)))
}

fn duplicate_failure(first: &Record, second: &Record, id: &Value) -> Finding {
    let reason = format!(
        "{} delivered message {id} at {} and again at {} (expected once).",
        second.node, first.at, second.at
    );
    Finding::fail(reason, vec![first.location, second.location])
}

struct TotalOrderChecker<'a> {
    logs: &'a [DeliveryLog<'a>],
    ids: &'a Interner,
}

impl TotalOrderChecker<'_> {
    fn describe_message(&self, message: u32) -> String {
        match self.ids.value(message) {
            Value::List(parts) => match parts.as_slice() {
                [id, Value::Text(sender)] => format!("message {id} from {sender}"),
                [id, ..] => format!("message {id}"),
                [] => String::new(),
            },
            other => other.to_string(),
        }
    }

    fn check_pairs(&self) -> Finding {
        let mut shared = 0;
        for (index, left) in self.logs.iter().enumerate() {
            for right in &self.logs[index + 1..] {
                let common: Vec<(u32, usize)> = left
                    .order
                    .iter()
                    .filter_map(|(message, _)| Some((*message, *right.positions.get(message)?)))
                    .collect();
                let inversion = common.windows(2).find(|pair| pair[0].1 > pair[1].1);
                if let Some(pair) = inversion {
                    return self.inversion_failure(left, right, pair[0].0, pair[1].0);
                }
                shared = shared.max(common.len());
            }
        }
        if shared > 1 {
            return Finding::pass();
        }
        Finding::unknown("no two nodes delivered the same two messages, so there is no order to compare")
    }

    fn inversion_failure(&self, left: &DeliveryLog, right: &DeliveryLog, a: u32, b: u32) -> Finding {
        let delivery = |log: &DeliveryLog, message: u32| {
            log.positions
                .get(&message)
                .and_then(|position| log.order.get(*position))
                .map(|(_, record)| (record.at, record.location))
        };
        let deliveries = [delivery(left, a), delivery(left, b), delivery(right, b), delivery(right, a)];
        let times: Vec<String> = deliveries.iter().flatten().map(|(at, _)| at.to_string()).collect();
        let first = self.describe_message(a);
        let second = self.describe_message(b);
        let reason = format!(
            "{} delivered {first} before {second} (at {}), but {} delivered {second} before {first} (at {}). All nodes must \
             deliver messages in the same order.",
            left.process,
            times[..2].join(" and "),
            right.process,
            times[2..].join(" and ")
        );
        let mut locations: Vec<Location> =
            deliveries.iter().flatten().map(|(_, location)| *location).collect();
        locations.sort_unstable();
        Finding::fail(reason, locations)
    }

    fn check_prefixes(&self) -> Finding {
        let Some(longest) =
            self.logs.iter().max_by_key(|log| log.order.len()).filter(|_| self.logs.len() > 1)
        else {
            return Finding::unknown(
                "fewer than two nodes delivered a message, so there is nothing to compare",
            );
        };
        for log in self.logs {
            let mut pairs = log.order.iter().zip(&longest.order).enumerate();
            if let Some((position, (actual, expected))) =
                pairs.find(|(_, (actual, expected))| actual.0 != expected.0)
            {
                let reason = format!(
                    "Delivery {} of {} was {} (at {}), but delivery {} of {} was {} (at {}). All nodes must deliver the same \
                     messages in the same order.",
                    position + 1,
                    log.process,
                    self.describe_message(actual.0),
                    actual.1.at,
                    position + 1,
                    longest.process,
                    self.describe_message(expected.0),
                    expected.1.at
                );
                let mut locations = vec![actual.1.location, expected.1.location];
                locations.sort_unstable();
                return Finding::fail(reason, locations);
            }
        }
        Finding::pass()
    }
}
