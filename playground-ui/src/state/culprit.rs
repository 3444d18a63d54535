//! Finds the earlier task whose code fails a scenario, by halving the list of the learner's solutions. Each trial runs
//! some of them with our solution of the current task, which passes otherwise. So a failure is never blamed wrongly.

use std::ops::Range;

#[derive(Debug, Clone, PartialEq, Eq)]
pub struct CulpritSearch {
    /// The fewest solutions that are known to fail together.
    pub failing: Option<Range<usize>>,
    /// The solutions of the next trial, until the search has ended.
    pub trial: Option<Range<usize>>,
}

impl CulpritSearch {
    pub const fn among(count: usize) -> Self {
        Self { failing: None, trial: Some(0..count) }
    }

    pub fn after_trial(&self, passed: bool) -> Self {
        let Some(tried) = self.trial.clone() else { return self.clone() };
        if passed {
            let rest = self.failing.as_ref().map(|failing| tried.end..failing.end);
            return Self { failing: self.failing.clone(), trial: rest.filter(|rest| !rest.is_empty()) };
        }
        let first_half = (tried.len() > 1).then(|| tried.start..tried.start + tried.len() / 2);
        Self { failing: Some(tried), trial: first_half }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    /// A trial fails if it has all of the faulty solutions.
    fn search(count: usize, faulty: &[usize]) -> Option<Range<usize>> {
        let mut search = CulpritSearch::among(count);
        while let Some(trial) = &search.trial {
            search =
                search.after_trial(faulty.is_empty() || !faulty.iter().all(|index| trial.contains(index)));
        }
        search.failing
    }

    #[test]
    fn the_search_ends_at_one_task_at_a_group_or_at_none() {
        for faulty in 0..7 {
            assert_eq!(search(7, &[faulty]), Some(faulty..faulty + 1));
        }
        assert_eq!(search(8, &[5, 6]), Some(4..8));
        assert_eq!(search(7, &[]), None);
    }
}
