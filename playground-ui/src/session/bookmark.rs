//! Remembers where a viewer is, so that the page can play the steps for a while and then bring the viewer back.

use super::state::{SeekGoal, SessionState};
use super::steps::OpenStep;
use trace::Time;
use worker_api::live::{Place, RecordHistory};

#[derive(Debug, Clone, PartialEq, Eq)]
pub struct SessionBookmark {
    history: RecordHistory,
    place: Place,
    seen_until: Time,
    open_step: OpenStep,
    /// A result and the start of the next step have the same place, so only this tells them apart.
    is_result_read: bool,
    prediction: Option<(usize, usize)>,
}

impl SessionState {
    pub fn bookmark(&self) -> SessionBookmark {
        SessionBookmark {
            history: self.run.history(),
            place: self.place(),
            seen_until: self.seen_until,
            open_step: self.steps.open.clone(),
            is_result_read: self.steps.is_result_read,
            prediction: self.steps.prediction,
        }
    }

    pub(super) fn return_to(&mut self, bookmark: SessionBookmark) {
        self.run.restore(bookmark.history);
        self.jump(SeekGoal::Place(bookmark.place));
        self.seen_until = bookmark.seen_until;
        self.steps.open = bookmark.open_step;
        self.steps.is_result_read = bookmark.is_result_read;
        self.steps.prediction = bookmark.prediction;
    }
}
