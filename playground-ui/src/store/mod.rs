//! Saves programs, progress and settings in the browser, and in backup files. Nothing is sent to a server.
//!
//! Architecture Invariant: a program is only ever replaced by an edit of that same program. If two tabs or a
//! backup disagree, all versions are kept until the learner deletes one.
//!
//! The work is in local storage, or in memory if that is blocked or full. A program from another tab or from a backup
//! becomes a second version ([`DraftVersions`]), and progress only grows.

pub mod assignment;
mod backup;
mod best;
pub mod carried;
pub mod demos;
mod earlier;
mod hunts;
mod local;
pub mod module;
mod path;
mod record;
mod versions;

pub use backup::{Backup, BackupError, ImportSummary};
pub use best::{BestResult, BestResults};
pub use earlier::{earlier_solutions, set_uses_earlier_code, uses_earlier_code};
pub use hunts::HuntRecord;
pub use local::{ask_to_persist, has_unsaved_work, is_available, mark_backed_up, read_text, write_text};
pub use path::{follow_path, followed_path, has_chosen_list};
pub use record::{Draft, TaskProgress};
pub use versions::DraftVersions;

/// The key of the text that holds the ID of the last opened task.
pub const LAST_TASK_KEY: &str = "last-task";
