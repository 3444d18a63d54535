//! Finds acknowledged messages that were never polled. A message is lost if a poll read across it, and unseen
//! if a final poll should have returned it.

use super::super::values::response_location;
use super::anomalies::{KafkaAnomalies, KafkaAnomaly};
use super::logs::KafkaLogs;
use super::operations::{KafkaOp, KafkaOps, KafkaSend, KeyIndex};
use crate::fast_map::FastMap;
use crate::values::int_value;
use crate::verdict::{Location, WitnessedReason};
use trace::Value;

#[derive(Clone, Copy)]
struct PollStart {
    called: Location,
    offset: i64,
    /// The index of the operation.
    op: usize,
}

/// Records the anomalies, and returns how many messages of each key were never polled.
pub(super) fn judge(ops: &KafkaOps<'_>, logs: &KafkaLogs, anomalies: &mut KafkaAnomalies) -> Value {
    let final_polls = FinalPolls::new(ops);
    let mut unseen: FastMap<KeyIndex, usize> = FastMap::default();
    for op in &ops.all {
        for sent in &op.sends {
            let Some(offset) = sent.offset.filter(|_| !logs.is_polled(sent.key, sent.message)) else {
                continue;
            };
            *unseen.entry(sent.key).or_default() += 1;
            if let Some(range) = logs.log(sent.key).and_then(|log| log.poll_across(offset)) {
                let reader = &ops.all[range.op];
                let subject = ops.broken_promise(sent.key, Some(sent.message), op, reader);
                anomalies.record(KafkaAnomaly::LostWrite, subject, || {
                    ops.describe_lost(StoredSend { op, sent, offset }, reader, range.last)
                });
            }
            let after = if ops.history.is_timed { response_location(op.operation) } else { Location(0) };
            if let Some(poll) = final_polls.find_covering(sent.key, offset, after) {
                let subject = ops.broken_promise(sent.key, Some(sent.message), op, &ops.all[poll]);
                anomalies.record(KafkaAnomaly::Unseen, subject, || {
                    ops.describe_unseen(StoredSend { op, sent, offset }, &ops.all[poll])
                });
            }
        }
    }
    Value::Map(unseen.iter().map(|(key, count)| (ops.key_name(*key).to_owned(), int_value(*count))).collect())
}

struct FinalPolls {
    /// These polls cover every key from its beginning.
    without_offsets: Vec<PollStart>,
    by_key: FastMap<KeyIndex, Vec<PollStart>>,
}

impl FinalPolls {
    fn new(ops: &KafkaOps<'_>) -> Self {
        let mut final_polls = Self { without_offsets: Vec::new(), by_key: FastMap::default() };
        let is_final_poll = |op: &KafkaOp<'_>| {
            op.operation.is_final && op.operation.is_ok() && op.operation.function == "poll"
        };
        for (index, op) in ops.all.iter().enumerate().filter(|(_, op)| is_final_poll(op)) {
            let called = op.operation.called;
            match &op.start_offsets {
                None => final_polls.without_offsets.push(PollStart { called, offset: i64::MIN, op: index }),
                Some(requested) => {
                    for (key, from) in requested {
                        final_polls.by_key.entry(*key).or_default().push(PollStart {
                            called,
                            offset: *from,
                            op: index,
                        });
                    }
                }
            }
        }
        final_polls.by_key.values_mut().for_each(|polls| keep_suffix_minima(polls));
        keep_suffix_minima(&mut final_polls.without_offsets);
        final_polls
    }

    /// Returns a final poll that was called after `after` and started at or below `offset`.
    fn find_covering(&self, key: KeyIndex, offset: i64, after: Location) -> Option<usize> {
        let search = |polls: &[PollStart]| {
            let index = polls.partition_point(|poll| poll.called <= after);
            polls.get(index).filter(|poll| poll.offset <= offset).map(|poll| poll.op)
        };
        self.by_key.get(&key).and_then(|polls| search(polls)).or_else(|| search(&self.without_offsets))
    }
}

/// Gives each entry the poll with the lowest start offset among itself and all later entries.
fn keep_suffix_minima(polls: &mut [PollStart]) {
    for index in (1..polls.len()).rev() {
        let later = polls[index];
        let before = &mut polls[index - 1];
        if later.offset < before.offset {
            before.offset = later.offset;
            before.op = later.op;
        }
    }
}

#[derive(Clone, Copy)]
struct StoredSend<'a> {
    op: &'a KafkaOp<'a>,
    sent: &'a KafkaSend,
    offset: i64,
}

impl KafkaOps<'_> {
    /// Returns a text such as `c1's send stored message 8 at offset 1 of key "a"`.
    fn describe_send(&self, StoredSend { op, sent, offset }: StoredSend<'_>) -> String {
        let send = self.describe(op);
        let message = self.message(sent.message);
        let key = self.quoted_key(sent.key);
        format!("{send} stored message {message} at offset {offset} of key {key}")
    }

    fn describe_lost(
        &self,
        stored: StoredSend<'_>,
        reader: &KafkaOp<'_>,
        polled_offset: i64,
    ) -> WitnessedReason {
        let poll = self.describe(reader);
        let proof = if polled_offset == stored.offset {
            format!("{poll} returned another message from that offset")
        } else {
            format!("{poll} already returned the later offset {polled_offset}")
        };
        let reason = format!(
            "{}, but no poll ever returned it. {proof}, so the message is lost.",
            self.describe_send(stored)
        );
        WitnessedReason {
            reason,
            witness: stored.op.operation.locations().chain([response_location(reader.operation)]).collect(),
        }
    }

    fn describe_unseen(&self, stored: StoredSend<'_>, poll: &KafkaOp<'_>) -> WitnessedReason {
        let from = poll.start_offsets.as_ref().and_then(|requested| requested.get(&stored.sent.key));
        let requested = from.map_or_else(String::new, |from| format!(", which started at offset {from}"));
        let final_poll = self.history.describe_as(poll.operation, "final poll");
        let reason = format!(
            "{}, but no poll ever returned it. It was missing even from {final_poll}{requested}.",
            self.describe_send(stored)
        );
        WitnessedReason {
            reason,
            witness: stored.op.operation.locations().chain(poll.operation.locations()).collect(),
        }
    }
}
