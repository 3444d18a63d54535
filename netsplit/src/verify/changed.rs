//! Says which tasks have changed, for `--sample` and `--changed`.
//!
//! Architecture Invariant: nothing is guessed. A task has changed unless it has passed as it is now, or the user names a
//! commit in which its files are the same.

use super::VerifyOptions;
use super::cache::ProofCache;
use crate::terminal;
use changes::Checkout;
use std::path::Path;
use tracks::{BUG_ROUND_PREFIX, BUG_ROUNDS, PROJECTS, REPRODUCE_SUFFIX, Task};

/// The passes of tasks lie in this folder, beside those of `./dev test`.
const TASKS_FOLDER: &str = "tasks";

pub(super) enum TaskChanges {
    /// The files that differ from the commit of `--since`, relative to the course.
    Files(Vec<String>),
    /// All tasks that haven't passed on this many seeds.
    Unproved {
        passes: ProofCache,
        seed_count: u64,
    },
    All,
}

impl TaskChanges {
    /// Fails if the course is in no folder, which `option` needs, or if git doesn't know the commit of `--since`.
    pub(super) fn find(options: &VerifyOptions, option: &str) -> Result<Self, String> {
        let root = options.course.folder(option)?;
        if let Some(commit) = &options.since {
            return Checkout(&root).files_since(Some(commit)).map(Self::Files);
        }
        let passes = match &options.cache {
            Some(folder) => Ok(ProofCache::open(folder, options)),
            None => open_passes(&root, options),
        };
        Ok(match passes {
            Ok(passes) => Self::Unproved { passes, seed_count: options.changed_seed_count() },
            Err(problem) => {
                terminal::note(&format!("For {option}, every task counts as changed: {problem}"));
                Self::All
            }
        })
    }

    pub(super) fn includes(&self, task: &Task) -> bool {
        match self {
            Self::Files(files) => affects(files, task),
            Self::Unproved { passes, seed_count } => !passes.of_task(task, *seed_count).exists(),
            Self::All => true,
        }
    }
}

/// Returns `None` if the course is in no git repository. It then has no record, and [`TaskChanges::find`] says why.
pub(super) fn passes_in_repository(options: &VerifyOptions) -> Result<Option<ProofCache>, String> {
    Ok(options.course.own_folder()?.and_then(|root| open_passes(&root, options).ok()))
}

fn open_passes(root: &Path, options: &VerifyOptions) -> Result<ProofCache, String> {
    Ok(ProofCache::open(&Checkout(root).passed_folder()?.join(TASKS_FOLDER), options))
}

/// Returns whether the task uses one of the files. `lib` modules and a track's given files are compared only by name.
#[must_use]
pub fn affects(files: &[String], task: &Task) -> bool {
    let imports = |file: &String| {
        let mut modules = task.library.iter().chain(&task.picture_library);
        modules.any(|(name, _)| Path::new(file).ends_with(format!("lib/{name}.py")))
    };
    let loads = |file: &String| {
        let in_track = file.split_once('/').and_then(|(_, rest)| rest.strip_prefix("given/"));
        task.given.iter().any(|given| Some(given.name.as_str()) == in_track)
    };
    files.iter().any(|file| is_in_folders_of(task, file) || loads(file) || imports(file))
}

/// An incident's folder makes two tasks, a round of "Find the bug" is made from a task, and a project can build on
/// another one.
fn is_in_folders_of(task: &Task, file: &str) -> bool {
    let mut parts = file.split('/');
    let Some(track) = parts.next() else { return false };
    let Some(slug) = parts.next() else { return false };
    let folder = format!("{track}/{slug}");
    let base = task.project.as_ref().and_then(|project| project.starts_from.as_deref());
    task.id == folder
        || task.id.strip_suffix(REPRODUCE_SUFFIX) == Some(&folder)
        || task.id == format!("{BUG_ROUNDS}/{BUG_ROUND_PREFIX}{slug}")
        || (track == BUG_ROUNDS && task.id.starts_with(BUG_ROUNDS))
        || (track == PROJECTS && base == Some(slug))
}

#[cfg(test)]
mod tests {
    use super::*;
    use worker_api::GivenFile;

    #[test]
    fn a_folder_affects_all_tasks_that_are_made_from_it() {
        for (file, id, is_affected) in [
            ("01-a/echo/solution.py", "01-a/echo", true),
            ("01-a/echo-twice/solution.py", "01-a/echo", false),
            ("01-a/echo/mistakes/late.py", "bugs/bug-in-echo", true),
            ("bugs/track.toml", "bugs/bug-in-echo", true),
            ("incidents/outage/schedule.py", "incidents/outage-reproduce", true),
            ("incidents/other/schedule.py", "incidents/outage-reproduce", false),
        ] {
            let task = Task { id: id.to_owned(), ..Task::default() };
            assert_eq!(affects(&[file.to_owned()], &task), is_affected, "{file} and {id}");
        }
    }

    #[test]
    fn shared_given_code_affects_the_tasks_that_load_it() {
        let given = vec![GivenFile { name: "ring.py".to_owned(), text: String::new() }];
        let task = Task { id: "10-b/cache".to_owned(), given, ..Task::default() };
        let files = ["09-a/given/ring.py", "09-a/given/other.py", "09-a/task/given/ring.py"];
        assert_eq!(files.map(|file| affects(&[file.to_owned()], &task)), [true, false, false]);
    }
}
