//! The operations that a process can perform on its disk.

use serde::{Deserialize, Serialize};

#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub enum DiskOp {
    Append,
    /// Replaces the whole content, or writes at an offset.
    Write,
    Read,
    Truncate,
    Rename,
    Delete,
    /// Starts to make the content durable, so that it survives a crash.
    Sync,
}

impl DiskOp {
    pub const ALL: [Self; 7] =
        [Self::Append, Self::Write, Self::Read, Self::Truncate, Self::Rename, Self::Delete, Self::Sync];

    /// Returns the name under which programs call this operation.
    #[must_use]
    pub const fn name(self) -> &'static str {
        match self {
            Self::Append => "append",
            Self::Write => "write",
            Self::Read => "read",
            Self::Truncate => "truncate",
            Self::Rename => "rename",
            Self::Delete => "delete",
            Self::Sync => "sync",
        }
    }
}
