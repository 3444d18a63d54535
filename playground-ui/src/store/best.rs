//! A learner's best results for a task. Figures trade off against each other, so there is a best run for each
//! figure. The field names are part of the saved JSON format.

use super::record::TaskRecord;
use serde::{Deserialize, Serialize};
use trace::Figure;

/// Values are rounded to this fraction, so that they come back from JSON unchanged.
const PRECISION: f64 = 10_000.0;

#[derive(Debug, Clone, PartialEq, Default, Serialize, Deserialize)]
pub struct BestResults(pub Vec<BestResult>);

#[derive(Debug, Clone, PartialEq, Serialize, Deserialize)]
pub struct BestResult {
    pub scenario: String,
    pub figure: String,
    pub unit: String,
    pub higher_is_better: bool,
    pub seed: u64,
    /// All figures of that run, by name.
    pub values: Vec<(String, f64)>,
}

impl BestResult {
    pub fn value_of(&self, figure: &str) -> Option<f64> {
        self.values.iter().find(|(name, _)| name == figure).map(|(_, value)| *value)
    }

    fn score(&self) -> Option<f64> {
        self.value_of(&self.figure).map(|value| if self.higher_is_better { value } else { -value })
    }
}

impl TaskRecord for BestResults {
    const KIND: &str = "best";

    fn merge(mut self, newer: &Self) -> Self {
        newer.0.iter().for_each(|result| self.keep(result.clone()));
        self
    }
}

impl BestResults {
    pub fn load(task: &str) -> Self {
        Self::read(task)
    }

    /// Adds to the stored results, because another tab may have done better. Returns all of them.
    pub fn save(&self, task: &str) -> Self {
        self.add_to(task);
        Self::read(task)
    }

    pub fn is_empty(&self) -> bool {
        self.0.is_empty()
    }

    pub fn of_scenario(&self, scenario: &str) -> Vec<BestResult> {
        self.0.iter().filter(|result| result.scenario == scenario).cloned().collect()
    }

    pub fn record(&mut self, scenario: &str, seed: u64, figures: &[Figure]) {
        let rounded = |figure: &Figure| (figure.value * PRECISION).round() / PRECISION;
        let figures = figures.iter().filter(|figure| rounded(figure).is_finite());
        for figure in figures.clone() {
            self.keep(BestResult {
                scenario: scenario.to_owned(),
                figure: figure.name.clone(),
                unit: figure.unit.clone(),
                higher_is_better: figure.at_least.is_some(),
                seed,
                values: figures.clone().map(|figure| (figure.name.clone(), rounded(figure))).collect(),
            });
        }
    }

    fn keep(&mut self, new: BestResult) {
        match self.0.iter_mut().find(|old| old.scenario == new.scenario && old.figure == new.figure) {
            Some(old) if new.score() > old.score() => *old = new,
            Some(_) => {}
            None => self.0.push(new),
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn each_figure_keeps_its_best_run() {
        let mut best = BestResults::default();
        let figure = |name: &str, value, at_least| Figure {
            name: name.to_owned(),
            value,
            at_least,
            ..Figure::default()
        };
        for (seed, cost, hits) in [(1, f64::NAN, 60.0), (2, 1.0 / 3.0, 50.0), (3, 9.0, 90.0), (4, 5.0, 90.0)]
        {
            best.record("calm", seed, &[figure("cost", cost, None), figure("hits", hits, Some(40.0))]);
        }
        let kept: Vec<_> = best.0.iter().map(|result| (result.figure.as_str(), result.seed)).collect();
        assert_eq!(kept, [("hits", 3), ("cost", 2)]);
        assert_eq!(
            serde_json::from_str::<BestResults>(&serde_json::to_string(&best).unwrap()).unwrap(),
            best
        );
    }
}
