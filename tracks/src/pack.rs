//! The binary files that the page fetches: one pack for the course index and one per track. A pack is a
//! version byte followed by postcard data.

use serde::{Serialize, de::DeserializeOwned};
use std::fmt;

/// The folder of the packs in a built site.
pub const PACKS_FOLDER: &str = "generated/packs";

/// The file name of the pack that holds the [`crate::Course`].
pub const INDEX_NAME: &str = "course.pack";

/// The file name of the pack that holds the first track with only [its first task](crate::Course::first_task).
/// A newcomer then needn't download the whole track before the first run.
pub const FIRST_TASK_NAME: &str = "first-task.pack";

/// Increase this number if the packs of the last release no longer decode. Avoid that for tracks, because a renewed player
/// keeps its authors' earlier tasks only if it can read them.
const FORMAT_VERSION: u8 = 11;

#[must_use]
pub fn pack_name(track: &str) -> String {
    format!("{track}.pack")
}

/// Returns the path of a pack's file in a built site.
#[must_use]
pub fn pack_path(name: &str) -> String {
    format!("{PACKS_FOLDER}/{name}")
}

#[derive(Debug, Clone, PartialEq, Eq)]
pub enum PackError {
    WrongVersion,
    /// The data is truncated or invalid.
    Corrupt,
}

impl fmt::Display for PackError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(match self {
            Self::WrongVersion => "the course data is for another version of Netsplit: reload the page",
            Self::Corrupt => "the course data is incomplete: reload the page",
        })
    }
}

impl std::error::Error for PackError {}

/// Packs a course or a track.
pub fn encode<T: Serialize>(content: &T) -> Vec<u8> {
    let mut bytes = vec![FORMAT_VERSION];
    bytes.extend(postcard::to_allocvec(content).expect("course data has only types that postcard supports"));
    bytes
}

pub fn decode<T: DeserializeOwned>(bytes: &[u8]) -> Result<T, PackError> {
    match bytes.split_first() {
        Some((&FORMAT_VERSION, content)) => postcard::from_bytes(content).map_err(|_| PackError::Corrupt),
        Some(_) => Err(PackError::WrongVersion),
        None => Err(PackError::Corrupt),
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::Course;

    #[test]
    fn a_pack_survives_a_round_trip() {
        let course = Course::default();
        assert_eq!(decode::<Course>(&encode(&course)), Ok(course));
    }

    #[test]
    fn a_wrong_version_and_corrupt_data_give_different_errors() {
        assert_eq!(decode::<Course>(&[FORMAT_VERSION + 1, 0]), Err(PackError::WrongVersion));
        assert_eq!(decode::<Course>(&[FORMAT_VERSION, 200]), Err(PackError::Corrupt));
    }
}
