//! The guided steps of a demo. The open step follows from the cursor, so it stays right when the viewer drags
//! through time, undoes something or opens a link.
//!
//! `tracks::demo::Guide` evaluates the steps as pure functions of the run, for both the page and `verify`.

use super::state::{SeekGoal, SessionState};
use super::{SessionCommand, StepPhase};
use crate::strings::session::{guide, status};
use picture::RunCursor;
use std::cell::RefCell;
use std::rc::Rc;
use trace::Time;
use tracks::demo::{Demo, DemoStep, Guide, StepOutcome, StepScene};
use worker_api::live::{Place, PlacedAction, StepStart, TooManyActions};

/// How a page uses the steps of its demo.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Default)]
pub enum StepMode {
    /// Each step stops at its scene and at its result, so that the viewer can read.
    #[default]
    Guided,
    /// The page shows no texts, so each press of Play runs a whole step.
    Silent,
    /// Play only runs the clock.
    Off,
}

#[derive(Debug, Clone, PartialEq, Eq)]
pub(super) struct OpenStep {
    pub index: usize,
    pub phase: StepPhase,
}

pub struct StepProgress {
    mode: StepMode,
    /// A guide is fast only while it moves forward. This one stays at the start of the open step.
    pub(super) guide: RefCell<Guide>,
    /// The outcome of the last step before the cursor, with the number of steps up to it.
    outcome: Option<(usize, StepOutcome)>,
    /// The scene of the same step.
    scene: Option<StepScene>,
    /// The viewer has moved on from the result of the last started step.
    pub(super) is_result_read: bool,
    /// The indices of a step and of the choice that the viewer picked.
    pub(super) prediction: Option<(usize, usize)>,
    pub(super) open: OpenStep,
    /// The viewer has gone on with the steps since their own last action.
    pub(super) has_resumed: bool,
    stop: Option<RunCursor>,
}

struct FoundStep {
    open: OpenStep,
    /// The next place at which the animator stops.
    stop: Option<Place>,
}

impl FoundStep {
    const fn new(index: usize, phase: StepPhase, stop: Option<Place>) -> Self {
        Self { open: OpenStep { index, phase }, stop }
    }
}

impl StepProgress {
    pub fn new(demo: &Rc<Demo>, mode: StepMode, is_result_read: bool) -> Self {
        let guide = RefCell::new(Guide::new(Rc::clone(demo)));
        let open = OpenStep { index: 0, phase: StepPhase::Ready };
        Self {
            mode,
            guide,
            outcome: None,
            scene: None,
            is_result_read,
            prediction: None,
            open,
            has_resumed: false,
            stop: None,
        }
    }

    pub fn is_guided(&self) -> bool {
        self.mode == StepMode::Guided
    }

    pub fn forget_outcome(&mut self) {
        self.outcome = None;
    }

    /// Opens the first step that hasn't started, or else the result of the step before it.
    pub const fn reopen(&mut self, is_result_read: bool) {
        self.is_result_read = is_result_read;
        self.prediction = None;
    }
}

impl SessionState {
    /// Returns the index of the open step, unless the session is still on its way there.
    pub fn open_step(&self) -> Option<usize> {
        self.is_settled().then_some(self.steps.open.index)
    }

    /// Returns whether the page shows the steps, and stops at each of them.
    pub fn is_guided(&self) -> bool {
        self.steps.is_guided()
    }

    /// Returns whether the open step stands at its end.
    pub const fn shows_result(&self) -> bool {
        matches!(self.steps.open.phase, StepPhase::Reached(_) | StepPhase::Missed)
    }

    /// Returns whether the viewer has yet to finish the steps.
    pub fn has_open_step(&self) -> bool {
        self.steps.open.index < self.demo.steps.len()
    }

    /// Returns the result of the last step before the cursor.
    pub fn last_result(&self) -> Option<&str> {
        match &self.steps.outcome {
            Some((_, StepOutcome::Reached { result, .. })) if self.is_settled() => Some(result),
            _ => None,
        }
    }

    /// Returns where the last step before the cursor ends, if that is known.
    pub(super) fn last_end(&self) -> Option<Place> {
        self.steps.outcome.as_ref().and_then(|(_, outcome)| outcome.end())
    }

    /// Returns the actions from the last step up to the cursor.
    pub fn actions_by_hand(&self) -> &[PlacedAction] {
        let record = self.run.record();
        let first = record.steps.last().map_or(0, |step| step.actions.end);
        let last = record.actions.partition_point(|action| action.place <= self.place());
        record.actions.get(first..last).unwrap_or_default()
    }

    /// Returns the scene at which the open step waits.
    fn open_scene(&self) -> Option<&StepScene> {
        let OpenStep { index, phase } = &self.steps.open;
        let has_started = self.steps.outcome.as_ref().is_some_and(|(count, _)| index < count);
        self.steps.scene.as_ref().filter(|_| has_started && *phase == StepPhase::Ready)
    }

    /// Returns the time of the open scene, or else of the last started step's end.
    pub fn halt_time(&self) -> Time {
        self.open_scene().map(|scene| scene.place).or(self.last_end()).unwrap_or(self.place()).at
    }

    /// Returns whether a question is open, and the viewer hasn't begun to explore on their own.
    pub fn awaits_prediction(&self) -> bool {
        let OpenStep { index, phase } = &self.steps.open;
        let start = self.halt_time();
        let actions = self.actions_by_hand();
        let has_question = self.demo.steps.get(*index).is_some_and(|step| step.question.is_some());
        let is_exploring = self.animator.is_playing() || self.place().at != start || !actions.is_empty();
        has_question && *phase == StepPhase::Ready && !is_exploring
    }

    pub(super) fn predict(&mut self, choice: usize) {
        if let OpenStep { index, phase: StepPhase::Ready | StepPhase::Running } = self.steps.open {
            self.steps.prediction = Some((index, choice));
        }
    }

    /// Goes on with the steps, unless the viewer wants to watch their own actions or the past.
    pub(super) fn play(&mut self) -> Result<(), TooManyActions> {
        self.follow_steps();
        let record = self.run.record();
        let by_hand = record.actions.iter().skip(record.steps.last().map_or(0, |step| step.actions.end));
        let has_acted = by_hand.last().is_some_and(|action| action.place.at >= self.halt_time());
        let has_later_step = record.steps.last().is_some_and(|step| step.place > self.place());
        match self.step_card().phase {
            _ if has_acted || has_later_step || self.has_left_fixed_run() => self.animator.play(),
            StepPhase::Ready => self.proceed()?,
            StepPhase::Reached(_) | StepPhase::Missed => {
                self.proceed()?;
                let goes_on = self.steps.mode == StepMode::Silent && self.deferred.is_empty();
                self.deferred.extend(goes_on.then_some(SessionCommand::Play));
            }
            // A judged run has an end, after which there is nothing to explore.
            StepPhase::Finished if self.animator.playback().has_ended() => {
                self.perform(SessionCommand::GoToStep(0));
                self.deferred.push(SessionCommand::Proceed);
            }
            StepPhase::Finished | StepPhase::OffScript if self.steps.mode == StepMode::Silent => {
                self.perform(SessionCommand::GoToStep(0));
                self.deferred.push(SessionCommand::Proceed);
            }
            StepPhase::Slider(result) if !result.is_empty() => {
                self.branch(None);
                self.animator.seek(Time::ZERO);
                self.animator.play();
            }
            StepPhase::Running | StepPhase::Finished | StepPhase::OffScript | StepPhase::Slider(_) => {
                self.animator.play();
            }
        }
        Ok(())
    }

    pub(super) fn proceed(&mut self) -> Result<(), TooManyActions> {
        self.follow_steps();
        self.steps.has_resumed = true;
        let index = self.steps.open.index;
        match self.steps.open.phase {
            StepPhase::Ready if index < self.demo.steps.len() => self.run_step()?,
            StepPhase::Running => {
                self.destination = Some(SeekGoal::AfterSteps(index + 1));
                self.animator.pause();
            }
            // The command may have waited behind an action that has left the steps, so there is no next one.
            StepPhase::OffScript | StepPhase::Slider(_) => {}
            _ => {
                self.steps.is_result_read = true;
                self.set_scene()?;
                let runs_at_once =
                    self.demo.steps.get(index + 1).is_some_and(|next| !next.has_introduction());
                self.deferred.extend(runs_at_once.then_some(SessionCommand::Proceed));
            }
        }
        Ok(())
    }

    fn run_step(&mut self) -> Result<(), TooManyActions> {
        if self.return_to_fixed_start() {
            self.deferred.push(SessionCommand::Proceed);
            return Ok(());
        }
        let place = self.place();
        let replaces = self.has_future();
        match self.open_scene().cloned() {
            Some(scene) => scene.release(&mut self.run, place)?,
            None => self.replace_future(|guide, run| guide.start_step(run, place))?,
        }
        self.steps.is_result_read = false;
        self.branch(replaces.then(|| status::REPLACED.to_owned()));
        self.steps.forget_outcome();
        // Two steps can stop at the same moment.
        if self.outcome_after(self.run.record().steps.len()).end() != Some(place) {
            self.resume();
        }
        Ok(())
    }

    /// Returns whether the first step that hasn't started must set a scene before the page can show it.
    pub(super) fn needs_scene(&self) -> bool {
        let next = self.demo.steps.get(self.run.record().steps.len());
        self.steps.mode == StepMode::Guided && next.is_some_and(DemoStep::has_scene)
    }

    /// The scene is no change of its own for undo, because the viewer hasn't asked for it.
    pub(super) fn set_scene(&mut self) -> Result<(), TooManyActions> {
        self.follow_steps();
        if !self.needs_scene() || self.step_card().phase != StepPhase::Ready {
            return Ok(());
        }
        if self.return_to_fixed_start() {
            self.deferred.push(SessionCommand::SetScene);
            return Ok(());
        }
        let place = self.place();
        self.replace_future(|guide, run| guide.set_scene(run, place))?;
        self.run.merge_last_change();
        let warning = self.warning.take();
        self.branch(None);
        self.warning = warning;
        self.steps.is_result_read = false;
        self.destination = Some(SeekGoal::Scene);
        self.animator.pause();
        Ok(())
    }

    /// Returns the place of the last started step's scene, or `None` if that needs another slice.
    pub(super) fn locate_scene(&mut self) -> Option<Place> {
        self.outcome_after(self.run.record().steps.len());
        self.steps.scene.as_ref().map(|scene| scene.place)
    }

    /// If the viewer has just done by hand what the next step does, that step has started. Any other action begins an experiment.
    pub(super) fn adopt_as_step(&mut self, place: Place) {
        self.steps.has_resumed = false;
        let expected = self.guide.get_mut().step_actions(&self.run, place).unwrap_or_default();
        let record = self.run.record();
        // Without a started step, the viewer isn't following the guide, or the page shows none.
        if record.steps.is_empty() || expected.is_empty() || !record.actions.ends_with(&expected) {
            return;
        }
        let start = StepStart { place, actions: record.actions.len() - expected.len()..record.actions.len() };
        if self.run.edit(place, |record| record.steps.push(start)).is_ok() {
            self.run.merge_last_change();
            self.steps.is_result_read = false;
            self.resume();
        }
    }

    /// Starts each of the first `count` steps where the previous one ends. Returns the end of the last one, or
    /// `None` if that needs another slice.
    pub(super) fn play_steps(&mut self, count: usize) -> Option<Place> {
        while self.run.is_current() {
            let started = self.run.record().steps.len().min(count);
            let place = self.outcome_after(started).end()?;
            if started == count || self.guide.get_mut().start_step(&mut self.run, place).is_err() {
                return Some(place);
            }
            self.run.merge_last_change();
        }
        None
    }

    /// Returns the outcome of the last of `count` steps.
    pub(super) fn outcome_after(&mut self, count: usize) -> StepOutcome {
        let outcome = match (self.steps.outcome.take(), count.checked_sub(1)) {
            (Some((cached, outcome)), _) if cached == count => outcome,
            (_, Some(index)) => {
                self.steps.scene = self.guide.get_mut().scene(&self.run, index);
                let outcome = self.guide.get_mut().outcome(&self.run, index);
                self.within_report(outcome)
            }
            (_, None) => StepOutcome::Reached { place: self.first_place(), result: String::new() },
        };
        self.steps.outcome = Some((count, outcome.clone()));
        outcome
    }

    /// Finds the open step, and makes the animator stop at its end. Returns whether step or phase have changed.
    pub(super) fn follow_steps(&mut self) -> bool {
        if !self.is_settled() {
            self.stop_animator_at(None);
            return false;
        }
        let FoundStep { open, stop } = if self.slider_position().is_some() {
            self.find_slider()
        } else if self.has_left_fixed_run() {
            FoundStep::new(self.run.record().steps.len().saturating_sub(1), StepPhase::OffScript, None)
        } else {
            self.follow_plain_stops();
            self.find_step()
        };
        self.steps.is_result_read &= stop.is_none();
        self.stop_animator_at(stop.map(|stop| self.cursor_at(stop)));
        let has_changed = open != self.steps.open;
        self.steps.open = open;
        has_changed
    }

    fn find_step(&mut self) -> FoundStep {
        let place = self.place();
        let starts = &self.run.record().steps;
        let started = starts.partition_point(|start| start.place <= place).min(self.demo.steps.len());
        let is_last = started == starts.len();
        let outcome = self.outcome_after(started);
        let Some(index) = started.checked_sub(1) else { return FoundStep::new(0, StepPhase::Ready, None) };
        if let Some(scene) = self.steps.scene.as_ref().filter(|_| is_last) {
            let is_paused_there = place.at == scene.place.at && !self.animator.is_playing();
            let is_over = outcome.end().is_some_and(|end| end <= place);
            if !scene.held_actions.is_empty() || (is_paused_there && !is_over) {
                return FoundStep::new(index, StepPhase::Ready, (place < scene.place).then_some(scene.place));
            }
        }
        let end = outcome.end();
        match outcome {
            _ if end.is_none_or(|end| place < end) => {
                FoundStep::new(index, StepPhase::Running, end.filter(|_| is_last))
            }
            _ if self.steps.is_result_read || !is_last => FoundStep::new(started, StepPhase::Ready, None),
            StepOutcome::Reached { result, .. } => FoundStep::new(index, StepPhase::Reached(result), None),
            _ => FoundStep::new(index, StepPhase::Missed, None),
        }
    }

    /// Like [`Self::find_step`]. The step that the viewer has left for the slider stays the open one.
    fn find_slider(&mut self) -> FoundStep {
        let outcome = self.outcome_after(self.run.record().steps.len());
        let stop = outcome.end().filter(|end| self.place() < *end);
        let result = match outcome {
            StepOutcome::Reached { result, .. } if stop.is_none() => result,
            StepOutcome::Missed { .. } if stop.is_none() => guide::MISSED.to_owned(),
            _ => String::new(),
        };
        FoundStep::new(self.steps.open.index, StepPhase::Slider(result), stop)
    }

    fn stop_animator_at(&mut self, stop: Option<RunCursor>) {
        if std::mem::replace(&mut self.steps.stop, stop) != stop {
            self.animator.stop_at(stop);
        }
    }
}
