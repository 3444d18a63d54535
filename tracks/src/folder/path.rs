//! Reads the order in which to learn: the short path through the course, and the tracks that a track builds
//! on.

use super::CourseReader;
use super::files::BASE_NAME;
use crate::course::{LearningPath, Track};
use crate::error::{AuthorError, LintRule};

pub const PATH_FILE: &str = "path.toml";

impl CourseReader {
    /// A course doesn't need to have a path.
    pub(super) fn read_path(&mut self, tracks: &[Track]) -> Option<LearningPath> {
        let file = format!("{}/{PATH_FILE}", self.course_name);
        if !self.is_file(&file) {
            return None;
        }
        let path: LearningPath = self.read_toml(&file)?;
        let mut previous = None;
        for id in &path.tasks {
            let position = tracks.iter().flat_map(|track| &track.tasks).position(|task| task.id == *id);
            let problem = match position {
                None => Some("isn't a readable task"),
                Some(_) => (position <= previous).then_some("is out of order"),
            };
            if let Some(problem) = problem {
                let fix = "list each task once, as <track>/<task>, in the order of the course";
                self.report(AuthorError::new(LintRule::TaskList, &file, format!("{id:?} {problem}"), fix));
            }
            previous = position.or(previous);
        }
        Some(path)
    }

    /// A track can build only on earlier ones, which rules out cycles. All tracks of the base count as earlier.
    pub(super) fn check_builds_on(&mut self, slug: &str, builds_on: &[String]) {
        for other in builds_on {
            let track = self.own_or_base(&format!("{other}/track.toml"));
            let is_earlier = track.starts_with(BASE_NAME) || other.as_str() < slug;
            if !is_earlier || !self.is_file(&track) {
                let file = format!("{}/{slug}/track.toml", self.course_name);
                let message = format!("`builds_on` names {other}, which isn't an earlier track");
                self.report(AuthorError::new(LintRule::Fields, file, message, "correct or remove the name"));
            }
        }
    }
}
