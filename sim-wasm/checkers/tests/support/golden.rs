//! Loads the golden histories, which mutation tests also use as their starting points.

use std::fs;
use std::path::{Path, PathBuf};
use trace::Value;

pub fn golden_folder() -> PathBuf {
    Path::new(env!("CARGO_MANIFEST_DIR")).join("../../tests/golden/histories")
}

/// Returns the sorted paths of a check's histories of one kind: `ok`, `bad` or `unknown`.
pub fn golden_files(kind: &str, check: &str) -> Vec<PathBuf> {
    let Ok(entries) = fs::read_dir(golden_folder().join(kind).join(check)) else { return Vec::new() };
    let mut files: Vec<PathBuf> = entries.map(|entry| entry.unwrap().path()).collect();
    files.sort();
    files
}

/// Returns the text of every golden history of a check, sorted by path.
pub fn golden_texts(check: &str) -> Vec<String> {
    let paths = ["bad", "ok", "unknown"].map(|kind| golden_files(kind, check)).concat();
    assert!(!paths.is_empty(), "{check} has no golden histories");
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
