//! Tests how the debugger moves, and which handlers it asks for. The worker's answers are made up here.

use super::*;
use crate::state::SharedReport;
use crate::state::report::sample_report;
use crate::supervisor::JobOutcome;
use std::sync::Arc;
use trace::{Event, EventKind, MessageId, Payload, ProcessId, ProcessInfo, ProcessKind, Time, Trace, Value};
use worker_api::debug::{CodeLine, LinePhase, LineVisit, StepEffect};
use worker_api::why::{HopRole, TrailEnd, WhyAnswer, WhyHop, WhyTopic};

const ROUNDS: u32 = 200;

/// In each round, a timer of n1 sends a message to n2. So event `3 * round + 2` is a handler of n2.
fn report() -> SharedReport {
    let from = ProcessId(0);
    let to = ProcessId(1);
    let round = |round: u32| {
        let message = MessageId(round);
        let payload = Arc::new(Payload::Body(Value::Null));
        let event = |cause: Option<u32>, kind| Event {
            at: Time::from_ms(round.into()),
            cause: cause.map(EventId),
            kind,
        };
        [
            event(None, EventKind::Timer { process: from }),
            event(Some(3 * round), EventKind::Send { message, from, to, payload }),
            event(Some(3 * round + 1), EventKind::Deliver { message, copy: 0, altered: None }),
        ]
    };
    let processes =
        ["n1", "n2"].map(|name| ProcessInfo { name: name.to_owned(), kind: ProcessKind::Node }).to_vec();
    let trace = Trace { processes, events: (0..ROUNDS).flat_map(round).collect() };
    sample_report(trace, Vec::new()).into()
}

/// The learner's line 1 calls the given line 50, and line 2 sends a message.
fn handler_steps(event: EventId) -> HandlerSteps {
    let step = |file: Option<&str>, line, phase, effects| LineStep {
        place: CodeLine { file: file.map(str::to_owned), line },
        code: String::new(),
        phase,
        visit: LineVisit::default(),
        note: String::new(),
        changes: Vec::new(),
        locals: Vec::new(),
        globals: Vec::new(),
        effects,
    };
    let steps = vec![
        step(None, 1, LinePhase::Begin, Vec::new()),
        step(Some("given.py"), 50, LinePhase::Whole, Vec::new()),
        step(None, 1, LinePhase::End, Vec::new()),
        step(None, 2, LinePhase::Whole, vec![StepEffect::Send]),
        step(None, 3, LinePhase::Whole, Vec::new()),
    ];
    HandlerSteps { at: Time::from_ms((event.0 / 3).into()), steps, ..HandlerSteps::empty(event) }
}

struct DebuggedPage {
    debugger: DebuggerState,
    run_view: RunViewState,
}

impl DebuggedPage {
    fn open_at(event: u32) -> Self {
        let mut page = Self { debugger: DebuggerState::default(), run_view: RunViewState::default() };
        page.run_view.show(&report());
        page.run_view.apply(RunViewAction::Select(EventId(event)));
        page.apply(DebuggerAction::Open);
        page
    }

    fn apply(&mut self, action: DebuggerAction) {
        self.debugger.apply(action, &mut self.run_view);
        self.debugger.follow(&self.run_view);
    }

    fn answer_with(&mut self, record: fn(EventId) -> HandlerSteps) {
        let Some(requested) = self.debugger.requested.clone() else { return };
        let job = self.debugger.steps_job;
        let answer = DebugAnswer::Handlers(requested.iter().copied().map(record).collect());
        self.apply(DebuggerAction::Recorded(job, JobUpdate::Response(Box::new(Response::Debugged(answer)))));
        self.apply(DebuggerAction::Recorded(job, JobUpdate::Finished(JobOutcome::Completed)));
    }

    /// The answer is one line of the handler of event 30, which runs at 10 ms.
    fn ask(&mut self, line: u32, at_ms: u64) {
        let hop = WhyHop {
            role: HopRole::Set,
            handler: EventId(30),
            at: Time::from_ms(at_ms),
            place: CodeLine { file: None, line },
            code: String::new(),
            visit: Some(LineVisit::default()),
            reading: 0,
            detail: String::new(),
            is_before_restart: false,
            inputs: Vec::new(),
            conditions: Vec::new(),
        };
        let answer = WhyAnswer {
            subject: String::new(),
            hops: vec![hop],
            messages: Vec::new(),
            landing: 0,
            end: TrailEnd::Complete,
        };
        self.apply(DebuggerAction::Ask(self.debugger.question(WhyTopic::Ran).unwrap()));
        let job = self.debugger.why_job;
        self.apply(DebuggerAction::Answered(job, JobUpdate::Response(Box::new(Response::Answered(answer)))));
        self.apply(DebuggerAction::Answered(job, JobUpdate::Finished(JobOutcome::Completed)));
        self.answer_with(handler_steps);
    }

    fn place(&self) -> Option<(u32, u32)> {
        Some((self.debugger.handler()?.event.0, self.debugger.step()?.step.place.line))
    }

    fn step(&mut self, forward: bool) -> Option<(u32, u32)> {
        self.apply(DebuggerAction::Step(forward));
        self.place()
    }
}

#[test]
fn the_line_buttons_skip_given_code_and_continue_on_the_same_node() {
    let mut page = DebuggedPage::open_at(302);
    assert_eq!(page.place(), None);
    page.answer_with(handler_steps);
    assert_eq!(page.place(), Some((302, 1)));
    assert_eq!([true; 3].map(|forward| page.step(forward).unwrap()), [(302, 2), (302, 3), (305, 1)]);
    assert_eq!(page.run_view.selected, Some(EventId(305)));
    page.apply(DebuggerAction::ShowGiven(true));
    assert_eq!([false; 3].map(|forward| page.step(forward).unwrap()), [(305, 50), (305, 1), (302, 3)]);
}

#[test]
fn the_line_buttons_pass_over_handlers_without_own_lines() {
    let mut page = DebuggedPage::open_at(302);
    page.answer_with(|event| {
        let mut handler = handler_steps(event);
        handler.steps.retain(|step| event != EventId(299) || step.place.file.is_some());
        handler
    });
    assert_eq!(page.step(false), Some((296, 3)));
}

#[test]
fn the_debugger_opens_at_the_last_line_of_the_learner() {
    let mut page = DebuggedPage::open_at(302);
    page.answer_with(|event| {
        let mut handler = handler_steps(event);
        handler.steps.retain(|step| event != EventId(302) || step.place.file.is_some());
        handler
    });
    assert_eq!((page.place(), page.run_view.selected), (Some((300, 3)), Some(EventId(300))));
    page.apply(DebuggerAction::GoTo(StepTarget { handler: EventId(300), anchor: StepAnchor::Index(1) }));
    assert_eq!([page.place(), page.step(false)], [Some((300, 50)), Some((300, 1))]);
}

#[test]
fn the_cause_and_a_selected_message_lead_to_the_line_that_sent_it() {
    let mut page = DebuggedPage::open_at(302);
    page.answer_with(handler_steps);
    page.apply(DebuggerAction::GoTo(page.debugger.cause().unwrap()));
    assert_eq!((page.place(), page.debugger.cause()), (Some((300, 2)), None));
    page.run_view.apply(RunViewAction::Select(EventId(304)));
    page.debugger.follow(&page.run_view);
    assert_eq!(page.place(), Some((303, 2)));
}

#[test]
fn no_step_waits_if_a_replay_takes_less_than_fifty_steps() {
    let mut page = DebuggedPage::open_at(3 * ROUNDS - 1);
    page.answer_with(handler_steps);
    page.answer_with(handler_steps);
    for step in 1..3 * ROUNDS - 3 {
        assert!(page.step(false).is_some(), "step {step}");
        if step % 50 == 0 {
            page.answer_with(handler_steps);
        }
    }
    assert_eq!(page.place().unwrap().0, 2);
}

#[test]
fn a_replay_that_went_another_way_is_not_shown() {
    let mut page = DebuggedPage::open_at(302);
    page.answer_with(|event| HandlerSteps { at: Time::from_ms(9_999), ..handler_steps(event) });
    assert!(page.debugger.has_failed && page.place().is_none() && page.debugger.requested.is_none());
    page.apply(DebuggerAction::Open);
    page.answer_with(handler_steps);
    assert_eq!(page.place(), Some((302, 1)));
}

#[test]
fn another_run_forgets_the_steps_and_their_pending_answers() {
    let mut page = DebuggedPage::open_at(2);
    page.answer_with(handler_steps);
    let old_job = page.debugger.steps_job;
    page.run_view.show(&report());
    page.debugger.follow(&page.run_view);
    page.apply(DebuggerAction::Recorded(old_job, JobUpdate::Finished(JobOutcome::Completed)));
    assert!(page.place().is_none() && !page.debugger.has_failed && page.debugger.requested.is_some());
}

#[test]
fn an_answer_leads_to_its_line_even_without_a_step_and_back_again() {
    let mut page = DebuggedPage::open_at(302);
    page.answer_with(handler_steps);
    page.ask(2, 10);
    assert_eq!((page.place(), page.run_view.selected), (Some((30, 2)), Some(EventId(30))));
    page.ask(99, 10);
    assert_eq!((page.place(), page.debugger.place().unwrap().line), (None, 99));
    page.apply(DebuggerAction::GoBack);
    assert_eq!(page.debugger.hop().unwrap().place.line, 2);
    page.step(true);
    assert!(page.debugger.hop().is_none());
    page.apply(DebuggerAction::GoBack);
    assert_eq!((page.place(), page.debugger.why.can_go_back()), (Some((302, 1)), false));
}

#[test]
fn an_answer_from_a_replay_that_went_another_way_is_not_shown() {
    let mut page = DebuggedPage::open_at(302);
    page.answer_with(handler_steps);
    page.ask(2, 11);
    assert_eq!((page.place(), page.debugger.why.has_failed), (Some((302, 1)), true));
}
