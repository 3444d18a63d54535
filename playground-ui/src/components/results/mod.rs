//! The results pane, which lists every scenario with its checks. Before the first run, it lists the task's
//! requirements.

pub mod check;
pub mod diagnostics;
pub mod node_programs;
pub mod notices;
pub mod run_bar;
pub mod scenario;
pub mod similar_mistakes;
pub mod tradeoff;

use super::controls::icon::{Icon, IconKind};
use super::controls::markdown::render_code_spans;
use crate::editor::EditorHandle;
use crate::route::Route;
use crate::state::{RunResults, RunStatus, ScenarioResult, ScenarioStatus, TaskAction};
use crate::store::BestResults;
use crate::strings::task::results as texts;
use crate::supervisor::JobOutcome;
use notices::RunNotices;
use protocol::Submission;
use scenario::{ScenarioPreview, ScenarioRow};
use std::rc::Rc;
use tracks::Task;
use yew::prelude::*;

#[derive(Properties, PartialEq, Clone)]
pub struct ResultsProps {
    pub task: Rc<Task>,
    pub runs: RunResults,
    pub best: Rc<BestResults>,
    /// The name of the scenario that the run view shows.
    pub selected: Option<String>,
    pub editor: EditorHandle,
    /// Receives the actions that open a scenario in the run view.
    pub on_show: Callback<TaskAction>,
    pub on_stop: Callback<()>,
    pub on_keep_waiting: Callback<()>,
    /// The routes and labels of the links that follow a solved task.
    pub next: Vec<(Route, AttrValue)>,
}

#[component]
pub fn Results(props: &ResultsProps) -> Html {
    let runs = &props.runs;
    let is_idle = runs.status == RunStatus::Idle;
    html! {
        <section class="pane results" aria-label={texts::TITLE} data-test="results">
            <header key="head" class="pane-head">
                <h2>{ if is_idle { texts::REQUIREMENTS } else { texts::TITLE } }</h2>
                <StatusCounts runs={runs.clone()} />
            </header>
            <div key="body" class="results-body" tabindex="0" role="group" aria-label={texts::LIST}>
                <div key="notices" class="results-notices">
                    <RunNotices task={&props.task} runs={runs.clone()} editor={props.editor.clone()}
                        next={props.next.clone()} on_stop={&props.on_stop} on_keep_waiting={&props.on_keep_waiting} />
                </div>
                if is_idle {
                    <Requirements key="requirements" ..props.clone() />
                } else {
                    <ScenarioList key="scenarios" ..props.clone() />
                }
            </div>
            <p key="live" class="visually-hidden" role="status">{ announcement(runs) }</p>
        </section>
    }
}

fn announcement(runs: &RunResults) -> String {
    match runs.status {
        RunStatus::Finished { outcome: JobOutcome::Completed, .. } if runs.load_errors.is_empty() => {
            texts::announcement(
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
            html! {
                <span key={class} class={classes!("status-count", class)}>
                    <Icon {icon} />{ format!("{count} {label}") }
                </span>
            }
        })
    };
    let badges = [
        (ScenarioStatus::Passed, IconKind::Pass, "is-pass", texts::PASS),
        (ScenarioStatus::Failed, IconKind::Fail, "is-fail", texts::FAIL),
        (ScenarioStatus::Unknown, IconKind::Unknown, "is-unknown", texts::UNKNOWN),
    ];
    html! { <p class="status-counts" aria-hidden="true">{ for badges.into_iter().filter_map(badge) }</p> }
}

#[component]
fn Requirements(props: &ResultsProps) -> Html {
    let check = |(name, description): &(String, String)| {
        html! { <li key={name.clone()}><code>{ name.clone() }</code><span>{ render_code_spans(description) }</span></li> }
    };
    let introduction = match props.task.submission {
        Submission::Node => texts::PROGRAM_INTRO,
        Submission::FaultSchedule => texts::FAULT_SCHEDULE_INTRO,
    };
    html! {
        <div class="requirements">
            <p class="quiet">{ introduction }</p>
            <ul class="required-checks" data-test="required-checks">{ for props.task.checks.iter().map(check) }</ul>
            <h3>{ texts::SCENARIOS }</h3>
            if props.runs.scenarios.is_empty() {
                <p class="quiet">{ texts::SCENARIOS_LOADING }</p>
            } else {
                <ol class="scenarios">
                    { for props.runs.scenarios.iter().map(|result| html! {
                        <ScenarioPreview key={result.info.name.clone()} info={result.info.clone()}
                            best={props.best.of_scenario(&result.info.name)} />
                    }) }
                </ol>
            }
        </div>
    }
}

#[component]
fn ScenarioList(props: &ResultsProps) -> Html {
    let row = |result: &ScenarioResult| {
        let name = &result.info.name;
        let selected = props.selected.as_ref() == Some(name);
        let figures: Vec<_> =
            props.runs.figures.iter().filter(|run| run.scenario == *name).cloned().collect();
        html! {
            <ScenarioRow key={result.info.name.clone()} task={Rc::clone(&props.task)} result={result.clone()} {selected}
                {figures} best={props.best.of_scenario(name)}
                editor={props.editor.clone()} on_show={props.on_show.clone()} />
        }
    };
    html! { <ol class="scenarios">{ for props.runs.scenarios.iter().map(row) }</ol> }
}
