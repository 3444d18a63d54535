//! The curriculum: the format of tracks and tasks, how they are read from their folders, packed for
//! the page, and linted. The content lies beside this crate's `src`, one folder a track, one a task.
//!
//! Folders are read on authors' machines only; the page knows the types and the packs.
//!
//! Architecture Invariant: nothing here runs a program or a scenario. What a task demands is proven
//! by `judge`; this crate only says whether its files are all there and well formed.

mod course;
mod pack;
mod signature;
pub mod source;

#[cfg(not(target_arch = "wasm32"))]
mod error;
#[cfg(not(target_arch = "wasm32"))]
mod folder;
#[cfg(not(target_arch = "wasm32"))]
mod format;
#[cfg(not(target_arch = "wasm32"))]
mod lint;
#[cfg(not(target_arch = "wasm32"))]
pub mod prose;

pub use course::{Category, Citation, Course, InterviewQuestion, Mistake, Task, TaskCard, Track, TrackCard};
#[cfg(not(target_arch = "wasm32"))]
pub use error::{AuthorError, LintRule};
#[cfg(not(target_arch = "wasm32"))]
pub use folder::{CourseScan, read_course, read_track, scan_course};
#[cfg(not(target_arch = "wasm32"))]
pub use lint::{ACTIVITY, HINT_COUNT, LESSON_WORDS_MAX, MISTAKES_MIN, PLACEHOLDER, is_slug};
pub use pack::{INDEX_NAME, PackError, decode, encode, pack_name};
pub use signature::{FailureSignature, MUTANTS_FILE, SIGNATURES_FILE, likely_mistakes};
