//! Collects the anomalies of a Kafka history: a count and a few examples of each kind.

use crate::values::int_value;
use crate::verdict::{Anomaly, Failure, Finding, FindingSubject, Verdict, WitnessedReason};
use trace::Value;

/// At most this many examples are kept for each kind.
const EXAMPLES_MAX: usize = 8;

/// A failure explains this many kinds and only names the others.
const KINDS_MAX: usize = 3;

/// The kinds of anomalies. Those that are easiest to understand come first and are reported first.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum KafkaAnomaly {
    InconsistentOffsets,
    Duplicate,
    UnsentRead,
    AbortedRead,
    PrecommittedRead,
    LostWrite,
    InternalNonmonotonicPoll,
    InternalPollSkip,
    NonmonotonicPoll,
    PollSkip,
    InternalNonmonotonicSend,
    NonmonotonicSend,
    CommittedOffsetLost,
    CommittedOffsetAhead,
    Unseen,
    InternalSendSkip,
}

/// The order must match [`KafkaAnomaly`], whose discriminant is used as an index.
const KINDS: [(KafkaAnomaly, &str); 16] = [
    (KafkaAnomaly::InconsistentOffsets, "inconsistent-offsets"),
    (KafkaAnomaly::Duplicate, "duplicate"),
    (KafkaAnomaly::UnsentRead, "unsent-read"),
    (KafkaAnomaly::AbortedRead, "G1a"),
    (KafkaAnomaly::PrecommittedRead, "precommitted-read"),
    (KafkaAnomaly::LostWrite, "lost-write"),
    (KafkaAnomaly::InternalNonmonotonicPoll, "int-nonmonotonic-poll"),
    (KafkaAnomaly::InternalPollSkip, "int-poll-skip"),
    (KafkaAnomaly::NonmonotonicPoll, "nonmonotonic-poll"),
    (KafkaAnomaly::PollSkip, "poll-skip"),
    (KafkaAnomaly::InternalNonmonotonicSend, "int-nonmonotonic-send"),
    (KafkaAnomaly::NonmonotonicSend, "nonmonotonic-send"),
    (KafkaAnomaly::CommittedOffsetLost, "committed-offset-lost"),
    (KafkaAnomaly::CommittedOffsetAhead, "committed-offset-ahead"),
    (KafkaAnomaly::Unseen, "unseen"),
    (KafkaAnomaly::InternalSendSkip, "int-send-skip"),
];

#[derive(Debug, Default)]
pub(super) struct KafkaAnomalies {
    /// The count and the first examples of each kind.
    by_kind: [(usize, Vec<WitnessedReason>); KINDS.len()],
    /// The subject of the first example of each kind.
    subjects: [FindingSubject; KINDS.len()],
    /// Whether a lost commit fails the check.
    durable_commits: bool,
}

struct FoundKind<'a> {
    kind: KafkaAnomaly,
    name: &'static str,
    count: usize,
    examples: &'a [WitnessedReason],
}

impl KafkaAnomalies {
    pub(super) fn new(durable_commits: bool) -> Self {
        Self { durable_commits, ..Self::default() }
    }

    /// Counts an anomaly. Calls `example` only if the example will be kept.
    pub(super) fn record(
        &mut self,
        kind: KafkaAnomaly,
        subject: FindingSubject,
        example: impl FnOnce() -> WitnessedReason,
    ) {
        let (count, examples) = &mut self.by_kind[kind as usize];
        if *count == 0 {
            self.subjects[kind as usize] = subject;
        }
        *count += 1;
        if examples.len() < EXAMPLES_MAX {
            examples.push(example());
        }
    }

    /// Returns the kinds that occurred.
    fn kinds(&self) -> impl Iterator<Item = FoundKind<'_>> {
        let kinds = KINDS.iter().zip(&self.by_kind).filter(|(_, (count, _))| *count > 0);
        kinds.map(|((kind, name), (count, examples))| FoundKind {
            kind: *kind,
            name,
            count: *count,
            examples: examples.as_slice(),
        })
    }

    fn failing(&self) -> impl Iterator<Item = FoundKind<'_>> {
        self.kinds().filter(|found| match found.kind {
            KafkaAnomaly::InternalSendSkip => false,
            KafkaAnomaly::CommittedOffsetLost => self.durable_commits,
            _ => true,
        })
    }

    pub(super) fn has_lost_commits(&self) -> bool {
        self.kinds().any(|found| matches!(found.kind, KafkaAnomaly::CommittedOffsetLost))
    }

    /// Returns a failure if a forbidden anomaly occurred.
    pub(super) fn failure(&self) -> Option<Finding> {
        let anomalies: Vec<Anomaly> = self
            .failing()
            .filter_map(|FoundKind { name, count, examples, .. }| {
                let WitnessedReason { reason, witness: locations } = examples.first()?;
                let mut witness = locations.clone();
                witness.sort_unstable();
                witness.dedup();
                let reason = if count == 1 {
                    reason.clone()
                } else {
                    format!("{reason} There are {count} such cases.")
                };
                Some(Anomaly { name: name.to_owned(), reason, witness })
            })
            .collect();
        let first = anomalies.first()?;
        let mut reasons: Vec<String> =
            anomalies.iter().take(KINDS_MAX).map(|anomaly| anomaly.reason.clone()).collect();
        let others: Vec<&str> =
            anomalies.iter().skip(KINDS_MAX).map(|anomaly| anomaly.name.as_str()).collect();
        if !others.is_empty() {
            reasons.push(format!("Also found: {}.", others.join(", ")));
        }
        let witness = first.witness.clone();
        let kind =
            KINDS.iter().position(|(_, name)| *name == first.name).expect("the name is from this table");
        let failure = Failure { reason: reasons.join("\n"), witness, anomalies };
        Some(Finding::new(Verdict::Fail(failure)).about(self.subjects[kind].clone()))
    }

    pub(super) fn add_results(&self, mut finding: Finding) -> Finding {
        let all = self.kinds().map(|found| Value::text(found.name)).collect();
        let bad = self.failing().map(|found| Value::text(found.name)).collect();
        finding = finding.with("error_types", Value::List(all)).with("bad_error_types", Value::List(bad));
        for FoundKind { name, count, examples, .. } in self.kinds() {
            let errors = examples.iter().map(|example| Value::text(example.reason.as_str())).collect();
            let summary = Value::map([("count", int_value(count)), ("errors", Value::List(errors))]);
            finding = finding.with(name, summary);
        }
        finding
    }
}

#[cfg(test)]
mod tests {
    use super::KINDS;

    #[test]
    fn the_table_of_kinds_is_in_the_order_of_the_enum() {
        assert!(KINDS.iter().enumerate().all(|(index, (kind, _))| *kind as usize == index));
    }
}
