//! Uses git to find the tasks that a change affects. The queries fail if git can't run or `root` isn't in a
//! repository.

use std::path::Path;
use std::process::Command;
use tracks::{BUG_ROUND_PREFIX, BUG_ROUNDS, PROJECTS, REPRODUCE_SUFFIX, Task};

const DAY_SECONDS: i64 = 24 * 60 * 60;

/// Returns the modified and untracked files, relative to `root`. In a clean checkout, as in CI, returns the
/// files of the last commit.
pub fn changed_files(root: &Path) -> Result<Vec<String>, String> {
    if git(root, &["rev-parse", "--verify", "HEAD"]).is_err() {
        return git(root, &["ls-files", "--cached", "--others", "--exclude-standard"]);
    }
    let is_clean = git(root, &["status", "--porcelain"])?.is_empty();
    if is_clean && git(root, &["rev-parse", "--verify", "HEAD^"]).is_ok() {
        return git(root, &["diff", "--name-only", "--relative", "HEAD^", "HEAD"]);
    }
    changed_since(root, "HEAD")
}

/// Returns the commit from which changes count if the user names none: the latest tag. Without tags, it is the
/// state one day before the last commit, because a push can have many commits. Fails if there is neither.
pub fn default_base(root: &Path) -> Result<String, String> {
    if let Ok(tag) = git(root, &["describe", "--tags", "--abbrev=0"]) {
        return Ok(tag.concat());
    }
    let time = git(root, &["log", "-1", "--format=%ct"])?.concat();
    let time: i64 = time.parse().map_err(|_| format!("git gave {time:?} as the time of a commit"))?;
    let before = format!("--min-age={}", time - DAY_SECONDS);
    let commits = git(root, &["rev-list", "-1", "--first-parent", &before, "HEAD"])?;
    commits.into_iter().next().ok_or_else(|| "no commit is older than a day".to_owned())
}

/// Returns the files that differ from a commit, including untracked ones, relative to `root`.
pub fn changed_since(root: &Path, commit: &str) -> Result<Vec<String>, String> {
    let mut files =
        git(root, &["diff", "--name-only", "--relative", "--no-renames", "--end-of-options", commit, "--"])?;
    files.extend(git(root, &["ls-files", "--others", "--exclude-standard"])?);
    Ok(files)
}

pub fn head_commit(root: &Path) -> Result<String, String> {
    Ok(git(root, &["rev-parse", "HEAD"])?.concat())
}

fn git(root: &Path, arguments: &[&str]) -> Result<Vec<String>, String> {
    let output = Command::new("git").arg("-C").arg(root).args(arguments).output();
    let output = output.map_err(|error| format!("git can't be run: {error}. Install it and try again."))?;
    if !output.status.success() {
        let message = String::from_utf8_lossy(&output.stderr).trim().to_owned();
        return Err(format!("git can't tell what changed: {message}"));
    }
    Ok(String::from_utf8_lossy(&output.stdout).lines().map(str::to_owned).collect())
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
    let (Some(track), Some(slug)) = (parts.next(), parts.next()) else { return false };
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
