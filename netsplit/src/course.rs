//! Finds the course that a command works on, and tasks by the names that people type.

use crate::{built_in, files};
use std::io::ErrorKind;
use std::path::{Path, PathBuf};
use tracks::demo::{DEMOS_FOLDER, Demo, DemoError, DemoText};
use tracks::{
    BUG_ROUND_PREFIX, BUG_ROUNDS, CourseScan, CourseSource, FileTree, FolderEntry, INCIDENTS, PROJECTS,
    REPRODUCE_SUFFIX, Task,
};

/// An author's own course is in this folder, unless `--root` names another.
pub const DEFAULT_ROOT: &str = "tracks";

const SUGGESTIONS_MAX: usize = 5;

#[derive(Debug, Clone, PartialEq, Eq, Default, clap::Args)]
pub struct CourseOption {
    /// The folder of your own course [default: ./tracks if it has a track or demos, or else the built-in course]
    #[arg(long, value_name = "DIR")]
    pub root: Option<PathBuf>,
}

impl From<PathBuf> for CourseOption {
    fn from(root: PathBuf) -> Self {
        Self { root: Some(root) }
    }
}

impl CourseOption {
    /// An author's course may use the library and the given code of the built-in one.
    pub fn open(&self) -> Result<CourseSource, String> {
        let Some(root) = self.own_folder()? else { return Ok(built_in_course()) };
        if entries(&root)?.is_empty() && !root.is_dir() {
            return Err(format!(
                "There is no folder {}. Name the course's folder with --root.",
                root.display()
            ));
        }
        Ok(CourseSource { files: FileTree::Folder(root), base: Some(built_in::course()) })
    }

    /// Returns the folder of the course, for an option that needs one.
    pub fn folder(&self, option: &str) -> Result<PathBuf, String> {
        self.own_folder()?.ok_or_else(|| format!("{option} needs a course in a folder. Name it with --root."))
    }

    /// Returns `None` for the built-in course. Fails if `./tracks` can't be read, because it may hold a course.
    pub fn own_folder(&self) -> Result<Option<PathBuf>, String> {
        if self.root.is_some() {
            return Ok(self.root.clone());
        }
        Ok(is_course(Path::new(DEFAULT_ROOT))?.then(|| DEFAULT_ROOT.into()))
    }

    /// Returns the IDs of the author's tasks and of the built-in ones.
    pub fn task_ids(&self) -> Result<Vec<String>, String> {
        let mut ids = [task_ids(&self.open()?.files), task_ids(&built_in::course())].concat();
        ids.sort();
        ids.dedup();
        Ok(ids)
    }

    /// Finds a task in the author's course or else in the built-in one. The track can be left out of a unique
    /// name. The error lists the problems of the task's files, or similar names.
    pub fn find_task(&self, name: &str) -> Result<Task, String> {
        let name = normalize(name);
        let sources = [self.open()?, built_in_course()];
        check_bug_rounds(&sources[0], &name)?;
        let ids = self.task_ids()?;
        let id = resolve("task", &name, &ids)?;
        let is_in = |source: &&CourseSource| task_ids(&source.files).iter().any(|other| other == id);
        let source = sources.iter().find(is_in).expect("each ID comes from one of the sources");
        let scan = source.scan_track(id.split('/').next().unwrap_or_default());
        tasks(&scan).find(|task| task.id == id).cloned().ok_or_else(|| unreadable_task(id, &scan))
    }
}

/// Returns whether the folder has a track or a demo. Fails if it can't be read.
pub fn is_course(root: &Path) -> Result<bool, String> {
    let folders: Vec<PathBuf> = entries(root)?.into_iter().map(|entry| root.join(entry.name)).collect();
    if folders.iter().any(|folder| folder.join("track.toml").is_file()) {
        return Ok(true);
    }
    // An unpacked archive has this folder too, with nothing but a page of the manual.
    let demos = entries(&root.join(DEMOS_FOLDER))?;
    if demos.iter().any(|entry| entry.name != "README.md" && !entry.name.starts_with('.')) {
        return Ok(true);
    }
    // A folder that can't be read may be a track.
    for folder in &folders {
        entries(folder)?;
    }
    Ok(false)
}

/// Returns no entries if there is no such folder.
fn entries(folder: &Path) -> Result<Vec<FolderEntry>, String> {
    match FileTree::Folder(folder.to_owned()).list("") {
        Ok(entries) => Ok(entries),
        Err(error) if matches!(error.kind(), ErrorKind::NotFound | ErrorKind::NotADirectory) => {
            Ok(Vec::new())
        }
        Err(error) => Err(files::read_error(folder, &error)),
    }
}

/// A round of "Find the bug" has no folder, so only a readable `track.toml` can tell whether it exists.
fn check_bug_rounds(source: &CourseSource, name: &str) -> Result<(), String> {
    if last_part(name).starts_with(BUG_ROUND_PREFIX) && tracks::bug_round_ids(&source.files).is_none() {
        return Err(unreadable_task(name, &source.scan_track(BUG_ROUNDS)));
    }
    Ok(())
}

fn unreadable_task(id: &str, scan: &CourseScan) -> String {
    let errors: Vec<String> = scan.errors.iter().map(ToString::to_string).collect();
    format!("The task {id} can't be read:\n{}", errors.join("\n"))
}

#[must_use]
pub fn built_in_course() -> CourseSource {
    CourseSource { files: built_in::course(), base: None }
}

/// Returns whether a user has named the file of a demo that stands alone.
#[must_use]
pub fn is_demo_file(name: &str) -> bool {
    let id = normalize(name);
    let is_in_course =
        id.starts_with("demos/") && (built_in::course().is_file(&id) || !Path::new(name).is_file());
    id.to_ascii_lowercase().contains(".toml") && !is_in_course
}

/// A demo in a file of its own, outside any course.
pub struct LoneDemo {
    pub demo: Demo,
    pub text: String,
}
pub fn read_demo_file(path: &Path) -> Result<LoneDemo, String> {
    let located = |DemoError { line, message }| {
        format!("{}{}: {message}", path.display(), line.map(|line| format!(":{line}")).unwrap_or_default())
    };
    let unreadable = |error| files::read_error(path, &error);
    DemoText::check_size(path.metadata().map_err(unreadable)?.len() as usize).map_err(located)?;
    let text = DemoText::decode(&std::fs::read(path).map_err(unreadable)?).map_err(located)?;
    Ok(LoneDemo { demo: Demo::from_text(&text).map_err(located)?, text })
}

/// Reads the course. If the filter names one task, its track is enough, which is much quicker.
#[must_use]
pub fn scan_for(source: &CourseSource, filter: Option<&str>) -> CourseScan {
    filter
        .and_then(|id| id.split_once('/'))
        .map_or_else(|| source.scan(), |(track, _)| source.scan_track(track))
}

pub fn tasks(scan: &CourseScan) -> impl Iterator<Item = &Task> {
    scan.tracks.iter().flat_map(|track| &track.tasks)
}

/// Returns the IDs of the folders that look like tasks, even if their files have errors.
fn task_ids(files: &FileTree) -> Vec<String> {
    let is_task =
        |id: &String| ["task.toml", "scenarios.py"].iter().any(|name| files.is_file(&format!("{id}/{name}")));
    let in_track = |track: String| folders(files, &track).map(move |task| format!("{track}/{task}"));
    folders(files, "").flat_map(in_track).filter(is_task).chain(case_ids(files)).collect()
}

/// Returns the IDs of the tasks that have no folder of their own.
fn case_ids(files: &FileTree) -> Vec<String> {
    let incidents = folders(files, INCIDENTS).map(|slug| format!("{INCIDENTS}/{slug}"));
    let first_steps =
        incidents.filter(|id| files.is_file(&format!("{id}/task.toml"))).map(|id| id + REPRODUCE_SUFFIX);
    first_steps.chain(tracks::bug_round_ids(files).unwrap_or_default()).collect()
}

fn folders(files: &FileTree, path: &str) -> impl Iterator<Item = String> + use<> {
    files.list(path).unwrap_or_default().into_iter().filter(|entry| entry.is_folder).map(|entry| entry.name)
}

/// Returns the IDs of all tracks and tasks.
#[must_use]
pub fn track_and_task_ids(files: &FileTree) -> Vec<String> {
    let is_track = |name: &String| files.is_file(&format!("{name}/track.toml"));
    folders(files, "").filter(is_track).chain(task_ids(files)).collect()
}

/// Returns the ID of the track or task that a user named.
pub fn find_track_or_task(source: &CourseSource, name: &str) -> Result<String, String> {
    let name = normalize(name);
    check_bug_rounds(source, &name)?;
    resolve("track or task", &name, &track_and_task_ids(&source.files)).map(str::to_owned)
}

/// Removes what shell completion and the page's address add to the ID of a track or a task.
#[must_use]
pub fn normalize(name: &str) -> String {
    let name = name.replace('\\', "/").replace("/#?", "?");
    let name =
        name.rsplit_once("#/").map(|(_, route)| route).or_else(|| route_of_page(&name)).unwrap_or(&name);
    name.trim_start_matches("./").trim_start_matches("tracks/").trim_matches('/').to_owned()
}

/// Returns the last two folders of an address.
fn route_of_page(address: &str) -> Option<&str> {
    let path = address.split_once("://")?.1.split_once('/')?.1.trim_end_matches('/');
    Some(path.rmatch_indices('/').nth(1).map_or(path, |(index, _)| &path[index..]))
}

/// Returns the ID that equals `name`, or the only one whose last part does. A task wins over a project of the same name.
pub fn resolve<'a>(kind: &str, name: &str, ids: &'a [String]) -> Result<&'a str, String> {
    let ids = || ids.iter().map(String::as_str);
    if let Some(id) = ids().find(|id| *id == name) {
        return Ok(id);
    }
    let (projects, others): (Vec<&str>, Vec<&str>) =
        ids().filter(|id| last_part(id) == name).partition(|id| id.split('/').next() == Some(PROJECTS));
    match if others.is_empty() { projects } else { others }.as_slice() {
        [id] => Ok(id),
        [] => {
            let advice =
                did_you_mean(name, ids()).unwrap_or_else(|| "`netsplit list` shows all tasks.".to_owned());
            Err(format!("There is no {kind} called {name:?}. {advice}"))
        }
        several => Err(format!("Several tasks are called {name:?}. Did you mean {}?", several.join(" or "))),
    }
}

/// Returns a question that offers the candidates that resemble `name`, if any does.
pub fn did_you_mean<'a>(name: &str, candidates: impl Iterator<Item = &'a str>) -> Option<String> {
    let name = name.to_lowercase();
    let word = last_part(&name);
    let typos_max = word.len().div_ceil(4).clamp(2, 4);
    let score = |candidate: &'a str| {
        let typos = spelling::distance(word, last_part(candidate));
        let is_part = word.len() > 2 && last_part(candidate).contains(word);
        (typos <= typos_max || is_part).then_some((typos.min(typos_max + 1), candidate))
    };
    let scored: Vec<(usize, &str)> = candidates.filter_map(score).collect();
    let fewest = scored.iter().map(|(typos, _)| *typos).min()?;
    let best = scored.iter().filter(|(typos, _)| *typos == fewest).map(|(_, candidate)| *candidate);
    Some(format!("Did you mean {}?", best.take(SUGGESTIONS_MAX).collect::<Vec<_>>().join(" or ")))
}

fn last_part(id: &str) -> &str {
    id.rsplit('/').next().unwrap_or(id)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_name_is_resolved_or_gets_suggestions() {
        let ids = ["01-messages/echo", "08-store/mvcc", "16-indexes/mvcc", "06-elections/persistent-vote"];
        let ids: Vec<_> =
            ids.into_iter().chain(["projects/echo", "projects/queue"]).map(str::to_owned).collect();
        let find =
            |name: &str| resolve("task", &normalize(name), &ids).map_or_else(|error| error, str::to_owned);
        for name in [
            "echo",
            "tracks/01-messages/echo/",
            "http://127.0.0.1:8080/#/01-messages/echo",
            "http://127.0.0.1:8080/01-messages/echo/",
            "https://example.org/lab/01-messages/echo/",
        ] {
            assert_eq!(find(name), "01-messages/echo");
        }
        for (name, ending) in [
            ("queue", "projects/queue"),
            ("01-messages/ehco", "Did you mean 01-messages/echo or projects/echo?"),
            ("1-message/Echo", "Did you mean 01-messages/echo or projects/echo?"),
            ("persistent", "Did you mean 06-elections/persistent-vote?"),
            ("mvcc", "Did you mean 08-store/mvcc or 16-indexes/mvcc?"),
            ("blockchain", "`netsplit list` shows all tasks."),
        ] {
            assert!(find(name).ends_with(ending), "{}", find(name));
        }
    }
}
