//! Checks the integrity of the logs: one message per offset, one offset per message, and no polled message
//! without a send.

use super::super::values::response_location;
use super::anomalies::{KafkaAnomalies, KafkaAnomaly};
use super::logs::{KafkaEntry, KafkaLogs};
use super::operations::{KafkaOp, KafkaOps, KafkaSend, KeyIndex, MessageIndex};
use crate::verdict::{FindingSubject, Location, WitnessedReason};
use std::collections::BTreeSet;

pub(super) fn judge(ops: &KafkaOps<'_>, logs: &KafkaLogs, anomalies: &mut KafkaAnomalies) {
    check_entries(ops, logs, anomalies);
    check_polls(ops, logs, anomalies);
}

fn check_entries(ops: &KafkaOps<'_>, logs: &KafkaLogs, anomalies: &mut KafkaAnomalies) {
    for (key, log) in logs.all() {
        for group in log.entries.chunk_by(|a, b| a.offset == b.offset) {
            if let [first, second, ..] = group {
                let subject = ops.conflict_subject(key, [first, second]);
                anomalies.record(KafkaAnomaly::InconsistentOffsets, subject, || {
                    ops.describe_inconsistent_offset(key, first, second)
                });
            }
        }
        let mut by_message: Vec<&KafkaEntry> = log.entries.iter().collect();
        by_message.sort_by_key(|entry| (entry.message, entry.offset));
        for group in by_message.chunk_by(|a, b| a.message == b.message) {
            if let [first, second, ..] = group {
                let subject = ops.conflict_subject(key, [first, second]);
                anomalies
                    .record(KafkaAnomaly::Duplicate, subject, || ops.describe_duplicate(key, first, second));
            }
        }
    }
}

fn check_polls(ops: &KafkaOps<'_>, logs: &KafkaLogs, anomalies: &mut KafkaAnomalies) {
    // Report each message once, even if several polls returned it.
    let mut reported = BTreeSet::new();
    for op in &ops.all {
        for (key, entries) in &op.polled {
            for &(offset, message) in entries {
                if reported.contains(&(*key, message)) {
                    continue;
                }
                if let Some(PollAnomaly { kind, example }) =
                    ops.check_polled_message(logs, op, *key, offset, message)
                {
                    reported.insert((*key, message));
                    let subject = match logs.senders(*key, message).failed {
                        Some(failed) => ops.broken_promise(*key, Some(message), &ops.all[failed], op),
                        None => ops.subject(*key, op),
                    };
                    anomalies.record(kind, subject, || example);
                }
            }
        }
        check_precommitted_reads(ops, op, anomalies);
    }
}

fn check_precommitted_reads(ops: &KafkaOps<'_>, op: &KafkaOp<'_>, anomalies: &mut KafkaAnomalies) {
    if op.sends.is_empty() || op.polled.is_empty() {
        return;
    }
    let polled: BTreeSet<(KeyIndex, MessageIndex)> = op
        .polled
        .iter()
        .flat_map(|(key, entries)| entries.iter().map(|(_, message)| (*key, *message)))
        .collect();
    for sent in op.sends.iter().filter(|sent| polled.contains(&(sent.key, sent.message))) {
        let subject = ops.subject(sent.key, op);
        anomalies.record(KafkaAnomaly::PrecommittedRead, subject, || {
            let txn = ops.describe(op);
            let message = ops.message(sent.message);
            let key = ops.quoted_key(sent.key);
            let reason = format!(
                "{txn} polled message {message} of key {key}, which the same transaction sends. A poll must only return \
                 messages of committed transactions."
            );
            WitnessedReason { reason, witness: op.operation.locations().collect() }
        });
    }
}

struct PollAnomaly {
    kind: KafkaAnomaly,
    example: WitnessedReason,
}

impl KafkaOps<'_> {
    /// Describes the operation that reported `entry`, as in `c1's send stored` or `c2's poll returned`.
    fn describe_source(&self, key: KeyIndex, entry: &KafkaEntry) -> String {
        let op = &self.all[entry.op];
        let is_sent = |sent: &KafkaSend| {
            (sent.key, sent.message, sent.offset) == (key, entry.message, Some(entry.offset))
        };
        let verb = if op.sends.iter().any(is_sent) { "stored" } else { "returned" };
        format!("{} {verb}", self.describe(op))
    }

    /// Of two responses that contradict each other, the earlier one made the promise.
    fn conflict_subject(&self, key: KeyIndex, mut entries: [&KafkaEntry; 2]) -> FindingSubject {
        entries.sort_by_key(|entry| self.all[entry.op].operation.returned);
        let [earlier, later] = entries;
        self.broken_promise(key, Some(earlier.message), &self.all[earlier.op], &self.all[later.op])
    }

    fn locations(&self, entries: [&KafkaEntry; 2]) -> Vec<Location> {
        entries.iter().map(|entry| response_location(self.all[entry.op].operation)).collect()
    }

    fn describe_inconsistent_offset(
        &self,
        key: KeyIndex,
        first: &KafkaEntry,
        second: &KafkaEntry,
    ) -> WitnessedReason {
        let reason = format!(
            "Offset {} of key {} holds two messages. {} message {} there, and {} message {}.",
            first.offset,
            self.quoted_key(key),
            self.describe_source(key, first),
            self.message(first.message),
            self.describe_source(key, second),
            self.message(second.message)
        );
        WitnessedReason { reason, witness: self.locations([first, second]) }
    }

    fn describe_duplicate(&self, key: KeyIndex, first: &KafkaEntry, second: &KafkaEntry) -> WitnessedReason {
        let reason = format!(
            "Message {} of key {} was sent once, but it is in the log twice. {} it at offset {}, and {} it at offset {}.",
            self.message(first.message),
            self.quoted_key(key),
            self.describe_source(key, first),
            first.offset,
            self.describe_source(key, second),
            second.offset
        );
        WitnessedReason { reason, witness: self.locations([first, second]) }
    }

    /// Returns an anomaly if the poll should not have returned this message.
    fn check_polled_message(
        &self,
        logs: &KafkaLogs,
        op: &KafkaOp<'_>,
        key: KeyIndex,
        offset: i64,
        message: MessageIndex,
    ) -> Option<PollAnomaly> {
        let senders = logs.senders(key, message);
        let polled = || {
            let poll = self.describe(op);
            let message = self.message(message);
            let key = self.quoted_key(key);
            format!("{poll} returned message {message} at offset {offset} of key {key}, but")
        };
        let at = response_location(op.operation);
        match (senders.sent.map(|sent| &self.all[sent]), senders.failed.map(|failed| &self.all[failed])) {
            (None, None) => Some(PollAnomaly {
                kind: KafkaAnomaly::UnsentRead,
                example: WitnessedReason {
                    reason: format!("{} no client ever sent it.", polled()),
                    witness: vec![at],
                },
            }),
            (None, Some(failed)) => {
                let reason = format!("{} {} had failed.", polled(), self.describe(failed));
                Some(PollAnomaly {
                    kind: KafkaAnomaly::AbortedRead,
                    example: WitnessedReason {
                        reason,
                        witness: failed.operation.locations().chain([at]).collect(),
                    },
                })
            }
            (Some(sent), _) if self.history.is_timed && at < sent.operation.called => {
                let client = self.client(sent);
                let later = self.history.only_later(sent.operation.called_at);
                let reason = format!("{} {client} sent it {later}.", polled());
                Some(PollAnomaly {
                    kind: KafkaAnomaly::UnsentRead,
                    example: WitnessedReason { reason, witness: vec![at, sent.operation.called] },
                })
            }
            _ => None,
        }
    }
}
