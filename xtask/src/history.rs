//! The change that one run of `./dev test` covers. The crate `changes` defines where a change begins.
//!
//! Architecture Invariant: only a run in which every job has passed moves the base forward.

use crate::shell::{DevResult, RunCommand as _, command, empty_folder, target_folder, variable};
use changes::Checkout;
use std::hash::{DefaultHasher, Hash as _, Hasher as _};
use std::path::{Path, PathBuf};

/// No file in these folders can change the verdict on a solution.
const PAGE_FOLDERS: [&str; 6] =
    ["playground-ui/src/", "playground-ui/app/", "www/", "docs/", "tests/browser/", "tests/journeys/"];

pub struct TestedChange {
    pub base: String,
    /// If the user has chosen the base, the run may leave out a change that fails.
    is_base_chosen: bool,
    files: WorkingTree,
}

struct WorkingTree {
    /// The tree that a commit of all files would have.
    hash: String,
    /// This covers all files that a test may read: those that aren't Rust, and the Rust programs in `tests/data`.
    data_digest: u64,
}

impl TestedChange {
    /// Returns `None` if the sources have no history.
    pub fn find() -> DevResult<Option<Self>> {
        if !has_history(Path::new(".")) {
            return Ok(None);
        }
        if let Some(name) = variable("NETSPLIT_SINCE") {
            let base = command("git merge-base HEAD").arg(&name).probe();
            let base = base.ok_or(format!("NETSPLIT_SINCE is {name}, which is no commit of this history"))?;
            return Ok(Some(Self { base, is_base_chosen: true, files: working_tree()? }));
        }
        let base = match checkout().base()? {
            Some(commit) => commit,
            // A shallow clone would otherwise test everything.
            None => command("git rev-list --first-parent --max-parents=0 HEAD").read()?,
        };
        // The first base of a clone would otherwise move past a failing change with a later commit.
        checkout().record_pass(&checkout().hash(&format!("{base}^{{tree}}"))?)?;
        Ok(Some(Self { base, is_base_chosen: false, files: working_tree()? }))
    }

    pub fn can_change_verdicts(&self) -> DevResult<bool> {
        let is_page = |path: &str| PAGE_FOLDERS.iter().any(|folder| path.starts_with(folder));
        let is_top_level_text = |path: &str| !path.contains('/') && path.ends_with(".md");
        let files = checkout().files_since(Some(&self.base))?;
        Ok(files.iter().any(|path| !is_page(path) && !is_top_level_text(path)))
    }

    /// Returns the folder for the passes of test binaries, and deletes those that belong to other files.
    pub fn passes_folder(&self) -> DevResult<PathBuf> {
        let all = target_folder().join("passes");
        let folder = all.join(format!("{:x}", self.files.data_digest));
        if !folder.exists() {
            empty_folder(all)?;
        }
        std::fs::create_dir_all(&folder)?;
        Ok(folder)
    }

    pub fn record_pass(&self) -> DevResult {
        if self.is_base_chosen { Ok(()) } else { Ok(checkout().record_pass(&self.files.hash)?) }
    }
}

fn checkout() -> Checkout<'static> {
    Checkout(Path::new("."))
}

/// A source zip may lie inside another repository, whose answers would be about other files.
pub fn has_history(root: &Path) -> bool {
    root.join(".git").exists() && Checkout(root).hash("HEAD").is_ok()
}

/// Changes neither the user's index nor the repository.
fn working_tree() -> DevResult<WorkingTree> {
    let scratch = empty_folder(target_folder().join("tested-tree"))?;
    let objects = command("git rev-parse --git-path objects").read()?;
    let git = |line| {
        let mut git = command(line);
        git.env("GIT_INDEX_FILE", scratch.join("index")).env("GIT_OBJECT_DIRECTORY", &scratch);
        git.env("GIT_ALTERNATE_OBJECT_DIRECTORIES", &objects).read()
    };
    git("git read-tree HEAD")?;
    git("git add --all")?;
    let is_data = |entry: &&str| !entry.ends_with(".rs") || entry.contains("\ttests/data/");
    let mut hasher = DefaultHasher::new();
    git("git ls-files --stage")?.lines().filter(is_data).for_each(|entry| entry.hash(&mut hasher));
    Ok(WorkingTree { hash: git("git write-tree")?, data_digest: hasher.finish() })
}
