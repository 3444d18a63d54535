//! Everything that is needed to replay a live session.

use super::{ACTIONS_MAX, LiveAction, LiveSetup, Place, PlacedAction, RunStart, TooManyActions};
use serde::{Deserialize, Serialize};

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct SessionRecord {
    pub start: RunStart,
    /// The actions are sorted by place.
    pub actions: Vec<PlacedAction>,
    /// The guided steps of a demo that the viewer has started. They don't affect the run.
    pub steps: Vec<StepStart>,
}

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct StepStart {
    pub place: Place,
    /// The indices of the step's own actions.
    pub actions: std::ops::Range<usize>,
}

#[derive(Default)]
pub struct RecordDifference {
    /// The number of actions at the start that both records have.
    pub shared_actions: usize,
    pub place: Place,
}

impl SessionRecord {
    #[must_use]
    pub fn new(start: impl Into<RunStart>) -> Self {
        Self { start: start.into(), actions: Vec::new(), steps: Vec::new() }
    }

    /// Returns the index of the action that ends the load.
    #[must_use]
    pub fn load_end(&self) -> Option<usize> {
        self.actions.iter().position(|placed| placed.action == LiveAction::EndLoad)
    }

    /// Returns whether the viewer has done something that no guided step has asked for.
    #[must_use]
    pub fn has_own_actions(&self) -> bool {
        self.actions.len() > self.steps.iter().map(|step| step.actions.len()).sum()
    }

    /// Forgets the actions and steps after `place`.
    pub fn truncate(&mut self, place: Place) {
        self.actions.retain(|action| action.place <= place);
        self.steps.retain(|step| step.place <= place);
        self.steps.iter_mut().for_each(|step| step.actions.end = step.actions.end.min(self.actions.len()));
    }

    /// Returns the number of leading actions that two records share, and the place of the first other action.
    /// Returns `None` if their actions are equal.
    #[must_use]
    pub fn first_difference(&self, other: &Self) -> Option<RecordDifference> {
        let shared = self.actions.iter().zip(&other.actions).take_while(|(one, other)| one == other).count();
        let differing = self.actions.get(shared).into_iter().chain(other.actions.get(shared));
        Some(RecordDifference { shared_actions: shared, place: differing.map(|action| action.place).min()? })
    }

    /// # Errors
    /// Returns a sentence for the viewer if the record exceeds a limit or is inconsistent.
    pub fn validate(&self) -> Result<(), String> {
        if self.actions.len() > ACTIONS_MAX {
            return Err(TooManyActions.to_string());
        }
        let is_consistent = self.actions.is_sorted_by_key(|action| action.place)
            && self.steps.is_sorted_by_key(|step| step.place)
            && self.steps.iter().all(|step| self.actions.get(step.actions.clone()).is_some());
        if !is_consistent {
            return Err("The actions of this session are out of order.".to_owned());
        }
        self.start.cluster().map_or(Ok(()), LiveSetup::validate)
    }
}
