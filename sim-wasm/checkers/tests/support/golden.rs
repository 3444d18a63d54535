//! Loads the golden histories, which mutation tests use as their starting points.

use std::fs;
use std::path::Path;

/// Returns the text of every golden history of a check, sorted by path.
pub fn golden_texts(check: &str) -> Vec<String> {
    let root = Path::new(env!("CARGO_MANIFEST_DIR")).join("../../tests/golden/histories");
    let folders = ["ok", "bad", "unknown"].map(|kind| root.join(kind).join(check));
    let entries = folders.iter().filter_map(|folder| fs::read_dir(folder).ok()).flatten();
    let mut paths: Vec<_> = entries.map(|entry| entry.unwrap().path()).collect();
    assert!(!paths.is_empty(), "{check} has no golden histories");
    paths.sort();
    paths.iter().map(|path| fs::read_to_string(path).unwrap()).collect()
}
