//! The debugger's two searches: every time that a line ran, and the first moment at which a condition holds.

use super::handlers::{StepAnchor, StepTarget, is_visit};
use std::rc::Rc;
use worker_api::debug::{
    CodeLine, ConditionResult, DebugAnswer, DebugQuery, HandlerSteps, LinePhase, LineStep,
};

#[derive(Debug, Clone, PartialEq, Eq)]
pub struct DebugSearch {
    pub query: DebugQuery,
    pub outcome: DebugOutcome,
}

#[derive(Debug, Clone, PartialEq, Eq)]
pub enum DebugOutcome {
    Pending,
    Failed,
    /// The line is not a statement of a function.
    NoStatement,
    Visits(Rc<LineVisits>),
    Condition(ConditionResult),
}

#[derive(Debug, PartialEq, Eq)]
pub struct LineVisits {
    pub statement: CodeLine,
    /// A line that waits has two entries: one where it begins, and one where it resumes.
    pub visits: Vec<(StepTarget, LineStep)>,
    pub is_cut: bool,
}

impl DebugSearch {
    /// Returns the step to show, if the search has found a single moment.
    pub fn finish(&mut self, answer: DebugAnswer) -> Option<StepTarget> {
        self.outcome = match answer {
            DebugAnswer::Line { statement: Some(statement), handlers } => {
                DebugOutcome::Visits(Rc::new(LineVisits::new(statement, &handlers)))
            }
            DebugAnswer::Line { statement: None, .. } => DebugOutcome::NoStatement,
            DebugAnswer::Condition(result) => DebugOutcome::Condition(result),
            DebugAnswer::Handlers(_) | DebugAnswer::Evidence(_) => DebugOutcome::Failed,
        };
        match (&self.query, &self.outcome) {
            (DebugQuery::Condition(text), DebugOutcome::Condition(ConditionResult::HoldsAfter(event))) => {
                Some(StepTarget { handler: *event, anchor: StepAnchor::Change(text.as_str().into()) })
            }
            _ => None,
        }
    }
}

impl LineVisits {
    pub fn count(&self) -> usize {
        self.visits.iter().filter(|(_, step)| step.phase != LinePhase::Resume).count()
    }

    fn new(statement: CodeLine, handlers: &[HandlerSteps]) -> Self {
        let mut visits = Vec::new();
        for handler in handlers {
            let steps = handler.steps.iter().filter(|step| step.place == statement && is_visit(step));
            visits.extend(steps.enumerate().map(|(nth, step)| {
                let anchor = StepAnchor::Visit(statement.clone(), nth);
                (StepTarget { handler: handler.event, anchor }, step.clone())
            }));
        }
        let step_count: usize = handlers.iter().map(|handler| handler.steps.len()).sum();
        let is_cut =
            step_count >= worker_api::debug::LINE_VISITS_MAX || handlers.iter().any(|handler| handler.is_cut);
        Self { statement, visits, is_cut }
    }
}
