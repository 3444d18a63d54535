//! The guided steps of a demo. The open step follows from the cursor, so it stays right when the viewer drags
//! through time, undoes something or opens a link.
//!
//! `tracks::demo::Guide` evaluates the steps as pure functions of the run, for both the page and `verify`.

use super::state::{SeekGoal, SessionState};
use crate::strings::session::status;
use picture::RunCursor;
use protocol::live::{Place, PlacedAction, StepStart, TooManyActions};
use std::cell::RefCell;
use std::rc::Rc;
use trace::Time;
use tracks::demo::{Demo, Guide, StepOutcome};

#[derive(Debug, Clone, PartialEq, Eq, Default)]
pub enum StepPhase {
    #[default]
    Ready,
    /// The step speaks of something that doesn't exist now, such as a leader that the viewer has crashed.
    OffScript,
    Running,
    /// Holds the text that explains the result.
    Reached(String),
    Missed,
    /// All steps are over.
    Finished,
}

/// The open step, with all placeholders filled in.
#[derive(Debug, Clone, PartialEq, Eq, Default)]
pub struct StepCard {
    pub index: usize,
    pub phase: StepPhase,
    pub text: String,
    pub question: String,
    pub choices: Vec<String>,
    pub answer: Option<usize>,
    pub prediction: Option<usize>,
    pub button: String,
}

impl StepCard {
    /// Returns whether no step of `total` is left to play in this direction.
    pub fn is_at_edge(&self, forward: bool, total: usize) -> bool {
        match self.phase {
            StepPhase::Ready => !forward && self.index == 0,
            StepPhase::Reached(_) | StepPhase::Missed => forward && self.index + 1 == total,
            StepPhase::Finished => forward,
            StepPhase::Running | StepPhase::OffScript => false,
        }
    }

    /// Going back leads to the start of this step, and from there to the step before it.
    pub fn previous_index(&self) -> usize {
        self.index.saturating_sub(matches!(self.phase, StepPhase::Ready | StepPhase::Finished).into())
    }
}

pub struct StepProgress {
    /// A guide is fast only while it moves forward. This one stays at the start of the open step.
    guide: RefCell<Guide>,
    /// The outcome of the last step before the cursor, with the number of steps up to it.
    outcome: Option<(usize, StepOutcome)>,
    /// The viewer has moved on from the result of the last started step.
    is_result_read: bool,
    /// The indices of a step and of the choice that the viewer picked.
    prediction: Option<(usize, usize)>,
    open: (usize, StepPhase),
    stop: Option<RunCursor>,
}

impl StepProgress {
    pub fn new(demo: &Rc<Demo>, is_result_read: bool) -> Self {
        let (guide, open) = (RefCell::new(Guide::new(Rc::clone(demo))), (0, StepPhase::Ready));
        Self { guide, outcome: None, is_result_read, prediction: None, open, stop: None }
    }

    pub fn forget_outcome(&mut self) {
        self.outcome = None;
    }

    /// Opens the first step that hasn't started.
    pub const fn reopen(&mut self) {
        (self.is_result_read, self.prediction) = (true, None);
    }
}

const fn end_of(outcome: &StepOutcome) -> Option<Place> {
    match outcome {
        StepOutcome::Pending => None,
        StepOutcome::Reached { place, .. } | StepOutcome::Missed { place } => Some(*place),
    }
}

impl SessionState {
    pub fn step_card(&self) -> StepCard {
        let (index, phase) = self.steps.open.clone();
        let Some(step) = self.demo.steps.get(index) else {
            return StepCard { index, phase: StepPhase::Finished, ..StepCard::default() };
        };
        let start = self.run.record().steps.get(index).filter(|_| phase != StepPhase::Ready);
        let place = start.map_or(self.place(), |start| start.place);
        let fill = |template: &String| self.steps.guide.borrow_mut().text(&self.run, place, template);
        let (text, button) = (fill(&step.text), fill(&step.button));
        let question = step.question.as_ref().map(fill).unwrap_or_default();
        let mut templates = step.question.iter().chain([&step.text, &step.button]);
        let has_gap = !templates.all(|text| self.steps.guide.borrow_mut().applies(&self.run, place, text));
        StepCard {
            index,
            phase: if has_gap && phase == StepPhase::Ready { StepPhase::OffScript } else { phase },
            text,
            question,
            choices: step.choices.iter().map(fill).collect(),
            answer: step.choices.iter().position(|choice| Some(choice) == step.answer.as_ref()),
            prediction: self.steps.prediction.filter(|(step, _)| *step == index).map(|(_, choice)| choice),
            button,
        }
    }

    /// Returns the index of the open step, unless the session is still on its way there.
    pub fn open_step(&self) -> Option<usize> {
        self.is_settled().then_some(self.steps.open.0)
    }

    /// Returns the result of the last step before the cursor.
    pub fn last_result(&self) -> Option<&str> {
        match &self.steps.outcome {
            Some((_, StepOutcome::Reached { result, .. })) if self.is_settled() => Some(result),
            _ => None,
        }
    }

    /// Returns the time at which the last started step ended, and the actions from that step up to the cursor.
    pub fn actions_by_hand(&self) -> (Time, &[PlacedAction]) {
        let record = self.run.record();
        let end = self.steps.outcome.as_ref().and_then(|(_, outcome)| end_of(outcome));
        let first = record.steps.last().map_or(0, |step| step.actions.end);
        let last = record.actions.partition_point(|action| action.place <= self.place());
        (end.unwrap_or(self.place()).at, record.actions.get(first..last).unwrap_or_default())
    }

    /// Returns whether a question is open, and the viewer hasn't begun to explore on their own.
    pub fn awaits_prediction(&self) -> bool {
        let ((index, phase), (start, actions)) = (&self.steps.open, self.actions_by_hand());
        let has_question = self.demo.steps.get(*index).is_some_and(|step| step.question.is_some());
        let is_exploring = self.player.is_playing() || self.place().at != start || !actions.is_empty();
        has_question && *phase == StepPhase::Ready && !is_exploring
    }

    pub(super) fn predict(&mut self, choice: usize) {
        if let (index, StepPhase::Ready | StepPhase::Running) = self.steps.open {
            self.steps.prediction = Some((index, choice));
        }
    }

    pub(super) fn proceed(&mut self) -> Result<(), TooManyActions> {
        self.follow_steps();
        match self.steps.open {
            (index, StepPhase::Ready) if index < self.demo.steps.len() => {
                let (place, replaces) = (self.place(), self.has_future());
                self.replace_future(|guide, run| guide.start_step(run, place))?;
                self.steps.is_result_read = false;
                self.branch(replaces.then(|| status::REPLACED.to_owned()));
                self.resume();
            }
            (index, StepPhase::Running) => {
                self.destination = Some(SeekGoal::AfterSteps(index + 1));
                self.player.pause();
            }
            _ => self.steps.is_result_read = true,
        }
        Ok(())
    }

    /// If the viewer has just done by hand what the next step does, that step has started.
    pub(super) fn adopt_as_step(&mut self, place: Place) {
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
            let place = end_of(&self.outcome_after(started))?;
            if started == count || self.guide.get_mut().start_step(&mut self.run, place).is_err() {
                return Some(place);
            }
            self.run.merge_last_change();
        }
        None
    }

    /// Returns the outcome of the last of `count` steps.
    fn outcome_after(&mut self, count: usize) -> StepOutcome {
        let outcome = match (self.steps.outcome.take(), count.checked_sub(1)) {
            (Some((cached, outcome)), _) if cached == count => outcome,
            (_, Some(index)) => self.guide.get_mut().outcome(&self.run, index),
            (_, None) => StepOutcome::Reached {
                place: Place::after(&self.run.trace, Time::ZERO),
                result: String::new(),
            },
        };
        self.steps.outcome = Some((count, outcome.clone()));
        outcome
    }

    /// Finds the open step, and makes the player stop at its end. Returns whether step or phase have changed.
    pub(super) fn follow_steps(&mut self) -> bool {
        if !self.is_settled() {
            self.stop_player_at(None);
            return false;
        }
        let (place, starts) = (self.place(), &self.run.record().steps);
        let started = starts.partition_point(|start| start.place <= place).min(self.demo.steps.len());
        let is_last = started == starts.len();
        let outcome = self.outcome_after(started);
        let end = end_of(&outcome);
        let open = match outcome {
            _ if started == 0 => (0, StepPhase::Ready),
            _ if end.is_none_or(|end| place < end) => (started - 1, StepPhase::Running),
            _ if self.steps.is_result_read || !is_last => (started, StepPhase::Ready),
            StepOutcome::Reached { result, .. } => (started - 1, StepPhase::Reached(result)),
            _ => (started - 1, StepPhase::Missed),
        };
        let is_running = is_last && open.1 == StepPhase::Running;
        self.steps.is_result_read &= !is_running;
        self.stop_player_at(end.filter(|_| is_running).map(|end| self.cursor_at(end)));
        let has_changed = open != self.steps.open;
        self.steps.open = open;
        has_changed
    }

    fn stop_player_at(&mut self, stop: Option<RunCursor>) {
        if std::mem::replace(&mut self.steps.stop, stop) != stop {
            self.player.stop_at(stop);
        }
    }
}
