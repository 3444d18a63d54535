//! The links of a task or a demo along a track, a path, an assignment or the stages.
//!
//! Architecture Invariant: the address names the road, and nothing that is stored chooses one.

use super::step_menu::StepMenu;
use crate::address::{Address, Destination, Link, Parameter, Route, use_address};
use crate::components::frame::roads_through;
use crate::components::{Icon, IconKind};
use crate::hooks::use_course_progress;
use crate::state::{CourseProgress, CourseTask};
use crate::store::{self, RoadMark};
use crate::strings::roads::STEP_OF;
use crate::strings::{classroom, course, project, task as texts};
use links::Assignment;
use std::ops::Range;
use tracks::{LearningPath, PATH_END, PathNotes, Task, TrackCard, split_stage, stage_id};
use yew::prelude::*;

/// The name of the road through the tasks of the learner's assignment.
pub const ASSIGNMENT_ROAD: &str = "assignment";

/// The place of a task in the list that the learner follows, or of a stage in its project. All links to other tasks
/// and stages come from here.
pub struct Itinerary {
    /// The track, a path, the projects, or an assignment.
    list: Destination,
    pub title: String,
    /// The value of the parameter that keeps the learner on this list. It is empty for a track or a project.
    road: String,
    /// The IDs of the list's tasks, demos or stages.
    steps: Vec<String>,
    position: usize,
    /// The chapters of a path, each with the position of its first step.
    chapters: Vec<(usize, String)>,
    milestones: PathMilestones,
    previous: Option<Destination>,
    /// The next step of a path. It differs from `next` if this step is the last open one.
    following: Option<Destination>,
    pub next: Option<Destination>,
    next_label: &'static str,
    /// The projects that follow the last task of a track.
    pub projects: Vec<Destination>,
    pub notes: PathNotes,
    /// Off the roads, these lead to the same step on each road that has it.
    roads: Vec<Destination>,
}

impl Itinerary {
    /// Returns whether a pass of this step leaves no step of the path open.
    pub const fn ends_path(&self) -> bool {
        self.milestones.ends_path
    }

    /// Returns the number of the chapter in which a pass of this step leaves no step open, from 1.
    pub const fn finished_chapter(&self) -> Option<usize> {
        self.milestones.chapter
    }
}

/// The parts of a path that a pass of one step completes.
#[derive(Default)]
struct PathMilestones {
    chapter: Option<usize>,
    ends_path: bool,
}

impl PathMilestones {
    /// `open` has the positions of the other open steps. A step that was done before completes only what ends with it,
    /// so that a learner who repeats a chapter isn't praised at each step.
    fn of(path: &LearningPath, position: usize, open: &[usize], was_open: bool) -> Self {
        let completes = |steps: Range<usize>| {
            (was_open || steps.end == position + 1) && !open.iter().any(|other| steps.contains(other))
        };
        let begins_chapter = |index: &usize| path.chapter_at(&path.tasks[*index]).is_some();
        let start = (0..=position).rfind(begins_chapter);
        let end = (position + 1..path.tasks.len()).find(begins_chapter).unwrap_or(path.tasks.len());
        let is_done = start.is_some_and(|start| completes(start..end));
        Self {
            chapter: is_done.then(|| (1..=position).filter(begins_chapter).count() + 1),
            ends_path: completes(0..path.tasks.len()),
        }
    }

    /// Returns the key of the path's note that praises the learner.
    fn note_key<'a>(&self, path: &'a LearningPath) -> Option<&'a str> {
        if self.ends_path && path.notes.contains_key(PATH_END) {
            return Some(PATH_END);
        }
        path.chapter_at(&path.chapters().nth(self.chapter? - 1)?[0])
    }
}

/// The neighbours of a task are missing until the course has loaded.
#[hook]
pub fn use_itinerary(track: &TrackCard, task: &Task, stage: Option<usize>) -> Itinerary {
    let progress = use_course_progress().state.ready();
    let id = stage.map_or_else(|| task.id.clone(), |number| stage_id(&task.id, number));
    let road = use_address().get(Parameter::Road).unwrap_or_default().to_owned();
    let stop = use_road_stop(progress.as_deref(), &id);
    let usual = stage
        .map_or_else(|| along_tasks(track, task, progress.as_deref()), |number| along_stages(task, number));
    let Some(progress) = &progress else { return usual };
    let assignment = store::assignment::with_task(&task.id);
    match (stop, assignment) {
        (Some(stop), _) if stop.step == id || usual.next.is_none() => {
            along_path(progress, &stop, &usual.title)
        }
        // A whole project is one step of its road, which goes on after the last stage.
        (Some(stop), _) => {
            let on_path = along_path(progress, &stop, &usual.title);
            let notes = PathNotes { after: String::new(), ..on_path.notes };
            Itinerary {
                next: usual.next,
                next_label: usual.next_label,
                milestones: PathMilestones::default(),
                notes,
                ..on_path
            }
        }
        (None, Some(assignment)) if road == ASSIGNMENT_ROAD => {
            along_assignment(&assignment, progress, &id, usual)
        }
        (None, assignment) => {
            let to = Address::on_road(&id, ASSIGNMENT_ROAD);
            let assigned = assignment.map(|assignment| Destination::new(to, &assignment.title));
            // The title of a road can name the system in which an incident happened, and its story keeps that for the end.
            let roads = if task.case.is_some() { Vec::new() } else { roads_with(progress, &id) };
            Itinerary { roads: assigned.into_iter().chain(roads).collect(), ..usual }
        }
    }
}

/// The place of the open page on the road that its address names.
pub struct RoadStop {
    path: usize,
    position: usize,
    /// The ID under which the road lists the page.
    step: String,
    /// The step was still open when the learner came to it.
    was_open: bool,
}

/// A stage that a path doesn't list belongs to the step of its whole project.
fn position_on(path: &LearningPath, id: &str) -> Option<usize> {
    let position = |id: &str| path.tasks.iter().position(|other| other == id);
    position(id).or_else(|| position(split_stage(id).task))
}

/// Also makes this the place to which Continue leads.
#[hook]
pub fn use_road_stop(progress: Option<&CourseProgress>, id: &str) -> Option<RoadStop> {
    let address = use_address();
    let found = progress.and_then(|progress| {
        let path = progress.road(address.get(Parameter::Road)?)?;
        Some((path, position_on(path, id)?))
    });
    let mark = found
        .map(|(path, position)| RoadMark { path: path.slug.clone(), step: path.tasks[position].clone() });
    let was_open = *use_memo(mark.clone(), |mark| {
        let step = progress.zip(mark.as_ref()).and_then(|(progress, mark)| progress.find_on_path(&mark.step));
        step.is_some_and(|step| !step.progress.is_solved())
    });
    use_effect_with(mark.clone(), |mark| mark.iter().for_each(RoadMark::save));
    let mark = mark?;
    let path = progress?.course.paths.iter().position(|path| path.slug == mark.path)?;
    Some(RoadStop { path, position: found?.1, step: mark.step, was_open })
}

fn road_title(path: &LearningPath) -> &str {
    if path.slug.is_empty() { course::PATH_NAME } else { &path.title }
}

/// Returns the links to a step on each road that has it.
fn roads_with(progress: &CourseProgress, id: &str) -> Vec<Destination> {
    let paths = progress.course.paths.iter().filter(|path| position_on(path, id).is_some());
    paths.map(|path| Destination::new(Address::on_road(id, &path.slug), road_title(path))).collect()
}

/// Returns where Next leads from a finished step, on each road that has it.
pub fn roads_after(progress: &CourseProgress, id: &str) -> Vec<Destination> {
    let onward = |(index, path): (usize, &LearningPath)| {
        let position = position_on(path, id)?;
        let stop = RoadStop { path: index, position, step: id.to_owned(), was_open: false };
        let Itinerary { next, list, .. } = along_path(progress, &stop, "");
        Some(Destination::new(next.unwrap_or(list).to, road_title(path)))
    };
    progress.course.paths.iter().enumerate().filter_map(onward).collect()
}

pub fn along_path(progress: &CourseProgress, stop: &RoadStop, title: &str) -> Itinerary {
    let path = &progress.course.paths[stop.path];
    let RoadStop { position, was_open, step: ref id, .. } = *stop;
    let step =
        |index: usize| Some(destination_on(&progress.find_on_path(path.tasks.get(index)?)?, path.name()));
    let open = progress.open_steps_after(path, id);
    let milestones = PathMilestones::of(path, position, &open, was_open);
    let following = step(position + 1);
    let onward = following.clone().filter(|_| !milestones.ends_path).or_else(|| step(*open.first()?));
    let mut notes = path.notes.get(id).cloned().unwrap_or_default();
    if let Some(praise) = milestones.note_key(path).and_then(|key| path.notes.get(key)) {
        notes.after = format!("{}\n\n{}", praise.after, notes.after);
    } else if following.is_none() && !open.is_empty() {
        notes.after = format!("{}\n\n{}", notes.after, course::still_open(open.len()));
    }
    Itinerary {
        list: Destination::new(Route::path(&path.slug), road_title(path)),
        road: path.name().to_owned(),
        roads: Vec::new(),
        title: title.to_owned(),
        position,
        steps: path.tasks.clone(),
        chapters: path
            .tasks
            .iter()
            .enumerate()
            .filter_map(|(index, id)| Some((index, path.chapter_at(id)?.to_owned())))
            .collect(),
        milestones,
        previous: position.checked_sub(1).and_then(step),
        following,
        next: onward.or_else(|| after_path(progress, path)),
        next_label: texts::NEXT,
        projects: Vec::new(),
        notes,
    }
}

/// Returns the path's last page, or else the one thing to do after it.
pub fn after_path(progress: &CourseProgress, path: &LearningPath) -> Option<Destination> {
    let ending = path
        .ending
        .as_ref()
        .map(|ending| Destination::new(super::sandbox::ending_address(path), &ending.title));
    ending.or_else(|| progress.find_on_path(path.next.as_ref()?).as_ref().map(destination_of))
}

pub fn destination_of(task: &CourseTask) -> Destination {
    destination_on(task, "")
}

/// An empty name stands for no road.
pub fn destination_on(task: &CourseTask, road: &str) -> Destination {
    Destination::new(Address::parse(&task.id).with(Parameter::Road, road), &task.card.title)
}

/// A stage that the assignment doesn't list keeps its neighbours, because it leads up to one that is listed.
fn along_assignment(
    assignment: &Assignment,
    progress: &CourseProgress,
    id: &str,
    usual: Itinerary,
) -> Itinerary {
    let list = Destination::new(Address::of_assignment(Route::Assignment, assignment), &assignment.title);
    let road = ASSIGNMENT_ROAD.to_owned();
    let tasks = progress.find_all(&assignment.tasks);
    let Some(position) = tasks.iter().position(|task| task.id == id) else {
        return Itinerary { list, road, ..usual };
    };
    let destination = |index: usize| tasks.get(index).map(|task| destination_on(task, ASSIGNMENT_ROAD));
    let hand_in = Destination { title: classroom::assignment::HAND_IN.into(), ..list.clone() };
    Itinerary {
        list,
        road,
        position,
        steps: tasks.iter().map(|task| task.id.clone()).collect(),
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
    let previous = index.checked_sub(1).and_then(|index| tasks.get(index));
    let next = tasks.get(index + 1);
    let position = track.tasks.iter().position(|card| card.slug == task.card.slug).unwrap_or_default();
    let finished = progress.filter(|_| position + 1 == track.tasks.len());
    Itinerary {
        list: Destination::new(Route::track(&track.slug), &track.title),
        road: String::new(),
        roads: Vec::new(),
        title: task.card.title.clone(),
        position,
        steps: track.tasks.iter().map(|card| format!("{}/{}", track.slug, card.slug)).collect(),
        chapters: Vec::new(),
        milestones: PathMilestones::default(),
        following: None,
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
    let destination = |number| Some(Destination::new(Address::of_stage(&task.id, number), title(number)?));
    Itinerary {
        list: Destination::new(Route::Projects, project::TITLE),
        road: String::new(),
        roads: Vec::new(),
        title: format!("{}: {}", task.card.title, title(number).unwrap_or_default()),
        position: number - 1,
        steps: (1..=task.stages().len()).map(|number| stage_id(&task.id, number)).collect(),
        chapters: Vec::new(),
        milestones: PathMilestones::default(),
        following: None,
        previous: destination(number - 1),
        next: destination(number + 1),
        next_label: project::NEXT_STAGE,
        projects: Vec::new(),
        notes: PathNotes::default(),
    }
}

/// Links to the previous and the next task, and opens the list of all. An arrow without a target keeps its place.
pub fn breadcrumbs(itinerary: &Itinerary) -> Html {
    let Itinerary { list, road, title, steps, position, chapters, previous, following, next, .. } = itinerary;
    let neighbour = |destination: &Option<Destination>, name: &'static str, icon| match destination.clone() {
        Some(Destination { to, title }) => {
            let label = format!("{name}: {title}");
            html! { <a href={to.to_string()} class="neighbour" aria-label={label.clone()} title={label}><Icon {icon} /></a> }
        }
        None => html! { <span class="neighbour" /> },
    };
    html! {
        <nav class="crumbs" aria-label={&list.title}>
            { neighbour(previous, texts::PREVIOUS, IconKind::Left) }
            <StepMenu list={list.clone()} road={road.clone()} title={title.clone()} steps={steps.clone()} position={*position} chapters={chapters.clone()} />
            { neighbour(if following.is_some() { following } else { next }, texts::NEXT, IconKind::Right) }
        </nav>
    }
}

/// The links at the end of the lesson.
pub fn next_links(Itinerary { next, next_label, projects, roads, .. }: &Itinerary) -> Option<Html> {
    let link = |label: &str, Destination { to, title }: &Destination| {
        html! {
            <Link to={to.clone()} classes="next-link">
                <span class="quiet">{ label }</span><span>{ title }</span><Icon icon={IconKind::Right} />
            </Link>
        }
    };
    (next.is_some() || !projects.is_empty() || !roads.is_empty()).then(|| {
        html! {
            <nav class="lesson-next" aria-label={*next_label}>
                { for next.iter().map(|next| link(next_label, next)) }
                { for projects.iter().map(|next| link(project::PROJECT, next)) }
                { roads_through(STEP_OF, roads) }
            </nav>
        }
    })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_chapter_and_a_path_are_done_with_their_last_open_step() {
        let chapter =
            |id: &str| (id.to_owned(), PathNotes { chapter: id.to_uppercase(), ..PathNotes::default() });
        let tasks = ["a", "b", "c", "d"].map(str::to_owned).into();
        let path = LearningPath { tasks, notes: ["a", "c"].map(chapter).into(), ..LearningPath::default() };
        for (position, open, was_open, expected) in [
            (1, &[0, 2, 3][..], true, (None, false)),
            (1, &[2, 3], true, (Some(1), false)),
            (0, &[3], true, (Some(1), false)),
            (3, &[0], true, (Some(2), false)),
            (3, &[2], true, (None, false)),
            (0, &[], true, (Some(1), true)),
            (0, &[], false, (None, false)),
            (3, &[], false, (Some(2), true)),
        ] {
            let found = PathMilestones::of(&path, position, open, was_open);
            assert_eq!((found.chapter, found.ends_path), expected, "step {position} with {open:?} open");
        }
    }
}
