//! Reads the demos of a course. They lie in `demos/`, or in its folders for topics.

use super::demo_file::DemoFile;
use super::{CourseReader, CourseSource, FolderEntry, file_name};
use crate::demo::{DEMOS_FOLDER, Demo, DemoCard};
use crate::error::{AuthorError, LintRule};
use crate::{format, is_slug};
use std::collections::BTreeMap;
use std::path::Path;

const FIX: &str = "tracks/demos/README.md describes the format";

/// Returns [`CourseSource::scan_demos`] for the course in a folder.
#[must_use]
pub fn scan_demos(root: &Path) -> (Vec<Demo>, Vec<AuthorError>) {
    CourseSource::folder(root).scan_demos()
}

impl CourseSource {
    /// Returns the valid demos in their order, and the errors of the others. A course doesn't need to have demos.
    #[must_use]
    pub fn scan_demos(&self) -> (Vec<Demo>, Vec<AuthorError>) {
        let mut reader = CourseReader::new(self);
        let folders = if self.files.is_folder(DEMOS_FOLDER) { reader.find_demos() } else { BTreeMap::new() };
        let read = |(name, folder): (&String, &String)| reader.read_demo(folder, name.strip_suffix(".toml")?);
        let mut demos: Vec<_> = folders.iter().filter_map(read).collect();
        demos.sort_by_key(|(order, _)| *order);
        (demos.into_iter().map(|(_, demo)| demo).collect(), reader.errors)
    }
}

impl CourseReader {
    /// Returns the folder of each TOML file by the file's name, so that a topic affects neither slug nor order.
    fn find_demos(&mut self) -> BTreeMap<String, String> {
        let top = format!("{}/{DEMOS_FOLDER}", self.course_name);
        let topics = self.read_folder(&top).into_iter().filter(|entry| entry.is_folder);
        let topics = topics.map(|topic| format!("{top}/{}", topic.name));
        let mut found: BTreeMap<String, String> = BTreeMap::new();
        for folder in std::iter::once(top.clone()).chain(topics) {
            for FolderEntry { name, .. } in self.read_folder(&folder) {
                if let Some(first) = found.get(&name) {
                    let (path, message) =
                        (format!("{folder}/{name}"), format!("{first} has a demo of this name"));
                    self.report(AuthorError::new(LintRule::Naming, path, message, "rename one of them"));
                } else if name.strip_suffix(".toml").is_some() {
                    found.insert(name, folder.clone());
                }
            }
        }
        found
    }

    fn read_demo(&mut self, folder: &str, slug: &str) -> Option<(i32, Demo)> {
        let path = format!("{folder}/{slug}.toml");
        let parsed = format::parse::<DemoFile>(&path, &self.read_text(&path)?);
        let file = parsed.map_err(|error| self.report(AuthorError { fix: FIX.to_owned(), ..error })).ok()?;
        let starter = self.read_starter(folder, slug, &file);
        let report = |problem| self.report(AuthorError::new(LintRule::Fields, &path, problem, FIX));
        let (order, starter) = (file.order, starter.map_err(report).ok()?);
        let card = DemoCard {
            slug: slug.to_owned(),
            topic: Some(file_name(folder))
                .filter(|name| *name != DEMOS_FOLDER)
                .unwrap_or_default()
                .to_owned(),
            thumbnail: self.read_picture_data(&format!("{folder}/{slug}.json")),
            ..DemoCard::default()
        };
        let is_task = |task: &str| self.is_file(&format!("{}/{task}/task.toml", self.course_name));
        let problem = match file.into_demo(card, starter) {
            Err(problem) => problem,
            Ok(Demo { task: Some(task), .. }) if !is_task(&task) => format!("there is no task {task}"),
            Ok(demo) if is_slug(slug) => return Some((order, demo)),
            Ok(_) => "the name of a demo must be lower-case words joined by hyphens".to_owned(),
        };
        self.report(AuthorError::new(LintRule::Fields, path, problem.trim_end_matches('.'), FIX));
        None
    }
}
