//! The state of a search over all orders of events.

use super::ToolProblem;
use crate::state::RunConfig;
use crate::supervisor::JobUpdate;
use std::rc::Rc;
use tracks::Task;
use worker_api::failure::{FailingRun, PropertyReport, RunPlan, SearchReport};
use worker_api::{FailureRequest, Response, ScenarioInfo};

#[derive(Debug, Clone, PartialEq)]
pub struct SearchPanel {
    pub config: RunConfig,
    pub info: ScenarioInfo,
    reduces: bool,
    pub is_running: bool,
    pub report: Option<Rc<SearchReport>>,
    pub problem: Option<ToolProblem>,
}

impl SearchPanel {
    pub const fn new(config: RunConfig, info: ScenarioInfo, reduces: bool) -> Self {
        Self { config, info, reduces, is_running: true, report: None, problem: None }
    }

    pub fn request(&self, task: &Task) -> FailureRequest {
        FailureRequest::Search {
            program: self.config.programs(task).own,
            search: self.info.name.clone(),
            reduces: self.reduces,
        }
    }

    /// Returns the run that violates a property, if there is one.
    pub fn counterexample(&self, property: &PropertyReport) -> Option<FailingRun> {
        let moves = property.moves.clone().filter(|_| !property.outcome.is_pass())?;
        Some(FailingRun {
            plan: RunPlan::Moves { search: self.info.name.clone(), moves },
            check: property.name.clone(),
        })
    }

    /// Returns a counterexample when the search has ended with one.
    pub(super) fn handle(&mut self, update: JobUpdate) -> Option<FailingRun> {
        self.problem = self.problem.take().or_else(|| ToolProblem::of(&update));
        match update {
            JobUpdate::Response(response) => {
                if let Response::Searched(report) = *response {
                    self.report = Some(Rc::new(report));
                }
            }
            JobUpdate::Finished(_) => self.is_running = false,
            JobUpdate::Slow => {}
        }
        let report = self.report.as_ref().filter(|_| !self.is_running)?;
        report.properties.iter().find_map(|property| self.counterexample(property))
    }
}
