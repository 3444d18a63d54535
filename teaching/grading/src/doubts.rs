//! Finds the reasons not to trust the grades of a row. `matching` has those that concern its student.

use crate::content::{AttemptFile, UploadedContent, has_extension};
use crate::names::{find_task, is_main, stem};
use crate::programs::is_test_or_set_aside;
use crate::{GradedTask, StudentRow};

/// Students, platforms and `netsplit init` put such files beside the programs.
const ATTACHMENT_EXTENSIONS: [&str; 12] =
    ["pdf", "doc", "docx", "odt", "md", "png", "jpg", "jpeg", "gif", "svg", "pyi", "finds"];
const ATTACHMENT_STEMS: [&str; 6] = ["readme", "license", "requirements", "notes", "timestamp", "__init__"];
/// Grading runs only Python files.
const CODE_EXTENSIONS: [&str; 7] = ["ipynb", "wasm", "go", "rs", "c", "js", "mjs"];

/// A doubt that arises while the files are read. Each text has the name of a file, or the ID of a task.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum FileDoubt {
    Unreadable {
        file: String,
    },
    /// Only a guess has chosen among different programs.
    Tie {
        task: String,
    },
    /// The graded file has a name such as `test_echo.py`, so a failure proves nothing.
    SideFile {
        task: String,
        file: String,
    },
    /// The latest of several attempts has no program for the task.
    EarlierAttempt {
        task: String,
    },
    /// The file may hold the program for the task. That matters only if the student doesn't get the task's points.
    NotGraded {
        task: String,
        file: String,
    },
}

/// Returns the first reason, with advice. All programs of the row must have run.
pub fn of_row(row: &StudentRow, tasks: &[GradedTask]) -> Option<String> {
    let mut lost = tasks.iter().zip(&row.grades).filter(|(_, grade)| !grade.has_passed());
    let is_lost = |task: &str| lost.clone().any(|(graded, _)| graded.task.id == task);
    let of_file = row.hand_in.doubts.iter().find_map(|doubt| match doubt {
        FileDoubt::Unreadable { file } => Some(format!("{file} can't be read. Replace or remove it")),
        FileDoubt::Tie { task } => Some(format!("Several files fit {task} equally well. Keep one of them")),
        FileDoubt::SideFile { task, file } => {
            is_lost(task).then(|| format!("{file} may be only a test or a helper. Add the program"))
        }
        FileDoubt::EarlierAttempt { task } => {
            Some(format!("An earlier attempt may hold the program for {task}. Copy it into the latest one"))
        }
        FileDoubt::NotGraded { .. } if row.hand_in.programs.is_empty() => None,
        FileDoubt::NotGraded { task, file } => {
            is_lost(task).then(|| format!("{file} may hold the program for {task}. Rename or remove it"))
        }
    });
    if let Some(reason) = of_file {
        return Some(format!("{reason}, or enter the grade by hand."));
    }
    if row.hand_in.programs.is_empty() {
        return Some("Netsplit found no program to run in this hand-in. Enter the grade by hand.".to_owned());
    }
    let (graded, _) = lost.find(|(_, grade)| grade.lacks_verdict())?;
    Some(format!(
        "A run of {} ended without a verdict. Grade it again, or enter the grade by hand.",
        graded.id
    ))
}

/// Returns whether a skipped file could change the grade of a task. `program` is the one that was chosen.
pub fn may_hold_program(
    file: &AttemptFile,
    files: &[AttemptFile],
    task: &str,
    program: Option<&String>,
    tasks: &[&str],
) -> bool {
    let path = &file.place.own_path;
    let named = find_task(stem(path), tasks).map(|named| named.task);
    match (&file.content, program) {
        (UploadedContent::Saved(work), _) => work.program(task).is_some_and(|own| Some(&own) != program),
        _ if named.is_some_and(|named| named != task) => false,
        (_, None) => named.is_some() || !is_attachment(path),
        (UploadedContent::Other(_), _) if named.is_none() && !is_main(path) && !is_other_code(path) => false,
        _ if is_attachment(path) || is_test_or_set_aside(file, files, tasks) => false,
        (UploadedContent::Python { text, .. }, Some(program)) => text != program,
        (UploadedContent::Other(_) | UploadedContent::Refused(_), Some(_)) => true,
    }
}

/// A file such as `echo-and-call.py` is graded for only one of its tasks. Returns whether `task` is another one.
pub fn is_second_task(file: &AttemptFile, task: &str, tasks: &[&str]) -> bool {
    find_task(stem(&file.place.own_path), tasks)
        .is_some_and(|named| find_task(&named.rest, &[task]).is_some())
}

fn is_other_code(path: &str) -> bool {
    CODE_EXTENSIONS.iter().any(|extension| has_extension(path, extension))
}

/// A platform's receipt has an empty path.
fn is_attachment(path: &str) -> bool {
    path.is_empty()
        || ATTACHMENT_EXTENSIONS.iter().any(|extension| has_extension(path, extension))
        || ATTACHMENT_STEMS.iter().any(|known| known.eq_ignore_ascii_case(stem(path)))
}
