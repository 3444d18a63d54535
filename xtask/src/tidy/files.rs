//! Lists the source files of a clone or of an unpacked zip file, without build output.

use crate::history::has_history;
use crate::shell::{DevResult, RunCommand as _, command};
use std::collections::BTreeSet;
use std::fs;
use std::path::Path;

/// Returns paths that are relative to `root`.
pub fn list(root: &Path) -> DevResult<BTreeSet<String>> {
    if !has_history(root) {
        return walk(root, "");
    }
    let names = command("git ls-files --cached --others --exclude-standard -z").current_dir(root).read()?;
    Ok(names.split_terminator('\0').map(str::to_owned).collect())
}

fn walk(root: &Path, prefix: &str) -> DevResult<BTreeSet<String>> {
    let mut paths = BTreeSet::new();
    for entry in fs::read_dir(root.join(prefix))? {
        let entry = entry?;
        let name = entry.file_name().display().to_string();
        if is_generated(&name) {
            continue;
        }
        if entry.file_type()?.is_dir() {
            paths.extend(walk(root, &format!("{prefix}{name}/"))?);
        } else {
            paths.insert(format!("{prefix}{name}"));
        }
    }
    Ok(paths)
}

/// These are the names of `.gitignore`, and git's own folder.
fn is_generated(name: &str) -> bool {
    let is_single_file = name.starts_with("netsplit-") && name.ends_with(".html");
    is_single_file || [".git", "dist", "node_modules", "target"].contains(&name)
}
