//! The further runs that close a bug. An edit can make a bug rarer without mending it, so an ordinary hunt isn't enough.

use super::{HuntReport, counted};
use serde::{Deserialize, Serialize};

/// A bug that shows once in as many events as finding it took gets through with a probability of e⁻⁴, or 2%.
const EFFORT_FACTOR: u64 = 4;

/// A hunt in only that scenario in which a bug was found. It follows the ordinary hunt, with the next seeds.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct Recheck {
    pub scenario: String,
    pub budget: u64,
}

impl Recheck {
    /// `effort` is the number of events until the find. A quick find may have been luck, so there is a minimum.
    #[must_use]
    pub fn new(scenario: &str, effort: u64, ordinary_budget: u64) -> Self {
        let budget = effort.saturating_mul(EFFORT_FACTOR).max(ordinary_budget / 2);
        Self { scenario: scenario.to_owned(), budget }
    }
}

impl HuntReport {
    /// Returns the number of runs that have passed or failed.
    #[must_use]
    pub const fn judged_runs(&self) -> u64 {
        self.runs - self.discarded - self.undecided.len() as u64
    }

    /// Returns whether these runs of a [`Recheck`] close its bug. Discarded runs don't count against that, because a
    /// right program with its own design may never be comparable with the solution.
    #[must_use]
    pub const fn closes_bug(&self) -> bool {
        self.find.is_none() && self.judged_runs() >= self.undecided.len() as u64
    }

    /// Describes the runs of a [`Recheck`] without a find.
    #[must_use]
    pub fn recheck_summary(&self) -> String {
        if !self.closes_bug() {
            return "The bug stays open, because most runs of the kind that found it had no verdict."
                .to_owned();
        }
        match self.judged_runs() {
            0 => "The bug is closed, because the runs of the kind that found it can't judge this program."
                .to_owned(),
            runs => format!(
                "The bug is closed after {} of the kind that found it.",
                counted(runs, "more run", "more runs")
            ),
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_recheck_grows_with_the_effort_of_its_find() {
        assert_eq!([10, 600].map(|effort| Recheck::new("h", effort, 1_000).budget), [500, 2_400]);
    }

    #[test]
    fn runs_without_a_verdict_close_no_bug() {
        let report =
            |runs| HuntReport { runs, undecided: vec![("h".to_owned(), 1); 2], ..HuntReport::default() };
        assert_eq!([3, 5].map(|runs| report(runs).closes_bug()), [false, true]);
    }
}
