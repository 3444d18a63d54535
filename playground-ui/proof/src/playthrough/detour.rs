//! Leaves a demo's steps, as a viewer does who crashes a node or cuts a link.

use super::Playthrough;
use crate::DrawableRun;
use trace::Time;
use worker_api::live::{Place, PlacedAction, TooManyActions};

impl Playthrough {
    /// Returns the place at which each step has ended.
    #[must_use]
    pub fn step_ends(&self) -> &[Place] {
        &self.ends
    }

    /// Returns the run in which these actions replace everything after `place`. The later steps' pictures are lost,
    /// so a further detour must not begin at a later place.
    ///
    /// # Errors
    /// Fails if the session would have too many actions.
    pub async fn detour(
        &mut self,
        place: Place,
        actions: &[PlacedAction],
        until: Time,
    ) -> Result<DrawableRun, TooManyActions> {
        let history = self.run.history();
        self.run.edit(place, |record| {
            record.truncate(place);
            record.actions.extend_from_slice(actions);
        })?;
        self.advance(until).await;
        let run = self.setting.prepare(&self.run, &self.frames, Vec::new());
        self.run.restore(history);
        Ok(run)
    }
}
