//! Reads the course from its folders and collects errors for the author.
//!
//! Reading continues after an error, so an author can work on one task while another is incomplete.

use crate::course::{Mistake, Task, TaskCard, Track, TrackCard};
use crate::error::{AuthorError, LintRule};
use crate::format::{self, TaskFile, TrackFile};
use crate::lint;
use crate::signature::{FailureSignature, MUTANTS_FILE, SIGNATURES_FILE};
use crate::source::{self, LibraryImport};
use indexmap::IndexMap;
use std::collections::BTreeSet;
use std::path::{Path, PathBuf};
use trace::protocol::GivenFile;

const FILE_BYTES_MAX: usize = 64 * 1024;

const NON_TRACK_ENTRIES: [&str; 4] = ["Cargo.toml", "README.md", "lib", "src"];

/// The files that every task has.
const TASK_FILES: [&str; 4] = ["task.toml", "lesson.md", "starter.py", "scenarios.py"];

/// This file holds the parts of the solution that aren't in the given code.
const SOLUTION_FILE: &str = "solution.py";

/// The folder of a track or a task with the code that learners read and do not write.
const GIVEN_FOLDER: &str = "given";

/// The readable parts of a course and all its errors, sorted by location.
#[derive(Debug, Clone, PartialEq, Eq, Default)]
pub struct CourseScan {
    /// Tracks and tasks that couldn't be read are omitted.
    pub tracks: Vec<Track>,
    pub errors: Vec<AuthorError>,
}

/// Reads and lints a course.
#[must_use]
pub fn scan_course(root: &Path) -> CourseScan {
    let mut reader = CourseReader::new(root);
    let tracks = reader.read_tracks();
    let mut errors = reader.errors;
    errors.sort();
    CourseScan { tracks, errors }
}

/// Reads a valid course, or returns all its errors.
pub fn read_course(root: &Path) -> Result<Vec<Track>, Vec<AuthorError>> {
    let scan = scan_course(root);
    if scan.errors.is_empty() { Ok(scan.tracks) } else { Err(scan.errors) }
}

/// Reads one valid track by its folder name, or returns all its errors.
pub fn read_track(root: &Path, slug: &str) -> Result<Track, Vec<AuthorError>> {
    let mut reader = CourseReader::new(root);
    let track = reader.read_track(slug);
    match track {
        Some(track) if reader.errors.is_empty() => Ok(track),
        _ => Err(reader.errors),
    }
}

struct CourseReader {
    /// The parent of the course's folder. Paths in errors are relative to it.
    base: PathBuf,
    course_name: String,
    errors: Vec<AuthorError>,
    modules_used: BTreeSet<String>,
}

struct FolderEntry {
    name: String,
    is_folder: bool,
}

impl CourseReader {
    fn new(root: &Path) -> Self {
        let root = root.canonicalize().unwrap_or_else(|_| root.to_owned());
        let course_name =
            root.file_name().map_or_else(|| ".".to_owned(), |name| name.to_string_lossy().into_owned());
        let base = root.parent().map_or_else(|| root.clone(), Path::to_owned);
        Self { base, course_name, errors: Vec::new(), modules_used: BTreeSet::new() }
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
                    "a course's folder may contain only tracks, lib and README.md",
                );
            }
        }
        self.check_unused_modules();
        tracks
    }

    // ---- a track -------------------------------------------------------------------------------

    fn read_track(&mut self, slug: &str) -> Option<Track> {
        let path = format!("{}/{slug}", self.course_name);
        let file = self.read_toml::<TrackFile>(&format!("{path}/track.toml"))?;
        if !lint::is_track_slug(slug) {
            let fix = "name it like 01-messages: two digits, then lower-case words joined by hyphens";
            self.report(AuthorError::new(LintRule::Naming, &path, "invalid track name", fix));
        }
        self.check_task_list(&path, &file.tasks);
        let tasks: Vec<Task> = file.tasks.iter().filter_map(|task| self.read_task(slug, task)).collect();
        self.errors.extend(lint::check_track(&format!("{path}/track.toml"), &file));
        let card = TrackCard {
            slug: slug.to_owned(),
            title: file.title,
            summary: file.blurb,
            category: file.category,
            tasks: tasks.iter().map(|task| task.card.clone()).collect(),
        };
        let TrackFile { questions, common_mistakes, comparisons, reading, .. } = file;
        Some(Track { card, questions, common_mistakes, comparisons, reading, tasks })
    }

    /// Compares the folders of a track with the tasks that it lists.
    fn check_task_list(&mut self, path: &str, listed: &[String]) {
        let entries = self.read_folder(path);
        for FolderEntry { name, is_folder } in &entries {
            let entry_path = format!("{path}/{name}");
            if !is_folder && name != "track.toml" {
                self.report_unexpected_file(
                    &entry_path,
                    "a track's folder may contain only track.toml, given/ and tasks",
                );
            } else if *is_folder && name != GIVEN_FOLDER && !listed.contains(name) {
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
                    "create it with `./dev new {}/{task}`, or remove it from the list",
                    file_name(path)
                );
                self.report(AuthorError::new(LintRule::TaskList, &file, message, fix));
            }
        }
    }

    // ---- a task --------------------------------------------------------------------------------

    fn read_task(&mut self, track: &str, slug: &str) -> Option<Task> {
        let path = format!("{}/{track}/{slug}", self.course_name);
        if !self.base.join(&path).is_dir() {
            return None;
        }
        self.check_task_files(&path);
        let file = self.read_toml::<TaskFile>(&format!("{path}/task.toml"));
        // All files are read before the first early return, so that all missing files are reported together.
        let texts =
            TASK_FILES.map(|name| (name != "task.toml").then(|| self.read_text(&format!("{path}/{name}"))));
        let [_, lesson, starter, scenarios] = texts.map(Option::flatten);
        let library =
            self.read_library(&format!("{path}/scenarios.py"), scenarios.as_deref().unwrap_or_default());
        let mistakes = self.read_mistakes(&path);
        let file = file?;
        let (given, solution) = self.read_given_and_solution(track, &path, &file);
        let task = Task {
            id: format!("{track}/{slug}"),
            card: TaskCard {
                slug: slug.to_owned(),
                title: file.title,
                level: file.level,
                minutes: file.minutes,
            },
            concepts: file.concepts,
            hints: file.hints,
            citations: file.cites,
            checks: file.checks.into_iter().collect(),
            functions: file.functions,
            given,
            submission: file.submission,
            modules: file.modules,
            lesson: lesson?,
            starter: starter?,
            solution,
            scenarios: scenarios?,
            library,
            mistakes,
        };
        self.errors.extend(lint::task(&path, &task));
        Some(task)
    }

    fn check_task_files(&mut self, path: &str) {
        for FolderEntry { name, is_folder } in self.read_folder(path) {
            let is_expected = if is_folder {
                name == "mistakes" || name == GIVEN_FOLDER
            } else {
                TASK_FILES.contains(&name.as_str()) || name == SOLUTION_FILE || name == MUTANTS_FILE
            };
            if !is_expected {
                let message = format!(
                    "a task's folder may contain only {}, {SOLUTION_FILE}, {GIVEN_FOLDER}/ and mistakes/",
                    TASK_FILES.join(", ")
                );
                self.report_unexpected_file(&format!("{path}/{name}"), &message);
            }
        }
    }

    /// Moves the functions that the learner writes out of the given code. Together with `solution.py`, they
    /// form the solution.
    fn read_given_and_solution(
        &mut self,
        track: &str,
        path: &str,
        file: &TaskFile,
    ) -> (Vec<GivenFile>, String) {
        let shared =
            file.given.iter().map(|name| format!("{}/{track}/{GIVEN_FOLDER}/{name}", self.course_name));
        let mut paths: Vec<String> = shared.collect();
        let task_given_folder = format!("{path}/{GIVEN_FOLDER}");
        if self.base.join(&task_given_folder).is_dir() {
            let entries = self.read_folder(&task_given_folder);
            paths.extend(
                entries.into_iter().map(|FolderEntry { name, .. }| format!("{task_given_folder}/{name}")),
            );
        }
        let mut given: Vec<GivenFile> = Vec::new();
        for path in paths {
            let text = self.read_text(&path);
            given.extend(text.map(|text| GivenFile { name: file_name(&path).to_owned(), text }));
        }
        let mut solution = Vec::new();
        for function in &file.functions {
            solution.extend(given.iter().find_map(|file| source::function_text(&file.text, function)));
        }
        let functions: Vec<&str> = file.functions.iter().map(String::as_str).collect();
        given.iter_mut().for_each(|file| file.text = source::without_functions(&file.text, &functions));
        let solution_path = format!("{path}/{SOLUTION_FILE}");
        if solution.len() < functions.len() || self.base.join(&solution_path).is_file() {
            // `solution.py` comes first because it holds imports and state.
            solution.splice(0..0, self.read_text(&solution_path));
        }
        (given, solution.join("\n\n"))
    }

    fn read_mistakes(&mut self, path: &str) -> Vec<Mistake> {
        let folder = format!("{path}/mistakes");
        if !self.base.join(&folder).is_dir() {
            let fix = "create it, with at least 3 typical wrong solutions";
            self.report(AuthorError::new(LintRule::MissingFile, folder, "this folder is missing", fix));
            return Vec::new();
        }
        let mut mistakes = Vec::new();
        let mut signatures = self.read_signatures(&folder);
        for FolderEntry { name, is_folder } in self.read_folder(&folder) {
            let file = format!("{folder}/{name}");
            if name == SIGNATURES_FILE {
                continue;
            }
            match name.strip_suffix(".py").filter(|_| !is_folder) {
                Some(slug) => {
                    let signatures = signatures.shift_remove(slug).unwrap_or_default();
                    mistakes.extend(self.read_mistake(&file, slug, signatures));
                }
                None => self.report_unexpected_file(&file, "mistakes/ may contain only Python programs"),
            }
        }
        if let Some(slug) = signatures.keys().next() {
            let message = format!("this file lists the mistake {slug}, which doesn't exist");
            let fix = "regenerate it with `./dev verify <task> --bless`";
            self.report(AuthorError::new(
                LintRule::UnexpectedFile,
                format!("{folder}/{SIGNATURES_FILE}"),
                message,
                fix,
            ));
        }
        mistakes
    }

    /// Returns the recorded signatures by mistake. The map is empty before the first `verify --bless`.
    fn read_signatures(&mut self, folder: &str) -> IndexMap<String, Vec<FailureSignature>> {
        let path = format!("{folder}/{SIGNATURES_FILE}");
        if !self.base.join(&path).is_file() {
            return IndexMap::new();
        }
        self.read_toml(&path).unwrap_or_default()
    }

    fn read_mistake(&mut self, file: &str, slug: &str, signatures: Vec<FailureSignature>) -> Option<Mistake> {
        let program = self.read_text(file)?;
        let mut field = |line: usize, name: &str, example: &str| {
            let value = source::header_field(&program, line, name).map(str::to_owned);
            if value.is_none() {
                let message = format!("line {line} must be `# {name}: ...`");
                let fix = format!("write `# {name}: {example}` there");
                let line_number = u32::try_from(line).unwrap_or(u32::MAX);
                self.report(
                    AuthorError::new(LintRule::MistakeHeader, file, message, fix).at_line(line_number),
                );
            }
            value
        };
        let failing_check = field(1, "fails", "<the check that it fails>");
        let explanation = field(2, "why", "<an explanation for the learner>");
        Some(Mistake {
            slug: slug.to_owned(),
            failing_check: failing_check?,
            explanation: explanation?,
            program,
            signatures,
        })
    }

    // ---- the library ---------------------------------------------------------------------------

    /// Returns the modules that a source imports from `lib`, directly or indirectly. Each module follows its
    /// dependencies.
    fn read_library(&mut self, path: &str, text: &str) -> Vec<(String, String)> {
        let mut loaded = Vec::new();
        self.read_imports(path, text, &mut loaded, &mut Vec::new());
        loaded
    }

    fn read_imports(
        &mut self,
        path: &str,
        text: &str,
        loaded: &mut Vec<(String, String)>,
        import_stack: &mut Vec<String>,
    ) {
        for LibraryImport { line, module } in source::imports(text) {
            let Some(name) = module else {
                let fix = "write `from lib.<name> import <names>`";
                let message = "this form of import from lib isn't supported";
                self.report(AuthorError::new(LintRule::Imports, path, message, fix).at_line(line));
                continue;
            };
            if import_stack.contains(&name) || loaded.iter().any(|(loaded_name, _)| *loaded_name == name) {
                continue;
            }
            let file = format!("{}/lib/{name}.py", self.course_name);
            if !self.base.join(&file).is_file() {
                let message = format!("there is no {file}");
                self.report(
                    AuthorError::new(LintRule::Imports, path, message, "create it, or correct the name")
                        .at_line(line),
                );
                continue;
            }
            self.modules_used.insert(name.clone());
            let Some(module_text) = self.read_text(&file) else { continue };
            import_stack.push(name.clone());
            self.read_imports(&file, &module_text, loaded, import_stack);
            import_stack.pop();
            loaded.push((name, module_text));
        }
    }

    fn check_unused_modules(&mut self) {
        let folder = format!("{}/lib", self.course_name);
        if !self.base.join(&folder).is_dir() {
            return;
        }
        for FolderEntry { name, is_folder } in self.read_folder(&folder) {
            let file = format!("{folder}/{name}");
            match name.strip_suffix(".py").filter(|_| !is_folder) {
                None => self.report_unexpected_file(&file, "lib/ may contain only Python modules"),
                Some(module) if !self.modules_used.contains(module) => {
                    self.report_unexpected_file(&file, "no scenario imports this module");
                }
                Some(_) => {}
            }
        }
    }

    // ---- files ---------------------------------------------------------------------------------

    fn report_unexpected_file(&mut self, path: &str, message: &str) {
        let message = format!("unexpected file: {message}");
        self.report(AuthorError::new(LintRule::UnexpectedFile, path, message, "delete or rename it"));
    }

    fn read_toml<T: serde::de::DeserializeOwned>(&mut self, path: &str) -> Option<T> {
        let text = self.read_text(path)?;
        format::parse(path, &text).map_err(|error| self.report(error)).ok()
    }

    /// Reports an error and returns `None` if the file is missing, empty, too large or not UTF-8.
    fn read_text(&mut self, path: &str) -> Option<String> {
        let error = match std::fs::read(self.base.join(path)) {
            Err(error) if error.kind() == std::io::ErrorKind::NotFound => {
                let fix = format!("write it; {} is described in tracks/README.md", file_name(path));
                AuthorError::new(LintRule::MissingFile, path, "this file is missing", fix)
            }
            Err(error) => AuthorError::new(
                LintRule::UnreadableFile,
                path,
                format!("cannot be read ({error})"),
                "check its permissions",
            ),
            Ok(bytes) if bytes.len() > FILE_BYTES_MAX => {
                let message =
                    format!("this file has {} bytes, but the limit is {FILE_BYTES_MAX}", bytes.len());
                AuthorError::new(LintRule::FileSize, path, message, "shorten it")
            }
            Ok(bytes) => match String::from_utf8(bytes) {
                Ok(text) if !text.trim().is_empty() => return Some(text.replace("\r\n", "\n")),
                Ok(_) => AuthorError::new(LintRule::FileSize, path, "this file is empty", "write it"),
                Err(_) => AuthorError::new(
                    LintRule::UnreadableFile,
                    path,
                    "this is not UTF-8 text",
                    "save it as UTF-8",
                ),
            },
        };
        self.report(error);
        None
    }

    fn read_folder(&mut self, path: &str) -> Vec<FolderEntry> {
        let mut entries: Vec<FolderEntry> = match std::fs::read_dir(self.base.join(path)) {
            Ok(listing) => listing
                .flatten()
                .map(|entry| FolderEntry {
                    name: entry.file_name().to_string_lossy().into_owned(),
                    is_folder: entry.path().is_dir(),
                })
                .collect(),
            Err(error) => {
                let message = format!("this folder cannot be read ({error})");
                self.report(AuthorError::new(LintRule::UnreadableFile, path, message, "check its path"));
                Vec::new()
            }
        };
        entries.sort_by(|a, b| a.name.cmp(&b.name));
        entries
    }
}

fn file_name(path: &str) -> &str {
    path.rsplit('/').next().unwrap_or(path)
}

#[cfg(test)]
#[path = "folder_tests.rs"]
mod tests;
