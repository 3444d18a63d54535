//! Reads the order in which to learn: the paths through the course, and the tracks that a track builds
//! on.

use super::CourseReader;
use super::files::BASE_NAME;
use super::syllabi::has_demo;
use crate::error::{AuthorError, LintRule};
use crate::{LearningPath, PATH_END, Task, Track};

pub const PATH_FILE: &str = "path.toml";
pub const PATHS_FOLDER: &str = "paths";

impl CourseReader {
    /// A course doesn't need to have any path.
    pub(super) fn read_paths(&mut self, tracks: &[Track]) -> Vec<LearningPath> {
        let short = format!("{}/{PATH_FILE}", self.course_name);
        let folder = format!("{}/{PATHS_FOLDER}", self.course_name);
        let mut paths = Vec::new();
        if self.is_file(&short) {
            paths.extend(self.read_path(&short, "", tracks));
        }
        for entry in self.read_optional_folder(&folder) {
            let file = format!("{folder}/{}", entry.name);
            paths.extend(self.read_path(&file, entry.name.trim_end_matches(".toml"), tracks));
        }
        paths
    }

    fn read_path(&mut self, file: &str, slug: &str, tracks: &[Track]) -> Option<LearningPath> {
        let path: LearningPath = self.read_toml(file)?;
        for (index, id) in path.tasks.iter().chain(&path.next).enumerate() {
            let problem = if self.can_be_on_path(id, tracks) {
                path.tasks[..index].contains(id).then_some("is listed twice")
            } else {
                Some("isn't a readable task")
            };
            if let Some(problem) = problem {
                let fix = "list each task once, as <track>/<task> or demo/<demo>";
                self.report(AuthorError::new(LintRule::TaskList, file, format!("{id:?} {problem}"), fix));
            }
        }
        self.check_path_keys(file, &path);
        Some(LearningPath { slug: slug.to_owned(), ..path })
    }

    fn check_path_keys(&mut self, file: &str, path: &LearningPath) {
        let is_chapter = |key: &str| path.tasks.iter().any(|id| path.chapter_at(id) == Some(key));
        let is_unknown = |key: &&String| *key != PATH_END && !path.tasks.contains(key);
        for id in path.notes.keys().filter(is_unknown).filter(|key| !is_chapter(key)) {
            let message = format!("{id:?} has notes, but isn't in `tasks`");
            self.report(AuthorError::new(LintRule::TaskList, file, message, "list it, or remove its notes"));
        }
        let cover = Some(&path.road.cover).filter(|id| !id.is_empty());
        for id in path.road.labels.keys().chain(path.road.abilities.keys()).chain(cover).filter(is_unknown) {
            let message = format!("{id:?} is in `road`, but isn't in `tasks`");
            self.report(AuthorError::new(LintRule::TaskList, file, message, "list it, or remove it there"));
        }
    }

    fn can_be_on_path(&self, id: &str, tracks: &[Track]) -> bool {
        if let Some(slug) = id.strip_prefix("demo/") {
            return self.source.base.iter().chain([&self.source.files]).any(|files| has_demo(files, slug));
        }
        let crate::StageAddress { task: whole, stage } = crate::split_stage(id);
        let is_named = |task: &Task| task.id == whole && task.card.title_at(stage).is_some();
        tracks.iter().flat_map(|track| &track.tasks).any(is_named)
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
