//! What is known to stand at which offset of each key, who sent each message, and who polled it.

use super::operations::{KafkaOp, KafkaOps, KeyIndex, MessageIndex, OrderedMap, PolledMessage};
use crate::verdict::MalformedEvidence;

/// All logs of a history.
pub(super) struct KafkaLogs {
    logs: OrderedMap<KeyIndex, KafkaLog>,
    /// Who sent a message of a key.
    senders: OrderedMap<(KeyIndex, MessageIndex), SendAttempts>,
    /// Which act polled a message of a key first (in order of calls).
    polled: OrderedMap<(KeyIndex, MessageIndex), usize>,
}

/// What is known of one key.
#[derive(Default)]
pub(super) struct KafkaLog {
    /// What stands where, each once, with the first act that says so; in order of offsets.
    pub entries: Vec<KafkaEntry>,
    /// The highest polled offset, and which act polled it first.
    pub highest_polled: Option<(i64, usize)>,
}

/// That a message stands at an offset, as an act says.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(super) struct KafkaEntry {
    pub offset: i64,
    pub message: MessageIndex,
    /// Which of the acts.
    pub op: usize,
}

/// The acts that send one message.
#[derive(Debug, Clone, Copy, Default)]
pub(super) struct SendAttempts {
    /// The one that did not fail.
    pub sent: Option<usize>,
    /// The first that failed.
    pub failed: Option<usize>,
}

impl KafkaLogs {
    /// What the acts say.
    ///
    /// # Errors
    /// When a message is sent twice: which of the two a poll gave, nobody could say.
    pub(super) fn reconstruct(ops: &KafkaOps<'_>) -> Result<Self, MalformedEvidence> {
        let mut logs = Self {
            logs: OrderedMap::default(),
            senders: OrderedMap::default(),
            polled: OrderedMap::default(),
        };
        for (index, op) in ops.all.iter().enumerate() {
            logs.add_sends(ops, index, op)?;
            for (key, entries) in &op.polled {
                logs.add_polled(index, *key, entries);
            }
        }
        for log in logs.logs.values_mut() {
            log.entries.sort_unstable();
            log.entries.dedup_by_key(|entry| (entry.offset, entry.message));
        }
        Ok(logs)
    }

    fn add_sends(
        &mut self,
        ops: &KafkaOps<'_>,
        index: usize,
        op: &KafkaOp<'_>,
    ) -> Result<(), MalformedEvidence> {
        for sent in &op.sends {
            let senders = self.senders.entry((sent.key, sent.message)).or_default();
            if op.operation.is_failed() {
                senders.failed.get_or_insert(index);
                continue;
            }
            if let Some(first) = senders.sent.replace(index) {
                let (message, key) = (ops.message(sent.message), ops.quoted_key(sent.key));
                let reason = format!(
                    "{} sends message {message} to key {key} again, after {}; all messages of a key must differ",
                    ops.describe(op),
                    ops.describe(&ops.all[first])
                );
                return Err(MalformedEvidence::at(op.operation.called, reason));
            }
            if let Some(offset) = sent.offset {
                let entry = KafkaEntry { offset, message: sent.message, op: index };
                self.logs.entry(sent.key).or_default().entries.push(entry);
            }
        }
        Ok(())
    }

    fn add_polled(&mut self, index: usize, key: KeyIndex, entries: &[PolledMessage]) {
        let log = self.logs.entry(key).or_default();
        for &(offset, message) in entries {
            log.entries.push(KafkaEntry { offset, message, op: index });
            if log.highest_polled.is_none_or(|(highest, _)| highest < offset) {
                log.highest_polled = Some((offset, index));
            }
            self.polled.entry((key, message)).or_insert(index);
        }
    }

    /// Each key with its log, in the order in which keys were first heard of.
    pub(super) fn all(&self) -> impl Iterator<Item = (KeyIndex, &KafkaLog)> {
        self.logs.iter().map(|(key, log)| (*key, log))
    }

    /// The log of a key.
    pub(super) fn log(&self, key: KeyIndex) -> Option<&KafkaLog> {
        self.logs.get(&key)
    }

    /// Who sent a message.
    pub(super) fn senders(&self, key: KeyIndex, message: MessageIndex) -> SendAttempts {
        self.senders.get(&(key, message)).copied().unwrap_or_default()
    }

    /// Whether anybody polled a message.
    pub(super) fn is_polled(&self, key: KeyIndex, message: MessageIndex) -> bool {
        self.polled.contains_key(&(key, message))
    }

    /// Whether nobody polled anything.
    pub(super) fn has_no_polled_messages(&self) -> bool {
        self.polled.is_empty()
    }
}

impl KafkaLog {
    /// The first place that is known from `offset` on and before `end`.
    pub(super) fn first_between(&self, offset: i64, end: i64) -> Option<KafkaEntry> {
        let index = self.entries.partition_point(|entry| entry.offset < offset);
        self.entries.get(index).filter(|entry| entry.offset < end).copied()
    }
}
