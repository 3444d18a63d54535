//! Small histories of one register, which learners order by hand.

use serde::{Deserialize, Serialize};

#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub struct TimedAccess {
    pub client: u32,
    pub access: RegisterAccess,
    pub start: u32,
    /// This is `None` if no response came.
    pub end: Option<u32>,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub enum RegisterAccess {
    Read(u8),
    Write(u8),
    /// A compare-and-set that has succeeded, with the old and the new value.
    Swap(u8, u8),
}
