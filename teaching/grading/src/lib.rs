//! Grades a class. An [`Upload`] holds what a teacher has collected. [`Gradebook`] sorts it into `students`, keeps the latest
//! of their `attempts`, reads its `content`, and chooses the `programs`. A [`Grade`] sums up the runs of one program.
//! With a [`Roster`], `matching` finds the students, and the `import` gets each grade about which there are no `doubts`.
//!
//! Architecture Invariant: only programs and names are read from a hand-in, never its progress. This crate runs
//! nothing and opens no file itself, so the page and the command line give the same table.
//!
//! A class needs no server: an assignment is a link (`links::Assignment`), and a hand-in is a backup with a name. The page
//! runs the programs in one worker per core, and the command line in one process per program. Both use the same order of
//! scenarios and seeds.

mod archives;
mod attempts;
mod class_folder;
mod columns;
mod content;
mod doubts;
mod export;
mod grade;
mod gradebook;
mod hand_in;
mod import;
mod matching;
mod names;
mod people;
mod platforms;
mod programs;
mod roster;
mod saved_work;
mod students;
mod upload;

pub use columns::{ColumnChoice, GradeColumn};
pub use grade::{Grade, GradeFailure};
pub use gradebook::{CommonFailure, GradeCell, Gradebook, GradedTask, SEEDS_MAX, StudentRow};
pub use hand_in::{HandIn, named_tasks};
pub use roster::Roster;
pub use saved_work::{BACKUP_FORMAT, BACKUP_VERSION, NAME_CHARS_MAX};
pub use upload::{Upload, UploadedFile};
