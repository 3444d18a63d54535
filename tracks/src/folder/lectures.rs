//! Reads the lectures of a course, and checks that their demos and live runs exist.

use super::{CourseReader, CourseSource, FolderEntry, has_demo};
use crate::demo::DemoError;
use crate::lecture::{CourseLecture, FoundItems, LECTURES_FOLDER, Lecture, LectureItem, public_text};
use crate::{AuthorError, LintRule, Track, is_slug};
use std::rc::Rc;

const FIX: &str = "docs/lectures.md describes the format";

impl CourseReader {
    /// A course doesn't need to have lectures. They may also name the demos and tasks of its base.
    pub(super) fn read_lectures(&mut self, tracks: &[Track]) -> Vec<CourseLecture> {
        if !self.source.files.is_folder(LECTURES_FOLDER) {
            return Vec::new();
        }
        let folder = format!("{}/{LECTURES_FOLDER}", self.course_name);
        let mut lectures = Vec::new();
        for FolderEntry { name, .. } in self.read_folder(&folder) {
            let path = format!("{folder}/{name}");
            let Some(slug) = name.strip_suffix(".md").filter(|slug| is_slug(slug)) else {
                let message = "a lecture's name is lower-case words joined by hyphens, and ends in .md";
                self.report(AuthorError::new(LintRule::Naming, path, message, "rename the file"));
                continue;
            };
            let Some(text) = self.read_text(&path) else { continue };
            match self.checked_lecture(&text, tracks) {
                Ok(lecture) => {
                    let title = lecture.title().unwrap_or_else(|| slug.to_owned());
                    lectures.push(CourseLecture { slug: slug.to_owned(), title, text: public_text(&text) });
                }
                Err(DemoError { line, message }) => {
                    self.report(AuthorError {
                        line,
                        ..AuthorError::new(LintRule::Fields, &path, message, FIX)
                    });
                }
            }
        }
        lectures
    }

    fn checked_lecture(&self, text: &str, tracks: &[Track]) -> Result<Lecture, DemoError> {
        let lecture = self.source.read_lecture(text)?;
        let base = self.source.base.clone().map(|files| CourseSource { files, base: None });
        let mut found = FoundItems::default();
        for item in lecture.items() {
            match item {
                _ if found.has(item) => {}
                LectureItem::Demo { slug, .. } => {
                    let demo = self.source.find_demo(slug).or_else(|| base.as_ref()?.find_demo(slug));
                    found.demos.extend(demo.map(|demo| (slug.clone(), Rc::new(demo))));
                }
                LectureItem::Run(address) => {
                    let task = self.find_task(&address.task, tracks);
                    found.tasks.extend(task.map(|task| (address.task.clone(), Rc::new(task))));
                }
            }
        }
        lecture.check(&found)?;
        // The page learns of a wrong scenario only when it loads the run.
        lecture.check_each(|item| match item {
            LectureItem::Run(address) => {
                address.check(&found.tasks[&address.task], |task| Ok(task.written_run_names()))
            }
            LectureItem::Demo { .. } => Ok(()),
        })?;
        Ok(lecture)
    }
}

impl CourseSource {
    pub(super) fn read_lecture(&self, text: &str) -> Result<Lecture, DemoError> {
        Lecture::from_file(text, &|slug| {
            self.base.iter().chain([&self.files]).any(|files| has_demo(files, slug))
        })
    }
}

/// Returns the warnings of a lecture, whose file has this path.
#[must_use]
pub fn lecture_warnings(path: &str, lecture: &Lecture) -> Vec<AuthorError> {
    let warnings = lecture.warnings.iter();
    warnings
        .map(|warning| {
            AuthorError::new(LintRule::ShownText, path, &warning.message, warning.fix).at_line(warning.line)
        })
        .collect()
}
