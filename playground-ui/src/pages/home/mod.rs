//! The home page: a cluster that runs, a few lines of Python, the ways to use Netsplit, and the short path.

mod challenge;
mod chapters;
mod rumor;
mod uses;

use super::demo::loading;
use super::frame::loading_note;
use super::{AppPart, Lazy};
use crate::address::{Address, Link, Route};
use crate::components::{Footer, Header, HeroSession, Notice, NoticeLevel, load_failure};
use crate::hooks::{FetchState, Fetched, HEADING_ID, use_course_progress, use_demo, use_page};
use crate::state::{CourseProgress, ResumedTask};
use crate::store::{self, RoadMark};
use crate::strings::session::demos;
use crate::strings::{self, common, home as texts};
use tracks::demo::HOME_DEMO;
use yew::prelude::*;

#[component]
pub fn Home() -> Html {
    let Fetched { state: progress, retry } = use_course_progress();
    let has_storage = use_memo((), |()| !store::is_refused());
    use_page(strings::TAGLINE);
    let content = progress.ready().as_deref().and_then(sections);
    html! {
        <>
            <Header key="header" />
            <main key="main" class="front-page" id="content">
                <div key="front" class="front">
                    <div class="hero">
                        <h1 id={HEADING_ID} tabindex="-1">{ texts::TITLE }</h1>
                        <p class="lead">{ texts::LEAD }</p>
                        <div class="hero-course">{ progress.ready().as_deref().map(next_step) }</div>
                    </div>
                    <HeroDemo />
                </div>
                <div key="sections" class="front-sections">
                    if !*has_storage {
                        <Notice level={NoticeLevel::Warning} title={common::STORAGE_BLOCKED} test_id="storage-blocked" />
                    }
                    { content.unwrap_or_else(|| without_path(&progress, &retry)) }
                </div>
            </main>
            <Footer key="footer" />
        </>
    }
}

#[component]
fn HeroDemo() -> Html {
    let Fetched { state: demo, retry } = use_demo(HOME_DEMO);
    let content = match demo {
        FetchState::Ready(demo) => html! { <HeroSession {demo} /> },
        FetchState::Failed(reason) => load_failure(demos::FAILED, &reason, &retry),
        FetchState::NotFound => Html::default(),
        FetchState::Loading => loading(),
    };
    html! { <div class="hero-demo">{ content }</div> }
}

/// A site with only an author's course has no tour of Netsplit's own.
fn sections(progress: &CourseProgress) -> Option<Html> {
    let chapters = chapters::first_path(progress)?;
    let has_tour = progress.course.demos.iter().any(|demo| demo.slug == rumor::DEMO);
    Some(html! {
        <>
            { super::classroom::current_assignment(progress) }
            if has_tour { <rumor::RumorSection />{ challenge::section(progress) }{ uses::three_ways(progress) } }
            { chapters }
            { uses::ways_on(has_tour) }
        </>
    })
}

fn without_path(progress: &FetchState<CourseProgress>, retry: &Callback<()>) -> Html {
    match progress {
        FetchState::Loading => loading_note(texts::LOADING),
        FetchState::Failed(reason) => load_failure(texts::FAILED, reason, retry),
        FetchState::Ready(_) | FetchState::NotFound => html! { <Lazy part={AppPart::CourseLibrary} /> },
    }
}

/// Leads to the first puzzle that isn't solved, or else to the list.
fn puzzle_link(progress: &CourseProgress) -> Option<Html> {
    progress.course.puzzles().next()?;
    let open = progress.course.puzzles().find(|puzzle| !progress.has_solved_demo(&puzzle.slug));
    let to = open.map_or(Route::Puzzles, |puzzle| Route::demo(&puzzle.slug));
    Some(html! { <Link {to} classes="button is-big">{ strings::puzzle::INVITATION }</Link> })
}

/// An open bug comes first, but doesn't keep the learner from going on.
fn next_step(progress: &CourseProgress) -> Html {
    let last_opened = store::read_text(store::LAST_TASK_KEY);
    let bug = progress.open_bug(last_opened.as_deref());
    let resumed = progress.resume(last_opened.as_deref(), RoadMark::load().as_ref());
    let is_newcomer = matches!(resumed, Some(ResumedTask { has_begun: false, .. }));
    let mut offers =
        Vec::from_iter(bug.map(|task| (Address::parse(&task.id), texts::open_bug(&task.card.title))));
    if let Some(ResumedTask { task, address, has_begun }) =
        resumed.filter(|next| bug.is_none_or(|bug| bug.id != next.task.id))
    {
        offers.push((
            address,
            if has_begun { texts::resume(&task.card.title) } else { texts::START.to_owned() },
        ));
    }
    if offers.is_empty() {
        return html! { <p class="lead">{ texts::ALL_DONE }</p> };
    }
    let button = |(index, (to, label)): (usize, (Address, String))| {
        let class = classes!("button", "is-big", (index == 0).then_some("is-primary"));
        html! { <a href={to.to_string()} {class}><span data-test={(index == 0).then_some("start")}>{ label }</span></a> }
    };
    html! {
        <>
            <p class="next-step">
                { for offers.into_iter().enumerate().map(button) }
                { puzzle_link(progress) }
            </p>
            if is_newcomer { <p class="quiet">{ texts::NO_ACCOUNT }</p> }
        </>
    }
}
