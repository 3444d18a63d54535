//! Opens a session for the run of a task, and keeps its animator and the selected event in step with each other.

use super::RunViewProps;
use crate::animator::AnimatorEvent;
use crate::hooks::{prefers_reduced_motion, use_session};
use crate::services::use_services;
use crate::session::{JudgedStart, LiveSession, SessionCommand, SessionOptions};
use crate::state::{RunKind, RunPause, RunViewAction, RunViewTab, SharedReport};
use picture::RunCursor;
use std::rc::Rc;
use trace::Time;
use tracks::demo::{Demo, DemoCard, DemoStart};
use yew::prelude::*;

#[hook]
pub fn use_run_session(report: &SharedReport, view: &RunViewProps) -> Rc<LiveSession> {
    let services = use_services();
    let session = use_memo((report.clone(), view.run_view.openings), |_| {
        let options =
            SessionOptions { slowdown: SessionOptions::current().slowdown, ..SessionOptions::default() };
        let card =
            DemoCard { title: report.title.clone(), summary: report.title.clone(), ..DemoCard::default() };
        let address = view.source.as_ref().and_then(|source| source.address.clone());
        let demo = Rc::new(Demo::new(card, DemoStart::Run(address.unwrap_or_default())));
        LiveSession::of_run(demo, JudgedStart::new(report.clone(), view.source.clone()), &options, services)
    });
    let opened = view.run_view.witness.as_ref().map(|witness| witness.check.clone());
    use_effect_with((Rc::clone(&*session), opened), |(session, opened)| {
        session.send(SessionCommand::OpenCheck(opened.clone()))
    });
    Rc::clone(&*session)
}

/// Moves the clock to the selected event, to a question or to the moment of a pass.
#[hook]
pub fn use_run_position(
    session: &Rc<LiveSession>,
    report: &SharedReport,
    view: &RunViewProps,
    is_presenting: bool,
) {
    use_shared_selection(session, view, is_presenting);
    use_pause(session, report, view.run_view.pause);
    use_pass(session, view, is_presenting);
}

#[hook]
fn use_shared_selection(session: &LiveSession, view: &RunViewProps, is_presenting: bool) {
    let animator = &session.animator;
    let RunViewProps { run_view, on_action, .. } = view;
    use_effect_with((animator.clone(), on_action.clone()), |(animator, on_action)| {
        let on_action = on_action.clone();
        let subscription = animator.subscribe(animator.callback(move |animator, event| {
            if let (AnimatorEvent::Stopped, Some(event)) = (event, animator.cursor().last_event()) {
                on_action.emit(RunViewAction::Follow(event));
            }
        }));
        move || drop(subscription)
    });
    let selected = run_view.selected;
    let is_shown = run_view.tab == RunViewTab::Cluster;
    let plays_selection = run_view.plays_selection;
    let awaits_pass = view.source.as_ref().is_some_and(|source| source.pass.is_some());
    let config = run_view.judged.as_ref().and_then(SharedReport::config);
    let is_of_goal = config.is_some_and(|config| config.kind == RunKind::Goal);
    let has_pause = run_view.pause.is_some();
    use_effect_with((animator.clone(), run_view.seeks), move |(animator, seeks)| {
        // A presentation waits at the start, a pass until its moment is known, and a question at its pause.
        if *seeks == 0 && (awaits_pass || has_pause || is_presenting) {
            return;
        }
        if let Some(event) = selected.filter(|_| *seeks > 0) {
            animator.magnify(event);
        }
        let plays = (*seeks == 0 || plays_selection) && is_shown && !prefers_reduced_motion();
        match selected {
            Some(event) => animator.seek_event(event),
            // Without motion, only the end of a run shows that it has met a goal.
            None if is_of_goal && !plays => animator.seek(Time(u64::MAX)),
            None => animator.seek(Time::ZERO),
        }
        match (plays, selected) {
            (true, Some(event)) => animator.play_up_to(event),
            (true, None) => animator.play(),
            (false, _) => animator.pause(),
        }
    });
}

/// Stands at the pause of a question, and plays on from there to its answer.
#[hook]
fn use_pause(session: &Rc<LiveSession>, report: &SharedReport, pause: Option<RunPause>) {
    let report = report.clone();
    use_effect_with((Rc::clone(session), pause), move |(session, pause)| {
        let Some(pause) = pause else { return };
        let animator = &session.animator;
        session.send(SessionCommand::HoldAt(pause.is_held.then_some(pause.at)));
        animator.seek(pause.at);
        let answer = RunCursor::after(&report.trace, pause.answer.index() + 1);
        if pause.plays == 0 {
            animator.pause();
        } else if prefers_reduced_motion() {
            animator.seek_cursor(answer, true);
            animator.pause();
        } else {
            animator.play_on_to(answer);
        }
    });
}

/// Reports the sentence of a pass. Goes to its moment, unless the viewer has used the run since it opened.
#[hook]
fn use_pass(session: &Rc<LiveSession>, view: &RunViewProps, is_presenting: bool) {
    use_session(session, false);
    let pass = session.state().judged.as_ref().and_then(|judged| judged.pass.clone());
    let moment = pass.as_ref().map(|pass| pass.cursor);
    let on_pass = view.on_pass.clone();
    let is_untouched = view.run_view.seeks == 0 && session.state().is_waiting();
    let is_shown = view.run_view.tab == RunViewTab::Cluster;
    use_effect_with((session.animator.clone(), moment), move |(animator, moment)| {
        if let Some(pass) = pass {
            on_pass.emit(pass.text);
        }
        let Some(moment) = moment.filter(|_| is_untouched && !is_presenting) else {
            return;
        };
        if is_shown && !prefers_reduced_motion() {
            animator.play_to_pass(moment);
        } else {
            animator.seek_cursor(moment, true);
            animator.pause();
        }
    });
}
