//! Reading and writing files with complaints that name them.

use std::path::Path;
use tracks::{CourseScan, Task};

/// The text of a file.
///
/// # Errors
/// With the file's name and why it cannot be read.
pub fn read(path: &Path) -> Result<String, String> {
    std::fs::read_to_string(path).map_err(|error| format!("{}: cannot be read: {error}", path.display()))
}

/// Writes a file and the folders above it.
///
/// # Errors
/// With the file's name and why it cannot be written.
pub fn write(path: &Path, bytes: impl AsRef<[u8]>) -> Result<(), String> {
    let result =
        path.parent().map_or(Ok(()), std::fs::create_dir_all).and_then(|()| std::fs::write(path, bytes));
    result.map_err(|error| format!("{}: cannot be written: {error}", path.display()))
}

/// The course as it was found.
///
/// # Errors
/// When there is no such folder.
pub fn scan_course(root: &Path) -> Result<CourseScan, String> {
    if root.is_dir() {
        Ok(tracks::scan_course(root))
    } else {
        Err(format!("{}: there is no such folder; name the course's with --root", root.display()))
    }
}

/// One task of a course by its id.
///
/// # Errors
/// With the tasks there are, and what is wrong with the files of the one that was asked for.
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
        format!("there is no task {id:?}; there are {}", task_ids.join(", "))
    } else {
        format!("the task {id} cannot be read:\n{}", errors.join("\n"))
    }
}
