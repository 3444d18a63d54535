//! The scene of a step: the moment at which the page asks the step's question.
//!
//! A step has one entry in the session's record. That entry first covers the actions of the scene, and grows
//! when the viewer goes on. So the record is the same whether or not the step has stopped at its scene.

use worker_api::live::{LiveRun, Place, PlacedAction, TooManyActions};

#[derive(Debug, Clone, PartialEq, Eq)]
pub struct StepScene {
    pub place: Place,
    /// The actions of the step that wait until the viewer goes on.
    pub held_actions: Vec<PlacedAction>,
}

impl StepScene {
    /// Performs the held actions of the last started step. They happen later if the viewer has let the clock run.
    pub fn release(&self, run: &mut LiveRun, now: Place) -> Result<(), TooManyActions> {
        let now = now.max(self.place);
        let delay = now.at - self.place.at;
        run.edit(now, |record| {
            record.truncate(now);
            let earliest = record.actions.last().map_or(Place::default(), |last| last.place);
            for PlacedAction { place, action } in self.held_actions.iter().cloned() {
                let place = Place { at: place.at + delay, ..place }.max(earliest);
                record.actions.push(PlacedAction { place, action });
            }
            if let Some(step) = record.steps.last_mut() {
                step.actions.end = record.actions.len();
            }
        })
    }
}
