//! The course together with the learner's progress, which decides what to offer next.

use crate::store::TaskProgress;
use std::rc::Rc;
use tracks::{Course, TaskCard, TrackCard};

#[derive(Debug, PartialEq)]
pub struct CourseProgress {
    pub course: Rc<Course>,
    /// All tasks in course order.
    pub tasks: Vec<CourseTask>,
}

#[derive(Debug, PartialEq)]
pub struct CourseTask {
    pub id: String,
    /// The slug of the track.
    pub track: String,
    pub track_title: String,
    pub card: TaskCard,
    pub progress: TaskProgress,
}

impl CourseProgress {
    pub fn new(course: Rc<Course>, progress_of: impl Fn(&str) -> Option<TaskProgress>) -> Self {
        let mut tasks = Vec::new();
        for TrackCard { slug, title, tasks: cards, .. } in &course.tracks {
            for card in cards.iter().cloned() {
                let id = format!("{slug}/{}", card.slug);
                let progress = progress_of(&id).unwrap_or_default();
                tasks.push(CourseTask {
                    id,
                    track: slug.clone(),
                    track_title: title.clone(),
                    card,
                    progress,
                });
            }
        }
        Self { course, tasks }
    }

    pub fn of_track(&self, slug: &str) -> Vec<&CourseTask> {
        self.tasks.iter().filter(|task| task.track == slug).collect()
    }

    pub fn on_path(&self) -> Vec<&CourseTask> {
        let ids = self.course.path.as_ref().map_or(&[][..], |path| &path.tasks);
        self.tasks.iter().filter(|task| ids.contains(&task.id)).collect()
    }

    pub fn is_on_path(&self, id: &str) -> bool {
        self.course.path.as_ref().is_some_and(|path| path.tasks.iter().any(|task| task == id))
    }

    /// Returns the first unsolved task from the last opened one on, and whether the learner has begun. In a
    /// browser that only has a backup, the furthest tried task counts as the last opened one. A learner who
    /// follows the short path stays on it.
    pub fn resume(&self, last_opened: Option<&str>, follows_path: bool) -> Option<(&CourseTask, bool)> {
        let opened = self.tasks.iter().position(|task| Some(task.id.as_str()) == last_opened);
        let start = opened.or_else(|| self.tasks.iter().rposition(|task| task.progress.tried));
        let (earlier, later) = self.tasks.split_at(start.unwrap_or_default());
        let mut unsolved = later.iter().chain(earlier).filter(|task| !task.progress.is_solved());
        let stays = follows_path && last_opened.is_some_and(|id| self.is_on_path(id));
        let on_path = unsolved.clone().find(|task| stays && self.is_on_path(&task.id));
        Some((on_path.or_else(|| unsolved.next())?, start.is_some()))
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_learner_resumes_at_the_last_task_or_after_it() {
        let tasks =
            ["a", "b", "c"].map(|slug| TaskCard { slug: slug.to_owned(), ..TaskCard::default() }).into();
        let (slug, category) = ("t".to_owned(), tracks::Category::Trust);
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
            let progress = CourseProgress::new(Rc::clone(&course), progress_of);
            assert_eq!(
                progress.resume(last, false).map(|(task, has_begun)| (task.id.as_str(), has_begun)),
                expected
            );
        }
    }
}
