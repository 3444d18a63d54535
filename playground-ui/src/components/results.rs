//! The results pane, which lists every scenario with its checks. Before the first run, it lists the task's
//! requirements.

use super::diagnostics::Diagnostics;
use super::icon::{Icon, IconKind};
use super::notice::{Notice, NoticeLevel};
use super::scenario::{ScenarioPreview, ScenarioRow};
use super::similar_mistakes::SimilarMistakes;
use crate::editor::EditorHandle;
use crate::hooks::TaskController;
use crate::pages::task::{RunConfig, RunResults, RunStatus, ScenarioStatus, TaskAction};
use crate::route::Route;
use crate::strings::common;
use crate::strings::task::{self, node_programs, outcomes, results as say, run};
use crate::supervisor::JobOutcome;
use std::rc::Rc;
use trace::Origin;
use trace::protocol::Submission;
use tracks::Task;
use yew::prelude::*;
use yew_router::prelude::Link;

#[derive(Properties, PartialEq, Clone)]
pub struct ResultsProps {
    pub task: Rc<Task>,
    pub controller: TaskController,
    pub editor: EditorHandle,
    pub on_show: Callback<()>,
    /// The route and title of the next task.
    pub next: Option<(Route, AttrValue)>,
}

#[component]
pub fn Results(props: &ResultsProps) -> Html {
    let runs = &props.controller.state.runs;
    let is_idle = runs.status == RunStatus::Idle;
    html! {
        <section class="pane results" aria-label={say::TITLE} data-test="results">
            <header key="head" class="pane-head">
                <h2>{ if is_idle { say::REQUIREMENTS } else { say::TITLE } }</h2>
                <StatusCounts runs={runs.clone()} />
            </header>
            <div key="body" class="results-body" tabindex="0" role="group" aria-label={say::LIST}>
                <div key="notices" class="results-notices"><Notices ..props.clone() /></div>
                if is_idle {
                    <Requirements key="before" task={Rc::clone(&props.task)} runs={runs.clone()} />
                } else {
                    <ScenarioList key="scenarios" ..props.clone() />
                }
            </div>
            <p key="live" class="for-ears" role="status">{ announcement(runs) }</p>
        </section>
    }
}

fn announcement(runs: &RunResults) -> String {
    match runs.status {
        RunStatus::Finished { outcome: JobOutcome::Completed, .. } if runs.load_errors.is_empty() => {
            say::announcement(
                runs.count(ScenarioStatus::Passed),
                runs.count(ScenarioStatus::Failed),
                runs.count(ScenarioStatus::Unknown),
            )
        }
        _ => String::new(),
    }
}

#[derive(Properties, PartialEq)]
struct StatusCountsProps {
    runs: RunResults,
}

#[component]
fn StatusCounts(props: &StatusCountsProps) -> Html {
    let badge = |(status, icon, class, label): (ScenarioStatus, IconKind, &'static str, &'static str)| {
        let count = props.runs.count(status);
        (count > 0).then(|| {
            html! { <span key={class} class={classes!("tally", class)}><Icon {icon} />{ format!("{count} {label}") }</span> }
        })
    };
    let badges = [
        (ScenarioStatus::Passed, IconKind::Pass, "is-pass", say::PASS),
        (ScenarioStatus::Failed, IconKind::Fail, "is-fail", say::FAIL),
        (ScenarioStatus::Unknown, IconKind::Unknown, "is-unknown", say::UNKNOWN),
    ];
    html! { <p class="tallies" aria-hidden="true">{ for badges.into_iter().filter_map(badge) }</p> }
}

#[component]
fn Requirements(props: &RequirementsProps) -> Html {
    let check = |(name, description): &(String, String)| {
        html! { <li key={name.clone()}><code>{ name.clone() }</code><span>{ description.clone() }</span></li> }
    };
    let introduction = match props.task.submission {
        Submission::Node => say::PROGRAM_INTRO,
        Submission::FaultSchedule => say::FAULT_SCHEDULE_INTRO,
    };
    html! {
        <div class="before">
            <p class="quiet">{ introduction }</p>
            <ul class="demands" data-test="demands">{ for props.task.checks.iter().map(check) }</ul>
            <h3>{ say::SCENARIOS }</h3>
            if props.runs.scenarios.is_empty() {
                <p class="quiet">{ say::SCENARIOS_LOADING }</p>
            } else {
                <ol class="scenarios">
                    { for props.runs.scenarios.iter().map(|result| html! {
                        <ScenarioPreview key={result.info.name.clone()} info={result.info.clone()} />
                    }) }
                </ol>
            }
        </div>
    }
}

#[derive(Properties, PartialEq)]
struct RequirementsProps {
    task: Rc<Task>,
    runs: RunResults,
}

#[component]
fn ScenarioList(props: &ResultsProps) -> Html {
    let run = props.controller.state.run_view.run.as_ref();
    let row = |result: &crate::pages::task::ScenarioResult| {
        let selected = run.is_some_and(|run| run.report.scenario == result.info.name);
        html! {
            <ScenarioRow key={result.info.name.clone()} task={Rc::clone(&props.task)} result={result.clone()} {selected}
                controller={props.controller.clone()} editor={props.editor.clone()} on_show={props.on_show.clone()} />
        }
    };
    html! { <ol class="scenarios">{ for props.controller.state.runs.scenarios.iter().map(row) }</ol> }
}

/// Shows the notices that apply to the whole run.
#[component]
fn Notices(props: &ResultsProps) -> Html {
    let state = &props.controller.state;
    let runs = &state.runs;
    let passed = matches!(runs.status, RunStatus::Finished { outcome: JobOutcome::Completed, passed: true });
    let is_unassisted = runs.config.as_ref().is_some_and(RunConfig::is_unassisted);
    let wait = {
        let dispatch = state.dispatcher();
        Callback::from(move |_: MouseEvent| dispatch.dispatch(TaskAction::KeepWaiting))
    };
    html! {
        <>
            if runs.is_slow {
                <Notice key="slow" level={NoticeLevel::Warning} title={run::SLOW} test_id="slow-notice">
                    <p class="notice-buttons">
                        <button type="button" class="button is-small" onclick={props.controller.stop.reform(|_: MouseEvent| ())}>
                            { run::STOP }
                        </button>
                        <button type="button" class="button is-small" onclick={wait}>{ run::WAIT }</button>
                    </p>
                </Notice>
            }
            if let RunStatus::Finished { outcome, .. } = &runs.status {
                <OutcomeNotice key="ending" outcome={outcome.clone()} seed={runs.config.as_ref().map_or(0, |config| config.seed)} />
            }
            <SimilarMistakes key="alike" task={Rc::clone(&props.task)} runs={runs.clone()} />
            if passed && !is_unassisted {
                <Notice key="held" level={NoticeLevel::Info} title={assisted_pass_message(runs.config.as_ref())} test_id="held-in-company" />
            }
            if passed && is_unassisted {
                <div key="solved" class="notice is-solved" data-test="solved">
                    <Icon icon={IconKind::Pass} />
                    <p><strong>{ say::SOLVED }</strong>{ " " }{ say::SOLVED_DETAIL }</p>
                    if let Some((to, title)) = &props.next {
                        <Link<Route> to={to.clone()} classes="button is-small">
                            { task::NEXT_SHORT }{ ": " }{ title.clone() }<Icon icon={IconKind::Right} />
                        </Link<Route>>
                    }
                </div>
            }
            if let Some(first) = runs.load_errors.first() {
                <Notice key="unloadable" level={NoticeLevel::Error} title={load_error_title(first.origin)} test_id="unloadable">
                    <Diagnostics list={runs.load_errors.clone()} editor={props.editor.clone()} />
                </Notice>
            }
        </>
    }
}

/// Explains why a run that passed did not solve the task.
fn assisted_pass_message(config: Option<&RunConfig>) -> &'static str {
    let uses_reference = config.is_some_and(|config| !config.reference.is_empty());
    if uses_reference { node_programs::PASSED_WITH_REFERENCE } else { node_programs::PASSED_WITH_MODULES }
}

const fn load_error_title(origin: Origin) -> &'static str {
    match origin {
        Origin::Program => say::PROGRAM_ERROR,
        Origin::Scenario => say::SCENARIO_ERROR,
        Origin::Playground => say::INTERNAL_ERROR,
    }
}

#[derive(Properties, PartialEq)]
struct OutcomeNoticeProps {
    outcome: JobOutcome,
    seed: u64,
}

/// Explains why a run ended early. Renders nothing for a normal completion.
#[component]
fn OutcomeNotice(props: &OutcomeNoticeProps) -> Html {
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
