//! WASI's error numbers.

use engine::DiskError;

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Errno {
    Again = 6,
    BadDescriptor = 8,
    Exists = 20,
    BadAddress = 21,
    Invalid = 28,
    Io = 29,
    IsDirectory = 31,
    TooManyFiles = 33,
    NameTooLong = 37,
    NoEntry = 44,
    NoSpace = 51,
    NotImplemented = 52,
    NotDirectory = 54,
    NotEmpty = 55,
    NotSeekable = 70,
}

impl From<DiskError> for Errno {
    fn from(error: DiskError) -> Self {
        match error {
            DiskError::Missing(_) => Self::NoEntry,
            DiskError::Full => Self::NoSpace,
            DiskError::Unreadable(_) | DiskError::OutOfRange { .. } => Self::Io,
        }
    }
}
