//! Tells the viewer how the session is doing. Each text has a reserved place or lies on top of the arena, so
//! nothing moves when it appears. Only the notice of a problem takes room, because it would cover nodes.

use super::controls::SessionControls;
use super::in_menu;
use crate::components::MenuGroup;
use crate::components::controls::notice::{BugReport, FailureNotice, Notice, NoticeLevel};
use crate::session::{SessionCommand, SessionState};
use crate::strings::common;
use crate::strings::live_run;
use crate::strings::session::{code, problems, status as texts};
use crate::supervisor::JobOutcome;
use std::rc::Rc;
use worker_api::live::LiveSetup;
use yew::prelude::*;

pub fn status_bar(controls: &Rc<SessionControls>) -> Html {
    let state = controls.session.state();
    let news = state.feedback.as_deref().or(state.is_in_past.then_some(texts::IN_PAST));
    let can_restart = state.place().at.0 > 0 || state.is_in_past || !state.run.record().actions.is_empty();
    let button = |label, command: SessionCommand, is_enabled: bool| {
        controls.button("is-quiet is-small", label, is_enabled.then(|| command.into()))
    };
    let undo = button(texts::UNDO, SessionCommand::Undo, state.run.can_undo());
    let restart = button(texts::RESTART, SessionCommand::GoToStep(0), can_restart);
    let has_acted = state.run.record().has_own_actions() || state.is_taken_over() || state.feedback.is_some();
    html! {
        <div class="session-status">
            if state.is_taken_over() {
                <span class="origin-tag" title={live_run::UNJUDGED_TITLE} data-test="unjudged">{ live_run::UNJUDGED }</span>
            }
            <p class={news.is_none().then_some("quiet")} role="status" data-test="session-status">
                { news.unwrap_or(texts::HINT) }
            </p>
            { in_menu(MenuGroup::Run, has_acted, Html::from_iter([undo, restart])) }
        </div>
    }
}

pub fn arena_notes(state: &SessionState) -> Html {
    let all = state.start().cluster().map_or(&[][..], |setup| &setup.nodes);
    let worker = &state.worker;
    let edited: Vec<&str> = all.iter().filter(|node| node.is_edited).map(|node| node.name.as_str()).collect();
    let nodes = if edited.len() == all.len() { code::ALL_NODES.to_owned() } else { edited.join(", ") };
    let is_busy = worker.failure.is_none() && (worker.is_slow || !state.is_settled());
    html! {
        <p class="session-notes">
            if state.awaits_simulator() {
                // `www/browser/progress.js` fills the bar.
                <span class="session-busy" data-test="simulator-download">{ texts::LOADING }<progress aria-label={texts::LOADING} /></span>
            } else if is_busy {
                <span class="session-busy">{ texts::BUSY }</span>
            }
            if state.runs_edited_code() { <span data-test="edited-nodes">{ code::runs_on(state.module().map(|file| file.name).as_deref(), &nodes) }</span> }
        </p>
    }
}

/// Returns a notice about the most urgent problem, with a button that leads out of it.
pub fn problem(controls: &Rc<SessionControls>) -> Option<Html> {
    let state = controls.session.state();
    let has_ended = controls.session.animator.playback().has_ended();
    if let Some(outcome) = &state.worker.failure {
        let retry = controls.callback(|controls, ()| controls.follow(SessionCommand::RetryWorker.into()));
        return Some(html! {
            <FailureNotice title={failure_text(outcome)} {retry} is_outdated={*outcome == JobOutcome::Outdated} test_id="session-problem">
                if let JobOutcome::InternalError(message) = outcome { <BugReport cause={message.clone()} /> }
            </FailureNotice>
        });
    }
    let (title, label, intent) = match (&state.warning, end_text(&state)) {
        (Some(warning), _) => (warning.clone(), common::CLOSE, SessionCommand::Warn(None).into()),
        (_, Some(end)) if state.run.trace.events.is_empty() && state.run.can_undo() => {
            (end.clone(), texts::UNDO, SessionCommand::Undo.into())
        }
        (_, Some(end))
            if state.run.trace.events.is_empty()
                && let Some(setup) = controls.session.demo.cluster() =>
        {
            // The sandbox can begin with a saved program, which may be the problem.
            let original = Box::new(LiveSetup {
                program: controls.session.demo.own_program().cloned(),
                ..setup.clone()
            });
            (end.clone(), texts::RESTART, SessionCommand::Rebuild(original).into())
        }
        (_, Some(end)) if has_ended => (end.clone(), texts::RESTART, SessionCommand::GoToStep(0).into()),
        _ => return None,
    };
    Some(html! {
        <Notice level={NoticeLevel::Warning} {title} test_id="session-problem">
            { controls.button("is-small", label, Some(intent)) }
        </Notice>
    })
}

/// The editor's panel is often closed while a WASI module runs, so the arena shows why the module couldn't be loaded.
fn end_text(state: &SessionState) -> Option<&String> {
    state.run.end.as_ref().map(|end| state.module_error().unwrap_or(end))
}

fn failure_text(outcome: &JobOutcome) -> String {
    match outcome {
        JobOutcome::InternalError(_) => problems::BUG,
        JobOutcome::LoadFailed(reason) => return format!("{} ({reason})", problems::LOAD_FAILED),
        JobOutcome::TimedOut => problems::TIMED_OUT,
        JobOutcome::OutOfMemory => problems::OUT_OF_MEMORY,
        JobOutcome::StackOverflow => problems::TOO_DEEP,
        _ => problems::LOAD_FAILED,
    }
    .to_owned()
}
