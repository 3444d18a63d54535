//! Chooses the program for a task among the files of one attempt, and finds the files that it imports.

use crate::content::{AttemptFile, UploadedContent, check_program_size, graded_bytes, has_extension};
use crate::names::{
    find_task, folder_of, is_main, is_set_aside, is_test, numbers_in, stem, version, without_task,
};
use std::cmp::Reverse;
use std::collections::{BTreeMap, BTreeSet};
use worker_api::IMPORT_LEVELS_MAX;

/// How well the name of a file fits a task, best first.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum NameFit {
    Exact,
    Main,
    ContainsTask,
    Any,
}

/// A file that could be the program.
pub struct ProgramCandidate<'a> {
    pub file: &'a AttemptFile,
    /// The imported files, each with its path from the folder of `file`.
    pub imports: Vec<(String, &'a AttemptFile)>,
    fit: NameFit,
}

impl ProgramCandidate<'_> {
    /// Returns the text to run, or the reason why there is none.
    pub fn program(&self, task: &str) -> Result<String, String> {
        let imported = self.imports.iter().filter_map(|(path, file)| match &file.content {
            UploadedContent::Python { text, .. } => Some((path.as_str(), text.as_str())),
            _ => None,
        });
        let program = match &self.file.content {
            UploadedContent::Saved(work) => work.program(task).expect("a candidate has the task"),
            UploadedContent::Python { text, .. } if self.imports.is_empty() => text.clone(),
            UploadedContent::Python { text, .. } => worker_api::join_files(text, imported),
            UploadedContent::Other(reason) => return Err((*reason).to_owned()),
            UploadedContent::Refused(reason) => return Err(reason.clone()),
        };
        check_program_size(graded_bytes(&program)).map(|()| program)
    }

    /// A script that only starts `echo.py` doesn't take its place, but `main.py` does.
    fn replaces(&self, other: &Self) -> bool {
        let uses = |a: &Self, b: &Self| a.imports.iter().any(|(_, file)| std::ptr::eq(*file, b.file));
        uses(self, other) && !uses(other, self) && (self.fit <= NameFit::Main || other.fit > NameFit::Main)
    }

    /// Ranks by what the student has said with the names of files and folders. The smallest key wins.
    pub fn rank_by_name(&self, files: &[AttemptFile], tasks: &[&str]) -> impl Ord + use<> {
        let version = folder_version(self.file);
        (
            count_names(self.file, tasks, is_set_aside),
            version.is_some() && files.iter().any(|other| folder_version(other) > version),
            self.fit.max(NameFit::Main),
            is_main_of_other_folder(self.file, files, tasks),
        )
    }

    /// Breaks ties with guesses, on which no import relies.
    fn rank(&self, files: &[AttemptFile], tasks: &[&str]) -> impl Ord + use<> {
        let place = &self.file.place;
        (
            self.rank_by_name(files, tasks),
            Reverse(first_of_upload(self.file, files)),
            folder_version(self.file).map(Reverse),
            self.fit,
            place.own_path.matches('/').count(),
            Reverse(numbers_in(&place.file.path)),
            place.file.path.len(),
        )
    }
}

/// `netsplit init` writes one `TASK/program.py` per task, also for those that aren't graded now.
fn is_main_of_other_folder(file: &AttemptFile, files: &[AttemptFile], tasks: &[&str]) -> bool {
    let is_in_task_folder = |file: &AttemptFile| {
        let folder = file.place.own_path.rsplit('/').nth(1);
        folder.is_some_and(|name| find_task(name, tasks).is_some())
    };
    let mut mains = files.iter().filter(|other| other.content.is_work() && is_main(&other.place.own_path));
    is_main(&file.place.own_path) && !is_in_task_folder(file) && mains.any(is_in_task_folder)
}

fn folder_version(file: &AttemptFile) -> Option<u64> {
    folder_of(&file.place.own_path).rsplit('/').find_map(|name| version(stem(name)))
}

/// Files with consecutive IDs were uploaded to Canvas together. Returns the first of these IDs.
fn first_of_upload(file: &AttemptFile, files: &[AttemptFile]) -> Option<u64> {
    let ids: BTreeSet<u64> = files.iter().filter_map(|other| other.place.attempt.file_id()).collect();
    (0..=file.place.attempt.file_id()?).rev().take_while(|id| ids.contains(id)).last()
}

/// Counts the names in a path that have a property. A task can be called `primary-backup`, so its name is left out.
fn count_names(file: &AttemptFile, tasks: &[&str], has_property: fn(&str) -> bool) -> usize {
    file.place.own_path.split('/').filter(|name| has_property(&without_task(name, tasks))).count()
}

/// A word such as `test` means nothing if the paths of all programs have it.
pub fn is_test_or_set_aside(file: &AttemptFile, files: &[AttemptFile], tasks: &[&str]) -> bool {
    let count = |file| count_names(file, tasks, |name| is_test(name) || is_set_aside(name));
    let own = count(file);
    own > 0 && files.iter().any(|other| other.content.is_work() && count(other) < own)
}

/// Returns the files that could be a program. If a folder above all of them is called `test`, that means nothing.
pub fn without_tests<'a>(files: &'a [AttemptFile], tasks: &[&str]) -> Vec<&'a AttemptFile> {
    let work = || files.iter().filter(|file| file.content.is_work());
    let fewest = work().map(|file| count_names(file, tasks, is_test)).min();
    let programs = work().filter(|file| Some(count_names(file, tasks, is_test)) == fewest);
    let programs = programs.filter(|file| !holds_invariants(file));
    programs.filter(|file| !["__init__", "setup"].contains(&stem(&file.place.own_path))).collect()
}

fn holds_invariants(file: &AttemptFile) -> bool {
    has_extension(&file.place.own_path, "py")
        && stem(&file.place.own_path) == stem(worker_api::INVARIANTS_FILE)
}

/// Returns the task in the name of the file, or else of the nearest folder.
pub fn named_task<'a>(file: &AttemptFile, tasks: &[&'a str]) -> Option<&'a str> {
    file.place.own_path.rsplit('/').find_map(|name| Some(find_task(stem(name), tasks)?.task))
}

/// Returns the files that could be the program for a task, best first.
pub fn candidates<'a>(files: &'a [AttemptFile], task: &str, tasks: &[&str]) -> Vec<ProgramCandidate<'a>> {
    let candidate =
        |file| Some(ProgramCandidate { fit: fit(file, task, tasks)?, imports: imports(file, files), file });
    let mut found: Vec<_> = without_tests(files, tasks).into_iter().filter_map(candidate).collect();
    let is_helper: Vec<bool> =
        found.iter().map(|file| found.iter().any(|other| other.replaces(file))).collect();
    let mut is_helper = is_helper.into_iter();
    found.retain(|_| is_helper.next() == Some(false));
    found.sort_by_cached_key(|candidate| candidate.rank(files, tasks));
    found
}

/// If only one task is graded, a file needn't name it.
fn fit(file: &AttemptFile, task: &str, tasks: &[&str]) -> Option<NameFit> {
    let path = &file.place.own_path;
    if let UploadedContent::Saved(work) = &file.content {
        return work.program(task).map(|_| NameFit::Exact);
    }
    if !has_extension(path, "py") || (tasks.len() > 1 && named_task(file, tasks) != Some(task)) {
        return None;
    }
    Some(match find_task(stem(path), tasks) {
        Some(named) if named.rest.is_empty() => NameFit::Exact,
        Some(_) => NameFit::ContainsTask,
        None if is_main(path) => NameFit::Main,
        None => NameFit::Any,
    })
}

/// Returns the files that a main file imports, also through each other. A package counts as a whole.
pub fn imports<'a>(main: &AttemptFile, files: &'a [AttemptFile]) -> Vec<(String, &'a AttemptFile)> {
    let mut unused = importable(main, files);
    let mut found: Vec<(String, &AttemptFile)> = Vec::new();
    let mut importers = vec![&main.content];
    while let Some(importer) = importers.pop() {
        for (path, file) in unused.extract_if(.., |(path, _)| importer.imports(top_module(path))) {
            importers.push(&file.content);
            found.push((path, file));
        }
    }
    found
}

fn top_module(path: &str) -> &str {
    path.trim_start_matches("../").split(['/', '.']).next().unwrap_or_default()
}

/// Returns the Python files in the main file's folder and in those above it. A nearer file hides one of the same name.
fn importable<'a>(main: &AttemptFile, files: &'a [AttemptFile]) -> Vec<(String, &'a AttemptFile)> {
    let is_module = |file: &&AttemptFile| {
        let is_same_attempt =
            file.place.attempt == main.place.attempt || file.place.attempt.file_id().is_some();
        let is_near = is_same_attempt && file.place.download == main.place.download;
        is_near && has_extension(&file.place.own_path, "py") && !std::ptr::eq(*file, main)
    };
    let mut modules: Vec<&AttemptFile> = files.iter().filter(is_module).collect();
    // As for a main file, `helper (1).py` is a later copy of `helper.py`.
    modules.sort_by_cached_key(|AttemptFile { place, .. }| {
        (Reverse(place.attempt.file_id()), Reverse(numbers_in(&place.own_path)), place.own_path.len())
    });
    let mut found = BTreeMap::new();
    let mut folder = folder_of(&main.place.own_path);
    for level in 0..=IMPORT_LEVELS_MAX {
        for file in &modules {
            let Some(rest) = file.place.own_path.strip_prefix(folder) else { continue };
            let name = format!("{}{}", folder_of(rest), stem(rest));
            if name.chars().all(|letter| letter.is_alphanumeric() || "_/".contains(letter)) {
                let path = format!("{}{name}.py", "../".repeat(level));
                found.entry(name).or_insert((path, *file));
            }
        }
        folder = folder_of(folder.trim_end_matches('/'));
    }
    found.into_values().collect()
}
