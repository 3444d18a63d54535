//! The state of the tools that find and explain failures. Each tool names the job that it waits for, and the page
//! submits that job whenever it changes.
//!
//! `pages::task::failure_jobs` runs each job in a worker of its own. All tools name a run by a `RunPlan`, so links,
//! badges, stories and comparisons work on every kind of run.

mod play;
mod search;
mod story;

pub use play::{PlayAction, PlayState};
pub use search::SearchPanel;
pub use story::{StoryAction, StoryLink, StoryPhase, StoryState};

use super::{RunConfig, RunKind, SharedReport};
use crate::supervisor::{JobOutcome, JobUpdate};
use links::{FailureLink, LinkError};
use std::rc::Rc;
use trace::{Diagnostic, EventId};
use tracks::PART_SCENARIO_PREFIX;
use worker_api::failure::{FailingRun, Move, RunPlan};
use worker_api::{Response, ScenarioInfo};

#[derive(Debug, Clone, PartialEq, Default)]
pub struct FailureTools {
    pub focus: Option<FailureFocus>,
    /// Whether the focus has opened by itself.
    pub is_unasked: bool,
    /// Counts the tools that were opened.
    pub openings: u32,
    /// The next two numbers grow whenever their tool needs another job. Updates of older jobs are ignored.
    pub focus_job: u32,
    pub search_job: u32,
    pub search: Option<SearchPanel>,
}

/// The tool that takes the picture's room.
#[derive(Debug, Clone, PartialEq)]
pub enum FailureFocus {
    Story(Box<StoryState>),
    Play(Box<PlayState>),
    BadLink(LinkError),
}

/// A run that the Run button didn't make, with everything that is needed to repeat it.
#[derive(Debug, Clone, PartialEq)]
pub struct PlannedReport {
    pub report: SharedReport,
    pub plan: RunPlan,
}

/// A run that the run view must open.
#[derive(Debug, PartialEq)]
pub struct RunToShow {
    pub planned: PlannedReport,
    pub selected: Option<EventId>,
}

/// The reason why a tool has no result.
#[derive(Debug, Clone, PartialEq)]
pub enum ToolProblem {
    Diagnostics(Vec<Diagnostic>),
    Worker(JobOutcome),
}

impl ToolProblem {
    pub(super) fn of(update: &JobUpdate) -> Option<Self> {
        match update {
            JobUpdate::Response(response) => match &**response {
                Response::LoadFailed { diagnostics } => Some(Self::Diagnostics(diagnostics.clone())),
                _ => None,
            },
            JobUpdate::Slow | JobUpdate::Finished(JobOutcome::Completed) => None,
            JobUpdate::Finished(outcome) => Some(Self::Worker(outcome.clone())),
        }
    }
}

#[derive(Debug, Clone, PartialEq)]
pub enum FailureAction {
    Explain(RunConfig, FailingRun),
    /// Opens the text of a link. The configuration supplies the program if the link has none.
    OpenLink(RunConfig, String),
    Story(StoryAction),
    StartPlaying(RunConfig, ScenarioInfo, Vec<Move>),
    Play(PlayAction),
    CloseFocus,
    FocusUpdate(u32, JobUpdate),
    /// The flag turns the reductions on.
    StartSearch(RunConfig, ScenarioInfo, bool),
    StopSearch,
}

impl FailureTools {
    pub fn apply(&mut self, action: FailureAction) -> Option<RunToShow> {
        match action {
            FailureAction::Explain(config, run) => {
                self.open(FailureFocus::Story(StoryState::shrinking(config, run).into()))
            }
            FailureAction::OpenLink(config, text) => self.open(focus_of_link(config, &text)),
            FailureAction::StartPlaying(config, search, moves) => {
                self.open(FailureFocus::Play(Box::new(PlayState::new(config, search, moves))))
            }
            FailureAction::CloseFocus => self.focus = None,
            FailureAction::Story(_) | FailureAction::Play(_) | FailureAction::FocusUpdate(..) => {
                return self.apply_to_focus(action);
            }
            FailureAction::StartSearch(config, info, reduces) => {
                self.search = Some(SearchPanel::new(config, info, reduces));
                self.search_job += 1;
            }
            FailureAction::StopSearch => self.search.iter_mut().for_each(|search| search.is_running = false),
        }
        None
    }

    /// Returns the story of a counterexample, when the search has ended with one.
    pub(super) fn handle_search_update(&mut self, job: u32, update: JobUpdate) -> Option<StoryState> {
        let search = self.search.as_mut().filter(|search| job == self.search_job && search.is_running)?;
        let run = search.handle(update)?;
        Some(StoryState::explaining(search.config.clone(), run))
    }

    pub(super) fn open(&mut self, focus: FailureFocus) {
        self.focus = Some(focus);
        self.focus_job += 1;
        self.is_unasked = false;
        self.openings += 1;
    }

    fn apply_to_focus(&mut self, action: FailureAction) -> Option<RunToShow> {
        let job = &mut self.focus_job;
        match (self.focus.as_mut()?, action) {
            (FailureFocus::Story(story), FailureAction::Story(action)) => story.apply(action, job),
            (FailureFocus::Story(story), FailureAction::FocusUpdate(number, update)) if number == *job => {
                story.handle(update, job)
            }
            (FailureFocus::Play(play), FailureAction::FocusUpdate(number, update)) if number == *job => {
                play.handle(update)
            }
            (FailureFocus::Play(play), FailureAction::Play(action)) => {
                play.apply(action);
                *job += 1;
                None
            }
            _ => None,
        }
    }
}

fn focus_of_link(config: RunConfig, text: &str) -> FailureFocus {
    match FailureLink::decode(text) {
        Ok(FailureLink { run, program, node_programs, reference }) => {
            let program = program.map_or(config.program, Into::into);
            let is_of_part = matches!(&run.plan, RunPlan::Seeded { scenario, .. } if scenario.starts_with(PART_SCENARIO_PREFIX));
            let kind = if is_of_part { RunKind::Goal } else { RunKind::Whole };
            let config =
                RunConfig { program, node_programs, reference, earlier: Rc::default(), kind, ..config };
            FailureFocus::Story(StoryState::explaining(config, run).into())
        }
        Err(error) => FailureFocus::BadLink(error),
    }
}

#[cfg(test)]
mod tests;
