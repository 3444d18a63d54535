//! Collects the anomalies of a Kafka history: a count and a few examples of each kind.

use crate::values::int_value;
use crate::verdict::{Anomaly, Failure, Finding, FindingSubject, Location, Verdict};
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

/// The description of one occurrence, and its witness.
pub(super) type AnomalyExample = (String, Vec<Location>);

#[derive(Debug, Default)]
pub(super) struct KafkaAnomalies {
    /// The count and the first examples of each kind.
    by_kind: [(usize, Vec<AnomalyExample>); KINDS.len()],
    /// The subject of the first example of each kind.
    subjects: [FindingSubject; KINDS.len()],
    /// Whether a lost commit fails the check.
    durable_commits: bool,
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
        example: impl FnOnce() -> AnomalyExample,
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

    /// Returns the kinds that occurred, each with its name, count and examples.
    fn kinds(&self) -> impl Iterator<Item = (KafkaAnomaly, &'static str, usize, &[AnomalyExample])> {
        let kinds = KINDS.iter().zip(&self.by_kind).filter(|(_, (count, _))| *count > 0);
        kinds.map(|((kind, name), (count, examples))| (*kind, *name, *count, examples.as_slice()))
    }

    fn failing(&self) -> impl Iterator<Item = (&'static str, usize, &[AnomalyExample])> {
        let kinds = self.kinds().filter(|(kind, ..)| match kind {
            KafkaAnomaly::InternalSendSkip => false,
            KafkaAnomaly::CommittedOffsetLost => self.durable_commits,
            _ => true,
        });
        kinds.map(|(_, name, count, examples)| (name, count, examples))
    }

    pub(super) fn has_lost_commits(&self) -> bool {
        self.kinds().any(|(kind, ..)| matches!(kind, KafkaAnomaly::CommittedOffsetLost))
    }

    /// Returns a failure if a forbidden anomaly occurred.
    pub(super) fn failure(&self) -> Option<Finding> {
        let anomalies: Vec<Anomaly> = self
            .failing()
            .filter_map(|(name, count, examples)| {
                let (reason, locations) = examples.first()?;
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
        let all = self.kinds().map(|(_, name, ..)| Value::text(name)).collect();
        let bad = self.failing().map(|(name, ..)| Value::text(name)).collect();
        finding = finding.with("error_types", Value::List(all)).with("bad_error_types", Value::List(bad));
        for (_, name, count, examples) in self.kinds() {
            let errors = examples.iter().map(|(reason, _)| Value::text(reason.as_str())).collect();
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
