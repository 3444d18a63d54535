//! The programs that have passed a task, each with its results. The field names are part of the saved JSON format.
//!
//! Progress from before this record has no entry here, so its program is unknown.

use super::module::is_module;
use super::record::TaskRecord;
use super::{DraftVersions, ProgramOutcome, Verdicts};
use serde::{Deserialize, Serialize};
use tracks::TaskCard;

#[derive(Debug, Clone, PartialEq, Eq, Default, Serialize, Deserialize)]
pub struct PassedProgram {
    pub program: String,
    /// The highest stage that this program has passed. A task is one stage.
    pub passed: usize,
    /// The highest stage whose hunt it has survived, or 0.
    pub survived: usize,
    pub survival: Survival,
}

/// The size of the hunt that a program has survived.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Default, Serialize, Deserialize)]
pub struct Survival {
    pub runs: u64,
    pub crashes: u64,
    pub cuts: u64,
}

impl PassedProgram {
    /// The storage has only the name of a module, so a module can't stand in for a program in Python.
    fn is_as_good_as(&self, other: &Self) -> bool {
        self.passed >= other.passed
            && self.survived >= other.survived
            && is_module(&self.program) == is_module(&other.program)
    }
}

/// The latest program comes first.
#[derive(Debug, Clone, PartialEq, Eq, Default, Serialize, Deserialize)]
pub struct Passes(Vec<PassedProgram>);

impl TaskRecord for Passes {
    const KIND: &str = "passes";

    fn merge(mut self, newer: &Self) -> Self {
        newer.0.iter().rev().cloned().for_each(|entry| self.add(entry));
        self
    }
}

impl Passes {
    pub fn load(task: &str) -> Self {
        Self::read(task)
    }

    pub fn update(task: &str, change: impl FnOnce(&mut Self)) {
        Self::change(task, change);
    }

    /// Stores a new result of a program.
    pub fn record(task: &str, result: PassedProgram) {
        let versions = DraftVersions::load(task);
        Self::update(task, |passes| {
            passes.add(result);
            passes.prune(&versions);
        });
    }

    pub const fn is_empty(&self) -> bool {
        self.0.is_empty()
    }

    pub fn of(&self, program: &str) -> Option<&PassedProgram> {
        self.0.iter().find(|entry| entry.program == program)
    }

    pub fn in_python(&self) -> impl Iterator<Item = &PassedProgram> {
        self.0.iter().filter(|entry| !is_module(&entry.program))
    }

    pub fn survival(&self, stage: usize) -> Option<Survival> {
        self.0.iter().find(|entry| entry.survived >= stage).map(|entry| entry.survival)
    }

    /// Lowers each result to the stage for which it still holds, which can be 0.
    pub fn limit_to(&mut self, verdicts: &Verdicts, card: &TaskCard) {
        for entry in &mut self.0 {
            let highest_stage = |outcome| verdicts.highest_stage(card, &entry.program, outcome);
            entry.passed = entry.passed.min(highest_stage(ProgramOutcome::Passed));
            entry.survived = entry.survived.min(entry.passed).min(highest_stage(ProgramOutcome::Survived));
        }
    }

    pub fn forget(&mut self, programs: &[String]) {
        self.0.retain(|entry| !programs.contains(&entry.program));
    }

    /// A program with a known bug must not be offered as one that survives.
    pub fn note_bug(&mut self, program: &str, stage: usize) {
        for entry in self.0.iter_mut().filter(|entry| entry.program == program) {
            entry.survived = entry.survived.min(stage.saturating_sub(1));
        }
    }

    fn add(&mut self, result: PassedProgram) {
        let Some(known) = self.0.iter_mut().find(|known| known.program == result.program) else {
            return self.0.insert(0, result);
        };
        known.passed = known.passed.max(result.passed);
        if result.survived > known.survived {
            known.survived = result.survived;
            known.survival = result.survival;
        }
    }

    /// Every edit that passes would add a program. So one that was edited away goes once a later one is as good.
    fn prune(&mut self, versions: &DraftVersions) {
        for entry in std::mem::take(&mut self.0) {
            if versions.contains(&entry.program) || !self.0.iter().any(|later| later.is_as_good_as(&entry)) {
                self.0.push(entry);
            }
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn passes(results: &[(&str, usize, usize)]) -> Passes {
        let mut passes = Passes::default();
        for &(program, passed, survived) in results {
            passes.add(PassedProgram {
                program: program.to_owned(),
                passed,
                survived,
                ..PassedProgram::default()
            });
        }
        passes
    }

    #[test]
    fn each_mark_keeps_a_program_and_each_version_keeps_its_marks() {
        let mut all = passes(&[
            ("version", 1, 0),
            ("survivor", 2, 2),
            ("edited", 3, 0),
            ("furthest", 4, 0),
            ("latest", 1, 0),
        ]);
        all.prune(&DraftVersions { others: vec!["version".to_owned()], ..DraftVersions::default() });
        assert_eq!(
            all,
            passes(&[("version", 1, 0), ("survivor", 2, 2), ("furthest", 4, 0), ("latest", 1, 0)])
        );
    }

    #[test]
    fn merging_moves_no_result_to_another_program() {
        let all = passes(&[("a", 3, 0), ("b", 1, 0)]).merge(&passes(&[("a", 2, 2), ("c", 4, 4)]));
        assert_eq!(all, passes(&[("a", 3, 2), ("b", 1, 0), ("c", 4, 4)]));
    }

    #[test]
    fn a_bug_takes_the_survival_from_its_own_program() {
        let mut all = passes(&[("a", 4, 4), ("b", 4, 4)]);
        all.note_bug("a", 3);
        assert_eq!(all, passes(&[("a", 4, 2), ("b", 4, 4)]));
    }
}
