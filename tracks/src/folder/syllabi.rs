//! Reads the syllabi of a course, and checks that their tasks, demos and live runs exist.

use super::{CourseReader, CourseSource, FileTree};
use crate::demo::DEMOS_FOLDER;
use crate::syllabus::Syllabus;
use crate::{AuthorError, LintRule, RunAddress, StageAddress, Track, split_stage};
use serde::Deserialize;

pub const SYLLABI_FILE: &str = "syllabi.toml";
/// This file has the same format, and keeps the external syllabi apart.
pub const LECTURES_FILE: &str = "lectures.toml";

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct SyllabiFile {
    syllabi: Vec<Syllabus>,
}

impl CourseReader {
    /// A course doesn't need to have syllabi. They may also name the tasks and demos of its base.
    pub(super) fn read_syllabi(&mut self, tracks: &[Track]) -> Vec<Syllabus> {
        [SYLLABI_FILE, LECTURES_FILE]
            .into_iter()
            .flat_map(|name| self.read_syllabi_file(name, tracks))
            .collect()
    }

    fn read_syllabi_file(&mut self, name: &str, tracks: &[Track]) -> Vec<Syllabus> {
        let path = format!("{}/{name}", self.course_name);
        let file = self.is_file(&path).then(|| self.read_toml(&path)).flatten();
        let Some(SyllabiFile { syllabi }) = file else { return Vec::new() };
        let source = self.source.clone();
        let is_task = |id: &str| {
            let StageAddress { task: id, stage } = split_stage(id);
            match tracks.iter().flat_map(|track| &track.tasks).find(|task| task.id == id) {
                Some(task) => task.card.title_at(stage).is_some(),
                None => source.base.as_ref().is_some_and(|base| base.is_file(&format!("{id}/scenarios.py"))),
            }
        };
        let is_demo =
            |slug: &str| source.base.iter().chain([&source.files]).any(|files| has_demo(files, slug));
        for unit in syllabi.iter().flat_map(|syllabus| &syllabus.units) {
            let tasks = unit.tasks.iter().filter(|id| !is_task(id));
            for name in tasks.chain(unit.demos.iter().filter(|slug| !is_demo(slug))) {
                let message = format!("there is no task, stage or demo {name:?}");
                self.report(AuthorError::new(
                    LintRule::TaskList,
                    &path,
                    message,
                    "correct or remove the name",
                ));
            }
            for run in &unit.runs {
                if let Err(message) =
                    RunAddress::parse(&run.address).and_then(|address| self.check_run(&address, tracks))
                {
                    self.report(AuthorError::new(
                        LintRule::TaskList,
                        &path,
                        message,
                        "correct the run's address",
                    ));
                }
            }
        }
        syllabi
    }

    pub(super) fn check_run(&self, address: &RunAddress, tracks: &[Track]) -> Result<(), String> {
        let id = &address.task;
        let task = self.find_task(id, tracks).ok_or_else(|| format!("there is no task {id:?}"))?;
        address.check(&task, |task| Ok(task.written_run_names()))
    }

    /// Looks in these tracks, and then in the base of the course.
    pub(super) fn find_task(&self, id: &str, tracks: &[Track]) -> Option<crate::Task> {
        let find_in = |tracks: &[Track]| {
            tracks.iter().flat_map(|track| &track.tasks).find(|task| task.id == id).cloned()
        };
        find_in(tracks).or_else(|| {
            let base = CourseSource { files: self.source.base.clone()?, base: None };
            find_in(&base.scan_track(id.split_once('/')?.0).tracks)
        })
    }
}

#[must_use]
pub fn has_demo(files: &FileTree, slug: &str) -> bool {
    let name = format!("{slug}.toml");
    let mut entries = files.list(DEMOS_FOLDER).unwrap_or_default().into_iter();
    entries.any(|entry| entry.name == name || files.is_file(&format!("{DEMOS_FOLDER}/{}/{name}", entry.name)))
}
