//! The home page, which begins with a live demo and goes on with the course.

use super::course::course_overview;
use super::course::tasks::{choose_list, task_route};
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
                <h2 class="course-title">{ strings::course::TITLE }</h2>
                { course_overview(&progress, &retry) }
            </main>
            <Footer key="footer" />
        </>
    }
}

fn next_step(progress: &CourseProgress) -> Html {
    let last_opened = store::read_text(store::LAST_TASK_KEY);
    let Some((task, has_begun)) = progress.resume(last_opened.as_deref(), store::followed_path().as_deref())
    else {
        return html! { <p class="lead">{ texts::ALL_DONE }</p> };
    };
    let label = if has_begun { texts::resume(&task.card.title) } else { texts::START.to_owned() };
    let path = progress.entrance().filter(|_| !has_begun).map(|(path, _)| path);
    let onclick = path.map(|path| choose_list(Some(path.slug.clone())));
    html! {
        <>
            <p class="next-step" {onclick}>
                <Link to={task_route(task)} classes="button is-primary is-big">
                    <span data-test="start">{ label }</span>
                </Link>
                <Link to={Route::Sandbox} classes="button is-big">{ texts::SANDBOX }</Link>
            </p>
            <p class="quiet">{ texts::size(progress.tracks().count(), progress.tasks.len()) }</p>
        </>
    }
}
