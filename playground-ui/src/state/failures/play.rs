//! The state of a learner who chooses each event by hand.

use super::{PlannedReport, RunToShow, ToolProblem};
use crate::state::{RunConfig, SharedReport};
use crate::supervisor::JobUpdate;
use std::rc::Rc;
use trace::EventId;
use tracks::Task;
use worker_api::failure::{BreakingMove, FailingRun, Move, NextMoves, RunPlan};
use worker_api::{FailureRequest, Response, ScenarioInfo};

#[derive(Debug, Clone, PartialEq)]
pub struct PlayState {
    pub config: RunConfig,
    pub search: ScenarioInfo,
    pub moves: Vec<Move>,
    /// These stay on the page until the next ones arrive, so that nothing jumps.
    pub next: Option<Rc<NextMoves>>,
    pub suggestion: Option<BreakingMove>,
    pub is_moving: bool,
    pub is_suggesting: bool,
    pub problem: Option<ToolProblem>,
}

#[derive(Debug, Clone, PartialEq)]
pub enum PlayAction {
    Make(Move),
    Undo,
    Restart,
    Suggest,
}

impl PlayState {
    pub const fn new(config: RunConfig, search: ScenarioInfo, moves: Vec<Move>) -> Self {
        Self {
            config,
            search,
            moves,
            next: None,
            suggestion: None,
            is_moving: true,
            is_suggesting: false,
            problem: None,
        }
    }

    pub fn request(&self, task: &Task) -> Option<FailureRequest> {
        let program = self.config.programs(task).own;
        let search = self.search.name.clone();
        let moves = self.moves.clone();
        match (self.is_moving, self.is_suggesting) {
            (true, _) => Some(FailureRequest::Play { program, search, moves }),
            (false, true) => Some(FailureRequest::Suggest { program, search, moves }),
            (false, false) => None,
        }
    }

    fn plan(&self) -> RunPlan {
        RunPlan::Moves { search: self.search.name.clone(), moves: self.moves.clone() }
    }

    /// Returns the run so far, if it violates a property.
    pub fn failing_run(&self) -> Option<FailingRun> {
        let check = self.next.as_ref().filter(|_| !self.is_moving)?.violated.clone()?;
        Some(FailingRun { plan: self.plan(), check })
    }

    pub(super) fn apply(&mut self, action: PlayAction) {
        self.is_suggesting = action == PlayAction::Suggest;
        self.suggestion = None;
        self.problem = None;
        self.is_moving |= !self.is_suggesting;
        match action {
            PlayAction::Make(choice) => self.moves.push(choice),
            PlayAction::Undo => drop(self.moves.pop()),
            PlayAction::Restart => self.moves.clear(),
            PlayAction::Suggest => {}
        }
    }

    pub(super) fn handle(&mut self, update: JobUpdate) -> Option<RunToShow> {
        self.problem = self.problem.take().or_else(|| ToolProblem::of(&update));
        match update {
            JobUpdate::Response(response) => match *response {
                Response::Report(report) => {
                    let last = report.trace.events.len().checked_sub(1).map(|last| EventId(last as u32));
                    let planned = PlannedReport {
                        report: SharedReport::from(*report).made_by(&self.config),
                        plan: self.plan(),
                    };
                    return Some(RunToShow { planned, selected: last });
                }
                Response::NextMoves(next) => self.next = Some(Rc::new(next)),
                Response::Suggested(suggestion) => self.suggestion = Some(suggestion),
                _ => {}
            },
            JobUpdate::Finished(_) => (self.is_moving, self.is_suggesting) = (false, false),
            JobUpdate::Slow => {}
        }
        None
    }
}
