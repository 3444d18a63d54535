//! A demo whose file starts from the run of a task.

use super::opening::OpenedRuns;
use super::sessions::{RunSessions, use_opened_runs, use_run_sessions};
use crate::components::{load_failure, waiting_session};
use crate::hooks::{FetchState, Fetched};
use crate::pages::demo::{DemoProps, demo_heading, demo_view, loading, use_session_options};
use crate::pages::outdated::UnlessOutdated;
use crate::strings::live_run as texts;
use std::rc::Rc;
use yew::prelude::*;

#[component]
pub fn DirectedRun(props: &DemoProps) -> Html {
    let demo = &props.demo;
    let file = Some(Rc::clone(&props.demo));
    let Fetched { state: runs, retry } = use_opened_runs(demo.run().cloned(), file.clone());
    let options = use_session_options();
    let sessions = use_run_sessions(runs.ready(), file, options);
    let content = match sessions {
        Some(RunSessions { first, beside }) => return demo_view(&first, beside, props),
        None if runs == FetchState::Loading => {
            html! { <div class="run-poster" data-test="poster"><p class="poster-sentence">{ &demo.card.summary }</p>{ loading() }</div> }
        }
        None => run_failure(&runs, &retry),
    };
    waiting_session(demo_heading(demo), content)
}

/// Says why the runs couldn't be opened.
pub fn run_failure(runs: &FetchState<OpenedRuns>, retry: &Callback<()>) -> Html {
    match runs {
        FetchState::Failed(reason) => load_failure(texts::FAILED, reason, retry),
        _ => {
            html! { <UnlessOutdated>{ load_failure(texts::FAILED, texts::NO_TASK, retry) }</UnlessOutdated> }
        }
    }
}
