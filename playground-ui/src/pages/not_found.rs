//! The page for unknown URLs. The old address of a task leads to the task, or else to the learner's program for it.

use super::frame::{loading_note, status_page};
use super::outdated::{outdated_notice, unless_outdated};
use crate::address::{Address, Link, Route, use_visit};
use crate::components::frame::OnSite;
use crate::components::{CodeBlock, CopyButton, Header, lost_task_links, version_title};
use crate::fetch::Freshness;
use crate::hooks::{HEADING_ID, use_course_progress, use_freshness, use_page};
use crate::state::{CourseProgress, ProgramVersions};
use crate::store::{self, Draft};
use crate::strings::saving::versions;
use crate::strings::{not_found as texts, widgets};
use tracks::Course;
use yew::prelude::*;

#[derive(Properties, PartialEq)]
pub struct NotFoundProps {
    #[prop_or(AttrValue::Static(texts::MESSAGE))]
    pub message: AttrValue,
    #[prop_or_default]
    pub children: Html,
}

#[component]
pub fn NotFound(props: &NotFoundProps) -> Html {
    let visit = use_visit();
    let freshness = use_freshness(visit);
    let title = match freshness {
        None => widgets::LOADING,
        Some(Freshness::Outdated) => texts::OUTDATED_TITLE,
        Some(Freshness::Current | Freshness::Unknown) => texts::TITLE,
    };
    use_page(title);
    let heading = html! { <h1 id={HEADING_ID} tabindex="-1">{ title }</h1> };
    match freshness {
        None => status_page(loading_note(widgets::LOADING)),
        Some(Freshness::Outdated) => status_page(html! { <>{ heading }{ outdated_notice() }</> }),
        Some(Freshness::Current | Freshness::Unknown) => html! {
            <>
                <Header />
                <main class="status-page" id="content" data-test="missing">
                    { heading }
                    { unless_outdated(freshness, html! { <p>{ props.message.clone() }</p> }) }
                    { props.children.clone() }
                    <OnSite><p><Link to={Route::Course} classes="button is-primary">{ texts::HOME }</Link></p></OnSite>
                </main>
            </>
        },
    }
}

#[derive(Properties, PartialEq)]
pub struct NotInCourseProps {
    /// The ID of a task, or the slug of a track.
    pub id: String,
}

#[component]
pub fn NotInCourse(NotInCourseProps { id }: &NotInCourseProps) -> Html {
    let progress = use_course_progress().state.ready();
    let new_id = progress.as_ref().and_then(|progress| renumbered(id, &progress.course));
    use_effect_with(new_id.clone(), |new_id| {
        new_id.iter().for_each(|id| Address::current().at(Route::parse(id)).replace())
    });
    if new_id.is_some() {
        return status_page(loading_note(widgets::LOADING));
    }
    if id.contains('/') {
        let links = progress.map(|progress| namesakes(id, &progress));
        return html! { <NotFound message={texts::task(id)}>{ links }{ saved_programs(id) }</NotFound> };
    }
    let mut lost = store::moves::lost_tasks();
    lost.retain(|task| task.split('/').next() == Some(id));
    html! { <NotFound message={texts::track(id)}>{ lost_task_links(&lost) }</NotFound> }
}

fn renumbered(id: &str, course: &Course) -> Option<String> {
    let slugs: Vec<&String> = course.tracks.iter().map(|track| &track.slug).collect();
    store::moves::new_id(id).or_else(|| tracks::renumbered(id, &slugs).map(str::to_owned))
}

fn namesakes(id: &str, progress: &CourseProgress) -> Html {
    let tasks = progress.all().filter(|task| id.rsplit('/').next() == Some(&task.card.slug));
    let links: Vec<Html> =
        tasks.map(|task| html! { <a href={format!("#/{}", task.id)}>{ &task.id }</a> }).collect();
    html! { if !links.is_empty() { <p class="link-row"><span>{ texts::NAMESAKES }</span>{ for links }</p> } }
}

fn saved_programs(task: &str) -> Option<Html> {
    let stored = ProgramVersions::load(task, &Draft::load(task)?.text);
    let program = |title: &str, text: String| {
        html! {
            <div class="version" data-test="saved-program">
                <p><strong>{ title }</strong></p>
                <CodeBlock text={text.clone()} python=true />
                <p class="saving-buttons"><CopyButton {text} label={versions::COPY} /></p>
            </div>
        }
    };
    Some(html! {
        <>
            <p>{ texts::SAVED }</p>
            { program(versions::CURRENT, stored.current.clone()) }
            <>{ for stored.others.iter().map(|text| program(&version_title(&stored, text), text.clone())) }</>
        </>
    })
}
