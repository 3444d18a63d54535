//! Decides whether a result may replace the run in view. A request claims the run view for its result, and a learner who
//! then uses that view takes it back. A result that has lost the run view waits behind a button.

use super::{Column, FailureFocus, Reading, SharedReport, StoryState, TaskState};
use worker_api::UNCAUGHT_ERROR;
use worker_api::failure::{FailingRun, RunPlan};

/// Something that the learner asks for, and that a worker delivers later.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Awaited {
    /// This includes the hunt that follows the Run.
    Run,
    Search,
    /// A story, its comparison, or the next move of a learner who plays the network.
    Story,
    Figure,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Attention {
    /// The result that may replace the run in view.
    view: Option<Awaited>,
    /// Whether the learner has done anything since the request. The focus and the cursor are then theirs.
    pub is_busy: bool,
}

/// The place in which the learner has used a key or a pointer.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum TouchedPlace {
    RunView,
    Story,
    /// The debugger or the output, which are about the run in view.
    RunTool,
    /// Any other part of a column.
    Column(Column),
    Elsewhere,
}

#[derive(Debug, Clone, PartialEq)]
pub enum LateResult {
    Run(SharedReport),
    /// A run that opens with its story.
    Failure(SharedReport),
    Counterexample(Box<StoryState>),
}

impl TouchedPlace {
    const fn column(self) -> Option<Column> {
        match self {
            Self::RunView => Some(Column::Run),
            Self::Story | Self::RunTool => Some(Column::Lesson),
            Self::Column(column) => Some(column),
            Self::Elsewhere => None,
        }
    }
}

impl Attention {
    /// The learner works with the run in view.
    pub(super) const ON_RUN_VIEW: Self = Self { view: None, is_busy: true };

    pub(super) const fn awaiting(result: Awaited) -> Self {
        Self { view: Some(result), is_busy: false }
    }

    pub(super) fn has_room_for(self, result: Awaited) -> bool {
        self.view == Some(result)
    }

    const fn after(self, place: TouchedPlace) -> Self {
        match place {
            TouchedPlace::RunView | TouchedPlace::RunTool => Self::ON_RUN_VIEW,
            TouchedPlace::Story => Self { view: Some(Awaited::Story), is_busy: true },
            TouchedPlace::Column(_) | TouchedPlace::Elsewhere => Self { is_busy: true, ..self },
        }
    }
}

impl TaskState {
    /// Most touches change nothing, and need no render.
    pub fn is_changed_by(&self, place: TouchedPlace) -> bool {
        let is_other_column = place.column().is_some_and(|column| column != self.workbench.current);
        is_other_column || self.attention.after(place) != self.attention
    }

    pub(super) fn touch(&mut self, place: TouchedPlace) {
        self.attention = self.attention.after(place);
        self.workbench.current = place.column().unwrap_or(self.workbench.current);
    }

    /// Opens a result in the run view, or else offers it.
    pub(super) fn deliver(&mut self, awaited: Awaited, result: LateResult) {
        let is_view_empty = self.run_view.run.is_none() && self.failures.focus.is_none();
        if is_view_empty || self.attention.has_room_for(awaited) {
            self.open_result(result);
        } else {
            self.offer = Some(result);
        }
    }

    pub(super) fn accept_offer(&mut self) {
        let Some(result) = self.offer.take() else { return };
        self.attention = Attention::awaiting(Awaited::Run);
        self.failures.focus = None;
        self.open_result(result);
        self.failures.is_unasked = false;
        self.workbench.show(Column::Run);
        if self.failures.focus.is_some() {
            self.workbench.show_reading(Reading::Story);
        }
    }

    /// The learner can also reach the offered run through the results.
    pub(super) fn drop_shown_offer(&mut self) {
        if let Some(LateResult::Run(report) | LateResult::Failure(report)) = &self.offer
            && self.run_view.judged.as_ref() == Some(report)
        {
            self.offer = None;
        }
    }

    fn open_result(&mut self, result: LateResult) {
        match result {
            LateResult::Run(report) => self.run_view.show(&report),
            LateResult::Failure(report) => {
                self.run_view.show(&report);
                if let Some(story) = first_story(&report) {
                    self.open_story(story.into());
                }
            }
            LateResult::Counterexample(story) => self.open_story(story),
        }
    }

    /// The story gets its tab, and the verdict's button leads there.
    fn open_story(&mut self, story: Box<StoryState>) {
        self.failures.open(FailureFocus::Story(story));
        self.failures.is_unasked = true;
        self.attention.view = Some(Awaited::Story);
    }
}

/// An uncaught error needs no story, because it names its line.
fn first_story(report: &SharedReport) -> Option<StoryState> {
    let mut checks = report.checks_with_invariant().into_iter();
    let failed = checks.find(|check| check.outcome.is_fail() && check.name != UNCAUGHT_ERROR)?;
    let run = FailingRun { plan: RunPlan::whole(&report.scenario, report.seed), check: failed.name };
    Some(StoryState::shrinking(report.config()?.clone(), run))
}
