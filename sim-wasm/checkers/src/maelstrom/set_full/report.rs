//! The finding on a set: results by Maelstrom's names, and failures in sentences.

use super::super::words::{int, list, response_location, several, sorted};
use super::Sets;
use super::analysis::{ElementStatus, Outcome, SetAnalysis, Unexpected};
use crate::history::Operation;
use crate::verdict::{Finding, Location};
use crate::words::{capital, on, times};
use trace::Value;

/// How many of the slowest elements are described.
const WORST_MAX: usize = 8;

/// Which quantiles are told, in hundredths.
const QUANTILES: [(&str, usize); 5] = [("0", 0), ("0.5", 50), ("0.95", 95), ("0.99", 99), ("1", 100)];

/// Elements by number, with what became of each.
type ElementStatuses<'a> = Vec<(u32, ElementStatus<'a>)>;

pub(super) fn finding(sets: &Sets<'_>, analysis: &SetAnalysis<'_>) -> Finding {
    let of = |outcome| -> ElementStatuses<'_> {
        analysis.statuses.iter().filter(|(_, status)| status.outcome == outcome).copied().collect()
    };
    let (stable, lost, never_read) = (of(Outcome::Stable), of(Outcome::Lost), of(Outcome::NeverRead));
    let finding = verdict(sets, analysis, &stable, &lost);
    let mut stale: ElementStatuses<'_> =
        stable.iter().filter(|(_, status)| status.stable_latency() > 0).copied().collect();
    stale.sort_by_key(|(number, status)| (u64::MAX - status.stable_latency(), *number));
    let elements =
        |statuses: &ElementStatuses<'_>| list(&sets.sorted(statuses.iter().map(|(number, _)| *number)));
    let worst = stale.iter().take(WORST_MAX).map(|(number, status)| described(sets, *number, status));
    let unexpected = sets.sorted(analysis.unexpected.iter().map(|(number, ..)| *number));
    finding
        .with("attempt_count", int(analysis.statuses.len()))
        .with("stable_count", int(stable.len()))
        .with("lost_count", int(lost.len()))
        .with("lost", elements(&lost))
        .with("never_read_count", int(never_read.len()))
        .with("never_read", elements(&never_read))
        .with("stale_count", int(stale.len()))
        .with("stale", elements(&stale))
        .with("worst_stale", Value::List(worst.collect()))
        .with("stable_latencies", quantiles(stable.iter().map(|(_, status)| status.stable_latency())))
        .with("lost_latencies", quantiles(lost.iter().map(|(_, status)| status.lost_latency())))
        .with("duplicated_count", int(sets.repeated.len()))
        .with("duplicated", repeated(sets))
        .with("unexpected_count", int(unexpected.len()))
        .with("unexpected", list(&unexpected))
}

fn verdict(
    sets: &Sets<'_>,
    analysis: &SetAnalysis<'_>,
    stable: &ElementStatuses<'_>,
    lost: &ElementStatuses<'_>,
) -> Finding {
    let is_timed = sets.history.is_timed;
    let loss = lost.first().filter(|_| is_timed).map(|first| sets.lost(first, lost));
    let repeated = sets.repeated.first().map(|first| sets.repeats(first));
    let unexpected =
        analysis.unexpected.first().map(|first| sets.unexpected(first, analysis.unexpected.len()));
    let failures: Vec<(String, Vec<Location>)> = [loss, repeated, unexpected].into_iter().flatten().collect();
    if !failures.is_empty() {
        let reason: Vec<&str> = failures.iter().map(|(reason, _)| reason.as_str()).collect();
        let mut locations: Vec<Location> =
            failures.iter().flat_map(|(_, locations)| locations.iter().copied()).collect();
        locations.sort_unstable();
        locations.dedup();
        return Finding::fail(reason.join("\n"), locations);
    }
    if !is_timed {
        return Finding::unknown(
            "the history doesn't contain the order of calls, so the check can't tell which reads were the last",
        );
    }
    if stable.is_empty() {
        return Finding::unknown(if sets.reads.is_empty() {
            "no read succeeded, so nothing shows which values the cluster kept"
        } else {
            "no value was acknowledged or read before the last read started, so none can be lost"
        });
    }
    Finding::pass()
}

/// An element that took long to be seen by all.
fn described(sets: &Sets<'_>, number: u32, status: &ElementStatus<'_>) -> Value {
    let absent_at = status.absent.map_or(0, |read| read.called_at.as_ms());
    Value::map([
        ("element", sets.values.value(number).clone()),
        ("stable_latency", int(status.stable_latency())),
        ("known_at", int(status.known_at().as_ms())),
        ("last_absent_at", int(absent_at)),
    ])
}

fn quantiles(latencies: impl Iterator<Item = u64>) -> Value {
    let mut latencies: Vec<u64> = latencies.collect();
    latencies.sort_unstable();
    let Some(last) = latencies.len().checked_sub(1) else { return Value::Map(Vec::new()) };
    let at = |hundredths: usize| latencies[(latencies.len() * hundredths / 100).min(last)];
    Value::map(QUANTILES.map(|(name, hundredths)| (name, int(at(hundredths)))))
}

fn repeated(sets: &Sets<'_>) -> Value {
    let pair =
        |(number, _, times): &(u32, &Operation, usize)| vec![sets.values.value(*number).clone(), int(*times)];
    Value::List(sets.repeated.iter().map(|repeat| Value::List(pair(repeat))).collect())
}

impl Sets<'_> {
    fn sorted(&self, numbers: impl Iterator<Item = u32>) -> Vec<&Value> {
        sorted(numbers.map(|number| self.values.value(number)))
    }

    /// `Message 3 is lost: c1's broadcast on n1 was acknowledged at 2 ms, but c2's read on n2 (8 to 9 ms) doesn't contain
    /// it.`, the last read that did, and how many are lost.
    fn lost(
        &self,
        (number, status): &(u32, ElementStatus<'_>),
        lost: &ElementStatuses<'_>,
    ) -> (String, Vec<Location>) {
        let (history, what) = (self.history, self.names.element);
        let element = self.values.value(*number);
        let known = status.known.map_or_else(String::new, |known| self.known(known));
        let absent = status.absent.map_or_else(String::new, |read| history.describe(read));
        let last = match status.present {
            None => " No read ever contained it.".to_owned(),
            Some(read) if status.known.is_some_and(|known| std::ptr::eq(known, read)) => String::new(),
            Some(read) => format!(" The last read that contained it was {}.", history.describe(read)),
        };
        let all = if lost.len() == 1 {
            String::new()
        } else {
            let elements = self.sorted(lost.iter().map(|(number, _)| *number));
            format!(" In total, {} {what}s are lost: {}.", lost.len(), several(elements.into_iter()))
        };
        let before = [status.known, status.present].into_iter().flatten().map(response_location);
        let locations = before.chain(status.absent.into_iter().flat_map(Operation::locations));
        let what = capital(what);
        let reason =
            format!("{what} {element} is lost: {known}, but {absent} doesn't contain it.{last}{all}");
        (reason, locations.collect())
    }

    /// How an element was known.
    fn known(&self, known: &Operation) -> String {
        if known.f != self.names.add {
            return format!("{} contained it", self.history.describe(known));
        }
        let at = self.history.at(known.returned_at.unwrap_or(known.called_at));
        format!("{}'s {}{} was acknowledged{at}", self.history.client(known), known.f, on(known))
    }

    fn repeats(&self, (number, read, count): &(u32, &Operation, usize)) -> (String, Vec<Location>) {
        let (what, element) = (self.names.element, self.values.value(*number));
        let reason = format!(
            "{} contains duplicates: {what} {element} is in it {} (expected once).",
            self.history.describe(read),
            times(*count)
        );
        (reason, vec![response_location(read)])
    }

    fn unexpected(
        &self,
        (number, read, why): &(u32, &Operation, Unexpected<'_>),
        count: usize,
    ) -> (String, Vec<Location>) {
        let (history, what) = (self.history, self.names.element);
        let (because, other) = match why {
            Unexpected::NeverAdded => (format!("no client ever {} it", self.names.added), None),
            Unexpected::Failed(add) => (format!("{} had failed", history.describe(add)), Some(*add)),
            Unexpected::TooEarly(add) => {
                let later = history.only_later(add.called_at);
                (format!("{} {} it {later}", history.client(add), self.names.added), Some(*add))
            }
        };
        let others = match count {
            1 => String::new(),
            _ => format!(" In total, reads contain {count} unexpected {what}s."),
        };
        let locations = other.into_iter().flat_map(Operation::locations).chain([response_location(read)]);
        let element = self.values.value(*number);
        let reason = format!("{} contains {what} {element}, but {because}.{others}", history.describe(read));
        (reason, locations.collect())
    }
}
