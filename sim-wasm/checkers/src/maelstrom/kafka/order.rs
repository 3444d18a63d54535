//! Checks that polls and sends follow the order of the log, both within an operation and between the
//! operations of a process.

use super::super::values::response_location;
use super::anomalies::{KafkaAnomalies, KafkaAnomaly};
use super::logs::{KafkaEntry, KafkaLogs};
use super::operations::{ConsumerAction, KafkaOp, KafkaOps, KafkaSend, KeyIndex, MessageIndex};
use crate::fast_map::FastMap;
use crate::verdict::{Location, WitnessedReason};

/// The offset that a poll or a send has reached, and the index of that operation.
#[derive(Clone, Copy)]
struct ReachedOffset {
    op: usize,
    offset: i64,
}

type LastOffsets = FastMap<KeyIndex, ReachedOffset>;

#[derive(Default)]
struct ClientPosition {
    polled: LastOffsets,
    sent: LastOffsets,
}

pub(super) fn judge(ops: &KafkaOps<'_>, logs: &KafkaLogs, anomalies: &mut KafkaAnomalies) {
    let offsets = polled_offsets(ops);
    let mut positions: FastMap<u32, ClientPosition> = FastMap::default();
    for (index, op) in ops.all.iter().enumerate() {
        let position = positions.entry(op.operation.process).or_default();
        check_within_poll(ops, logs, op, anomalies);
        check_within_sends(ops, logs, op, anomalies);
        match &op.action {
            ConsumerAction::Assign(keys) if !op.operation.is_failed() => {
                let is_kept =
                    |key: &KeyIndex| keys.as_ref().is_some_and(|keys| keys.binary_search(key).is_ok());
                position.polled.retain(|key, _| is_kept(key));
                position.sent.retain(|key, _| is_kept(key));
            }
            ConsumerAction::List(keys, _) if op.operation.is_ok() => {
                position.polled.retain(|key, _| keys.binary_search(key).is_ok());
            }
            _ => {}
        }
        check_between_polls(ops, logs, index, op, position, anomalies);
        check_between_sends(ops, &offsets, index, op, position, anomalies);
    }
}

/// Returns the highest polled offset of each message whose send has an unknown outcome. Polls are the only
/// source of these offsets.
fn polled_offsets(ops: &KafkaOps<'_>) -> FastMap<(KeyIndex, MessageIndex), i64> {
    let indeterminate = ops.all.iter().filter(|op| op.operation.is_open());
    let sends = indeterminate.flat_map(|op| &op.sends).map(|sent| ((sent.key, sent.message), i64::MIN));
    let mut offsets: FastMap<(KeyIndex, MessageIndex), i64> = sends.collect();
    for (key, entries) in ops.all.iter().flat_map(|op| &op.polled) {
        for (offset, message) in entries {
            if let Some(highest) = offsets.get_mut(&(*key, *message)) {
                *highest = (*highest).max(*offset);
            }
        }
    }
    offsets
}

fn check_within_poll(ops: &KafkaOps<'_>, logs: &KafkaLogs, op: &KafkaOp<'_>, anomalies: &mut KafkaAnomalies) {
    for (key, entries) in &op.polled {
        for pair in entries.windows(2) {
            let (before, _) = pair[0];
            let (after, _) = pair[1];
            let locations = || vec![response_location(op.operation)];
            if after <= before {
                let subject = ops.subject(*key, op);
                anomalies.record(KafkaAnomaly::InternalNonmonotonicPoll, subject, || {
                    let poll = ops.describe(op);
                    let key = ops.quoted_key(*key);
                    let problem = if after == before {
                        format!("contains offset {after} of key {key} twice")
                    } else {
                        format!("contains offset {before} of key {key} before offset {after}")
                    };
                    WitnessedReason {
                        reason: format!(
                            "{poll} {problem}. A poll must return messages in the order of the log."
                        ),
                        witness: locations(),
                    }
                });
            } else if let Some(entry) = skipped_entry(logs, *key, before, after) {
                let subject = ops.broken_promise(*key, Some(entry.message), &ops.all[entry.op], op);
                anomalies.record(KafkaAnomaly::InternalPollSkip, subject, || {
                    let poll = ops.describe(op);
                    let name = ops.quoted_key(*key);
                    let reason = format!(
                        "{poll} contains offsets {before} and {after} of key {name}, but skips {}.",
                        ops.describe_entry(entry)
                    );
                    WitnessedReason { reason, witness: ops.with_entry_location(entry, locations()) }
                });
            }
        }
    }
}

/// Returns the first known entry strictly between two offsets.
fn skipped_entry(logs: &KafkaLogs, key: KeyIndex, before: i64, after: i64) -> Option<KafkaEntry> {
    logs.log(key)?.first_between(before.checked_add(1)?, after)
}

fn check_within_sends(
    ops: &KafkaOps<'_>,
    logs: &KafkaLogs,
    op: &KafkaOp<'_>,
    anomalies: &mut KafkaAnomalies,
) {
    let mut last: FastMap<KeyIndex, (MessageIndex, i64)> = FastMap::default();
    for KafkaSend { key, message, offset } in &op.sends {
        let Some(after) = *offset else { continue };
        let Some((first, before)) = last.insert(*key, (*message, after)) else { continue };
        let kind = if after <= before {
            KafkaAnomaly::InternalNonmonotonicSend
        } else if skipped_entry(logs, *key, before, after).is_some() {
            KafkaAnomaly::InternalSendSkip
        } else {
            continue;
        };
        let subject = ops.subject(*key, op);
        anomalies.record(kind, subject, || {
            let txn = ops.describe(op);
            let key = ops.quoted_key(*key);
            let first = ops.message(first);
            let second = ops.message(*message);
            let explanation = if kind == KafkaAnomaly::InternalSendSkip {
                "Other messages are stored between them"
            } else {
                "A later message must get a higher offset"
            };
            let reason = format!(
                "{txn} stored message {first} at offset {before} of key {key}, and then message {second} at offset \
                 {after}. {explanation}."
            );
            WitnessedReason { reason, witness: op.operation.locations().collect() }
        });
    }
}

fn check_between_polls(
    ops: &KafkaOps<'_>,
    logs: &KafkaLogs,
    index: usize,
    op: &KafkaOp<'_>,
    position: &mut ClientPosition,
    anomalies: &mut KafkaAnomalies,
) {
    for (key, entries) in &op.polled {
        let Some((first, _)) = entries.first() else { continue };
        let Some((last, _)) = entries.last() else { continue };
        if let Some(start) = ExpectedStart::for_poll(op, *key, &position.polled) {
            start.judge(ops, logs, op, *key, *first, anomalies);
        }
        position.polled.insert(*key, ReachedOffset { op: index, offset: *last });
    }
}

/// The offset at which a poll must start.
enum ExpectedStart {
    /// The request names this offset.
    Requested(i64),
    /// The poll continues after an earlier operation, which reached this offset.
    After(usize, i64),
}

impl ExpectedStart {
    fn for_poll(op: &KafkaOp<'_>, key: KeyIndex, polled: &LastOffsets) -> Option<Self> {
        let requested = op.start_offsets.as_ref().and_then(|requested| requested.get(&key));
        match requested {
            Some(offset) => Some(Self::Requested(*offset)),
            None => polled.get(&key).map(|last| Self::After(last.op, last.offset)),
        }
    }

    fn judge(
        &self,
        ops: &KafkaOps<'_>,
        logs: &KafkaLogs,
        op: &KafkaOp<'_>,
        key: KeyIndex,
        first: i64,
        anomalies: &mut KafkaAnomalies,
    ) {
        let (is_nonmonotonic, skipped) = match *self {
            Self::Requested(from) => {
                (first < from, logs.log(key).and_then(|log| log.first_between(from, first)))
            }
            Self::After(_, last) => (first <= last, skipped_entry(logs, key, last, first)),
        };
        if is_nonmonotonic {
            let subject = ops.subject(key, op);
            anomalies.record(KafkaAnomaly::NonmonotonicPoll, subject, || {
                let reason =
                    format!("{}. A poll must not go back in the log.", self.describe(ops, op, key, first));
                WitnessedReason { reason, witness: self.locations(ops, op) }
            });
        } else if let Some(entry) = skipped {
            let subject = ops.broken_promise(key, Some(entry.message), &ops.all[entry.op], op);
            anomalies.record(KafkaAnomaly::PollSkip, subject, || {
                let description = self.describe(ops, op, key, first);
                WitnessedReason {
                    reason: format!("{description}. It skips {}.", ops.describe_entry(entry)),
                    witness: ops.with_entry_location(entry, self.locations(ops, op)),
                }
            });
        }
    }

    fn describe(&self, ops: &KafkaOps<'_>, op: &KafkaOp<'_>, key: KeyIndex, first: i64) -> String {
        let poll = ops.describe(op);
        let key = ops.quoted_key(key);
        match self {
            Self::Requested(from) => {
                format!(
                    "{poll} asked for key {key} from offset {from}, but the response starts at offset {first}"
                )
            }
            Self::After(_, last) => format!(
                "{poll} starts at offset {first} of key {key}, but {} had already polled up to offset {last}",
                ops.client(op)
            ),
        }
    }

    fn locations(&self, ops: &KafkaOps<'_>, op: &KafkaOp<'_>) -> Vec<Location> {
        match self {
            Self::Requested(_) => op.operation.locations().collect(),
            Self::After(before, _) => {
                vec![response_location(ops.all[*before].operation), response_location(op.operation)]
            }
        }
    }
}

/// Compares only the first message that an operation sends to each key with the earlier operations.
fn check_between_sends(
    ops: &KafkaOps<'_>,
    polled: &FastMap<(KeyIndex, MessageIndex), i64>,
    index: usize,
    op: &KafkaOp<'_>,
    position: &mut ClientPosition,
    anomalies: &mut KafkaAnomalies,
) {
    let mut seen_keys: FastMap<KeyIndex, ()> = FastMap::default();
    for sent in &op.sends {
        let known = sent.offset.or_else(|| polled.get(&(sent.key, sent.message)).copied());
        let Some(offset) = known.filter(|offset| *offset > i64::MIN) else { continue };
        let is_first = seen_keys.insert(sent.key, ()).is_none();
        let before = position.sent.insert(sent.key, ReachedOffset { op: index, offset });
        if let Some(before) = before.filter(|before| is_first && offset <= before.offset) {
            let first = &ops.all[before.op];
            let subject = ops.broken_promise(sent.key, None, first, op);
            anomalies.record(KafkaAnomaly::NonmonotonicSend, subject, || {
                ops.describe_nonmonotonic_send(sent, first, before.offset, op, offset)
            });
        }
    }
}

impl KafkaOps<'_> {
    /// Returns a text such as "offset 3, which holds message 9".
    fn describe_entry(&self, entry: KafkaEntry) -> String {
        format!("offset {}, which holds message {}", entry.offset, self.message(entry.message))
    }

    /// Adds the location of the response that reported `entry`.
    fn with_entry_location(&self, entry: KafkaEntry, mut locations: Vec<Location>) -> Vec<Location> {
        locations.push(response_location(self.all[entry.op].operation));
        locations
    }

    fn describe_nonmonotonic_send(
        &self,
        sent: &KafkaSend,
        first: &KafkaOp<'_>,
        before: i64,
        second: &KafkaOp<'_>,
        after: i64,
    ) -> WitnessedReason {
        let key = self.quoted_key(sent.key);
        let message = self.message(sent.message);
        let source = if sent.offset.is_some() { "" } else { ", as a poll shows" };
        let same_key = |other: &&KafkaSend| other.key == sent.key;
        let earlier = first.sends.iter().rev().find(same_key).map_or(sent.message, |earlier| earlier.message);
        let reason = format!(
            "{} stored message {} at offset {before} of key {key}. {} stored message {message} at offset {after}{source}. A \
             client's later message must get a higher offset.",
            self.describe(first),
            self.message(earlier),
            self.describe(second)
        );
        WitnessedReason {
            reason,
            witness: first.operation.locations().chain(second.operation.locations()).collect(),
        }
    }
}
