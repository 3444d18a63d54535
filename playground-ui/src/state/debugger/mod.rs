//! The state of the debugger: the step that it shows, the handlers that have been recorded, and its search.
//!
//! A replay takes as long as the run did. So the debugger asks for the handlers around the current one before the learner
//! gets there, and a step needs no worker.
//!
//! The page finds handlers and their causes in its own trace (`handlers`). Only their lines and variables need a
//! replay.

mod handlers;
mod search;
mod why;

pub use handlers::{RunHandlers, StepAnchor, StepTarget};
pub use search::{DebugOutcome, DebugSearch};

use super::{IndexedRun, RunViewAction, RunViewState};
use crate::supervisor::JobUpdate;
use std::collections::BTreeMap;
use std::rc::Rc;
use trace::EventId;
use why::WhyState;
use worker_api::Response;
use worker_api::debug::{DebugAnswer, DebugQuery, HandlerSteps, LineStep, StepEffect};
use worker_api::why::WhyQuestion;

/// The first replay records few handlers, because the learner waits for it.
const FIRST_REACH: isize = 8;
/// A replay begins if a handler within this reach is missing, and records those within [`FULL_REACH`].
const NEAR_REACH: isize = 24;
const FULL_REACH: isize = 64;
/// Beyond this many handlers, the distant ones are forgotten.
const RECORDED_MAX: usize = 1_000;

#[derive(Debug, Clone, Default)]
pub struct DebuggerState {
    pub is_open: bool,
    /// Whether the search takes the place of the variables.
    pub shows_search: bool,
    /// Whether the line buttons also visit the lines of given code.
    pub shows_given: bool,
    pub handlers: Option<Rc<RunHandlers>>,
    pub target: Option<StepTarget>,
    /// Whether a replay failed, or went another way than the run.
    pub has_failed: bool,
    /// The handlers whose steps the worker has been asked for.
    pub requested: Option<Rc<[EventId]>>,
    pub search: Option<DebugSearch>,
    pub why: WhyState,
    /// These numbers change with each request, so that an answer to an older one is ignored.
    pub steps_job: u32,
    pub search_job: u32,
    pub why_job: u32,
    recorded: Rc<BTreeMap<EventId, Rc<HandlerSteps>>>,
    /// The selection of the run view that `target` belongs to.
    followed: Option<EventId>,
    /// Whether the debugger has just opened on a run, and should begin in the learner's own code.
    seeks_own_line: bool,
    /// This grows with every change, and stands for the whole state in comparisons.
    revision: u32,
}

impl PartialEq for DebuggerState {
    fn eq(&self, other: &Self) -> bool {
        self.revision == other.revision
    }
}

#[derive(Debug, Clone, PartialEq)]
pub enum DebuggerAction {
    Open,
    Close,
    ShowSearch(bool),
    ShowGiven(bool),
    /// Moves to the next line if true, otherwise to the previous one.
    Step(bool),
    GoTo(StepTarget),
    Search(DebugQuery),
    Recorded(u32, JobUpdate),
    Searched(u32, JobUpdate),
    Ask(WhyQuestion),
    Answered(u32, JobUpdate),
    GoToHop(usize),
    GoBack,
}

#[derive(Clone, Copy)]
pub struct ShownStep<'a> {
    /// The position among the steps of the handler.
    pub index: usize,
    pub step: &'a LineStep,
}

impl DebuggerState {
    pub fn apply(&mut self, action: DebuggerAction, run_view: &mut RunViewState) {
        let before = self.target.as_ref().map(|target| target.handler);
        match action {
            DebuggerAction::Open => self.open(run_view),
            DebuggerAction::Close => self.reset(false),
            DebuggerAction::ShowSearch(shows_search) => self.shows_search = shows_search,
            DebuggerAction::ShowGiven(shows_given) => self.shows_given = shows_given,
            DebuggerAction::Step(forward) => self.go_to(self.next(forward)),
            DebuggerAction::GoTo(target) => self.go_to(Some(target)),
            DebuggerAction::Search(query) => {
                self.open(run_view);
                self.search = Some(DebugSearch { query, outcome: DebugOutcome::Pending });
                self.shows_search = true;
                self.search_job += 1;
            }
            DebuggerAction::Recorded(job, update) if job == self.steps_job => self.store(update),
            DebuggerAction::Searched(job, update) if job == self.search_job => self.finish_search(update),
            DebuggerAction::Ask(question) => {
                self.open(run_view);
                self.ask(question);
            }
            DebuggerAction::GoToHop(index) => self.go_to_hop(index),
            DebuggerAction::GoBack => self.go_back(),
            DebuggerAction::Answered(job, update) if job == self.why_job => self.show_answer(update),
            DebuggerAction::Recorded(..) | DebuggerAction::Searched(..) | DebuggerAction::Answered(..) => {
                return;
            }
        }
        self.settle();
        if let Some(handler) =
            self.target.as_ref().map(|target| target.handler).filter(|now| Some(*now) != before)
        {
            run_view.apply(RunViewAction::Select(handler));
            self.followed = run_view.selected;
        }
    }

    /// Moves to the event that the learner has selected in the run view, which may show another run.
    pub fn follow(&mut self, run_view: &RunViewState) {
        if !self.is_open {
            return;
        }
        let is_new_run = self.run() != run_view.run.as_ref();
        if is_new_run {
            self.reset(true);
            self.handlers = run_view.run.clone().map(|run| Rc::new(RunHandlers::new(run)));
        } else if self.followed == run_view.selected {
            return;
        }
        self.followed = run_view.selected;
        self.seeks_own_line = is_new_run && !self.shows_given;
        self.why.hop = None;
        self.target =
            self.handlers.as_ref().and_then(|all| all.locate(run_view.selected.unwrap_or(EventId(0))));
        self.settle();
    }

    fn go_to(&mut self, target: Option<StepTarget>) {
        if target.is_some() {
            self.target = target;
            self.seeks_own_line = false;
            self.why.hop = None;
        }
    }

    fn open(&mut self, run_view: &RunViewState) {
        self.is_open = run_view.run.is_some();
        self.has_failed = false;
        self.follow(run_view);
    }

    fn reset(&mut self, is_open: bool) {
        let steps_job = self.steps_job + 1;
        let search_job = self.search_job + 1;
        let shows_given = self.shows_given;
        let revision = self.revision + 1;
        *self = Self {
            is_open,
            shows_given,
            steps_job,
            search_job,
            why_job: self.why_job + 1,
            revision,
            ..Self::default()
        };
    }

    pub fn run(&self) -> Option<&IndexedRun> {
        self.handlers.as_ref().map(|handlers| &handlers.run)
    }

    /// Returns `None` until the handler has been recorded.
    pub fn handler(&self) -> Option<&Rc<HandlerSteps>> {
        self.recorded.get(&self.target.as_ref()?.handler)
    }

    pub fn step(&self) -> Option<ShownStep<'_>> {
        let StepAnchor::Index(index) = self.target.as_ref()?.anchor else { return None };
        Some(ShownStep { index, step: self.handler()?.steps.get(index)? })
    }

    /// Returns where a line button leads. At the edge of a handler, it goes on with the same node. It passes over
    /// handlers without a stop, if a later one with a stop has been recorded.
    pub fn next(&self, forward: bool) -> Option<StepTarget> {
        let event = self.handler()?.event;
        let stops = handlers::stops(self.handler()?, self.shows_given);
        let index = self.step().map_or(0, |shown| shown.index);
        let stop = if forward {
            stops.iter().copied().find(|at| *at > index)
        } else {
            // From inside given code, the way back leads to the learner's line that called it.
            let caller = last_own_step(self.handler()?, index).filter(|_| !stops.contains(&index));
            caller.or_else(|| stops.iter().copied().rfind(|at| *at < index))
        };
        if let Some(stop) = stop {
            return Some(StepTarget { handler: event, anchor: StepAnchor::Index(stop) });
        }
        let all = self.handlers.as_ref()?;
        let direction = if forward { 1 } else { -1 };
        let neighbours =
            (1..).map_while(|distance| self.recorded.get(&all.neighbour(event, distance * direction)?));
        let has_stop = |step: &LineStep| self.shows_given || step.place.file.is_none();
        let nearest = neighbours
            .filter(|handler| handler.steps.iter().any(has_stop))
            .map(|handler| handler.event)
            .next();
        let handler = nearest.or_else(|| all.neighbour(event, direction))?;
        Some(StepTarget { handler, anchor: StepAnchor::Edge(forward) })
    }

    pub fn cause(&self) -> Option<StepTarget> {
        self.handlers.as_ref()?.origin(self.target.as_ref()?.handler)
    }

    /// Turns the target into the index of a step as soon as that is possible, and asks for the handlers that are missing.
    fn settle(&mut self) {
        self.revision += 1;
        let Some(target) = self.target.clone() else { return };
        let Some(all) = self.handlers.clone() else { return };
        let missing = |reach| -> Vec<EventId> {
            all.around(target.handler, reach)
                .into_iter()
                .filter(|event| !self.recorded.contains_key(event))
                .collect()
        };
        let wanted = match (self.handler(), &self.requested) {
            _ if self.has_failed => None,
            (None, Some(requested)) if requested.contains(&target.handler) => None,
            (None, _) => Some(missing(FIRST_REACH)),
            (Some(_), None) if !missing(NEAR_REACH).is_empty() => Some(missing(FULL_REACH)),
            (Some(_), _) => None,
        };
        if let Some(wanted) = wanted.filter(|wanted| !wanted.is_empty()) {
            self.requested = Some(wanted.into());
            self.steps_job += 1;
        }
        if let Some(handler) = self.handler()
            && let Some(index) = target.anchor.resolve(handler, &handlers::stops(handler, self.shows_given))
        {
            self.target = Some(StepTarget { anchor: StepAnchor::Index(index), ..target });
            if std::mem::take(&mut self.seeks_own_line) {
                self.go_to(self.latest_own_line(&all));
            }
        }
    }

    /// Returns the learner's line that ran last on the way to the current step. An exception stays where it is.
    fn latest_own_line(&self, all: &RunHandlers) -> Option<StepTarget> {
        let current = self.handler()?;
        let step = self.step();
        if step.is_some_and(|ShownStep { step, .. }| {
            step.place.file.is_none() || step.effects.contains(&StepEffect::Error)
        }) {
            return None;
        }
        let mut earlier = all.around(current.event, FIRST_REACH);
        earlier.retain(|event| *event <= current.event);
        earlier.sort_unstable();
        earlier.into_iter().rev().find_map(|event| {
            let end = step.filter(|_| event == current.event).map_or(usize::MAX, |shown| shown.index);
            let index = last_own_step(self.recorded.get(&event)?, end)?;
            Some(StepTarget { handler: event, anchor: StepAnchor::Index(index) })
        })
    }

    fn store(&mut self, update: JobUpdate) {
        let Some(requested) = self.requested.clone() else { return };
        let Some(all) = self.handlers.clone() else { return };
        let recorded = match answer_of(update) {
            None => return,
            Some(Some(DebugAnswer::Handlers(recorded))) => recorded,
            Some(_) => Vec::new(),
        };
        let events = &all.run.report.trace.events;
        let is_faithful =
            |handler: &HandlerSteps| events.get(handler.event.index()).is_some_and(|it| it.at == handler.at);
        let has_first = recorded.iter().any(|handler| requested.first() == Some(&handler.event));
        self.has_failed = !has_first || !recorded.iter().all(is_faithful);
        // The job's last update must not count as a failure of the next one.
        self.requested = None;
        self.steps_job += 1;
        let known = Rc::make_mut(&mut self.recorded);
        if let Some(target) = self.target.as_ref().filter(|_| known.len() > RECORDED_MAX) {
            let near = all.around(target.handler, FULL_REACH);
            known.retain(|event, _| near.contains(event));
        }
        known.extend(
            recorded.into_iter().filter(is_faithful).map(|handler| (handler.event, Rc::new(handler))),
        );
    }

    fn finish_search(&mut self, update: JobUpdate) {
        let Some(search) = self.search.as_mut().filter(|search| search.outcome == DebugOutcome::Pending)
        else {
            return;
        };
        match answer_of(update) {
            Some(Some(answer)) => {
                let found = search.finish(answer).zip(self.handlers.as_ref());
                // A condition can also become true when a node crashes, which runs no handler.
                let found = found.and_then(|(found, all)| {
                    if all.process(found.handler).is_some() { Some(found) } else { all.locate(found.handler) }
                });
                self.go_to(found);
            }
            Some(None) => search.outcome = DebugOutcome::Failed,
            None => {}
        }
    }
}

fn last_own_step(handler: &HandlerSteps, before: usize) -> Option<usize> {
    handler.steps[..before.min(handler.steps.len())].iter().rposition(|step| step.place.file.is_none())
}

/// Returns `None` while a job goes on, and `Some(None)` if it has ended without an answer.
fn answer_of(update: JobUpdate) -> Option<Option<DebugAnswer>> {
    match update {
        JobUpdate::Response(response) => {
            Some(if let Response::Debugged(answer) = *response { Some(answer) } else { None })
        }
        JobUpdate::Finished(_) => Some(None),
        JobUpdate::Slow => None,
    }
}

#[cfg(test)]
mod tests;
