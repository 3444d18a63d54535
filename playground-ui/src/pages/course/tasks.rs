//! The parts of a list of tasks, which the search, assignments and the track pages share.

use crate::address::{Address, Link, Route};
use crate::components::{elective_tag, render_code_spans, standing_bar, standing_counts, standing_label};
use crate::state::CourseTask;
use crate::strings::{course, home as texts, track};
use yew::prelude::*;

pub fn task_route(task: &CourseTask) -> Route {
    Route::task(&task.track, &task.card.slug)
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
    let button = tasks.iter().find(|task| task.needs_work()).map(|task| {
        let label = if has_begun { &texts::resume(&task.card.title) } else { start_label };
        html! { <a href={format!("#/{}", task.id)} class="button is-primary">{ label }</a> }
    });
    let minutes = tasks.iter().map(|task| u32::from(task.card.minutes)).sum();
    html! { <p class="link-row">{ button }<span>{ track::size(tasks.len(), minutes) }</span></p> }
}

/// Shows how many steps of a path are done, and how long the others take.
pub fn path_count(steps: &[CourseTask]) -> Html {
    let open = || steps.iter().filter(|step| !step.progress.is_solved());
    let done = steps.len() - open().count();
    let minutes = open().map(|step| u32::from(step.card.minutes)).sum();
    html! {
        <span class="path-count" data-test="path-count">
            if done > 0 { <b>{ course::done_of(done, steps.len()) }</b> }{ course::steps_and_time(done, steps.len(), minutes) }
        </span>
    }
}

/// Shows a title with the number of solved tasks, in words and as a bar.
pub fn progress_line(title: &str, tasks: &[&CourseTask]) -> Html {
    let solved = tasks.iter().filter(|task| task.progress.is_solved()).count();
    let standings: Vec<_> = tasks.iter().map(|task| task.standing()).collect();
    html! {
        <span class="progress-line" data-solved-count={solved.to_string()}>
            <span>{ title }</span>{ " " }
            <small class="numeric">{ course::progress(solved, tasks.len()) }{ standing_counts(&standings) }</small>
            { standing_bar(&standings) }
        </span>
    }
}

/// `detail` is a second line, and may be empty.
pub fn task_row(task: &CourseTask, detail: &str) -> Html {
    row_to(&Address::parse(&task.id), task, detail)
}

pub fn row_to(address: &Address, task: &CourseTask, detail: &str) -> Html {
    let CourseTask { id, card, progress, .. } = task;
    html! {
        <li class="task" data-task={id.clone()} data-solved={progress.is_solved().to_string()}>
            <a href={address.to_string()} class="task-link">
                <span class="task-title">{ &card.title }
                    { elective_tag(card.is_elective) }<small>{ render_code_spans(detail) }</small></span>
                if task.standing().is_passed() {
                    <span class="state">{ standing_label(task.standing()) }</span>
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
