//! Which tasks a change touches, according to git.

use std::path::Path;
use std::process::Command;
use tracks::Task;

/// The page that keeps the last proof of the whole course. `:/` begins at the top of the repository.
const VERIFIED_PAGE: &str = ":/docs/verified.md";

/// The files that differ from the last commit, new ones included, relative to `root`. In a checkout without differences,
/// as a server has it, those that the last commit changed.
///
/// # Errors
/// If git can't be run, or `root` isn't in a repository.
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

/// The last release: the last tag or, before there is one, the commit that last recorded a proof of the whole course.
///
/// # Errors
/// If there is neither, or git can't tell.
pub fn last_release(root: &Path) -> Result<String, String> {
    let tag = git(root, &["describe", "--tags", "--abbrev=0"]);
    let lines = tag.or_else(|_| git(root, &["log", "-1", "--format=%h", "--", VERIFIED_PAGE]))?;
    lines.into_iter().next().ok_or_else(|| "there is no release yet".to_owned())
}

/// The files that differ from a commit, new ones included, relative to `root`.
///
/// # Errors
/// As [`changed_files`].
pub fn changed_since(root: &Path, commit: &str) -> Result<Vec<String>, String> {
    let mut files = git(root, &["diff", "--name-only", "--relative", commit])?;
    files.extend(git(root, &["ls-files", "--others", "--exclude-standard"])?);
    Ok(files)
}

/// The commit that is checked out.
///
/// # Errors
/// As [`changed_files`].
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

/// Whether a change of these files touches a task: its own folder, or a module of `lib` that it imports.
#[must_use]
pub fn affects(files: &[String], task: &Task) -> bool {
    let folder = format!("{}/", task.id);
    let imports = |file: &String| task.library.iter().any(|(name, _)| *file == format!("lib/{name}.py"));
    files.iter().any(|file| file.starts_with(&folder) || imports(file))
}
