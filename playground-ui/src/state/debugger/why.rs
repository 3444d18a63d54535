//! The debugger's questions "Why?": the pending one, the shown answer, and the way back.

use super::{DebuggerState, ShownStep, StepAnchor, StepTarget};
use crate::supervisor::JobUpdate;
use std::rc::Rc;
use worker_api::Response;
use worker_api::debug::{CodeLine, LinePhase};
use worker_api::why::{HandlerPoint, HopRole, WhyAnswer, WhyHop, WhyQuestion, WhyTopic};

/// The way back has this many places.
const HISTORY_MAX: usize = 100;

#[derive(Debug, Clone, Default)]
pub struct WhyState {
    pub pending: Option<WhyQuestion>,
    /// Whether the latest replay failed, or went another way than the run.
    pub has_failed: bool,
    pub shown: Option<Rc<(WhyTopic, WhyAnswer)>>,
    /// The hop that the debugger is at. It is `None` after the learner has moved on in another way.
    pub hop: Option<usize>,
    /// The worker keeps what it has noted about the run from the first question on.
    pub needs_worker: bool,
    history: Vec<WhyBookmark>,
}

#[derive(Debug, Clone)]
struct WhyBookmark {
    target: Option<StepTarget>,
    shown: Option<Rc<(WhyTopic, WhyAnswer)>>,
    hop: Option<usize>,
}

impl WhyState {
    pub fn can_go_back(&self) -> bool {
        !self.history.is_empty()
    }
}

impl DebuggerState {
    pub fn hop(&self) -> Option<&WhyHop> {
        self.why.shown.as_ref()?.1.hops.get(self.why.hop?)
    }

    /// A hop has its line before its handler is recorded, and also where the debugger has no steps.
    pub fn place(&self) -> Option<&CodeLine> {
        self.step().map(|shown| &shown.step.place).or_else(|| Some(&self.hop()?.place))
    }

    /// Returns a question about the current line.
    pub fn question(&self, topic: WhyTopic) -> Option<WhyQuestion> {
        let Some(ShownStep { step, .. }) = self.step() else { return Some(self.hop()?.question(topic)) };
        let point = if step.phase == LinePhase::Begin { HandlerPoint::Before } else { HandlerPoint::After };
        Some(WhyQuestion {
            point: point(step.place.clone(), step.visit),
            ..self.question_after_handler(topic)?
        })
    }

    pub fn question_after_handler(&self, topic: WhyTopic) -> Option<WhyQuestion> {
        Some(WhyQuestion { event: self.target.as_ref()?.handler, point: HandlerPoint::End, topic })
    }

    pub(super) fn ask(&mut self, question: WhyQuestion) {
        self.shows_search = false;
        self.why.has_failed = false;
        self.why.needs_worker = true;
        // A new job would end the worker in the middle of its replay.
        if self.why.pending.as_ref() != Some(&question) {
            self.why.pending = Some(question);
            self.why_job += 1;
        }
    }

    pub(super) fn show_answer(&mut self, update: JobUpdate) {
        let Some(question) = self.why.pending.take_if(|_| update != JobUpdate::Slow) else { return };
        let Some(answer) = self.faithful_answer(update) else {
            self.why.has_failed = true;
            return;
        };
        if self.why.history.len() == HISTORY_MAX {
            self.why.history.remove(0);
        }
        let bookmark = WhyBookmark {
            target: self.target.clone(),
            shown: self.why.shown.take(),
            hop: self.why.hop.take(),
        };
        self.why.history.push(bookmark);
        let landing = answer.landing;
        self.why.shown = Some(Rc::new((question.topic, answer)));
        self.go_to_hop(landing);
    }

    fn faithful_answer(&self, update: JobUpdate) -> Option<WhyAnswer> {
        let JobUpdate::Response(response) = update else { return None };
        let Response::Answered(answer) = *response else { return None };
        let events = &self.run()?.report.trace.events;
        let is_faithful =
            |hop: &WhyHop| events.get(hop.handler.index()).is_some_and(|event| event.at == hop.at);
        answer.hops.iter().all(is_faithful).then_some(answer)
    }

    pub(super) fn go_to_hop(&mut self, index: usize) {
        let Some(hop) = self.why.shown.as_ref().and_then(|shown| shown.1.hops.get(index)) else { return };
        let anchor = StepAnchor::Hop {
            place: hop.place.clone(),
            visit: hop.visit,
            is_before: hop.role == HopRole::Called,
        };
        self.go_to(Some(StepTarget { handler: hop.handler, anchor }));
        self.why.hop = Some(index);
    }

    /// Returns to the line at which the shown answer was asked for.
    pub(super) fn go_back(&mut self) {
        let Some(WhyBookmark { target, shown, hop }) = self.why.history.pop() else { return };
        self.go_to(target);
        self.shows_search = false;
        self.why = WhyState { shown, hop, pending: None, has_failed: false, ..std::mem::take(&mut self.why) };
    }
}
