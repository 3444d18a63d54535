//! Loads the golden histories, which mutation tests also use as their starting points.

use std::fs;
use std::path::{Path, PathBuf};
use trace::Value;

pub fn golden_folder() -> PathBuf {
    Path::new(env!("CARGO_MANIFEST_DIR")).join("../../tests/data/golden/histories")
}

/// Returns the sorted paths of a check's histories of one kind: `ok`, `bad` or `unknown`.
pub fn golden_files(kind: &str, check: &str) -> Vec<PathBuf> {
    let Ok(entries) = fs::read_dir(golden_folder().join(kind).join(check)) else { return Vec::new() };
    let mut files: Vec<PathBuf> = entries.map(|entry| entry.unwrap().path()).collect();
    files.sort();
    files
}

/// Returns the text of every golden history of these checks, sorted by path.
pub fn golden_texts(checks: &[&str]) -> Vec<String> {
    let mut paths = Vec::new();
    for kind in ["ok", "bad", "unknown"] {
        paths.extend(checks.iter().flat_map(|check| golden_files(kind, check)));
    }
    assert!(!paths.is_empty(), "{checks:?} have no golden histories");
    paths.sort();
    paths.iter().map(|path| fs::read_to_string(path).unwrap()).collect()
}

/// Parses options such as `# check: model="queue" budget=5`. Each value is JSON without spaces.
pub fn golden_options(text: &str) -> Vec<(String, Value)> {
    let header = text.lines().find_map(|line| line.strip_prefix("# check:")).unwrap_or_default();
    let option = |word: &str| {
        let (name, json) =
            word.split_once('=').unwrap_or_else(|| panic!("an option is name=json, not {word}"));
        (name.to_owned(), Value::from_json(json).unwrap_or_else(|error| panic!("{word}: {error}")))
    };
    header.split_whitespace().map(option).collect()
}
