//! Lets the learner's solutions of earlier tasks run in place of ours, and names the one that fails.

use super::ResultsProps;
use crate::address::{Link, Route};
use crate::hooks::use_job;
use crate::state::{CulpritSearch, RunConfig, RunKind, RunResults, RunStatus, SharedReport, TaskAction};
use crate::store;
use crate::strings::earlier as texts;
use crate::supervisor::JobUpdate;
use std::rc::Rc;
use tracks::{EARLIER_FILE, EarlierSolution, EarlierTask, Task};
use worker_api::{Request, Response, SEEDS_PER_RUN};
use yew::prelude::*;

#[derive(Properties, PartialEq)]
pub struct EarlierCodeProps {
    pub task: Rc<Task>,
    /// The solutions that the next run uses.
    pub used: Rc<[EarlierSolution]>,
    pub on_action: Callback<TaskAction>,
}

/// Renders nothing if the task builds on no other.
#[component]
pub fn EarlierCodeSwitch(EarlierCodeProps { task, used, on_action }: &EarlierCodeProps) -> Html {
    let can_use = *use_memo(task.id.clone(), |_| !store::earlier_solutions(task).is_empty());
    if task.earlier.is_empty() {
        return Html::default();
    }
    let row = |earlier: &EarlierTask| {
        let is_own = used.iter().any(|solution| solution.task.id == earlier.id);
        html! {
            <li key={earlier.id.clone()} data-own={is_own.to_string()}>
                <span>{ task_link(earlier) }</span><strong>{ if is_own { texts::YOURS } else { texts::OURS } }</strong>
            </li>
        }
    };
    html! {
        <div class="earlier-code" data-test="earlier-code">
            <label class="form-check">
                <input type="checkbox" checked={!used.is_empty()} disabled={!can_use}
                    onchange={switch(task, used.is_empty(), on_action)} />{ texts::SWITCH }
            </label>
            if !can_use { <small>{ texts::NONE_SOLVED }</small> }
            <details>
                <summary>{ texts::share(used.len(), task.earlier.len()) }</summary>
                <ul>{ for task.earlier.iter().map(row) }</ul>
            </details>
        </div>
    }
}

fn switch<T: 'static>(task: &Rc<Task>, is_on: bool, on_action: &Callback<TaskAction>) -> Callback<T> {
    let task = Rc::clone(task);
    on_action.reform(move |_| {
        store::set_uses_earlier_code(is_on);
        TaskAction::SetEarlierCode(if is_on { store::earlier_solutions(&task) } else { Rc::default() })
    })
}

fn task_link(earlier: &EarlierTask) -> Html {
    let (track, slug) = earlier.id.split_once('/').unwrap_or_default();
    html! {
        <>
            <Link to={Route::task(track, slug)}>{ earlier.title.clone() }</Link>
            { " " }<code>{ earlier.functions.join(", ") }</code>
        </>
    }
}

/// Says how much of a solved run was the learner's own, or offers to make it more.
#[component]
pub fn EarlierCodeCredit(props: &ResultsProps) -> Html {
    let task = &props.task;
    let can_use = *use_memo(task.id.clone(), |_| !store::earlier_solutions(task).is_empty());
    let own = props.runs.config.as_ref().map_or(0, |config| config.earlier.len());
    html! {
        if own > 0 {
            <p data-test="earlier-credit">{ texts::passed(own, task.earlier.len()) }</p>
        } else if can_use {
            <p>
                <button type="button" class="link" onclick={switch(task, true, &props.on_action)}>{ texts::OFFER }</button>
                <span role="status">if task.given.iter().any(|file| file.name == EARLIER_FILE) { { texts::OFFER_TAKEN } }</span>
            </p>
        }
    }
}

/// Renders nothing unless a run with earlier code has failed. A trial can repeat only the scenarios of Run, so a hunt's find blames nobody.
pub fn earlier_fault(task: &Rc<Task>, runs: &RunResults) -> Option<Html> {
    let has_failed = matches!(runs.status, RunStatus::Finished { passed: false, .. });
    let config = runs.config.clone().filter(|config| has_failed && !config.earlier.is_empty())?;
    let report =
        runs.most_relevant().and_then(|result| result.report.clone()).filter(|report| !report.passed())?;
    if config.kind != RunKind::Whole || runs.hunts.contains(&report.scenario) {
        return None;
    }
    Some(html! { <EarlierFault task={Rc::clone(task)} {config} {report} /> })
}

#[derive(Properties, PartialEq)]
struct EarlierFaultProps {
    task: Rc<Task>,
    config: RunConfig,
    report: SharedReport,
}

#[component]
fn EarlierFault(props: &EarlierFaultProps) -> Html {
    let earlier = &props.config.earlier;
    let search = use_state_eq(|| CulpritSearch::among(earlier.len()));
    let failure = use_state_eq(|| None);
    let on_update = {
        let search = search.clone();
        let failure = failure.setter();
        Callback::from(move |update| match update {
            JobUpdate::Response(response) => match *response {
                Response::Judged { passed } => search.set(search.after_trial(passed)),
                Response::LoadFailed { .. } => search.set(search.after_trial(false)),
                _ => {}
            },
            JobUpdate::Finished(outcome) => failure.set(outcome.failure_cause().map(str::to_owned)),
            JobUpdate::Slow => {}
        })
    };
    let request = search.trial.clone().map(|trial| trial_request(props, &earlier[trial]));
    use_job(search.trial.clone(), on_update, move || request);
    let text: Html = match (&search.trial, search.failing.clone()) {
        (Some(_), _) => failure.as_deref().map_or(texts::SEARCHING.to_owned(), texts::search_failed).into(),
        (None, None) => texts::NOT_THERE.into(),
        (None, Some(failing)) => html! {
            <>
                <strong>{ texts::fault_title(failing.len() == 1) }</strong>{ " " }{ texts::fault_detail(&props.report.title) }
                { for earlier[failing].iter().map(|solution| html! { <><br />{ task_link(&solution.task) }</> }) }
            </>
        },
    };
    html! { <p class="verdict-note" data-test="earlier-fault">{ text }</p> }
}

fn trial_request(
    EarlierFaultProps { task, report, .. }: &EarlierFaultProps,
    solutions: &[EarlierSolution],
) -> Request {
    Request::Judge {
        spec: task.with_earlier_code(solutions).spec(),
        program: task.solution.clone(),
        scenarios: vec![report.scenario.clone()],
        seed: report.seed,
        seeds: SEEDS_PER_RUN,
    }
}
