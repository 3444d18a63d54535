//! The home page, which begins with a live demo and goes on with the short path.

use super::course::tasks::{choose_list, progress_line};
use super::course::{course_overview, path_card, path_rows};
use super::inline_demo::InlineDemo;
use crate::components::{Footer, Header, Notice, NoticeLevel};
use crate::hooks::{HEADING_ID, use_course_progress, use_page};
use crate::route::{Link, Route};
use crate::state::CourseProgress;
use crate::store;
use crate::strings::{self, common, home as texts};
use tracks::demo::HOME_DEMO;
use yew::prelude::*;

#[component]
pub fn Home() -> Html {
    let (progress, retry) = use_course_progress();
    let has_storage = use_memo((), |()| store::is_available());
    use_page(strings::TAGLINE);
    html! {
        <>
            <Header key="header" />
            <main key="main" class="home is-wide" id="content">
                <div key="front" class="front">
                    <div class="hero">
                        <h1 id={HEADING_ID} tabindex="-1">{ texts::TITLE }</h1>
                        <p class="lead">{ texts::LEAD }</p>
                        <div class="hero-course">{ progress.ready().as_deref().map(next_step) }</div>
                    </div>
                    <InlineDemo slug={HOME_DEMO} is_cluster_only=true />
                </div>
                if !*has_storage {
                    <Notice key="storage" level={NoticeLevel::Warning} title={common::STORAGE_BLOCKED}
                        test_id="storage-blocked" />
                }
                { progress.ready().as_deref().and_then(first_path).unwrap_or_else(|| course_overview(&progress, &retry)) }
            </main>
            <Footer key="footer" />
        </>
    }
}

/// An open bug comes first, but doesn't keep the learner from going on.
fn next_step(progress: &CourseProgress) -> Html {
    let last_opened = store::read_text(store::LAST_TASK_KEY);
    let bug = progress.open_bug(last_opened.as_deref());
    let resumed = progress.resume(last_opened.as_deref(), store::followed_path().as_deref());
    let is_newcomer = matches!(resumed, Some((_, false)));
    let mut offers = Vec::from_iter(bug.map(|task| (task.id.clone(), texts::open_bug(&task.card.title))));
    if let Some((task, has_begun)) = resumed.filter(|(task, _)| bug.is_none_or(|bug| bug.id != task.id)) {
        let separator = if task.id.contains('?') { '&' } else { '?' };
        let start = (format!("{}{separator}from=start", task.id), texts::START.to_owned());
        offers.push(if has_begun { (task.id, texts::resume(&task.card.title)) } else { start });
    }
    if offers.is_empty() {
        return html! { <p class="lead">{ texts::ALL_DONE }</p> };
    }
    let button = |(index, (id, label)): (usize, (String, String))| {
        let class = classes!("button", "is-big", (index == 0).then_some("is-primary"));
        html! { <a href={format!("#/{id}")} {class}><span data-test={(index == 0).then_some("start")}>{ label }</span></a> }
    };
    let onclick = progress
        .course
        .paths
        .first()
        .filter(|_| is_newcomer)
        .map(|path| choose_list(Some(path.slug.clone())));
    html! {
        <>
            <p class="next-step" {onclick}>{ for offers.into_iter().enumerate().map(button) }</p>
            <p class="quiet">{ texts::size(progress.tracks().count(), progress.tasks.len()) }</p>
        </>
    }
}

fn first_path(progress: &CourseProgress) -> Option<Html> {
    let path = progress.course.paths.first()?;
    let chapter = |(number, ids): (usize, &[String])| {
        let tasks = progress.on_path(ids);
        let title = path
            .chapter_at(&ids[0])
            .map_or(strings::course::PATH_TASKS.to_owned(), |title| format!("{number}. {title}"));
        html! { <details class="chapter"><summary>{ progress_line(&title, &Vec::from_iter(&tasks)) }</summary>{ path_rows(&tasks) }</details> }
    };
    Some(html! {
        <div class="course">
            { super::classroom::current_assignment(progress) }
            { path_card(path, (1..).zip(path.chapters()).map(chapter).collect()) }
            <p><Link to={Route::Course} classes="button">{ texts::CATALOGUE }</Link></p>
        </div>
    })
}
