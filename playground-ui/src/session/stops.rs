//! The steps that stop at a fixed moment. Their sentence is true only at that moment of the unchanged run, so they follow
//! the cursor wherever the viewer drags it, and end when the viewer acts.

use super::state::{SeekGoal, SessionState};
use super::steps::OpenStep;
use tracks::demo::{DemoStep, NewStep, StepMoment, StepOutcome};
use worker_api::live::{Place, SessionRecord, StepStart};

impl SessionState {
    /// Returns whether the viewer has changed a run whose steps name fixed moments.
    pub fn has_left_fixed_run(&self) -> bool {
        self.demo.has_fixed_moments() && (self.run.record().has_own_actions() || self.runs_edited_code())
    }

    /// Returns the moment of the step whose result is on screen, if that moment is fixed.
    pub(super) fn shown_moment(&self) -> Option<StepMoment> {
        let OpenStep { index, phase: super::StepPhase::Reached(_) } = &self.steps.open else { return None };
        self.demo.steps[*index].stop_at
    }

    /// Returns the step that shows `result` at the cursor, or the reason why there can be none.
    pub fn new_step(&self, result: &str) -> Result<NewStep, &'static str> {
        self.guide.borrow_mut().new_step(&self.run, self.first_place(), self.place(), result)
    }

    /// No step goes on after the end of a judged run.
    pub(super) fn within_report(&self, mut outcome: StepOutcome) -> StepOutcome {
        if let StepOutcome::Reached { place, .. } | StepOutcome::Missed { place } = &mut outcome
            && self.shows_report()
        {
            *place = Place::after(&self.run.trace, self.limit()).min(*place);
        }
        outcome
    }

    /// Moves to the end of the previous step, if the next one is fixed and the cursor is elsewhere. Returns whether it has moved.
    pub(super) fn return_to_fixed_start(&mut self) -> bool {
        let index = self.steps.open.index;
        let started = self.run.record().steps.len();
        let is_fixed =
            self.demo.steps.get(index).is_some_and(|step| step.stop_at.or(step.scene_at).is_some());
        let start = (is_fixed && index == started).then(|| self.outcome_after(started).end()).flatten();
        let Some(start) = start.filter(|start| *start != self.place()) else { return false };
        self.jump(SeekGoal::Place(start));
        true
    }

    /// Starts the plain stops that the cursor has entered, and forgets those that it has left backwards.
    pub(super) fn follow_plain_stops(&mut self) {
        let place = self.place();
        let demo = std::rc::Rc::clone(&self.demo);
        let is_plain = |index: usize| demo.steps.get(index).is_some_and(DemoStep::is_plain_stop);
        let is_ahead = |record: &SessionRecord| {
            record.steps.last().is_some_and(|step| step.place > place && is_plain(record.steps.len() - 1))
        };
        while is_ahead(self.run.record()) {
            self.edit_steps(|steps| steps.truncate(steps.len() - 1));
        }
        loop {
            let started = self.run.record().steps.len();
            let actions = self.run.record().actions.len();
            let Some(end) = self.outcome_after(started).end().filter(|end| *end < place) else { return };
            let was_fixed = started.checked_sub(1).is_none_or(|last| demo.steps[last].stop_at.is_some());
            if !was_fixed || !is_plain(started) {
                // The sentence of a fixed moment doesn't stay on screen after it.
                self.steps.is_result_read |= was_fixed;
                return;
            }
            self.edit_steps(|steps| steps.push(StepStart { place: end, actions: actions..actions }));
        }
    }

    /// The viewer hasn't asked for this change, so undo skips it.
    fn edit_steps(&mut self, change: impl FnOnce(&mut Vec<StepStart>)) {
        let edited = self.run.edit(self.place(), |record| change(&mut record.steps));
        edited.expect("the actions stay the same");
        self.run.merge_last_change();
        self.steps.forget_outcome();
    }
}
