//! Reads the course from its folders and collects errors for the author.
//!
//! Reading continues after an error, so an author can work on one task while another is incomplete.
//!
//! An author's own course takes missing `lib` modules and given files from the built-in one ([`CourseSource::base`]).

mod bug_round;
mod demos;
mod figures;
mod file_tree;
mod files;
mod glossary;
mod incident;
mod lectures;
mod library;
mod path;
mod project;
mod project_programs;
mod starter;
mod syllabi;
mod task;
mod texts;

pub use bug_round::bug_round_ids;
pub use demos::{DemoScan, scan_demos};
pub use file_tree::{FileTree, FolderEntry};
pub use lectures::lecture_warnings;
pub use project::{PROJECT_FILE, SOLUTION_FOLDERS};
pub use project_programs::apply_edits;
pub use syllabi::has_demo;
pub use texts::demo_text_warnings;

use crate::LearningPath;
use crate::course::{Task, Track, TrackCard};
use crate::error::{AuthorError, LintRule};
use crate::format::TrackFile;
use crate::glossary::Glossary;
use crate::lecture::{CourseLecture, LECTURES_FOLDER};
use crate::project::PROJECTS;
use crate::run_names::first_scenario;
use crate::syllabus::Syllabus;
use crate::{BUG_ROUNDS, INCIDENTS, is_lesson_track, lint};
use library::ModuleFiles;
use std::collections::BTreeSet;
use std::path::Path;

const NON_TRACK_ENTRIES: [&str; 10] = [
    LECTURES_FOLDER,
    glossary::GLOSSARY_FOLDER,
    path::PATH_FILE,
    path::PATHS_FOLDER,
    syllabi::LECTURES_FILE,
    syllabi::SYLLABI_FILE,
    "Cargo.toml",
    "demos",
    "lib",
    "src",
];

/// The folder of a track or a task with the code that learners read and do not write.
const GIVEN_FOLDER: &str = "given";

/// The readable parts of a course and all its errors, sorted by location.
#[derive(Debug, Clone, PartialEq, Eq, Default)]
pub struct CourseScan {
    /// Tracks and tasks that couldn't be read are omitted.
    pub tracks: Vec<Track>,
    pub paths: Vec<LearningPath>,
    pub glossary: Glossary,
    pub syllabi: Vec<Syllabus>,
    pub lectures: Vec<CourseLecture>,
    pub errors: Vec<AuthorError>,
}

/// The place from which a course is read.
#[derive(Debug, Clone)]
pub struct CourseSource {
    pub files: FileTree,
    /// Another course, which supplies the `lib` modules, given files and tracks of `builds_on` that `files`
    /// lacks. It isn't linted.
    pub base: Option<FileTree>,
}

impl CourseSource {
    pub(crate) fn folder(root: &Path) -> Self {
        Self { files: FileTree::Folder(root.to_owned()), base: None }
    }

    /// Returns the name of the course's folder. Paths in errors begin with it.
    #[must_use]
    pub fn name(&self) -> String {
        match &self.files {
            FileTree::Folder(root) => {
                let root = root.canonicalize().unwrap_or_else(|_| root.clone());
                root.file_name().map_or_else(|| ".".to_owned(), |name| name.to_string_lossy().into_owned())
            }
            FileTree::Embedded(_) => "tracks".to_owned(),
        }
    }

    /// Reads and lints the course.
    #[must_use]
    pub fn scan(&self) -> CourseScan {
        let mut reader = CourseReader::new(self);
        reader.find_modules();
        let mut tracks = reader.read_tracks();
        crate::earlier::link_tasks(&mut tracks);
        let paths = reader.read_paths(&tracks);
        let glossary = reader.read_glossary();
        let syllabi = reader.read_syllabi(&tracks);
        let lectures = reader.read_lectures(&tracks);
        CourseScan { paths, glossary, syllabi, lectures, ..reader.into_scan(tracks) }
    }

    /// Reads and lints one track by its folder name. The scan is empty if there is no such track.
    #[must_use]
    pub fn scan_track(&self, slug: &str) -> CourseScan {
        let is_track = |entry: &FolderEntry| entry.is_folder && entry.name == slug;
        if NON_TRACK_ENTRIES.contains(&slug) || !self.files.list("").unwrap_or_default().iter().any(is_track)
        {
            return CourseScan::default();
        }
        let mut reader = CourseReader::new(self);
        let track = reader.read_only_track(slug);
        reader.into_scan(track.into_iter().collect())
    }
}

/// Reads and lints the course in a folder.
#[must_use]
pub fn scan_course(root: &Path) -> CourseScan {
    CourseSource::folder(root).scan()
}

/// Reads one valid track by its folder name, or returns all its errors.
pub fn read_track(root: &Path, slug: &str) -> Result<Track, Vec<AuthorError>> {
    let mut reader = CourseReader::new(&CourseSource::folder(root));
    let track = reader.read_only_track(slug);
    match track {
        Some(track) if reader.errors.is_empty() => Ok(track),
        _ => Err(reader.errors),
    }
}

struct CourseReader {
    source: CourseSource,
    course_name: String,
    errors: Vec<AuthorError>,
    module_files: ModuleFiles,
    base_module_files: ModuleFiles,
    modules_used: BTreeSet<String>,
}

impl CourseReader {
    fn new(source: &CourseSource) -> Self {
        Self {
            source: source.clone(),
            course_name: source.name(),
            errors: Vec::new(),
            module_files: ModuleFiles::new(),
            base_module_files: ModuleFiles::new(),
            modules_used: BTreeSet::new(),
        }
    }

    fn into_scan(self, tracks: Vec<Track>) -> CourseScan {
        let mut errors = self.located_errors();
        errors.sort();
        // Several tasks can run into the same error in a shared file.
        errors.dedup();
        CourseScan { tracks, errors, ..CourseScan::default() }
    }

    fn report(&mut self, error: AuthorError) {
        self.errors.push(error);
    }

    fn read_tracks(&mut self) -> Vec<Track> {
        let course = self.course_name.clone();
        let mut tracks = Vec::new();
        for FolderEntry { name, is_folder } in self.read_folder(&course) {
            if NON_TRACK_ENTRIES.contains(&name.as_str()) {
                continue;
            }
            if is_folder {
                tracks.extend(self.read_track(&name));
            } else {
                self.report_unexpected_file(
                    &format!("{course}/{name}"),
                    "a course's folder may contain only tracks, demos, glossary, lectures, lib, paths, path.toml, syllabi.toml, lectures.toml, a README and a LICENSE",
                );
            }
        }
        self.check_unused_modules();
        tracks
    }

    // ---- a track -------------------------------------------------------------------------------

    /// Reads one track, and reports nothing about files that it doesn't use.
    fn read_only_track(&mut self, slug: &str) -> Option<Track> {
        self.find_modules();
        let folder = format!("{}/{slug}/", self.course_name);
        self.errors.retain(|error| error.path.starts_with(&folder));
        self.read_track(slug)
    }

    fn read_track(&mut self, slug: &str) -> Option<Track> {
        let path = format!("{}/{slug}", self.course_name);
        let file = self.read_toml::<TrackFile>(&format!("{path}/track.toml"))?;
        if !lint::is_track_slug(slug) && is_lesson_track(slug) {
            let fix = "name it like 01-messages: two digits, then lower-case words joined by hyphens";
            self.report(AuthorError::new(LintRule::Naming, &path, "invalid track name", fix));
        }
        self.check_task_list(&path, if slug == BUG_ROUNDS { &[] } else { &file.tasks });
        self.check_builds_on(slug, &file.builds_on);
        let mut tasks = self.read_tasks(slug, &file);
        for task in &mut tasks {
            task.first_scenario = first_scenario(&task.scenarios).map(str::to_owned);
        }
        self.share_looks(&format!("{path}/track.toml"), &file, &mut tasks);
        self.errors.extend(lint::check_track(&format!("{path}/track.toml"), &file));
        let card = TrackCard {
            slug: slug.to_owned(),
            title: file.title,
            summary: file.blurb,
            category: file.category,
            tasks: tasks.iter().map(|task| task.card.clone()).collect(),
        };
        let TrackFile { builds_on, questions, common_mistakes, comparisons, reading, .. } = file;
        Some(Track {
            card,
            builds_on,
            demos: Vec::new(),
            questions,
            common_mistakes,
            comparisons,
            reading,
            tasks,
        })
    }

    fn read_tasks(&mut self, track: &str, file: &TrackFile) -> Vec<Task> {
        let mut tasks = Vec::new();
        for name in &file.tasks {
            match track {
                PROJECTS => tasks.extend(self.read_project(name)),
                INCIDENTS => tasks.extend(self.read_incident(name).into_iter().flatten()),
                BUG_ROUNDS => tasks.extend(self.read_bug_round(name)),
                _ => tasks.extend(self.read_task(track, name)),
            }
        }
        tasks.iter_mut().for_each(|task| task.card.is_elective = file.electives.contains(&task.card.slug));
        tasks
    }

    fn share_looks(&mut self, path: &str, file: &TrackFile, tasks: &mut [Task]) {
        for shared in &file.shared {
            let names = shared.tasks.as_ref().unwrap_or(&file.tasks);
            for name in names.iter().filter(|name| !file.tasks.contains(name)) {
                let problem = format!("`shared` names {name}, which is no task of this track");
                self.report(AuthorError::new(LintRule::Naming, path, problem, "use the names in `tasks`"));
            }
            for task in tasks.iter_mut().filter(|task| names.contains(&task.card.slug)) {
                task.looks = std::mem::take(&mut task.looks).or(&shared.looks);
            }
        }
    }

    /// Compares the folders of a track with the tasks that it lists.
    fn check_task_list(&mut self, path: &str, listed: &[String]) {
        let entries = self.read_folder(path);
        for FolderEntry { name, is_folder } in &entries {
            let entry_path = format!("{path}/{name}");
            if !is_folder && name != "track.toml" {
                self.report_unexpected_file(
                    &entry_path,
                    "a track's folder may contain only track.toml, given/, lib/, tasks and a README",
                );
            } else if *is_folder
                && name != GIVEN_FOLDER
                && !self.is_library(&entry_path)
                && !listed.contains(name)
            {
                let fix = "add it to `tasks` of track.toml, or delete it";
                self.report(AuthorError::new(
                    LintRule::TaskList,
                    entry_path,
                    "track.toml does not list this task",
                    fix,
                ));
            }
        }
        let file = format!("{path}/track.toml");
        for (index, task) in listed.iter().enumerate() {
            if listed[..index].contains(task) {
                let message = format!("the task {task} is listed twice");
                self.report(AuthorError::new(LintRule::TaskList, &file, message, "list it once"));
            } else if !entries.iter().any(|entry| entry.is_folder && entry.name == *task) {
                let message = format!("the task {task} has no folder");
                let fix = format!(
                    "create it with `netsplit new {}/{task}`, or remove it from the list",
                    file_name(path)
                );
                self.report(AuthorError::new(LintRule::TaskList, &file, message, fix));
            }
        }
    }
}

fn file_name(path: &str) -> &str {
    path.rsplit('/').next().unwrap_or(path)
}

#[cfg(test)]
mod tests;
