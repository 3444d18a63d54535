//! The links of a task or a demo along a track, a path, an assignment or the stages.

use crate::components::{Icon, IconKind, InMenu, MenuGroup};
use crate::hooks::use_course_progress;
use crate::route::{Destination, Route};
use crate::state::{CourseProgress, CourseTask};
use crate::store;
use crate::strings::{classroom, course, project, task as texts};
use crate::view::{PageView, fragment, parameter};
use links::Assignment;
use tracks::{PathNotes, Task, TrackCard, stage_id};
use yew::prelude::*;

/// The place of a task in the list that the learner follows, or of a stage in its project. All links to other tasks
/// and stages come from here.
pub struct Itinerary {
    /// The track, a path, the projects, or an assignment.
    list: Destination,
    pub title: String,
    position: usize,
    count: usize,
    previous: Option<Destination>,
    pub next: Option<Destination>,
    next_label: &'static str,
    /// The projects that follow the last task of a track.
    pub projects: Vec<Destination>,
    pub notes: PathNotes,
}

/// The neighbours of a task are missing until the course has loaded.
#[hook]
pub fn use_itinerary(track: &TrackCard, task: &Task, stage: Option<usize>) -> Itinerary {
    let progress = use_course_progress().0.ready();
    let id = stage.map_or_else(|| task.id.clone(), |number| stage_id(&task.id, number));
    use_memo(progress.is_some(), |_| progress.as_deref().map(enter_course));
    let usual = stage
        .map_or_else(|| along_tasks(track, task, progress.as_deref()), |number| along_stages(task, number));
    let Some(progress) = progress else { return usual };
    match store::assignment::with_task(&task.id) {
        Some(assignment) => along_assignment(&assignment, &progress, &id, usual),
        None => along_path(&progress, &id, &usual.title).unwrap_or(usual),
    }
}

/// A newcomer can press "Start the course" before the app has loaded, and that click can't choose the path.
/// So its address says where it comes from.
pub fn enter_course(progress: &CourseProgress) {
    let is_newcomer = parameter(&fragment(), "from") == Some("start") && !store::has_chosen_list();
    if let Some(path) = progress.course.paths.first()
        && is_newcomer
    {
        store::follow_path(Some(&path.slug));
    }
}

/// Returns `None` unless the learner follows a path that lists this ID.
pub fn along_path(progress: &CourseProgress, id: &str, title: &str) -> Option<Itinerary> {
    let path = progress.path(&store::followed_path()?).filter(|_| !PageView::current().is_embed())?;
    let position = path.tasks.iter().position(|other| other == id)?;
    let destination = |id: &String| progress.find_on_path(id).as_ref().map(destination_of);
    let (route, name) =
        if path.slug.is_empty() { (Route::Home, course::PATH_NAME) } else { (Route::Course, &*path.title) };
    Some(Itinerary {
        list: Destination::new(&route, name),
        title: title.to_owned(),
        position,
        count: path.tasks.len(),
        previous: path.tasks[..position].last().and_then(destination),
        next: path.tasks.get(position + 1).or(path.next.as_ref()).and_then(destination),
        next_label: texts::NEXT,
        projects: Vec::new(),
        notes: path.notes.get(id).cloned().unwrap_or_default(),
    })
}

fn destination_of(task: &CourseTask) -> Destination {
    Destination { href: format!("#/{}", task.id).into(), title: task.card.title.clone().into() }
}

/// A stage that the assignment doesn't list keeps its neighbours, because it leads up to one that is listed.
fn along_assignment(
    assignment: &Assignment,
    progress: &CourseProgress,
    id: &str,
    usual: Itinerary,
) -> Itinerary {
    let list = Destination {
        href: Route::Assignment.with_assignment(assignment).into(),
        title: assignment.title.clone().into(),
    };
    let tasks = progress.find_all(&assignment.tasks);
    let Some(position) = tasks.iter().position(|task| task.id == id) else {
        return Itinerary { list, ..usual };
    };
    let destination = |index: usize| tasks.get(index).map(destination_of);
    let hand_in = Destination { title: classroom::assignment::HAND_IN.into(), ..list.clone() };
    Itinerary {
        list,
        position,
        count: tasks.len(),
        previous: position.checked_sub(1).and_then(destination),
        next: destination(position + 1).or(Some(hand_in)),
        next_label: texts::UP_NEXT,
        projects: Vec::new(),
        ..usual
    }
}

fn along_tasks(track: &TrackCard, task: &Task, progress: Option<&CourseProgress>) -> Itinerary {
    let tasks = progress.map_or_else(Vec::new, |all| {
        if task.case.is_some() { all.of_track(&track.slug) } else { all.tasks.iter().collect() }
    });
    let index = tasks.iter().position(|other| other.id == task.id).unwrap_or_default();
    let (previous, next) = (index.checked_sub(1).and_then(|index| tasks.get(index)), tasks.get(index + 1));
    let position = track.tasks.iter().position(|card| card.slug == task.card.slug).unwrap_or_default();
    let finished = progress.filter(|_| position + 1 == track.tasks.len());
    Itinerary {
        list: Destination::new(&Route::track(&track.slug), &track.title),
        title: task.card.title.clone(),
        position,
        count: track.tasks.len(),
        previous: previous.copied().map(destination_of),
        next: next.copied().map(destination_of),
        next_label: texts::UP_NEXT,
        projects: finished
            .iter()
            .flat_map(|all| all.projects_after(&track.slug))
            .map(destination_of)
            .collect(),
        notes: PathNotes::default(),
    }
}

fn along_stages(task: &Task, number: usize) -> Itinerary {
    let title = |number: usize| Some(task.stages().get(number.checked_sub(1)?)?.title.as_str());
    let destination = |number| Some(Destination::stage(&task.id, number, title(number)?));
    Itinerary {
        list: Destination::new(&Route::Projects, project::TITLE),
        title: format!("{}: {}", task.card.title, title(number).unwrap_or_default()),
        position: number - 1,
        count: task.stages().len(),
        previous: destination(number - 1),
        next: destination(number + 1),
        next_label: project::NEXT_STAGE,
        projects: Vec::new(),
        notes: PathNotes::default(),
    }
}

/// Links to the list and to the previous and next task.
pub fn breadcrumbs(itinerary: &Itinerary) -> Html {
    let Itinerary { list, title, position, count, previous, next, .. } = itinerary;
    let neighbour = |destination: &Option<Destination>, name: &'static str| {
        destination.clone().map(|Destination { href, title }| {
            html! { <a {href} class="neighbour">{ format!("{name}: {title}") }</a> }
        })
    };
    html! {
        <nav class="crumbs" aria-label={&list.title}>
            <a href={&list.href} class="crumb-track">{ &list.title }</a>
            <span class="crumb-task"><span class="numeric">{ position + 1 }{ "/" }{ *count }</span>{ " " }
                <span class="crumb-title">{ title }</span></span>
            <InMenu group={MenuGroup::Task}>{ neighbour(previous, texts::PREVIOUS) }{ neighbour(next, texts::NEXT) }</InMenu>
        </nav>
    }
}

/// The links at the end of the lesson.
pub fn next_links(Itinerary { next, next_label, projects, .. }: &Itinerary) -> Option<Html> {
    let link = |label: &str, Destination { href, title }: &Destination| {
        html! {
            <a {href} class="next-link">
                <span class="quiet">{ label }</span><span>{ title }</span><Icon icon={IconKind::Right} />
            </a>
        }
    };
    (next.is_some() || !projects.is_empty()).then(|| {
        html! {
            <nav class="lesson-next" aria-label={*next_label}>
                { for next.iter().map(|next| link(next_label, next)) }
                { for projects.iter().map(|next| link(project::PROJECT, next)) }
            </nav>
        }
    })
}
