//! The finds of a task's hunts, which of them are open bugs, and the highest stage that has survived. The field names
//! are part of the saved JSON format.

use super::record::TaskRecord;
use serde::{Deserialize, Serialize};
use std::collections::{BTreeMap, BTreeSet};
use tracks::TaskCard;
use worker_api::failure::{HuntRun, Recheck, hunt_budget};

/// An invariant that breaks in a Run counts as the find of a hunt with this name and the stage's number. No such hunt
/// exists, because the next Run repeats that scenario anyway.
const RUN_OF_STAGE: &str = "run of stage ";

fn stage_of(card: &TaskCard, hunt: &str) -> usize {
    let of_run = hunt.strip_prefix(RUN_OF_STAGE).and_then(|number| number.parse().ok());
    of_run.unwrap_or_else(|| card.stage_of_hunt(hunt))
}

#[derive(Debug, Clone, PartialEq, Eq, Default, Serialize, Deserialize)]
pub struct HuntRecord {
    pub finds: BTreeSet<HuntRun>,
    /// The highest stage that has survived, or 0. Its hunt includes those of the earlier stages. A task is one stage.
    pub survived: usize,
    /// A revision for each hunt with a find, which is odd while its bug is open. Revisions only grow, so the records of
    /// tabs and backups can merge in any order.
    #[serde(default, skip_serializing_if = "BTreeMap::is_empty")]
    pub(super) bugs: BTreeMap<String, u32>,
    /// For each hunt with a find, the most events that finding one took.
    #[serde(default, skip_serializing_if = "BTreeMap::is_empty")]
    pub(super) efforts: BTreeMap<String, u64>,
}

impl TaskRecord for HuntRecord {
    const KIND: &str = "hunts";

    fn merge(mut self, newer: &Self) -> Self {
        self.finds.extend(newer.finds.iter().cloned());
        self.survived = self.survived.max(newer.survived);
        for (hunt, revision) in &newer.bugs {
            let own = self.bugs.entry(hunt.clone()).or_default();
            *own = (*own).max(*revision);
        }
        newer.efforts.iter().fold(self, |record, (hunt, events)| record.with_effort(hunt, *events))
    }
}

impl HuntRecord {
    pub fn load(task: &str) -> Self {
        Self::read(task)
    }

    /// Adds to the stored record, because another tab may have hunted too.
    pub fn save(&self, task: &str) {
        self.add_to(task);
    }

    pub fn is_empty(&self) -> bool {
        *self == Self::default()
    }

    /// Returns the finds of the bugs that are open at this stage.
    pub fn open_finds(&self, card: &TaskCard, stage: usize) -> Vec<HuntRun> {
        let open: BTreeSet<_> = self.open_hunts(card, stage).collect();
        self.finds.iter().filter(|(hunt, _)| open.contains(hunt)).cloned().collect()
    }

    /// Returns whether the find is an invariant that broke in a scenario, and not in a hunt.
    pub fn is_from_run((hunt, _): &HuntRun) -> bool {
        hunt.starts_with(RUN_OF_STAGE)
    }

    /// A stage also runs the hunts of the earlier stages, so it has their bugs too.
    pub fn has_open_bug(&self, card: &TaskCard, stage: usize) -> bool {
        self.open_hunts(card, stage).next().is_some()
    }

    /// The revision grows even if the bug is open, so that a hunt of an older program can't close it.
    pub fn with_find(mut self, find: HuntRun) -> Self {
        let revision = self.bugs.entry(find.0.clone()).or_insert(1);
        *revision = revision.saturating_add(1) | 1;
        self.finds.insert(find);
        self
    }

    pub fn with_effort(mut self, hunt: &str, events: u64) -> Self {
        let effort = self.efforts.entry(hunt.to_owned()).or_default();
        *effort = events.max(*effort);
        self
    }

    /// Returns what a program must survive to close the open bugs. An older find has no effort, but took at most one budget.
    pub fn rechecks(&self, card: &TaskCard, stage: usize) -> Vec<Recheck> {
        let budget = hunt_budget(card.project.is_some());
        let hunts: BTreeSet<_> = self.open_hunts(card, stage).collect();
        let effort = |hunt: &str| self.efforts.get(hunt).copied().unwrap_or(budget);
        hunts.into_iter().map(|hunt| Recheck::new(hunt, effort(hunt), budget)).collect()
    }

    /// `self` must be the record from the start of the hunt, because the hunt says nothing about later finds.
    pub fn with_survival(&self, card: &TaskCard, stage: usize) -> Self {
        Self { survived: self.survived.max(stage), ..self.with_closed_bugs(card, stage) }
    }

    pub fn with_broken_invariant(self, stage: usize, seed: u64) -> Self {
        self.with_find((format!("{RUN_OF_STAGE}{stage}"), seed))
    }

    pub fn with_closed_bugs(&self, card: &TaskCard, stage: usize) -> Self {
        let mut next = self.clone();
        for hunt in self.open_hunts(card, stage) {
            next.bugs.insert(hunt.clone(), self.revision(card, hunt).saturating_add(1));
        }
        next
    }

    fn open_hunts(&self, card: &TaskCard, stage: usize) -> impl Iterator<Item = &String> {
        let hunts = self.finds.iter().map(|(hunt, _)| hunt);
        hunts.filter(move |hunt| stage_of(card, hunt) <= stage && self.revision(card, hunt) % 2 == 1)
    }

    /// Format 4 has no revisions. Its find is open unless the find's stage has survived.
    fn revision(&self, card: &TaskCard, hunt: &str) -> u32 {
        let has_survived = self.survived >= card.stage_of_hunt(hunt);
        self.bugs.get(hunt).copied().unwrap_or(u32::from(!has_survived))
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use tracks::ProjectCard;

    fn card() -> TaskCard {
        let project = ProjectCard { hunts: vec![("crashes".to_owned(), 3)], ..ProjectCard::default() };
        TaskCard { project: Some(project), ..TaskCard::default() }
    }

    fn find() -> HuntRun {
        ("crashes".to_owned(), 7)
    }

    #[test]
    fn only_a_hunt_that_includes_the_finds_stage_closes_its_bug() {
        let card = card();
        let found = HuntRecord::default().with_find(find());
        assert_eq!([2, 3, 4].map(|stage| found.has_open_bug(&card, stage)), [false, true, true]);
        assert!(found.with_survival(&card, 2).has_open_bug(&card, 3));
        assert!(!found.with_survival(&card, 4).has_open_bug(&card, 3));
    }

    #[test]
    fn an_open_bug_is_rechecked_where_it_was_found_also_at_a_later_stage() {
        let old = HuntRecord::default().with_find(find());
        let found = old.clone().merge(&old.clone().with_effort("crashes", 600_000));
        let recheck = |budget| [Recheck { scenario: "crashes".to_owned(), budget }];
        assert_eq!(found.rechecks(&card(), 4), recheck(2_400_000));
        assert_eq!(old.rechecks(&card(), 4), recheck(4_000_000));
        assert_eq!(found.with_survival(&card(), 4).rechecks(&card(), 4), []);
    }

    #[test]
    fn a_broken_invariant_is_a_bug_of_its_stage_and_closing_it_earns_no_shield() {
        let found = HuntRecord::default().with_broken_invariant(2, 1);
        assert_eq!([1, 2].map(|stage| found.has_open_bug(&card(), stage)), [false, true]);
        let closed = found.with_closed_bugs(&card(), 2);
        assert_eq!((closed.has_open_bug(&card(), 2), closed.survived), (false, 0));
    }

    #[test]
    fn the_later_record_wins_in_either_order_and_the_mark_stays() {
        let card = card();
        let found = HuntRecord::default().with_find(find());
        let mended = found.with_survival(&card, 3);
        let broken_again = mended.clone().with_find(find());
        let found_meanwhile = found.clone().with_find(find());
        for (other, is_open) in [(found, false), (broken_again, true), (found_meanwhile, true)] {
            let merged = mended.clone().merge(&other);
            assert_eq!(merged, other.merge(&mended));
            assert_eq!((merged.has_open_bug(&card, 3), merged.survived), (is_open, 3));
        }
    }

    #[test]
    fn a_find_without_a_revision_is_open_unless_its_stage_has_survived() {
        let old = |survived| HuntRecord { finds: [find()].into(), survived, ..HuntRecord::default() };
        assert_eq!([0, 2, 3].map(|survived| old(survived).has_open_bug(&card(), 4)), [true, true, false]);
    }
}
