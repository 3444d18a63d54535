//! Commands that only maintainers use. Learners and authors use the crate `netsplit`.
//!
//! [`digests`] and [`random_sessions`] print native results for the browser tests to compare, and [`tidy`] checks
//! the style rules that no lint covers.

pub mod cli;
pub mod digests;
pub mod random_sessions;
pub mod tidy;
