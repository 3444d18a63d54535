//! Reads the demos of a course. They lie in `demos/`, or in its folders for topics.

use super::{CourseReader, CourseSource, FolderEntry, file_name};
use crate::demo::file::DemoFile;
use crate::demo::{DEMOS_FOLDER, Demo, DemoCard, DemoError, DemoText};
use crate::error::{AuthorError, LintRule};
use crate::{RunAddress, is_slug};
use std::collections::BTreeMap;
use std::path::Path;

const FIX: &str = "tracks/demos/README.md describes the format";
/// These fields refer to the module or to the course, so a copy that stands alone has no use for them.
const COURSE_FIELDS: [&str; 8] =
    ["module", "options", "given", "starter", "constants", "order", "task", "thumbnail"];

#[derive(Default)]
pub struct DemoScan {
    /// The valid demos, in their order.
    pub demos: Vec<Demo>,
    pub errors: Vec<AuthorError>,
}

/// Returns [`CourseSource::scan_demos`] for the course in a folder.
#[must_use]
pub fn scan_demos(root: &Path) -> DemoScan {
    CourseSource::folder(root).scan_demos()
}

impl CourseSource {
    /// A course doesn't need to have demos.
    #[must_use]
    pub fn scan_demos(&self) -> DemoScan {
        let mut reader = CourseReader::new(self);
        let folders = if self.files.is_folder(DEMOS_FOLDER) { reader.find_demos() } else { BTreeMap::new() };
        let read = |(name, folder): (&String, &String)| reader.read_demo(folder, name.strip_suffix(".toml")?);
        let mut demos: Vec<_> = folders.iter().filter_map(read).collect();
        demos.sort_by_key(|read| read.order);
        DemoScan { demos: demos.into_iter().map(|read| read.demo).collect(), errors: reader.located_errors() }
    }

    /// Returns `None` if the course itself has no valid demo of this name. [`Self::scan_demos`] names the errors.
    pub(super) fn find_demo(&self, slug: &str) -> Option<Demo> {
        let mut reader = CourseReader::new(self);
        let folder = reader.find_demos().remove(&format!("{slug}.toml"))?;
        Some(reader.read_demo(&folder, slug)?.demo)
    }
}

struct OrderedDemo {
    /// The field `order` of the demo's file.
    order: i32,
    demo: Demo,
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
                    let path = format!("{folder}/{name}");
                    let message = format!("{first} has a demo of this name");
                    self.report(AuthorError::new(LintRule::Naming, path, message, "rename one of them"));
                } else if name.strip_suffix(".toml").is_some() {
                    found.insert(name, folder.clone());
                }
            }
        }
        found
    }

    fn read_demo(&mut self, folder: &str, slug: &str) -> Option<OrderedDemo> {
        let path = format!("{folder}/{slug}.toml");
        let text = self.read_text(&path)?;
        let error = |DemoError { line, message }| AuthorError {
            line,
            ..AuthorError::new(LintRule::Fields, &path, message, FIX)
        };
        self.parse_demo(folder, slug, &text).map_err(|problem| self.report(error(problem))).ok()
    }

    fn parse_demo(&mut self, folder: &str, slug: &str, text: &str) -> Result<OrderedDemo, DemoError> {
        let error = |message| DemoError { line: None, message };
        let file = DemoFile::parse(text)?;
        let order = file.order;
        let starter = if file.run.is_some() || file.challenge.is_some() {
            String::new()
        } else {
            self.read_starter(folder, slug, &file).map_err(error)?
        };
        let topic = if file_name(folder) == DEMOS_FOLDER { "" } else { file_name(folder) };
        let card = DemoCard {
            slug: slug.to_owned(),
            topic: topic.to_owned(),
            thumbnail: self.read_picture_data(&format!("{folder}/{slug}.json")),
            ..DemoCard::default()
        };
        let is_task = |task: &str| self.is_file(&self.own_or_base(&format!("{task}/task.toml")));
        let mut demo = file.into_demo(text, card, starter)?;
        if let Some(RunAddress { task, .. }) = demo.run() {
            let is_known = self.is_file(&self.own_or_base(&format!("{task}/scenarios.py")));
            is_known.then_some(()).ok_or_else(|| error(format!("there is no task {task} for `run`")))?;
            demo.task = demo.task.clone().or_else(|| is_task(task).then(|| task.clone()));
        }
        match demo {
            Demo { task: Some(task), .. } if !is_task(&task) => {
                Err(error(format!("there is no task {task} for `task`")))
            }
            demo if is_slug(slug) => {
                Ok(OrderedDemo { order, demo: Demo { settings: settings_of_copy(text), ..demo } })
            }
            _ => Err(error("the name of a demo must be lower-case words joined by hyphens".to_owned())),
        }
    }
}

/// Keeps the comments and the layout of the file.
fn settings_of_copy(text: &str) -> String {
    let settings = DemoText::split(text).settings;
    let table = toml::de::DeTable::parse(&settings).map(toml::Spanned::into_inner).unwrap_or_default();
    let unused = table.iter().filter(|(key, _)| COURSE_FIELDS.contains(&&**key.get_ref()));
    let unused: Vec<_> = unused.map(|(key, value)| key.span().start..value.span().end).collect();
    let mut end = 0;
    let is_kept = |line: &&str| {
        end += line.len();
        !unused.iter().any(|span| span.contains(&(end - line.len())))
    };
    settings.split_inclusive('\n').filter(is_kept).collect()
}
