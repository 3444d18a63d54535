//! What the Runs of a program have shown, each for one version of the task and of the simulator. The names of the fields
//! and the variants are part of the saved JSON format.
//!
//! Runs are deterministic, so no verdict replaces another, and the records of tabs and backups can merge in any order.

use super::record::TaskRecord;
use super::{DraftVersions, Passes};
use crate::fetch::simulator_id;
use serde::{Deserialize, Serialize};
use std::collections::BTreeSet;
use trace::Digest;
use tracks::{Task, TaskCard, TaskVersion};

#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum ProgramOutcome {
    /// A scenario has failed, on any seed.
    Failed,
    /// All scenarios have passed as grading runs them by default.
    Passed,
    /// They have passed on other seeds, or with the learner's solutions of earlier tasks.
    PassedWithOptions,
    Survived,
}

#[derive(Debug, Clone, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
struct ProgramVerdict {
    /// The digest of the program's text.
    program: String,
    simulator: String,
    /// The version of each stage, up to the one with the outcome. A task is one stage.
    stages: Vec<TaskVersion>,
    outcome: ProgramOutcome,
}

impl ProgramVerdict {
    /// A stage also runs the earlier ones. So a failure holds for the later stages, and a pass for the earlier ones.
    fn holds_for(&self, stages: &[TaskVersion]) -> bool {
        if self.outcome == ProgramOutcome::Failed {
            stages.starts_with(&self.stages)
        } else {
            self.stages.starts_with(stages)
        }
    }
}

#[derive(Debug, Clone, PartialEq, Eq, Default, Serialize, Deserialize)]
pub struct Verdicts(BTreeSet<ProgramVerdict>);

fn digest(program: &str) -> String {
    Digest::of_text(program).to_string()
}

impl TaskRecord for Verdicts {
    const KIND: &str = "verdicts";

    fn merge(self, newer: &Self) -> Self {
        Self(&self.0 | &newer.0)
    }
}

impl Verdicts {
    pub fn load(task: &str) -> Self {
        Self::read(task)
    }

    /// Stores a new verdict, and drops those of the programs that are no longer kept.
    pub fn record(task: &Task, stage: usize, program: &str, outcome: ProgramOutcome) {
        let versions = DraftVersions::load(&task.id);
        let passes = Passes::load(&task.id);
        let programs = versions.iter().chain(passes.in_python().map(|entry| &entry.program));
        let kept: BTreeSet<String> = programs.map(|text| digest(text)).collect();
        let simulator = simulator_id();
        Self::change(&task.id, |verdicts| {
            verdicts.0.retain(|verdict| verdict.simulator == simulator && kept.contains(&verdict.program));
            verdicts.add(&task.card, stage, program, outcome);
        });
    }

    fn add(&mut self, card: &TaskCard, stage: usize, program: &str, outcome: ProgramOutcome) {
        let stages = card.versions[..stage].to_vec();
        self.0.insert(ProgramVerdict {
            program: digest(program),
            simulator: simulator_id(),
            stages,
            outcome,
        });
    }

    pub fn is_empty(&self) -> bool {
        self.0.is_empty()
    }

    /// Leaves out the verdicts of other releases, whose checks can differ.
    pub fn of_this_simulator(mut self) -> Self {
        let simulator = simulator_id();
        self.0.retain(|verdict| verdict.simulator == simulator);
        self
    }

    /// Returns whether the program has had this outcome in the stage as it is now.
    pub fn has(&self, card: &TaskCard, stage: usize, program: &str, outcome: ProgramOutcome) -> bool {
        let stages = &card.versions[..stage];
        self.of(program).any(|verdict| verdict.outcome == outcome && verdict.holds_for(stages))
    }

    /// Returns the highest stage in which the program has had this outcome and has never failed, or 0.
    pub fn highest_stage(&self, card: &TaskCard, program: &str, outcome: ProgramOutcome) -> usize {
        let has = |stage, outcome| self.has(card, stage, program, outcome);
        let stages = 1..=card.last_stage();
        stages.take_while(|stage| has(*stage, outcome) && !has(*stage, ProgramOutcome::Failed)).count()
    }

    /// Returns whether the program has a verdict for another version of the stage.
    pub fn has_outdated(&self, card: &TaskCard, stage: usize, program: &str) -> bool {
        let mut versions = self.of(program).filter_map(|verdict| verdict.stages.get(stage - 1));
        versions.any(|version| *version != card.versions[stage - 1])
    }

    fn of(&self, program: &str) -> impl Iterator<Item = &ProgramVerdict> {
        let program = digest(program);
        self.0.iter().filter(move |verdict| verdict.program == program)
    }
}

#[cfg(test)]
mod tests {
    use super::ProgramOutcome::{Failed, Passed};
    use super::*;
    use tracks::ProjectCard;

    fn project(versions: [u32; 3]) -> TaskCard {
        let project = ProjectCard { stages: vec![String::new(); 3], ..ProjectCard::default() };
        TaskCard { project: Some(project), versions: versions.map(TaskVersion).into(), ..TaskCard::default() }
    }

    #[test]
    fn a_pass_holds_for_its_own_program_up_to_the_first_changed_stage() {
        let mut verdicts = Verdicts::default();
        verdicts.add(&project([1, 2, 3]), 3, "a", Passed);
        let passed = |versions| verdicts.highest_stage(&project(versions), "a", Passed);
        assert_eq!([[1, 2, 3], [1, 2, 9], [7, 8, 9]].map(passed), [3, 2, 0]);
        assert_eq!([2, 3].map(|stage| verdicts.has_outdated(&project([1, 2, 9]), stage, "a")), [false, true]);
        assert_eq!(verdicts.highest_stage(&project([1, 2, 3]), "b", Passed), 0);
    }

    #[test]
    fn a_failure_outweighs_a_pass_from_its_stage_on_until_that_stage_changes() {
        let before = project([1, 2, 3]);
        let after = project([1, 8, 9]);
        let mut verdicts = Verdicts::default();
        verdicts.add(&before, 2, "a", Failed);
        verdicts.add(&before, 3, "a", Passed);
        verdicts.add(&after, 3, "a", Passed);
        assert_eq!([before, after].map(|card| verdicts.highest_stage(&card, "a", Passed)), [1, 3]);
    }
}
