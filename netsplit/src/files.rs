//! File access with error messages that include the path.

use std::path::Path;
use trace::{EncodingError, decode_text};
use tracks::{CourseScan, Task};

/// Reads a text file in UTF-8 or UTF-16.
pub fn read(path: &Path) -> Result<String, String> {
    let name = path.display();
    let bytes = std::fs::read(path).map_err(|error| format!("{name}: cannot be read: {error}"))?;
    decode_text(&bytes).map(String::from).map_err(|error| match error {
        EncodingError::Binary => format!("{name}: this is not a text file. Save it as plain text in UTF-8."),
        EncodingError::NotUnicode { line } => {
            format!("{name}: line {line} uses another encoding, such as Latin-1. Save the file as UTF-8.")
        }
    })
}

/// Writes a file and creates its parent folders.
pub fn write(path: &Path, bytes: impl AsRef<[u8]>) -> Result<(), String> {
    let result =
        path.parent().map_or(Ok(()), std::fs::create_dir_all).and_then(|()| std::fs::write(path, bytes));
    result.map_err(|error| format!("{}: cannot be written: {error}", path.display()))
}

/// Reads the course. Only a missing folder is an error; problems with files are part of the scan.
pub fn scan_course(root: &Path) -> Result<CourseScan, String> {
    if root.is_dir() {
        Ok(tracks::scan_course(root))
    } else {
        Err(format!("{}: there is no such folder; pass the course's folder with --root", root.display()))
    }
}

/// Finds a task by its ID. An error lists the task's file errors or, if there are none, the available tasks.
pub fn find_task(scan: &CourseScan, id: &str) -> Result<Task, String> {
    let tasks = || scan.tracks.iter().flat_map(|track| &track.tasks);
    let found = tasks().find(|task| task.id == id).cloned();
    found.ok_or_else(|| no_such_task(scan, id, &tasks().map(|task| task.id.as_str()).collect::<Vec<_>>()))
}

fn no_such_task(scan: &CourseScan, id: &str, task_ids: &[&str]) -> String {
    let folder = format!("/{id}/");
    let errors: Vec<String> =
        scan.errors.iter().filter(|error| error.path.contains(&folder)).map(ToString::to_string).collect();
    if errors.is_empty() {
        format!("there is no task {id:?}. Available: {}", task_ids.join(", "))
    } else {
        format!("the task {id} cannot be read:\n{}", errors.join("\n"))
    }
}
