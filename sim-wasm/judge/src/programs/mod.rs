//! Parses the programs and scenarios of a task, and gives each process its program.

pub mod external;
pub mod list;
pub mod live_programs;
pub mod mixing;
pub mod parsing;
pub mod prepared;
pub mod provider;
