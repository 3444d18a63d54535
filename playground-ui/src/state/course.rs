//! The course together with the learner's progress, which decides what to offer next.

use super::Standing;
use crate::address::Address;
use crate::store::{HuntRecord, RoadMark, TaskProgress};
use std::rc::Rc;
use tracks::demo::DemoCard;
use tracks::{
    Course, DEMO_MINUTES, LearningPath, PROJECTS, StageAddress, TaskCard, TrackCard, is_lesson_track,
    path_name, split_stage, stage_id,
};

#[derive(Debug, PartialEq)]
pub struct CourseProgress {
    pub course: Rc<Course>,
    /// All tasks in course order, without cases and projects.
    pub tasks: Vec<CourseTask>,
    pub cases: Vec<CourseTask>,
    pub projects: Vec<CourseTask>,
    demos: Vec<CourseTask>,
}

#[derive(Debug, Clone, PartialEq)]
pub struct CourseTask {
    pub id: String,
    /// The slug of the track.
    pub track: String,
    pub track_title: String,
    pub card: TaskCard,
    pub progress: TaskProgress,
    /// The standing of each stage. A task is one stage.
    pub stages: Vec<Standing>,
}

impl CourseTask {
    fn of_demo(demo: &DemoCard, progress_of: impl Fn(&str) -> Option<TaskProgress>) -> Self {
        let id = format!("demo/{}", demo.slug);
        let progress = progress_of(&id).unwrap_or_default();
        let slug = demo.slug.clone();
        let title = demo.title.clone();
        Self {
            id,
            track: "demo".to_owned(),
            track_title: crate::strings::course::DEMO.to_owned(),
            card: TaskCard { slug, title, level: 1, minutes: DEMO_MINUTES, ..TaskCard::default() },
            progress,
            stages: vec![if progress.is_solved() { Standing::Passed } else { Standing::NotPassed }],
        }
    }

    pub fn standing(&self) -> Standing {
        Standing::of_whole(&self.stages)
    }

    /// Continue leads to such a task.
    pub fn needs_work(&self) -> bool {
        !self.progress.is_solved() || self.standing() == Standing::OpenBug
    }

    /// Returns whether this is a project or a case that the track leads to.
    pub fn follows(&self, track: &str) -> bool {
        let of_case = self.card.case.iter().flat_map(|case| &case.tracks);
        self.card.project.iter().flat_map(|project| &project.tracks).chain(of_case).any(|slug| slug == track)
    }
}

/// A stage also runs the earlier ones, so passing it passes them too. A task is one stage.
pub fn stages_passed(id: &str, card: &TaskCard, progress_of: impl Fn(&str) -> Option<TaskProgress>) -> usize {
    let is_passed = |id: &str| progress_of(id).is_some_and(TaskProgress::is_solved);
    if card.project.is_none() {
        return usize::from(is_passed(id));
    }
    (1..=card.last_stage()).rfind(|number| is_passed(&stage_id(id, *number))).unwrap_or(0)
}

pub struct ResumedTask {
    pub task: CourseTask,
    /// It stays on the road, if there is one.
    pub address: Address,
    /// Whether the learner has begun the course.
    pub has_begun: bool,
}

impl CourseProgress {
    pub fn new(
        course: Rc<Course>,
        progress_of: impl Fn(&str) -> Option<TaskProgress>,
        hunts_of: impl Fn(&str) -> HuntRecord,
    ) -> Self {
        let mut tasks = Vec::new();
        for TrackCard { slug, title, tasks: cards, .. } in &course.tracks {
            for card in cards.iter().cloned() {
                let id = format!("{slug}/{}", card.slug);
                let progress = progress_of(&id).unwrap_or_default();
                let passed = stages_passed(&id, &card, &progress_of);
                tasks.push(CourseTask {
                    stages: Standing::of_stages(&card, passed, &hunts_of(&id)),
                    id,
                    track: slug.clone(),
                    track_title: title.clone(),
                    card,
                    progress,
                });
            }
        }
        let (projects, tasks): (_, Vec<_>) = tasks.into_iter().partition(|task| task.track == PROJECTS);
        let (cases, tasks) = tasks.into_iter().partition(|task| task.card.case.is_some());
        let demos = course.demos.iter().map(|demo| CourseTask::of_demo(demo, &progress_of)).collect();
        Self { course, tasks, cases, projects, demos }
    }

    /// The order is that of the search index.
    pub fn all(&self) -> impl Iterator<Item = &CourseTask> {
        self.tasks.iter().chain(&self.cases).chain(&self.projects)
    }

    /// Returns the tracks of ordinary tasks.
    pub fn tracks(&self) -> impl Iterator<Item = &TrackCard> {
        self.course.tracks.iter().filter(|track| is_lesson_track(&track.slug))
    }

    pub fn projects_after(&self, track: &str) -> impl Iterator<Item = &CourseTask> {
        self.projects.iter().filter(move |project| project.follows(track))
    }

    pub fn of_track(&self, slug: &str) -> Vec<&CourseTask> {
        self.all().filter(|task| task.track == slug).collect()
    }

    /// Returns a task, a project or a stage by its ID. A stage takes an equal share of its project's time.
    pub fn find(&self, id: &str) -> Option<CourseTask> {
        let StageAddress { task: whole, stage } = split_stage(id);
        let mut task = self.all().find(|task| task.id == whole)?.clone();
        task.id = id.to_owned();
        task.card.title = task.card.title_at(stage)?;
        if let (Some(number), Some(project)) = (stage, &task.card.project) {
            task.card.minutes /= project.stages.len() as u16;
            task.stages.truncate(number);
            task.progress.seeds =
                if task.stages[number - 1].is_passed() { worker_api::SEEDS_PER_RUN } else { 0 };
        }
        Some(task)
    }

    /// Leaves out the IDs that this course doesn't have.
    pub fn find_all(&self, ids: &[String]) -> Vec<CourseTask> {
        ids.iter().filter_map(|id| self.find(id)).collect()
    }

    /// Like [`Self::find`], but a path can also have demos.
    pub fn find_on_path(&self, id: &str) -> Option<CourseTask> {
        self.demos.iter().find(|demo| demo.id == id).cloned().or_else(|| self.find(id))
    }

    pub fn has_solved_demo(&self, slug: &str) -> bool {
        self.demos.iter().any(|demo| demo.card.slug == slug && demo.progress.is_solved())
    }

    pub fn on_path(&self, ids: &[String]) -> Vec<CourseTask> {
        ids.iter().filter_map(|id| self.find_on_path(id)).collect()
    }

    pub fn path(&self, slug: &str) -> Option<&LearningPath> {
        self.course.paths.iter().find(|path| path.slug == slug)
    }

    /// Returns the path with this name in an address. In a course without a short path, the first one takes its place.
    pub fn road(&self, name: &str) -> Option<&LearningPath> {
        let paths = &self.course.paths;
        paths
            .iter()
            .find(|path| path.name() == name)
            .or_else(|| paths.first().filter(|_| name == path_name("")))
    }

    /// Returns the positions of the steps that will still be open once the step `passed` has passed.
    pub fn open_steps_after(&self, path: &LearningPath, passed: &str) -> Vec<usize> {
        let StageAddress { task: whole, stage } = split_stage(passed);
        let last_stage = self.find(whole).map_or(1, |task| task.card.last_stage());
        let passes_too = |id: &str| {
            let StageAddress { task: other, stage: other_stage } = split_stage(id);
            other == whole && other_stage.unwrap_or(last_stage) <= stage.unwrap_or(last_stage)
        };
        let is_open = |id: &str| self.find_on_path(id).is_some_and(|step| !step.progress.is_solved());
        let positions = 0..path.tasks.len();
        positions.filter(|index| !passes_too(&path.tasks[*index]) && is_open(&path.tasks[*index])).collect()
    }

    /// Prefers the task that was opened last.
    pub fn open_bug(&self, last_opened: Option<&str>) -> Option<&CourseTask> {
        let with_bug = self.all().filter(|task| task.standing() == Standing::OpenBug);
        with_bug.min_by_key(|task| Some(task.id.as_str()) != last_opened)
    }

    /// Returns the next step of the road that the learner last used. Without one, it is the first task that isn't passed, from
    /// the last opened one on. In a browser that only has a backup, the furthest tried task counts as the last opened one.
    pub fn resume(&self, last_opened: Option<&str>, mark: Option<&RoadMark>) -> Option<ResumedTask> {
        let is_last = |task: &CourseTask| Some(task.id.as_str()) == last_opened;
        let is_open = |task: &&CourseTask| !task.progress.is_solved();
        let off_road =
            |task: CourseTask, has_begun| ResumedTask { address: Address::parse(&task.id), task, has_begun };
        let on_road = |path: &LearningPath, has_begun| {
            let task = self.next_step(path, mark)?;
            Some(ResumedTask { address: Address::on_road(&task.id, &path.slug), task, has_begun })
        };
        let path = mark.and_then(|mark| self.path(&mark.path));
        if let Some(resumed) = path.and_then(|path| on_road(path, true)) {
            return Some(resumed);
        }
        let after_path = path.and_then(|path| self.find_on_path(path.next.as_ref()?));
        if let Some(task) = self.all().filter(|task| is_last(task)).chain(&after_path).find(is_open) {
            return Some(off_road(task.clone(), true));
        }
        let start = self
            .tasks
            .iter()
            .position(is_last)
            .or_else(|| self.tasks.iter().rposition(|task| task.progress.tried));
        if start.is_none()
            && let Some(resumed) = self.course.paths.first().and_then(|path| on_road(path, false))
        {
            return Some(resumed);
        }
        let (earlier, later) = self.tasks.split_at(start.unwrap_or_default());
        Some(off_road(later.iter().chain(earlier).find(is_open)?.clone(), start.is_some()))
    }

    /// Returns the first open step from the marked one on. After the end of a path come the steps that the learner has skipped.
    pub fn next_step(&self, path: &LearningPath, mark: Option<&RoadMark>) -> Option<CourseTask> {
        let step = mark.filter(|mark| mark.path == path.slug).map(|mark| mark.step.as_str());
        // Up to format 8, the mark of a stage named its project.
        let position = path.tasks.iter().position(|id| [id, split_stage(id).task].map(Some).contains(&step));
        let (earlier, later) = path.tasks.split_at(position.unwrap_or(0));
        later
            .iter()
            .chain(earlier)
            .filter_map(|id| self.find_on_path(id))
            .find(|task| !task.progress.is_solved())
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_learner_resumes_at_the_last_task_or_after_it() {
        let tasks =
            ["a", "b", "c"].map(|slug| TaskCard { slug: slug.to_owned(), ..TaskCard::default() }).into();
        let slug = "t".to_owned();
        let category = tracks::Category::Trust;
        let track = TrackCard { slug, title: String::new(), summary: String::new(), category, tasks };
        let course = Rc::new(Course { tracks: vec![track], ..Course::default() });
        for (solved, last, expected) in [
            ("", Some("t/removed"), Some(("t/a", false))),
            ("", Some("t/b"), Some(("t/b", true))),
            ("t/b", None, Some(("t/c", true))),
            ("t/c", Some("t/c"), Some(("t/a", true))),
            ("t/a t/b t/c", None, None),
        ] {
            let progress_of = |id: &str| solved.contains(id).then(|| TaskProgress::default().with_run(3));
            let progress = CourseProgress::new(Rc::clone(&course), progress_of, |_| HuntRecord::default());
            assert_eq!(
                progress.resume(last, None).as_ref().map(|next| (next.task.id.as_str(), next.has_begun)),
                expected
            );
        }
    }
}
