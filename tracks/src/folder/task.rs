//! Reads the folder of one task: its texts, given code, solution and mistakes.

use super::{CourseReader, FolderEntry, GIVEN_FOLDER, file_name};
use crate::course::{Mistake, Task};
use crate::error::{AuthorError, LintRule};
use crate::format::TaskFile;
use crate::signature::{FailureSignature, MUTANTS_FILE, SIGNATURES_FILE};
use crate::{ATTEMPTS_FOLDER, FIGURES_FILE, POSTER_FILE, PartAttempt, lint, source};
use indexmap::IndexMap;
use worker_api::GivenFile;

/// The files that every task has.
const TASK_FILES: [&str; 4] = ["task.toml", "lesson.md", "starter.py", "scenarios.py"];

/// This file holds the parts of the solution that aren't in the given code.
const SOLUTION_FILE: &str = "solution.py";

const TEXT_FILES: [&str; 3] = ["lesson.md", "starter.py", "scenarios.py"];

struct TaskCode {
    given: Vec<GivenFile>,
    solution: String,
}

impl CourseReader {
    pub(super) fn read_task(&mut self, track: &str, slug: &str) -> Option<Task> {
        let path = format!("{}/{track}/{slug}", self.course_name);
        let task = self.read_unchecked_task(&path, track, &[SOLUTION_FILE])?;
        self.errors.extend(lint::check_task(&path, &task));
        Some(task)
    }

    /// `other_files` are those that only this kind of task may have.
    pub(super) fn read_unchecked_task(
        &mut self,
        path: &str,
        track: &str,
        other_files: &[&str],
    ) -> Option<Task> {
        let slug = self.is_folder(path).then(|| file_name(path))?;
        self.check_task_files(path, other_files);
        let file = self.read_toml::<TaskFile>(&format!("{path}/task.toml"));
        // All files are read before the first early return, so that all missing files are reported together.
        let [lesson, starter, scenarios] = TEXT_FILES.map(|name| self.read_text(&format!("{path}/{name}")));
        let library = self.read_library(&format!("{path}/scenarios.py"), scenarios.as_deref().unwrap_or(""));
        let mistakes = self.read_mistakes(path);
        let file = file?;
        let TaskCode { given, solution } = self.read_given_and_solution(path, &file);
        let task = Task {
            id: format!("{track}/{slug}"),
            card: file.card(slug),
            concepts: file.concepts,
            hints: file.hints,
            citations: file.cites,
            checks: file.checks.into_iter().collect(),
            functions: file.functions,
            given,
            submission: file.submission,
            modules: file.modules,
            badges: file.badges,
            looks: file.looks,
            opens: file.opens,
            prefers_earlier_code: file.prefers_earlier_code,
            kept_cluster: file.cluster,
            idea: file.idea,
            roles: file.roles.into_iter().collect(),
            untested: file.untested,
            picture: file.picture,
            lesson: lesson?,
            starter: starter?,
            solution,
            scenarios: scenarios?,
            library,
            variation: Some(file.hunt.0),
            mistakes,
            attempts: self.read_attempts(path),
            ..Task::default()
        };
        Some(self.with_pictures(path, task, file.figures, file.pass))
    }

    fn check_task_files(&mut self, path: &str, other_files: &[&str]) {
        for FolderEntry { name, is_folder } in self.read_folder(path) {
            let is_expected = if is_folder {
                ["mistakes", GIVEN_FOLDER, ATTEMPTS_FOLDER].contains(&name.as_str())
            } else {
                TASK_FILES
                    .iter()
                    .chain(other_files)
                    .chain(&[MUTANTS_FILE, FIGURES_FILE, POSTER_FILE])
                    .any(|file| *file == name)
            };
            if is_picture(&name) {
                let message = "the page can't show a picture from a file";
                let fix =
                    "move it out of the course, and link to it on the web or draw a figure (docs/drawing.md)";
                self.report(AuthorError::new(
                    LintRule::UnexpectedFile,
                    format!("{path}/{name}"),
                    message,
                    fix,
                ));
            } else if !is_expected {
                let message = format!(
                    "a task's folder may contain only {}, {ATTEMPTS_FOLDER}/, {GIVEN_FOLDER}/ and mistakes/",
                    [&TASK_FILES, other_files].concat().join(", ")
                );
                self.report_unexpected_file(&format!("{path}/{name}"), &message);
            }
        }
    }

    /// Returns the paths of a task's given files, in the order of loading.
    fn given_paths(&mut self, path: &str, file: &TaskFile) -> Vec<String> {
        let shared = file.given.iter().map(|name| match name.split_once('/') {
            Some((other, name)) => self.own_or_base(&format!("{other}/{GIVEN_FOLDER}/{name}")),
            None => {
                format!("{}/{GIVEN_FOLDER}/{name}", path.rsplit_once('/').map_or(path, |(track, _)| track))
            }
        });
        let mut paths: Vec<String> = shared.collect();
        let task_given_folder = format!("{path}/{GIVEN_FOLDER}");
        if self.is_folder(&task_given_folder) {
            let entries = self.read_folder(&task_given_folder);
            paths.extend(
                entries.into_iter().map(|FolderEntry { name, .. }| format!("{task_given_folder}/{name}")),
            );
        }
        paths
    }

    /// Returns the paths of the files that together are a task's solved program, in the order of loading.
    pub(super) fn program_paths(&mut self, path: &str) -> Option<Vec<String>> {
        let file = self.read_toml::<TaskFile>(&format!("{path}/task.toml"))?;
        let mut paths = self.given_paths(path, &file);
        paths.extend(Some(format!("{path}/{SOLUTION_FILE}")).filter(|path| self.is_file(path)));
        Some(paths)
    }

    /// Moves the functions that the learner writes out of the given code. Together with `solution.py`, they
    /// form the solution.
    fn read_given_and_solution(&mut self, path: &str, file: &TaskFile) -> TaskCode {
        let mut given: Vec<GivenFile> = Vec::new();
        for path in self.given_paths(path, file) {
            let text = self.read_text(&path);
            given.extend(text.map(|text| GivenFile { name: file_name(&path).to_owned(), text }));
        }
        let mut solution = Vec::new();
        // A later definition replaces an earlier one.
        for function in &file.functions {
            solution.extend(given.iter().rev().find_map(|file| source::function_text(&file.text, function)));
        }
        let functions: Vec<&str> = file.functions.iter().map(String::as_str).collect();
        given.iter_mut().for_each(|file| file.text = source::without_functions(&file.text, &functions));
        let solution_path = format!("{path}/{SOLUTION_FILE}");
        if solution.len() < functions.len() || self.is_file(&solution_path) {
            // `solution.py` comes first because it holds imports and state.
            solution.splice(0..0, self.read_text(&solution_path));
        }
        TaskCode { given, solution: solution.join("\n\n") }
    }

    fn read_attempts(&mut self, path: &str) -> Vec<PartAttempt> {
        let folder = format!("{path}/{ATTEMPTS_FOLDER}");
        let entries = if self.is_folder(&folder) { self.read_folder(&folder) } else { Vec::new() };
        let mut attempts = Vec::new();
        for FolderEntry { name, .. } in entries {
            let file = format!("{folder}/{name}");
            match name.strip_suffix(".py").and_then(|number| number.parse().ok()) {
                Some(part) => {
                    attempts.extend(self.read_text(&file).map(|program| PartAttempt { part, program }))
                }
                None => {
                    self.report_unexpected_file(&file, "an attempt is named after its part, such as 1.py")
                }
            }
        }
        attempts
    }

    fn read_mistakes(&mut self, path: &str) -> Vec<Mistake> {
        let folder = format!("{path}/mistakes");
        if !self.is_folder(&folder) {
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
            let fix = "regenerate it with `netsplit verify <task> --bless`";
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
        if !self.is_file(&path) {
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
            stage: None,
            find: None,
        })
    }
}

fn is_picture(name: &str) -> bool {
    let name = name.to_ascii_lowercase();
    [".gif", ".jpeg", ".jpg", ".png", ".svg", ".webp"].iter().any(|extension| name.ends_with(extension))
}
