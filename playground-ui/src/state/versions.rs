//! A program beside all other programs that are kept for its task, with what each has passed.

use super::Standing;
use crate::store::{Draft, DraftVersions, Passes};
use std::collections::BTreeMap;

#[derive(Debug, PartialEq, Eq)]
pub struct ProgramVersions {
    pub task: String,
    pub current: String,
    /// The text that was put aside last comes first.
    pub others: Vec<String>,
    pub passes: Passes,
    /// When each text was saved, in milliseconds since 1970.
    pub saved_ms: BTreeMap<String, u64>,
}

impl ProgramVersions {
    pub fn load(task: &str, current: &str) -> Self {
        let stored = DraftVersions::load(task);
        let passes = Passes::load(task);
        let passed = passes.in_python().map(|entry| &entry.program).filter(|text| !stored.contains(text));
        let all = stored.current.iter().chain(stored.others.iter().rev()).chain(passed);
        let others = all.filter(|text| *text != current).cloned().collect();
        Self { task: task.to_owned(), current: current.to_owned(), others, passes, saved_ms: stored.saved_ms }
    }

    /// Deletes other versions from the storage, with their results. The task's progress stays.
    pub fn delete(&self, texts: &[String]) {
        if Draft::load(&self.task).is_some_and(|draft| texts.contains(&draft.text)) {
            DraftVersions::select(&self.task, &self.current);
        }
        texts.iter().for_each(|text| DraftVersions::delete(&self.task, text));
        Passes::update(&self.task, |passes| passes.forget(texts));
    }

    pub fn has_passed(&self, stage: usize) -> bool {
        self.passes.of(&self.current).is_some_and(|entry| entry.passed >= stage)
    }

    pub fn has_survived(&self, stage: usize) -> bool {
        self.passes.of(&self.current).is_some_and(|entry| entry.survived >= stage)
    }

    /// Returns the latest program that has passed this stage, unless the current one has.
    pub fn other_that_passed(&self, stage: usize) -> Option<&str> {
        let entry = self.passes.in_python().find(|entry| entry.passed >= stage)?;
        (!self.has_passed(stage)).then_some(&entry.program)
    }

    pub fn other_that_survived(&self, stage: usize) -> Option<&str> {
        let entry = self.passes.in_python().find(|entry| entry.survived >= stage)?;
        (!self.has_survived(stage)).then_some(&entry.program)
    }

    /// Takes those marks from a stage's standing that the current program hasn't earned.
    pub fn own_standing(&self, stage: usize, standing: Standing) -> Standing {
        match standing {
            _ if !self.has_passed(stage) => Standing::NotPassed,
            Standing::Survived if !self.has_survived(stage) => Standing::Passed,
            _ => standing,
        }
    }
}
