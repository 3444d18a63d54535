//! The overview of the course: a search, the short path, the projects, and all tracks by category.

pub mod projects;
mod search;
pub mod tasks;

use super::demo::session_heading;
use crate::components::achievement;
use crate::components::{Footer, Header, load_failure};
use crate::hooks::{FetchState, use_course_progress, use_page};
use crate::route::Route;
use crate::state::{CourseProgress, CourseTask};
use crate::strings::{common, course as texts, home};
use search::TaskSearch;
use tasks::{choose_list, link, link_row, progress_line, start_row, task_row};
use tracks::{Category, TrackCard};
use yew::prelude::*;
use yew_router::prelude::Link;

const DEMO_LINKS: usize = 4;

#[component]
pub fn CoursePage() -> Html {
    let (progress, retry) = use_course_progress();
    use_page(common::COURSE);
    html! {
        <>
            <Header />
            <main class="home is-wide" id="content">
                <div class="page-head">{ session_heading(common::COURSE) }<p class="lead">{ home::LEAD }</p></div>
                { course_overview(&progress, &retry) }
            </main>
            <Footer />
        </>
    }
}

pub fn course_overview(progress: &FetchState<CourseProgress>, retry: &Callback<()>) -> Html {
    match progress {
        FetchState::Loading => html! { <p class="quiet" role="status">{ home::LOADING }</p> },
        FetchState::Failed(reason) => load_failure(home::FAILED, reason, retry),
        FetchState::Ready(progress) if !progress.tasks.is_empty() => html! {
            <section class="course" aria-label={texts::TITLE}>
                <TaskSearch {progress} />
                { super::classroom::current_assignment(progress) }
                { for progress.tasks.iter().chain(&progress.projects).filter(|task| task.progress.is_solved())
                    .filter_map(|task| achievement(&task.card, true)) }
                { path(progress) }
                { projects::project_overview(progress) }
                { categories(progress) }
                { demos(progress) }
            </section>
        },
        _ => html! { <p class="quiet">{ home::EMPTY }</p> },
    }
}

fn path(progress: &CourseProgress) -> Option<Html> {
    let (path, tasks) = (progress.course.path.as_ref()?, progress.on_path());
    let stage = |tasks: &[&CourseTask]| html! { <li>{ progress_line(&tasks[0].track_title, tasks) }</li> };
    Some(html! {
        <section class="path" data-test="path" onclick={choose_list(true)}>
            <div><h2>{ &path.title }</h2><p>{ &path.summary }</p></div>
            { start_row(&tasks, texts::PATH_START) }
            <ol class="path-stages">{ for tasks.chunk_by(|a, b| a.track == b.track).map(stage) }</ol>
            <details>
                <summary>{ texts::PATH_TASKS }</summary>
                <ol class="tasks">{ for tasks.iter().map(|task| task_row(task, &task.track_title)) }</ol>
            </details>
        </section>
    })
}

fn categories(progress: &CourseProgress) -> Html {
    let (tracks, mut categories) = (progress.tracks().collect::<Vec<_>>(), Vec::new());
    for track in &tracks {
        if !categories.contains(&track.category) {
            categories.push(track.category);
        }
    }
    let row = |track: &TrackCard| {
        html! {
            <li data-track={track.slug.clone()} title={track.summary.clone()}>
                <Link<Route> to={Route::track(&track.slug)}>
                    { progress_line(&track.title, &progress.of_track(&track.slug)) }
                </Link<Route>>
            </li>
        }
    };
    let card = |category: Category| {
        html! {
            <section class="category">
                <h2>{ home::category(category) }</h2>
                <ol>{ for tracks.iter().copied().filter(|track| track.category == category).map(row) }</ol>
            </section>
        }
    };
    html! { <div class="categories">{ for categories.into_iter().map(card) }</div> }
}

fn demos(progress: &CourseProgress) -> Option<Html> {
    let demos = &progress.course.demos;
    let links = demos.iter().take(DEMO_LINKS).map(|demo| link(Route::demo(&demo.slug), "", &demo.title));
    let all = (demos.len() > DEMO_LINKS)
        .then(|| link(Route::Demos, "button is-small", &texts::all_demos(demos.len())));
    link_row(texts::WATCH_FIRST, links.chain(all).collect())
}
