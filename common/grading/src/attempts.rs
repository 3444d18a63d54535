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

/// Returns the files of the latest attempt, and those of the earlier ones.
pub fn split_latest(files: &[StudentFile]) -> (Vec<StudentFile>, Vec<StudentFile>) {
    let mut latest = BTreeMap::new();
    for file in files {
        if let AttemptMark::Ordered { assignment, order } = &file.attempt {
            let known = latest.entry(assignment).or_insert(order);
            *known = order.max(known);
        }
    }
    let first_id = first_file_id(files);
    files.iter().cloned().partition(|file| match &file.attempt {
        AttemptMark::None => true,
        AttemptMark::Ordered { assignment, order } => latest[assignment] == order,
        AttemptMark::FileId(id) => *id >= first_id,
    })
}

/// Canvas doesn't say where an attempt begins. But two files of one name belong to different attempts, and the widest
/// gap between their IDs divides those.
fn first_file_id(files: &[StudentFile]) -> u64 {
    let uploads: BTreeSet<(u64, &str)> =
        files.iter().filter_map(|file| Some((file.attempt.file_id()?, file.own_path.as_str()))).collect();
    let uploads = Vec::from_iter(uploads);
    let mut positions = BTreeMap::new();
    for (earlier, (_, name)) in uploads.iter().enumerate().rev() {
        if let Some(later) = positions.insert(name, earlier) {
            let widest = uploads[earlier..=later].windows(2).max_by_key(|pair| pair[1].0 - pair[0].0);
            return widest.expect("the range has at least two files")[1].0;
        }
    }
    0
}
