//! Finds the latest attempt among the files of one student.

use crate::students::StudentFile;
use std::collections::{BTreeMap, BTreeSet};

/// The part of a file's name that identifies its attempt.
#[derive(Clone, PartialEq, Eq)]
pub enum AttemptMark {
    None,
    /// `order` is a time or a version. Each assignment or question has its own latest attempt.
    Ordered {
        assignment: String,
        order: Vec<u64>,
    },
    /// Canvas numbers all files in the order of their upload.
    FileId(u64),
}

impl AttemptMark {
    pub fn ordered(assignment: &str, order: Vec<u64>) -> Self {
        Self::Ordered { assignment: assignment.to_owned(), order }
    }

    pub const fn file_id(&self) -> Option<u64> {
        if let Self::FileId(id) = self { Some(*id) } else { None }
    }
}

pub struct FilesByAttempt {
    pub latest: Vec<StudentFile>,
    pub earlier: Vec<StudentFile>,
}
pub fn split_latest(files: &[StudentFile]) -> FilesByAttempt {
    let mut latest = BTreeMap::new();
    for file in files {
        if let AttemptMark::Ordered { assignment, order } = &file.attempt {
            let known = latest.entry(assignment).or_insert(order);
            *known = order.max(known);
        }
    }
    let replaced = replaced_downloads(files);
    let (latest, earlier) = files.iter().cloned().partition(|file| match &file.attempt {
        AttemptMark::None => true,
        AttemptMark::Ordered { assignment, order } => latest[assignment] == order,
        AttemptMark::FileId(_) => !replaced.contains(file.download.as_str()),
    });
    FilesByAttempt { latest, earlier }
}

/// One download from Canvas has only one attempt. A download with a later upload replaces it, unless the two share no
/// file's name, because they can then be of different assignments.
fn replaced_downloads(files: &[StudentFile]) -> BTreeSet<&str> {
    let mut uploads: Vec<&StudentFile> =
        files.iter().filter(|file| file.attempt.file_id().is_some()).collect();
    uploads.sort_by_key(|file| file.attempt.file_id());
    let Some(latest) = uploads.last() else { return BTreeSet::new() };
    let (current, others): (Vec<&StudentFile>, Vec<_>) =
        uploads.iter().partition(|file| file.download == latest.download);
    let names: BTreeSet<&String> = current.iter().map(|file| &file.own_path).collect();
    // A student who has handed in only once has the same attempt in every download.
    let is_latest = |file: &&&StudentFile| file.attempt == latest.attempt;
    let copies: BTreeSet<&String> = others.iter().filter(is_latest).map(|file| &file.download).collect();
    let replaced =
        others.iter().filter(|file| names.contains(&file.own_path) && !copies.contains(&file.download));
    replaced.map(|file| file.download.as_str()).collect()
}
