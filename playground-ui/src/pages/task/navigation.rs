//! Navigation on the task page: tabs for the panels, and links along the track or the short path.

use crate::components::{Icon, IconKind};
use crate::hooks::use_course_progress;
use crate::pages::course::tasks::task_route;
use crate::route::Route;
use crate::state::{CourseTask, Panel};
use crate::store;
use crate::strings::{course, task as texts};
use tracks::{Task, TrackCard};
use yew::prelude::*;
use yew_router::prelude::Link;

/// A route with its title.
pub type Destination = (Route, AttrValue);

/// The place of a task in the list that the learner follows. All links to other tasks come from here.
pub struct Itinerary {
    /// The track, or the short path.
    list: Destination,
    position: usize,
    count: usize,
    previous: Option<Destination>,
    pub next: Option<Destination>,
}

/// The neighbours are missing until the course has loaded.
#[hook]
pub fn use_itinerary(track: &TrackCard, task: &Task) -> Itinerary {
    let progress = use_course_progress().0.ready();
    let on_path = progress.as_ref().filter(|progress| store::follows_path() && progress.is_on_path(&task.id));
    let tasks =
        on_path.map_or_else(|| progress.iter().flat_map(|all| &all.tasks).collect(), |all| all.on_path());
    let index = tasks.iter().position(|other| other.id == task.id).unwrap_or_default();
    let destination = |task: &&CourseTask| (task_route(task), task.card.title.clone().into());
    let previous = index.checked_sub(1).and_then(|index| tasks.get(index)).map(destination);
    let next = tasks.get(index + 1).map(destination);
    if on_path.is_some() {
        let list = (Route::Course, course::PATH_NAME.into());
        return Itinerary { list, position: index, count: tasks.len(), previous, next };
    }
    let position = track.tasks.iter().position(|card| card.slug == task.card.slug).unwrap_or_default();
    let list = (Route::track(&track.slug), track.title.clone().into());
    Itinerary { list, position, count: track.tasks.len(), previous, next }
}

/// The tabs are visible only on narrow screens.
pub fn tabs(selected: Panel, on_select: &Callback<Panel>) -> Html {
    let tab = |(panel, name): (Panel, &'static str)| {
        let on_click = on_select.reform(move |_: MouseEvent| panel);
        html! {
            <button key={panel.slug()} type="button" aria-pressed={(selected == panel).to_string()}
                data-tab={panel.slug()} onclick={on_click}>{ name }</button>
        }
    };
    html! {
        <nav key="tabs" class="tabs" aria-label={texts::TABS_LABEL}>
            { for Panel::ALL.into_iter().zip(texts::TABS).map(tab) }
        </nav>
    }
}

/// Links to the list and to the previous and next task.
pub fn breadcrumbs(itinerary: &Itinerary, task: &Task) -> Html {
    let Itinerary { list: (list, list_title), position, count, previous, next } = itinerary;
    let neighbour = |destination: &Option<Destination>, name: &'static str, icon: IconKind| {
        destination.clone().map(|(to, title)| {
            html! {
                <Link<Route> {to} classes="button is-quiet is-square neighbour">
                    <Icon {icon} /><span class="visually-hidden">{ format!("{name}: {title}") }</span>
                </Link<Route>>
            }
        })
    };
    html! {
        <nav class="crumbs" aria-label={list_title}>
            <Link<Route> to={list.clone()} classes="crumb-track">{ list_title }</Link<Route>>
            { neighbour(previous, texts::PREVIOUS, IconKind::Left) }
            <span class="crumb-task"><span class="numeric">{ position + 1 }{ "/" }{ *count }</span>{ " " }
                <span class="crumb-title">{ task.card.title.clone() }</span></span>
            { neighbour(next, texts::NEXT, IconKind::Right) }
        </nav>
    }
}

/// The link at the end of the lesson.
pub fn next_link((to, title): Destination) -> Html {
    html! {
        <nav class="lesson-next" aria-label={texts::UP_NEXT}>
            <Link<Route> {to} classes="next-link">
                <span class="quiet">{ texts::UP_NEXT }</span><span>{ title }</span><Icon icon={IconKind::Right} />
            </Link<Route>>
        </nav>
    }
}
