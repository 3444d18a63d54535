//! Uses git to find the tasks that a change affects. The queries fail if git can't run or `root` isn't in a
//! repository.

use std::path::Path;
use std::process::Command;
use tracks::Task;

/// The page with the last verification of the whole course. In a git pathspec, `:/` is the repository's root.
const VERIFIED_PAGE: &str = ":/docs/verified.md";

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

/// Returns the latest tag or, without tags, the last commit that updated `docs/verified.md`. Fails if there
/// is neither.
pub fn last_release(root: &Path) -> Result<String, String> {
    let tag = git(root, &["describe", "--tags", "--abbrev=0"]);
    let lines = tag.or_else(|_| git(root, &["log", "-1", "--format=%h", "--", VERIFIED_PAGE]))?;
    lines.into_iter().next().ok_or_else(|| "there is no release yet".to_owned())
}

/// Returns the files that differ from a commit, including untracked ones, relative to `root`.
pub fn changed_since(root: &Path, commit: &str) -> Result<Vec<String>, String> {
    let mut files = git(root, &["diff", "--name-only", "--relative", commit])?;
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

/// Returns whether one of the files is in the task's folder, or is a `lib` module or a track's given file
/// with a name that the task uses.
#[must_use]
pub fn affects(files: &[String], task: &Task) -> bool {
    let folder = format!("{}/", task.id);
    let imports = |file: &String| {
        task.library.iter().any(|(name, _)| Path::new(file).ends_with(format!("lib/{name}.py")))
    };
    let loads = |file: &String| {
        let in_track = file.split_once('/').and_then(|(_, rest)| rest.strip_prefix("given/"));
        task.given.iter().any(|given| Some(given.name.as_str()) == in_track)
    };
    files.iter().any(|file| file.starts_with(&folder) || loads(file) || imports(file))
}

#[cfg(test)]
mod tests {
    use super::*;
    use protocol::GivenFile;

    #[test]
    fn shared_given_code_affects_the_tasks_that_load_it() {
        let given = vec![GivenFile { name: "ring.py".to_owned(), text: String::new() }];
        let task = Task { id: "10-b/cache".to_owned(), given, ..Task::default() };
        let files = ["09-a/given/ring.py", "09-a/given/other.py", "09-a/task/given/ring.py"];
        assert_eq!(files.map(|file| affects(&[file.to_owned()], &task)), [true, false, false]);
    }
}
