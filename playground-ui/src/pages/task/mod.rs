//! The page of a task, where the learner reads the lesson, writes a program, runs it and inspects the
//! results.

mod attention;
mod background_hunts;
mod columns;
mod controller;
mod debugger_jobs;
mod embed_starts;
mod evidence;
mod failure_jobs;
mod failure_text;
mod figures;
mod folder;
mod guide_jobs;
mod hunt_jobs;
mod invariant_offer;
mod keys;
mod layout;
mod lesson_figures;
mod lesson_pane;
mod opening;
mod page_hunt;
mod panes;
mod parallel_run;
mod part_panes;
mod results_pane;
mod run_pane;
mod run_source;
mod saved_verdict;
mod stages;
mod starts;
mod verdict;
mod verdict_failure;
mod verdict_part;
mod verdict_pass;
mod visits;

pub use evidence::{FailureEvidence, NudgeProof};
pub use failure_text::FailureText;
pub use figures::ProjectFigures;
pub use folder::FolderForm;
pub use starts::LanguageStarts;

pub use background_hunts::BackgroundHunts;

use super::NotInCourse;
use super::frame::{loading_note, status_page};
use crate::components::load_failure;
use crate::editor::load_bundle;
use crate::hooks::{FetchState, Fetched, use_load};
use crate::services::use_services;
use crate::strings::task as texts;
use layout::TaskLayout;
use std::rc::Rc;
use yew::prelude::*;

/// The slugs from the URL.
#[derive(Properties, PartialEq, Clone)]
pub struct TaskPageProps {
    pub track: String,
    pub task: String,
}

impl TaskPageProps {
    pub fn id(&self) -> String {
        format!("{}/{}", self.track, self.task)
    }
}

#[component]
pub fn TaskPage(props: &TaskPageProps) -> Html {
    let services = use_services();
    let content = services.content.clone();
    let address = props.clone();
    let Fetched { state: track, retry } = use_load(props.id(), move |_| {
        let content = content.clone();
        let address = address.clone();
        async move { content.track_with(&address.track, &address.task).await }
    });
    opening::use_resumed_hunts(&track);
    use_memo((), move |()| {
        // The editor and the simulator download beside the task instead of after it.
        load_bundle(Callback::noop());
        services.supervisor.preload();
    });
    match track {
        FetchState::Loading => status_page(loading_note(texts::LOADING)),
        FetchState::Failed(reason) => status_page(load_failure(texts::FAILED, &reason, &retry)),
        FetchState::NotFound => html! { <NotInCourse id={props.id()} /> },
        FetchState::Ready(track) => match track.tasks.iter().position(|task| task.card.slug == props.task) {
            Some(index) => {
                let task = Rc::new(track.tasks[index].clone());
                let base = task.project.as_ref().and_then(|project| project.starts_from.as_ref());
                let base =
                    track.tasks.iter().find(|other| Some(&other.card.slug) == base).cloned().map(Rc::new);
                html! { <TaskLayout track={track.card.clone()} {task} {base} /> }
            }
            None => html! { <NotInCourse id={props.id()} /> },
        },
    }
}
