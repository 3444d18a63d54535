//! Disk errors and their messages for learners.

use std::fmt;

/// A failed operation leaves the disk unchanged.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum DiskError {
    Missing(String),
    Full,
    /// The file exists but has bad sectors.
    Unreadable(String),
    /// The file has no byte at this offset. Only fault injection can cause this error.
    OutOfRange {
        file: String,
        offset: usize,
    },
}

impl fmt::Display for DiskError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Missing(file) => write!(f, "there is no file {file:?} on this disk"),
            Self::Full => f.write_str("the disk is full"),
            Self::Unreadable(file) => write!(f, "the file {file:?} cannot be read: its sectors are bad"),
            Self::OutOfRange { file, offset } => write!(f, "the file {file:?} has no byte {offset}"),
        }
    }
}

impl std::error::Error for DiskError {}
