//! Finds the commit from which the quick tier counts changes, and remembers which states have passed.
//!
//! A state is known by the hash of its tree. So files that pass before they are committed count once they are.
//!
//! Architecture Invariant: only a run in which every stage has passed moves the base forward.

use crate::shell::{
    DevResult, RunCommand as _, cache_folder, command, empty_folder, target_folder, variable,
};
use std::fs;
use std::path::{Path, PathBuf};

/// A fresh clone in CI can't tell where a push begins, so it takes the commits of this span of time.
const PUSH_SECONDS: u64 = 6 * 60 * 60;

pub struct TestedChange {
    pub base: String,
    /// This is `None` if the user has chosen the base, because the run may then leave out a change that fails.
    tree: Option<String>,
}

impl TestedChange {
    /// Returns `None` if the sources have no history.
    pub fn find() -> DevResult<Option<Self>> {
        if !has_history(Path::new(".")) {
            return Ok(None);
        }
        if let Some(base) = variable("NETSPLIT_SINCE").as_deref().and_then(shared_ancestor) {
            return Ok(Some(Self { base, tree: None }));
        }
        let base = match last_accepted_commit()? {
            Some(commit) => commit,
            None => choose_first_base()?,
        };
        Ok(Some(Self { base, tree: Some(working_tree()?) }))
    }

    pub fn record_pass(&self) -> DevResult {
        self.tree.as_deref().map_or(Ok(()), accept)
    }
}

/// A source zip may lie inside another repository, whose answers would be about other files.
pub fn has_history(root: &Path) -> bool {
    root.join(".git").exists() && command("git rev-parse --verify HEAD").current_dir(root).probe().is_some()
}

fn accepted_folder() -> PathBuf {
    cache_folder().join("accepted")
}

fn accept(tree: &str) -> DevResult {
    fs::create_dir_all(accepted_folder())?;
    Ok(fs::write(accepted_folder().join(tree), "")?)
}

fn last_accepted_commit() -> DevResult<Option<String>> {
    let log = command("git log --topo-order --format=%H:%T").read()?;
    let mut commits = log.lines().filter_map(|line| line.split_once(':'));
    let accepted = commits.find(|(_, tree)| accepted_folder().join(tree).exists());
    Ok(accepted.map(|(commit, _)| commit.to_owned()))
}

/// The choice is stored, because it would otherwise move past a failing change with the next commit.
fn choose_first_base() -> DevResult<String> {
    let before_push = variable("CI").and_then(|_| commit_before_push());
    let mut candidates = before_push.as_deref().into_iter().chain(["@{upstream}^", "HEAD^", "HEAD"]);
    let base = candidates.find_map(shared_ancestor).ok_or("git can't read the last commit")?;
    accept(&command(&format!("git rev-parse {base}^{{tree}}")).read()?)?;
    Ok(base)
}

fn shared_ancestor(commit: &str) -> Option<String> {
    command("git merge-base HEAD").arg(commit).probe()
}

fn commit_before_push() -> Option<String> {
    let last_commit_time: u64 = command("git log -1 --format=%ct").probe()?.parse().ok()?;
    let push_start = last_commit_time.saturating_sub(PUSH_SECONDS);
    command(&format!("git rev-list -1 --first-parent --min-age={push_start} HEAD")).probe()
}

/// Returns the tree that a commit of all files would have. It changes neither the user's index nor the repository.
fn working_tree() -> DevResult<String> {
    let scratch = empty_folder(target_folder().join("tested-tree"))?;
    let objects = command("git rev-parse --git-path objects").read()?;
    let git = |line| {
        let mut git = command(line);
        git.env("GIT_INDEX_FILE", scratch.join("index")).env("GIT_OBJECT_DIRECTORY", &scratch);
        git.env("GIT_ALTERNATE_OBJECT_DIRECTORIES", &objects).read()
    };
    git("git read-tree HEAD")?;
    git("git add --all")?;
    git("git write-tree")
}
