//! Builds the finding of a set check: the results under Maelstrom's names, and the failure messages.

use super::super::values::{describe_values, list_value, response_location, sorted};
use super::SetHistory;
use super::analysis::{ElementOutcome, ElementStatus, SetAnalysis, UnexpectedCause};
use crate::history::Operation;
use crate::phrases::{format_times, node_suffix};
use crate::values::int_value;
use crate::verdict::{Finding, FindingSubject, Location, WitnessedReason};
use trace::{Value, capitalize};

/// `worst_stale` describes at most this many elements.
const WORST_MAX: usize = 8;

/// The reported quantiles: the name, and the value in percent.
const QUANTILES: [(&str, usize); 5] = [("0", 0), ("0.5", 50), ("0.95", 95), ("0.99", 99), ("1", 100)];

const UNREAD: &str =
    "The check couldn't see whether the last acknowledged values were lost; a read after them would show it.";

/// Element IDs with their statuses.
type ElementStatuses<'a> = Vec<(u32, ElementStatus<'a>)>;

pub(super) fn finding(set: &SetHistory<'_>, analysis: &SetAnalysis<'_>) -> Finding {
    let with_outcome = |outcome| -> ElementStatuses<'_> {
        analysis.statuses.iter().filter(|(_, status)| status.outcome == outcome).copied().collect()
    };
    let stable = with_outcome(ElementOutcome::Stable);
    let lost = with_outcome(ElementOutcome::Lost);
    let never_read = with_outcome(ElementOutcome::NeverRead);
    let has_unread = never_read.iter().any(|(_, status)| status.known.is_some());
    let finding = verdict(set, analysis, &stable, &lost).with_blind_spot(has_unread, UNREAD);
    let mut stale: ElementStatuses<'_> =
        stable.iter().filter(|(_, status)| status.stable_latency() > 0).copied().collect();
    stale.sort_by_key(|(id, status)| (u64::MAX - status.stable_latency(), *id));
    let elements =
        |statuses: &ElementStatuses<'_>| list_value(&set.sorted(statuses.iter().map(|(id, _)| *id)));
    let worst = stale.iter().take(WORST_MAX).map(|(id, status)| stale_element_value(set, *id, status));
    let unexpected = set.sorted(analysis.unexpected.iter().map(|(id, ..)| *id));
    finding
        .with("attempt_count", int_value(analysis.statuses.len()))
        .with("stable_count", int_value(stable.len()))
        .with("lost_count", int_value(lost.len()))
        .with("lost", elements(&lost))
        .with("never_read_count", int_value(never_read.len()))
        .with("never_read", elements(&never_read))
        .with("stale_count", int_value(stale.len()))
        .with("stale", elements(&stale))
        .with("worst_stale", Value::List(worst.collect()))
        .with("stable_latencies", quantiles(stable.iter().map(|(_, status)| status.stable_latency())))
        .with("lost_latencies", quantiles(lost.iter().map(|(_, status)| status.lost_latency())))
        .with("duplicated_count", int_value(set.duplicates.len()))
        .with("duplicated", duplicates_value(set))
        .with("unexpected_count", int_value(unexpected.len()))
        .with("unexpected", list_value(&unexpected))
}

fn verdict(
    set: &SetHistory<'_>,
    analysis: &SetAnalysis<'_>,
    stable: &ElementStatuses<'_>,
    lost: &ElementStatuses<'_>,
) -> Finding {
    let is_timed = set.history.is_timed;
    let loss = lost.first().filter(|_| is_timed).map(|(id, status)| set.describe_lost(*id, status, lost));
    let duplicate = set.duplicates.first().map(|&(id, read, count)| set.describe_duplicate(id, read, count));
    let unexpected = analysis
        .unexpected
        .first()
        .map(|(id, read, cause)| set.describe_unexpected(*id, read, cause, analysis.unexpected.len()));
    let failures: Vec<WitnessedReason> = [loss, duplicate, unexpected].into_iter().flatten().collect();
    if !failures.is_empty() {
        let reason: Vec<&str> = failures.iter().map(|failure| failure.reason.as_str()).collect();
        let mut locations: Vec<Location> =
            failures.iter().flat_map(|failure| failure.witness.iter().copied()).collect();
        locations.sort_unstable();
        locations.dedup();
        return Finding::fail(reason.join("\n"), locations).about(subject(set, analysis, lost));
    }
    if !is_timed {
        return Finding::unknown(
            "the history doesn't contain the order of calls, so the check can't tell which reads were the last",
        );
    }
    if stable.is_empty() {
        return Finding::unknown(if set.reads.is_empty() {
            "no read succeeded, so nothing shows which values the cluster kept"
        } else {
            "no value was acknowledged or read before the last read started, so none can be lost"
        });
    }
    let is_stale = |(_, status): &(u32, ElementStatus<'_>)| {
        status.known.zip(status.absent).is_some_and(|(known, absent)| known.returned < Some(absent.called))
    };
    // No stricter check knows the functions of a broadcast.
    Finding::pass().with_blind_spot(
        set.names.add == "add" && stable.iter().any(is_stale),
        "The check allowed stale reads; `linearizable` with the model `set` doesn't.",
    )
}

/// Returns the subject of the failure that the message names first.
fn subject(set: &SetHistory<'_>, analysis: &SetAnalysis<'_>, lost: &ElementStatuses<'_>) -> FindingSubject {
    let about = |id: u32, promise: Option<&Operation>, read: Option<&Operation>| FindingSubject {
        key: None,
        value: Some(set.values.value(id).clone()),
        promise: promise.map(response_location),
        symptom: read.map(response_location),
    };
    if let Some((id, status)) = lost.first().filter(|_| set.history.is_timed) {
        return about(*id, status.known, status.absent);
    }
    if let Some((id, read, _)) = set.duplicates.first() {
        return about(*id, None, Some(read));
    }
    let (id, read, cause) = analysis.unexpected.first().expect("a set fails in one of three ways");
    match cause {
        UnexpectedCause::Failed(add) => about(*id, Some(add), Some(read)),
        UnexpectedCause::NeverAdded | UnexpectedCause::TooEarly(_) => about(*id, None, Some(read)),
    }
}

/// Returns an entry of `worst_stale`.
fn stale_element_value(set: &SetHistory<'_>, id: u32, status: &ElementStatus<'_>) -> Value {
    let absent_at = status.absent.map_or(0, |read| read.called_at.as_ms());
    Value::map([
        ("element", set.values.value(id).clone()),
        ("stable_latency", int_value(status.stable_latency())),
        ("known_at", int_value(status.known_at().as_ms())),
        ("last_absent_at", int_value(absent_at)),
    ])
}

fn quantiles(latencies: impl Iterator<Item = u64>) -> Value {
    let mut latencies: Vec<u64> = latencies.collect();
    latencies.sort_unstable();
    let Some(last) = latencies.len().checked_sub(1) else { return Value::Map(Vec::new()) };
    let at = |percent: usize| latencies[(latencies.len() * percent / 100).min(last)];
    Value::map(QUANTILES.map(|(name, percent)| (name, int_value(at(percent)))))
}

fn duplicates_value(set: &SetHistory<'_>) -> Value {
    let pair =
        |(id, _, times): &(u32, &Operation, usize)| vec![set.values.value(*id).clone(), int_value(*times)];
    Value::List(set.duplicates.iter().map(|duplicate| Value::List(pair(duplicate))).collect())
}

impl SetHistory<'_> {
    fn sorted(&self, ids: impl Iterator<Item = u32>) -> Vec<&Value> {
        sorted(ids.map(|id| self.values.value(id)))
    }

    /// Explains the loss of one element. The text also names the last read that contained it, and counts all
    /// lost elements.
    fn describe_lost(
        &self,
        id: u32,
        status: &ElementStatus<'_>,
        lost: &ElementStatuses<'_>,
    ) -> WitnessedReason {
        let history = self.history;
        let noun = self.names.element;
        let element = self.values.value(id);
        let known = status.known.map_or_else(String::new, |known| self.describe_known(known));
        let absent = status.absent.map_or_else(String::new, |read| history.describe(read));
        let last = match status.present {
            None => " No read ever contained it.".to_owned(),
            Some(read) if status.known.is_some_and(|known| std::ptr::eq(known, read)) => String::new(),
            Some(read) => format!(" The last read that contained it was {}.", history.describe(read)),
        };
        let total = if lost.len() == 1 {
            String::new()
        } else {
            let elements = self.sorted(lost.iter().map(|(id, _)| *id));
            format!(" In total, {} {noun}s are lost: {}.", lost.len(), describe_values(elements.into_iter()))
        };
        let before = [status.known, status.present].into_iter().flatten().map(response_location);
        let locations = before.chain(status.absent.into_iter().flat_map(Operation::locations));
        let noun = capitalize(noun);
        let reason =
            format!("{noun} {element} is lost: {known}, but {absent} doesn't contain it.{last}{total}");
        WitnessedReason { reason, witness: locations.collect() }
    }

    /// Describes the operation that proved that an element exists.
    fn describe_known(&self, known: &Operation) -> String {
        if known.function != self.names.add {
            return format!("{} contained it", self.history.describe(known));
        }
        let at = self.history.time_suffix(known.returned_at.unwrap_or(known.called_at));
        format!(
            "{}'s {}{} was acknowledged{at}",
            self.history.client(known),
            known.function,
            node_suffix(known)
        )
    }

    fn describe_duplicate(&self, id: u32, read: &Operation, count: usize) -> WitnessedReason {
        let noun = self.names.element;
        let element = self.values.value(id);
        let reason = format!(
            "{} contains duplicates: {noun} {element} is in it {} (expected once).",
            self.history.describe(read),
            format_times(count)
        );
        WitnessedReason { reason, witness: vec![response_location(read)] }
    }

    fn describe_unexpected(
        &self,
        id: u32,
        read: &Operation,
        cause: &UnexpectedCause<'_>,
        count: usize,
    ) -> WitnessedReason {
        let history = self.history;
        let noun = self.names.element;
        let (explanation, other) = match cause {
            UnexpectedCause::NeverAdded => (format!("no client ever {} it", self.names.added), None),
            UnexpectedCause::Failed(add) => (format!("{} had failed", history.describe(add)), Some(*add)),
            UnexpectedCause::TooEarly(add) => {
                let later = history.only_later(add.called_at);
                (format!("{} {} it {later}", history.client(add), self.names.added), Some(*add))
            }
        };
        let others = match count {
            1 => String::new(),
            _ => format!(" In total, reads contain {count} unexpected {noun}s."),
        };
        let locations = other.into_iter().flat_map(Operation::locations).chain([response_location(read)]);
        let element = self.values.value(id);
        let reason =
            format!("{} contains {noun} {element}, but {explanation}.{others}", history.describe(read));
        WitnessedReason { reason, witness: locations.collect() }
    }
}
