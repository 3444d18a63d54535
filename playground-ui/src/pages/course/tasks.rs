//! The parts of a list of tasks, which the search, the path and the track pages share.

use crate::components::dom::targets;
use crate::components::{Icon, IconKind, elective_tag, hunt_mark, render_code_spans, third_party_tag};
use crate::route::{Link, Route};
use crate::state::CourseTask;
use crate::store;
use crate::store::HuntRecord;
use crate::strings::{course, home as texts, track};
use yew::prelude::*;

pub fn task_route(task: &CourseTask) -> Route {
    Route::task(&task.track, &task.card.slug)
}

/// Returns the click handler of a list. A learner who opens one of its tasks then follows that list.
pub fn choose_list(path: Option<String>) -> Callback<MouseEvent> {
    Callback::from(move |event: MouseEvent| {
        if targets(&event, "a.task-link, a.is-primary") {
            store::follow_path(path.as_deref());
        }
    })
}

pub fn link(to: Route, classes: &'static str, label: &str) -> Html {
    html! { <Link {to} {classes}>{ label }</Link> }
}

/// Renders nothing if there are no links.
pub fn link_row(label: &str, links: Vec<Html>) -> Option<Html> {
    (!links.is_empty()).then(|| html! { <p class="link-row"><span>{ label }</span>{ for links }</p> })
}

/// Shows how long the tasks take, after a button for the first unsolved one.
pub fn start_row(tasks: &[&CourseTask], start_label: &str) -> Html {
    let has_begun = tasks.iter().any(|task| task.progress.tried);
    let button = tasks.iter().find(|task| !task.progress.is_solved()).map(|task| {
        let label = if has_begun { &texts::resume(&task.card.title) } else { start_label };
        link(task_route(task), "button is-primary", label)
    });
    let minutes = tasks.iter().map(|task| u32::from(task.card.minutes)).sum();
    html! { <p class="link-row">{ button }<span>{ track::size(tasks.len(), minutes) }</span></p> }
}

/// Shows a title with the number of solved tasks, in words and as a bar.
pub fn progress_line(title: &str, tasks: &[&CourseTask]) -> Html {
    let solved = tasks.iter().filter(|task| task.progress.is_solved()).count();
    html! {
        <span class="progress-line" data-solved-count={solved.to_string()}>
            <span>{ title }</span>{ " " }
            <small class="numeric">{ course::progress(solved, tasks.len()) }</small>
            <progress aria-hidden="true" max={tasks.len().to_string()} value={solved.to_string()} />
        </span>
    }
}

/// `detail` is a second line, and may be empty.
pub fn task_row(task: &CourseTask, detail: &str) -> Html {
    let CourseTask { id, card, progress, .. } = task;
    html! {
        <li class="task" data-task={id.clone()} data-solved={progress.is_solved().to_string()}>
            <a href={format!("#/{id}")} class="task-link">
                <span class="task-title">{ &card.title }{ third_party_tag(card.is_third_party) }
                    { elective_tag(card.is_elective) }<small>{ render_code_spans(detail) }</small></span>
                if progress.is_solved() {
                    <span class="state is-solved"><Icon icon={IconKind::Pass} />{ texts::solved_with(progress.seeds) }
                        if has_survived(task) { { hunt_mark() } }</span>
                } else if progress.tried {
                    <span class="state">{ texts::STARTED }</span>
                }
                <span class="task-meta">
                    { level(card.level) }<span class="numeric">{ texts::minutes(card.minutes) }</span>
                </span>
            </a>
        </li>
    }
}

fn has_survived(task: &CourseTask) -> bool {
    let (id, stage) = tracks::split_stage(&task.id);
    let last = task.card.project.as_ref().map_or(1, |project| project.stages.len());
    HuntRecord::load(id).survived >= stage.unwrap_or(last)
}

/// Shows the difficulty as one to three bars, with a label for screen readers.
pub fn level(level: u8) -> Html {
    let bar = |(step, shape): (u8, &'static str)| {
        html! { <path class={if step <= level { "level-mark is-filled" } else { "level-mark" }} d={shape} /> }
    };
    html! {
        <svg class="level" viewBox="0 0 24 13" role="img" aria-label={texts::level(level)}>
            { for (1..).zip(["M1 9h5v3H1z", "M9 6h5v6H9z", "M17 3h5v9h-5z"]).map(bar) }
        </svg>
    }
}
