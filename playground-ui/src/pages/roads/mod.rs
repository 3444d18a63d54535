//! The page Course, and the page of each further path: the path as a road, the other roads, and the library.
//!
//! Architecture Invariant: progress changes the marks of a road, but not its size. So the prerendered page of a road, which is
//! that of a newcomer, doesn't jump when the app takes its place.

mod journey;
mod library;
mod more_roads;
mod next_step;
mod road;
mod winding;

use super::NotFound;
use super::classroom::current_assignment;
use super::course::tasks::{link, link_row, path_count, task_route};
use super::demo::session_heading;
use super::frame::{SlugProps, status_page, when_loaded};
use super::search_query;
use crate::address::{Address, Route, use_visit};
use crate::components::{Footer, Header, achievement, markdown};
use crate::content::site_posts;
use crate::hooks::Fetched;
use crate::hooks::{use_course_progress, use_load, use_page};
use crate::services::use_services;
use crate::state::{CourseProgress, CourseTask, Standing};
use crate::store::RoadMark;
use crate::strings::{common, home, roads as texts, standing};
use journey::Journey;
use std::rc::Rc;
use tracks::Roads;
use yew::prelude::*;

const STYLES: &str = "generated/course.css";

/// The result comes once the styles apply too, so the page never shows without them.
#[hook]
fn use_roads() -> Fetched<Roads> {
    let content = use_services().content;
    use_load(String::new(), move |_| {
        let styles = crate::styles::load(STYLES);
        let content = content.clone();
        async move {
            let roads = content.roads().await?;
            styles.await.map(|()| roads)
        }
    })
}

/// Without a slug, the page shows the road that the learner last used, or else the first one, and the library.
#[component]
pub fn CoursePage(SlugProps { slug }: &SlugProps) -> Html {
    let progress = use_course_progress();
    let roads = use_roads();
    // Links of earlier releases bring their search to this page.
    let visit = use_visit();
    let is_search = *use_memo(visit, |_| search_query::is_in_address());
    use_effect_with(is_search, |is_search| {
        if *is_search {
            Address::current().at(Route::Search).replace();
        }
    });
    match (progress.state.ready(), roads.state.ready()) {
        _ if is_search => status_page(Html::default()),
        (None, _) => status_page(when_loaded(&progress, |_| Html::default())),
        (_, None) => status_page(when_loaded(&roads, |_| Html::default())),
        (Some(progress), _) if !slug.is_empty() && progress.road(slug).is_none() => html! { <NotFound /> },
        (Some(progress), Some(roads)) => html! { <CourseView {progress} {roads} slug={slug.clone()} /> },
    }
}

#[derive(Properties, PartialEq)]
struct CourseViewProps {
    progress: Rc<CourseProgress>,
    roads: Rc<Roads>,
    slug: String,
}

#[component]
fn CourseView(CourseViewProps { progress, roads, slug }: &CourseViewProps) -> Html {
    let paths = progress.course.paths.iter();
    let mut others = Vec::from_iter(paths.filter_map(|path| Journey::of(progress, path, roads)));
    let marked = || progress.path(&RoadMark::load()?.path);
    let wanted = if slug.is_empty() { marked() } else { progress.road(slug) };
    let position = others.iter().position(|other| wanted.is_none_or(|wanted| wanted.slug == other.path.slug));
    let shown = position.map(|position| others.remove(position));
    use_page(shown.as_ref().filter(|_| !slug.is_empty()).map_or(common::COURSE, |shown| &shown.path.title));
    html! {
        <>
            <Header />
            <main class="course-page" id="content">
                { shown.as_ref().map_or_else(|| session_heading(common::COURSE), road_panel) }
                { current_assignment(progress) }
                { shown.as_ref().and_then(sheet) }
                { more_roads::section(&others) }
                if slug.is_empty() { { overview(progress) } }
            </main>
            <Footer />
        </>
    }
}

/// The home page of a course without paths shows this part.
#[component]
pub fn CourseLibrary() -> Html {
    let progress = use_course_progress().state.ready();
    let files = use_roads();
    let content = |progress: Rc<CourseProgress>| {
        html! { <div class="course-page">{ current_assignment(&progress) }{ overview(&progress) }</div> }
    };
    when_loaded(&files, |_| progress.map(content).unwrap_or_default())
}

fn road_panel(journey: &Journey<'_>) -> Html {
    let slug = &journey.path.slug;
    let test_id = if slug.is_empty() { "path".to_owned() } else { format!("path-{slug}") };
    html! {
        <section class="road-panel" data-test={test_id}>
            <div class="road-head">
                { session_heading(journey.title()) }{ path_count(&journey.steps) }{ road::legend(journey) }{ opening_post(journey) }
            </div>
            { next_step::card(journey) }
            { road::list(journey) }
        </section>
    }
}

/// A path opens with the post that has its title.
fn opening_post(journey: &Journey<'_>) -> Option<Html> {
    let posts = site_posts(&journey.progress.course.demos);
    let post = posts.iter().find(|post| post.title == journey.path.title)?;
    Some(
        html! { <p class="road-post"><a href={post.href()}>{ texts::READ_POST }</a>{ " " }{ post.summary }</p> },
    )
}

/// Collects the notes of the steps that are done, if the path asks for that.
fn sheet(journey: &Journey<'_>) -> Option<Html> {
    let heading = Some(&journey.road.texts.sheet).filter(|heading| !heading.is_empty())?;
    let entry = |step: &CourseTask| {
        let note = Some(&journey.path.notes.get(&step.id)?.after).filter(|note| !note.is_empty())?;
        Some(html! { <li><h3>{ &step.card.title }</h3>{ markdown::render(note) }</li> })
    };
    let entries = Vec::from_iter(journey.done().filter_map(entry));
    Some(html! {
        <section data-test="sheet">
            <h2>{ heading }</h2>
            if entries.is_empty() { <p class="quiet">{ texts::SHEET_EMPTY }</p> } else { <ul class="road-sheet">{ for entries }</ul> }
        </section>
    })
}

fn overview(progress: &CourseProgress) -> Html {
    if progress.tasks.is_empty() {
        return html! { <p class="quiet">{ home::EMPTY }</p> };
    }
    let with_bug = progress.all().filter(|task| task.standing() == Standing::OpenBug);
    let bugs = with_bug.map(|task| link(task_route(task), "", &task.card.title));
    let solved = progress.all().filter(|task| task.progress.is_solved());
    let achievements =
        Vec::from_iter(solved.filter_map(|task| achievement(&task.id, &task.card, task.standing())));
    html! {
        <>
            { link_row(standing::OPEN_BUGS, bugs.collect()) }
            { library::section(progress) }
            if !achievements.is_empty() {
                <section><h2>{ texts::ACHIEVEMENTS }</h2><div class="achievements">{ for achievements }</div></section>
            }
        </>
    }
}
