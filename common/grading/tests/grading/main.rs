//! Tests which program each student's row gets. No program runs here; the command line's tests do that.

#![cfg(test)]

mod classes;
mod generated;
mod limits;
mod rosters;

use grading::{Gradebook, GradedTask, HandIn, Roster, Upload, UploadedFile};

const ECHO: &str = "01-messages/echo";
const CALL: &str = "01-messages/call";

fn zip(files: &[(impl AsRef<str>, impl AsRef<[u8]>)]) -> Vec<u8> {
    let files: Vec<_> =
        files.iter().map(|(name, bytes)| (name.as_ref().to_owned(), bytes.as_ref().to_vec())).collect();
    publish::zip(&files, 1).unwrap()
}

fn zipped(files: &[(impl AsRef<str>, impl AsRef<[u8]>)]) -> Upload {
    Upload { files: vec![UploadedFile::of_bytes("class.zip", zip(files))], ..Upload::default() }
}

fn book(upload: &Upload, ids: &[&str], roster: Option<&Roster>) -> Gradebook {
    let graded = |id: &&str| {
        GradedTask::new(&tracks::Task { id: (*id).to_owned(), ..Default::default() }, None).unwrap()
    };
    Gradebook::new(ids.iter().map(graded).collect(), upload, roster).unwrap()
}

fn hand_ins(upload: &Upload) -> Vec<HandIn> {
    book(upload, &[ECHO], None).rows.into_iter().map(|row| row.hand_in).collect()
}

/// Returns `STUDENT (ID): PROGRAM` for each row.
fn rows(upload: &Upload) -> Vec<String> {
    let row = |hand_in: &HandIn| {
        format!("{}: {}", hand_in.label(), hand_in.programs.get(ECHO).map_or("-", String::as_str))
    };
    hand_ins(upload).iter().map(row).collect()
}

fn saved(student: &str, program: &str) -> String {
    let tasks = serde_json::json!({ ECHO: { "program": { "current": program } } });
    serde_json::json!({ "format": "netsplit-backup", "version": 1, "student": student, "tasks": tasks })
        .to_string()
}
