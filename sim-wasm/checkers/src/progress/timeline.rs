//! Whether a claim about all nodes holds, moment by moment. What happens at the same time is one moment, and what
//! holds after a moment's last record holds until the next moment.

use super::condition::{Claim, Condition};
use super::views::{Live, Sameness, Sight, called, whose};
use crate::verdict::{Location, Malformed};
use trace::{Settings, Time};

/// What is asked of live nodes at a moment.
#[derive(Debug, Clone)]
pub(crate) struct ClusterPredicate<'a> {
    pub field: &'a str,
    pub claim: Claim,
    /// Whether one live node that is as asked is enough.
    pub is_one_enough: bool,
}

/// The answer at one moment.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) struct Evaluation {
    pub at: Time,
    pub holds: bool,
    /// How many sights there have been by then.
    pub after: usize,
}

/// The answers at all moments. It does not hold where there is nobody to ask: no live node, or no two that could
/// differ.
///
/// # Errors
/// When a value cannot be judged.
pub(crate) fn evaluate_timeline(
    sights: &[Sight],
    predicate: &ClusterPredicate,
    settings: &Settings,
) -> Result<Vec<Evaluation>, Malformed> {
    let sameness = Sameness::of(settings);
    let (mut live, mut after) = (Live::default(), 0);
    let mut found = Vec::new();
    for group in sights.chunk_by(|a, b| a.record.at == b.record.at) {
        group.iter().for_each(|sight| live.take(sight));
        after += group.len();
        let holds = predicate.holds(&live, sameness)?;
        found.push(Evaluation { at: group[0].record.at, holds, after });
    }
    Ok(found)
}

/// From when on it has held to the end; `None` when it does not hold at the end.
pub(crate) fn holds_since(timeline: &[Evaluation]) -> Option<Time> {
    let trailing = timeline.iter().rev().take_while(|evaluation| evaluation.holds).last();
    trailing.map(|evaluation| evaluation.at)
}

impl ClusterPredicate<'_> {
    fn holds(&self, live: &Live, sameness: Sameness) -> Result<bool, Malformed> {
        let Claim::Each(condition) = &self.claim else {
            return Ok(live.len() > 1 && sameness.odd_pair(live).is_none());
        };
        let mut good = 0;
        for (_, value, record) in live.iter() {
            good += usize::from(condition.holds(value, (record, self.field))?);
        }
        Ok(good > 0 && (self.is_one_enough || good == live.len()))
    }

    /// Why it did not hold after these sights, and where that is seen: "n2's `role` was \"follower\"".
    pub(crate) fn against(&self, sights: &[Sight], settings: &Settings) -> (String, Vec<Location>) {
        let live = Live::after(sights);
        match &self.claim {
            _ if live.len() == 0 => ("there was no record of a live node".to_owned(), Vec::new()),
            Claim::Each(condition) => self.against_each(condition, &live),
            _ => self.against_same(&live, settings),
        }
    }

    /// Why it did not hold last, and when: "At the end of the run, n2's `role` was ...".
    pub(crate) fn still_against(
        &self,
        sights: &[Sight],
        timeline: &[Evaluation],
        settings: &Settings,
    ) -> (String, Vec<Location>) {
        let Some(last) = timeline.iter().rposition(|evaluation| !evaluation.holds) else {
            let first = timeline.first().map_or(Time::ZERO, |evaluation| evaluation.at);
            return (format!("Before {first}, there was no record of a live node"), Vec::new());
        };
        let (what, locations) = self.against(&sights[..timeline[last].after], settings);
        let when = timeline.get(last + 1).map_or_else(
            || "At the end of the run".to_owned(),
            |next| format!("From {} to {}", timeline[last].at, next.at),
        );
        (format!("{when}, {what}"), locations)
    }

    /// The claim around a verb: "`role` must be \"leader\" on all live nodes".
    pub(crate) fn claim(&self, verb: &str) -> String {
        let what = if self.field.is_empty() { "the view".to_owned() } else { called(self.field) };
        let nodes = if self.is_one_enough { "on at least one live node" } else { "on all live nodes" };
        match &self.claim {
            Claim::Each(condition) => format!("{what} {verb} {} {nodes}", condition.words()),
            _ => format!("{what} {verb} the same {nodes}"),
        }
    }

    fn against_each(&self, condition: &Condition, live: &Live) -> (String, Vec<Location>) {
        let locations = live.iter().map(|(_, _, record)| record.location);
        if self.is_one_enough {
            let all: Vec<String> = live.iter().map(|(who, value, _)| format!("{who}: {value}")).collect();
            let what = called(self.field);
            return (
                format!("no live node's {what} was {} ({})", condition.words(), all.join(", ")),
                locations.collect(),
            );
        }
        let bad = live
            .iter()
            .find(|(_, value, record)| !condition.holds(value, (record, self.field)).unwrap_or(false));
        bad.map_or_else(Default::default, |(who, value, record)| {
            (format!("{} was {value}", whose(who, self.field)), vec![record.location])
        })
    }

    fn against_same(&self, live: &Live, settings: &Settings) -> (String, Vec<Location>) {
        let Some([(value, record), (other, its)]) = Sameness::of(settings).odd_pair(live) else {
            let locations = live.iter().map(|(_, _, record)| record.location).collect();
            return ("only one node was alive, so there was nothing to compare".to_owned(), locations);
        };
        let mut locations = vec![record.location, its.location];
        locations.sort_unstable();
        let (one, two) = (whose(&record.who, self.field), whose(&its.who, self.field));
        (format!("{one} was {value}, but {two} was {other}"), locations)
    }
}
