//! Saves programs, progress and settings in the browser, and in backup files. Nothing is sent to a server.
//!
//! Architecture Invariant: only an edit of a program overwrites it. If it is replaced as a whole, or if two tabs or a
//! backup disagree, all versions are kept until the learner deletes one. Loading never writes.
//!
//! All work is stored as `entries`, which no order of the tabs' reads and writes can lose. A program has one entry per
//! version ([`DraftVersions`]), and every other `record` merges its entries. [`Passes`] has the programs that earned the
//! progress, and [`Verdicts`] says for which version of the task. Settings are plain texts in `local`.

pub mod assignment;
mod backup;
mod best;
pub mod carried;
pub mod demos;
mod earlier;
mod entries;
mod hunts;
mod local;
#[cfg(test)]
pub mod model;
pub mod module;
pub mod moves;
mod open_program;
pub mod own_moves;
mod parts;
mod passes;
mod place;
mod progress;
mod record;
mod road;
pub mod tabs;
mod unfinished_hunt;
mod verdicts;
mod versions;

pub use backup::{Backup, BackupError, ImportSummary};
pub use best::{BestResult, BestResults};
pub use earlier::{earlier_solutions, set_uses_earlier_code, used_earlier_solutions};
pub use entries::{mark_backed_up, save_waiting};
pub use hunts::HuntRecord;
pub use local::{is_refused, read_text, was_removed, write_text};
pub use open_program::OpenProgram;
pub use parts::{LessonPlace, PartAnswer};
pub use passes::{PassedProgram, Passes, Survival};
pub use place::{
    ask_to_persist, is_in_tab, read_setting, restart, saved_note, warns_before_leaving, write_setting,
};
pub use progress::TaskProgress;
pub use road::RoadMark;
pub use unfinished_hunt::UnfinishedHunt;
pub use verdicts::{ProgramOutcome, Verdicts};
pub use versions::{Draft, DraftVersions};

/// The key of the text that holds the ID of the last opened task.
pub const LAST_TASK_KEY: &str = "last-task";

/// Removes everything that the user has stored. The page must be loaded again afterwards.
pub async fn remove_all() -> Result<(), wasm_bindgen::JsValue> {
    let modules = module::remove_all().await;
    entries::forget_waiting();
    own_moves::forget();
    local::remove_all()?;
    modules.map(drop)
}

/// Returns whether closing the page would lose work that is neither stored nor in a backup.
pub fn has_unsaved_work() -> bool {
    use record::TaskRecord as _;
    !was_removed() && !entries::unsaved_tasks(|kind| kind != LessonPlace::KIND).is_empty()
}
