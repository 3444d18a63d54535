//! The way from a failed check to its story: shrink the run, explain it, and repeat it after an edit.

use super::{PlannedReport, RunToShow, ToolProblem};
use crate::state::{RunConfig, SharedReport};
use crate::supervisor::JobUpdate;
use links::FailureLink;
use std::rc::Rc;
use trace::EventId;
use tracks::{EarlierSolution, Task};
use worker_api::failure::{FailingRun, RunComparison, ShrinkProgress, Story};
use worker_api::{FailureRequest, Response};

#[derive(Debug, Clone, PartialEq)]
pub struct StoryState {
    pub config: RunConfig,
    /// The smallest failing run so far.
    pub run: Rc<FailingRun>,
    pub phase: StoryPhase,
    pub shrunk: Option<Rc<ShrinkProgress>>,
    pub story: Option<(Rc<Story>, PlannedReport)>,
    pub comparison: Option<(Rc<RunComparison>, PlannedReport)>,
    pub problem: Option<ToolProblem>,
    /// A report arrives just before the story or comparison that belongs to it.
    report: Option<SharedReport>,
}

#[derive(Debug, Clone, PartialEq)]
pub enum StoryPhase {
    Shrinking,
    Explaining,
    /// The run is being repeated with this edited program.
    Comparing(RunConfig),
    Idle,
}

#[derive(Debug, Clone, PartialEq)]
pub enum StoryAction {
    /// Explains the smallest run so far.
    StopShrinking,
    Compare(RunConfig),
    ShowOriginal(EventId),
    ShowEdited(EventId),
}

pub struct StoryLink {
    /// The text for an address.
    pub text: String,
    pub has_program: bool,
}

impl StoryState {
    pub fn shrinking(config: RunConfig, run: FailingRun) -> Self {
        Self { phase: StoryPhase::Shrinking, ..Self::explaining(config, run) }
    }

    pub fn explaining(config: RunConfig, run: FailingRun) -> Self {
        let run = Rc::new(run);
        let phase = StoryPhase::Explaining;
        Self { config, run, phase, shrunk: None, story: None, comparison: None, problem: None, report: None }
    }

    pub fn request(&self, task: &Task) -> Option<FailureRequest> {
        let programs = self.config.programs(task);
        let run = (*self.run).clone();
        match &self.phase {
            StoryPhase::Shrinking => Some(FailureRequest::Shrink { programs, run }),
            StoryPhase::Explaining => Some(FailureRequest::Explain { programs, run }),
            StoryPhase::Comparing(edited) => {
                Some(FailureRequest::Compare { programs, edited: Box::new(edited.programs(task).own), run })
            }
            StoryPhase::Idle => None,
        }
    }

    pub fn link(&self) -> Option<StoryLink> {
        let RunConfig { program, node_programs, reference, earlier, .. } = self.config.clone();
        // A link holds one program, so the learner's earlier code stands at its top.
        let link = FailureLink {
            run: (*self.run).clone(),
            program: Some(EarlierSolution::join(&earlier) + &program),
            node_programs,
            reference,
        };
        if let Some(text) = link.encode() {
            return Some(StoryLink { text, has_program: true });
        }
        let without_program = FailureLink { program: None, ..link };
        Some(StoryLink { text: without_program.encode()?, has_program: false })
    }

    pub(super) fn apply(&mut self, action: StoryAction, job: &mut u32) -> Option<RunToShow> {
        self.phase = match (action, &self.phase) {
            (StoryAction::StopShrinking, StoryPhase::Shrinking) => StoryPhase::Explaining,
            (StoryAction::StopShrinking, _) => return None,
            (StoryAction::Compare(edited), _) => StoryPhase::Comparing(edited),
            (StoryAction::ShowOriginal(event), _) => {
                return Some(RunToShow { planned: self.story.clone()?.1, selected: Some(event) });
            }
            (StoryAction::ShowEdited(event), _) => {
                return Some(RunToShow { planned: self.comparison.clone()?.1, selected: Some(event) });
            }
        };
        self.comparison = None;
        self.problem = None;
        *job += 1;
        None
    }

    pub(super) fn handle(&mut self, update: JobUpdate, job: &mut u32) -> Option<RunToShow> {
        self.problem = self.problem.take().or_else(|| ToolProblem::of(&update));
        match update {
            JobUpdate::Response(response) => return self.handle_response(*response),
            // If the worker dies in a later attempt, the smallest run so far is still worth telling.
            JobUpdate::Finished(_) if self.phase == StoryPhase::Shrinking => {
                return self.apply(StoryAction::StopShrinking, job);
            }
            JobUpdate::Finished(_) => self.phase = StoryPhase::Idle,
            JobUpdate::Slow => {}
        }
        None
    }

    fn handle_response(&mut self, response: Response) -> Option<RunToShow> {
        match (response, &self.phase) {
            (Response::Shrunk(progress), _) => {
                (self.run, self.shrunk) = (Rc::new(progress.smallest.clone()), Some(Rc::new(progress)))
            }
            (Response::Report(report), _) => self.report = Some((*report).into()),
            (Response::Story(story), _) => {
                let planned = PlannedReport {
                    report: self.report.take()?.made_by(&self.config),
                    plan: self.run.plan.clone(),
                };
                // Without a mark, the reader walks back from the failure.
                let moment = planned.report.failure_moment();
                let failing = story.steps.iter().rfind(|step| Some(step.event) <= moment);
                let told = story.marked_step().or(failing).or(story.steps.last()).map(|step| step.event);
                let opening = planned.report.broken_invariant.as_ref().map(|broken| broken.event).or(told);
                self.story = Some((Rc::new(story), planned.clone()));
                return Some(RunToShow { planned, selected: opening });
            }
            (Response::Compared(comparison), StoryPhase::Comparing(edited)) => {
                let planned = PlannedReport {
                    report: self.report.take()?.made_by(edited),
                    plan: comparison.plan.clone(),
                };
                self.comparison = Some((Rc::new(comparison), planned.clone()));
                return Some(RunToShow { planned, selected: None });
            }
            _ => {}
        }
        None
    }
}
