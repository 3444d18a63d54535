//! The page that lists all projects, and the parts that show projects on other pages.

use super::tasks::{level, link, link_row, task_route};
use crate::address::Route;
use crate::components::{
    Header, load_failure, render_code_spans, standing_bar, standing_counts, standing_label,
};
use crate::hooks::{FetchState, Fetched, use_course_progress, use_page};
use crate::pages::demo::session_heading;
use crate::pages::frame::loading_note;
use crate::state::{CourseProgress, CourseTask};
use crate::strings::{home, project as texts};
use yew::prelude::*;

#[component]
pub fn ProjectsPage() -> Html {
    let Fetched { state: progress, retry } = use_course_progress();
    use_page(texts::TITLE);
    let content = match &progress {
        FetchState::Loading => loading_note(home::LOADING),
        FetchState::Failed(reason) => load_failure(home::FAILED, reason, &retry),
        FetchState::Ready(progress) if !progress.projects.is_empty() => {
            let card = |project| project_card(project, "h2", preparation(progress, project));
            html! { <ol class="project-cards">{ for progress.projects.iter().map(card) }</ol> }
        }
        _ => html! { <p class="quiet">{ texts::NONE }</p> },
    };
    html! {
        <>
            <Header />
            <main class="home is-wide" id="content">
                <div class="page-head">{ session_heading(texts::TITLE) }<p class="lead">{ texts::LEAD }</p></div>
                { content }
            </main>
        </>
    }
}

/// The projects that a track leads to.
pub fn track_projects(progress: &CourseProgress, track: &str) -> Option<Html> {
    let cards = progress.projects_after(track).map(|project| project_card(project, "h3", None));
    card_section("track-projects", texts::OF_TRACK, cards.collect())
}

/// Renders nothing if there are no cards.
pub fn card_section(test_id: &'static str, title: &str, cards: Vec<Html>) -> Option<Html> {
    (!cards.is_empty()).then(|| {
        html! {
            <section class="track-projects" data-test={test_id}>
                <h2>{ title }</h2><ol class="project-cards">{ for cards }</ol>
            </section>
        }
    })
}

fn summary(project: &CourseTask) -> &str {
    project.card.project.as_ref().map_or("", |card| &card.summary)
}

pub fn preparation(progress: &CourseProgress, project: &CourseTask) -> Option<Html> {
    let tracks = progress.tracks().filter(|track| project.follows(&track.slug));
    link_row(
        texts::BUILDS_ON,
        tracks.map(|track| link(Route::track(&track.slug), "", &track.title)).collect(),
    )
}

fn project_card(project: &CourseTask, heading: &'static str, footer: Option<Html>) -> Html {
    let CourseTask { card, progress, .. } = project;
    let size =
        html! { <span class="project-size">{ level(card.level) }{ texts::duration(card.minutes) }</span> };
    html! {
        <li class="project-card" data-project={card.slug.clone()} data-solved={progress.is_solved().to_string()}>
            <@{heading}>
                { link(task_route(project), "project-link", &card.title) }
            </@>
            { standing_label(project.standing()) }
            <p>{ render_code_spans(summary(project)) }</p>
            { footer }
            { stage_line(project, size) }
        </li>
    }
}

/// Shows `label` with the number of passed stages, in words and as a bar with one segment per stage.
fn stage_line(project: &CourseTask, label: Html) -> Html {
    let stages = &project.stages;
    let passed = stages.iter().filter(|stage| stage.is_passed()).count();
    html! {
        <div class="progress-line" data-solved-count={passed.to_string()}>
            { label }{ " " }
            <small class="numeric">{ texts::progress(passed, stages.len()) }{ standing_counts(stages) }</small>
            { standing_bar(stages) }
        </div>
    }
}
