//! The notices above the results, which apply to the whole run: it is slow, ended early or solved the task.

use super::diagnostics::Diagnostics;
use super::similar_mistakes::SimilarMistakes;
use crate::components::achievement;
use crate::components::controls::icon::{Icon, IconKind};
use crate::components::controls::notice::{Notice, NoticeLevel};
use crate::editor::EditorHandle;
use crate::route::Route;
use crate::state::{RunConfig, RunResults, RunStatus};
use crate::strings::common;
use crate::strings::task::{node_programs, outcomes, results as texts, run};
use crate::supervisor::JobOutcome;
use std::rc::Rc;
use trace::Origin;
use tracks::Task;
use yew::prelude::*;
use yew_router::prelude::Link;

#[derive(Properties, PartialEq)]
pub struct RunNoticesProps {
    pub task: Rc<Task>,
    pub runs: RunResults,
    pub editor: EditorHandle,
    /// The routes and labels of the links that follow a solved task.
    pub next: Vec<(Route, AttrValue)>,
    pub on_stop: Callback<()>,
    pub on_keep_waiting: Callback<()>,
}

#[component]
pub fn RunNotices(props: &RunNoticesProps) -> Html {
    let runs = &props.runs;
    let passed = matches!(runs.status, RunStatus::Finished { outcome: JobOutcome::Completed, passed: true });
    let is_unassisted = runs.config.as_ref().is_some_and(RunConfig::is_unassisted);
    html! {
        <>
            if runs.is_slow {
                { slow_notice(props) }
            }
            if let RunStatus::Finished { outcome, .. } = &runs.status {
                <OutcomeNotice key="outcome" outcome={outcome.clone()}
                    seed={runs.config.as_ref().map_or(0, |config| config.seed)} />
            }
            <SimilarMistakes key="similar-mistakes" task={Rc::clone(&props.task)} runs={runs.clone()} />
            if passed && !is_unassisted {
                <Notice key="assisted" level={NoticeLevel::Info}
                    title={assisted_pass_message(runs.config.as_ref())} test_id="assisted-pass" />
            }
            if passed && is_unassisted {
                { solved_notice(props) }
            }
            if let Some(first) = runs.load_errors.first() {
                <Notice key="load-error" level={NoticeLevel::Error} title={load_error_title(first.origin)}
                    test_id="load-failed">
                    <Diagnostics list={runs.load_errors.clone()} editor={props.editor.clone()} />
                </Notice>
            }
        </>
    }
}

fn slow_notice(props: &RunNoticesProps) -> Html {
    let on_stop = props.on_stop.reform(|_: MouseEvent| ());
    let on_keep_waiting = props.on_keep_waiting.reform(|_: MouseEvent| ());
    html! {
        <Notice key="slow" level={NoticeLevel::Warning} title={run::SLOW} test_id="slow-notice">
            <p class="notice-buttons">
                <button type="button" class="button is-small" onclick={on_stop}>{ run::STOP }</button>
                <button type="button" class="button is-small" onclick={on_keep_waiting}>{ run::WAIT }</button>
            </p>
        </Notice>
    }
}

fn solved_notice(props: &RunNoticesProps) -> Html {
    html! {
        <div key="solved" class="notice is-solved" data-test="solved">
            <Icon icon={IconKind::Pass} />
            <p><strong>{ texts::SOLVED }</strong>{ " " }{ texts::SOLVED_DETAIL }</p>
            { achievement(&props.task.card, true) }
            for (to, label) in &props.next {
                <Link<Route> to={to.clone()} classes="button is-small">
                    { label }<Icon icon={IconKind::Right} />
                </Link<Route>>
            }
        </div>
    }
}

/// Explains why a run that passed did not solve the task.
fn assisted_pass_message(config: Option<&RunConfig>) -> &'static str {
    let uses_reference = config.is_some_and(|config| !config.reference.is_empty());
    if uses_reference { node_programs::PASSED_WITH_REFERENCE } else { node_programs::PASSED_WITH_MODULES }
}

const fn load_error_title(origin: Origin) -> &'static str {
    match origin {
        Origin::Program => texts::PROGRAM_ERROR,
        Origin::Scenario => texts::SCENARIO_ERROR,
        Origin::Playground => texts::INTERNAL_ERROR,
    }
}

#[derive(Properties, PartialEq)]
pub struct OutcomeNoticeProps {
    pub outcome: JobOutcome,
    pub seed: u64,
}

/// Explains why a run ended early. Renders nothing for a normal completion.
#[component]
pub fn OutcomeNotice(props: &OutcomeNoticeProps) -> Html {
    let owned = |(title, advice): (&str, &str)| (title.to_owned(), advice.to_owned());
    let (level, (title, advice)) = match &props.outcome {
        JobOutcome::Completed => return Html::default(),
        JobOutcome::Cancelled => (NoticeLevel::Info, owned(outcomes::STOPPED)),
        JobOutcome::TimedOut => (NoticeLevel::Error, owned(outcomes::TIMED_OUT)),
        JobOutcome::OutOfMemory => (NoticeLevel::Error, owned(outcomes::OUT_OF_MEMORY)),
        JobOutcome::StackOverflow => (NoticeLevel::Error, owned(outcomes::STACK_OVERFLOW)),
        JobOutcome::Outdated => (NoticeLevel::Warning, owned(outcomes::OUTDATED)),
        JobOutcome::LoadFailed(reason) => (NoticeLevel::Error, outcomes::load_failed(reason)),
        JobOutcome::InternalError(message) => (NoticeLevel::Error, outcomes::bug(message, props.seed)),
    };
    let reload = Callback::from(|_: MouseEvent| {
        if let Some(window) = web_sys::window() {
            // If this fails, the user can still reload manually.
            let _ = window.location().reload();
        }
    });
    html! {
        <Notice {level} {title} test_id="ending">
            <p>{ advice }</p>
            if props.outcome == JobOutcome::Outdated {
                <button type="button" class="button is-small" onclick={reload}>{ common::RELOAD }</button>
            }
        </Notice>
    }
}
