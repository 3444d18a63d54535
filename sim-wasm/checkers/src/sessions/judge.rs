//! The common driver of the session checks. It parses the history and reports invalid reads before the search
//! for an order.

use super::model::SessionHistory;
use super::reads::ReadAnomaly;
use super::text::SessionText;
use crate::budget::{Budget, BudgetExhausted};
use crate::evidence::Evidence;
use crate::values::int_value;
use crate::verdict::{Anomaly, Failure, Finding, MalformedEvidence, Verdict};
use settings::{Setting, Settings, any, count};

pub(super) const SETTINGS: &[Setting] = &[
    any("initial", "The initial value of every key."),
    count("budget", 200_000_000, 1..=1_000_000_000_000, "The most steps that the search may take."),
];

/// The result of a check on a history in which every read has a unique writer.
pub(super) enum SessionVerdict {
    /// `reads` counts the reads that the check constrains.
    Pass {
        reads: usize,
    },
    Fail(Failure),
}

pub(super) fn judge(
    evidence: &Evidence,
    settings: &Settings,
    check: fn(&SessionHistory, &mut Budget) -> Result<SessionVerdict, BudgetExhausted>,
) -> Result<Finding, MalformedEvidence> {
    let model = SessionHistory::parse(&evidence.history, settings.value("initial"))?;
    let mut budget = Budget::new(settings.count("budget"));
    let sessions = model.sessions.iter().filter(|session| !session.is_empty()).count();
    let verdict = verdict(&model, || check(&model, &mut budget));
    Ok(Finding::new(verdict)
        .with("sessions", int_value(sessions))
        .with("transactions", int_value(model.transactions.len() - 1))
        .with("reads", int_value(model.read_count)))
}

fn verdict(
    model: &SessionHistory,
    check: impl FnOnce() -> Result<SessionVerdict, BudgetExhausted>,
) -> Verdict {
    let text = SessionText(model);
    if let Some(failure) = model.anomalous_reads.iter().find_map(|anomaly| text.read_failure(anomaly)) {
        return Verdict::Fail(failure);
    }
    if let Some(anomaly) = model.anomalous_reads.iter().find(|anomaly| anomaly.kind == ReadAnomaly::Ambiguous)
    {
        return Verdict::Unknown { reason: text.ambiguous_read(anomaly) };
    }
    if model.read_count == 0 {
        return Verdict::Unknown {
            reason: "no client read anything, so there is nothing to judge".to_owned(),
        };
    }
    match check() {
        Err(exhausted) => Verdict::Unknown { reason: exhausted.reason() },
        Ok(SessionVerdict::Fail(failure)) => Verdict::Fail(failure),
        Ok(SessionVerdict::Pass { reads: 0 }) => Verdict::Unknown {
            reason: "no read could have violated this guarantee, so there is nothing to judge".to_owned(),
        },
        Ok(SessionVerdict::Pass { .. }) => Verdict::Pass,
    }
}

impl Failure {
    /// Adds an anomaly with the failure's name in the literature.
    pub(super) fn with_anomaly(mut self, name: &str) -> Self {
        let reason = self.reason.clone();
        let witness = self.witness.clone();
        self.anomalies.push(Anomaly { name: name.to_owned(), reason, witness });
        self
    }
}
