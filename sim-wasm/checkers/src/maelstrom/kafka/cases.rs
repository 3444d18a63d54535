//! What was found wrong: how often each kind, and the first few in sentences.

use super::super::words::int;
use crate::verdict::{Anomaly, Failure, Finding, Location, Verdict};
use trace::Value;

/// How many of a kind are told.
const EXAMPLES_MAX: usize = 8;

/// How many kinds a failure tells of; the others it names.
const KINDS_MAX: usize = 3;

/// What can be wrong with logs, the plainest first.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum Kind {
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

/// All kinds by name, in their order.
const KINDS: [(Kind, &str); 16] = [
    (Kind::InconsistentOffsets, "inconsistent-offsets"),
    (Kind::Duplicate, "duplicate"),
    (Kind::UnsentRead, "unsent-read"),
    (Kind::AbortedRead, "G1a"),
    (Kind::PrecommittedRead, "precommitted-read"),
    (Kind::LostWrite, "lost-write"),
    (Kind::InternalNonmonotonicPoll, "int-nonmonotonic-poll"),
    (Kind::InternalPollSkip, "int-poll-skip"),
    (Kind::NonmonotonicPoll, "nonmonotonic-poll"),
    (Kind::PollSkip, "poll-skip"),
    (Kind::InternalNonmonotonicSend, "int-nonmonotonic-send"),
    (Kind::NonmonotonicSend, "nonmonotonic-send"),
    (Kind::CommittedOffsetLost, "committed-offset-lost"),
    (Kind::CommittedOffsetAhead, "committed-offset-ahead"),
    (Kind::Unseen, "unseen"),
    (Kind::InternalSendSkip, "int-send-skip"),
];

/// A sentence about one case, and the places that show it.
pub(super) type AnomalyExample = (String, Vec<Location>);

/// All that was found.
#[derive(Debug, Default)]
pub(super) struct Cases {
    /// By kind: how many, and the first few.
    found: [(usize, Vec<AnomalyExample>); KINDS.len()],
}

impl Cases {
    /// Takes note of a case; what is said of it is made only when it will be told.
    pub(super) fn note(&mut self, kind: Kind, example: impl FnOnce() -> AnomalyExample) {
        let (count, first) = &mut self.found[kind as usize];
        *count += 1;
        if first.len() < EXAMPLES_MAX {
            first.push(example());
        }
    }

    /// The kinds that were found, with how many and the first few.
    fn kinds(&self) -> impl Iterator<Item = (Kind, &'static str, usize, &[AnomalyExample])> {
        let kinds = KINDS.iter().zip(&self.found).filter(|(_, (count, _))| *count > 0);
        kinds.map(|((kind, name), (count, first))| (*kind, *name, *count, first.as_slice()))
    }

    fn failing(&self) -> impl Iterator<Item = (&'static str, usize, &[AnomalyExample])> {
        let kinds = self.kinds().filter(|(kind, ..)| *kind != Kind::InternalSendSkip);
        kinds.map(|(_, name, count, first)| (name, count, first))
    }

    /// The failure, if anything that fails was found.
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
        Some(Finding::of(Verdict::Fail(Failure { reason: reasons.join("\n"), witness, anomalies })))
    }

    /// The finding with what was found in its results.
    pub(super) fn results(&self, mut finding: Finding) -> Finding {
        let all = self.kinds().map(|(_, name, ..)| Value::text(name)).collect();
        let bad = self.failing().map(|(name, ..)| Value::text(name)).collect();
        finding = finding.with("error_types", Value::List(all)).with("bad_error_types", Value::List(bad));
        for (_, name, count, examples) in self.kinds() {
            let errors = examples.iter().map(|(reason, _)| Value::text(reason.as_str())).collect();
            let found = Value::map([("count", int(count)), ("errors", Value::List(errors))]);
            finding = finding.with(name, found);
        }
        finding
    }
}

#[cfg(test)]
mod tests {
    use super::KINDS;

    #[test]
    fn every_kind_is_named_at_its_own_place() {
        assert!(KINDS.iter().enumerate().all(|(index, (kind, _))| *kind as usize == index));
    }
}
