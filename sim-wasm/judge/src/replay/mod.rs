//! Repeats a run to read what its trace lacks: views, pictures, disks, variables and lines. Judging pays nothing for these.

pub mod crash_note;
pub mod debug;
pub mod disk_crashes;
pub mod inspector;
pub mod pictures;
pub mod repetition;
pub mod stale;
pub mod views;
pub mod why;
