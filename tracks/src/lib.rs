//! The course: the format of tracks and tasks, and the code that reads, lints and packs them. The content is
//! next to this crate's `src`, with one folder per track and per task.
//!
//! Only native builds read folders. The page uses the types and the packs.
//!
//! Architecture Invariant: this crate never runs a program or a scenario; `judge` does. It only checks that a
//! task's files are complete and well formed.

mod case;
pub mod challenge;
mod course;
pub mod demo;
mod earlier;
mod field_lines;
mod figure;
pub mod glossary;
pub mod lecture;
pub mod manual;
pub mod markdown;
mod mistake_note;
mod number_ranges;
mod pack;
mod parts;
mod pass;
mod path;
mod poster;
mod program_name;
mod project;
mod renumbering;
mod road;
mod run_address;
mod run_names;
pub mod sandbox;
pub mod search;
mod signature;
pub mod source;
pub mod syllabus;
mod task_version;
mod text_file;
mod track_pack;
mod untested;

#[cfg(not(target_arch = "wasm32"))]
mod error;
#[cfg(not(target_arch = "wasm32"))]
mod folder;
#[cfg(not(target_arch = "wasm32"))]
mod format;
#[cfg(not(target_arch = "wasm32"))]
mod hunt_table;
#[cfg(not(target_arch = "wasm32"))]
mod lint;
#[cfg(not(target_arch = "wasm32"))]
pub mod prose;
#[cfg(not(target_arch = "wasm32"))]
mod site;

pub use case::{
    BUG_ROUND_PREFIX, BUG_ROUNDS, CaseCard, CaseTexts, INCIDENTS, REPRODUCE_SUFFIX, is_lesson_track,
};
pub use course::{Category, Citation, Course, InterviewQuestion, Mistake, Task, TaskCard, Track, TrackCard};
pub use earlier::{EARLIER_FILE, EarlierSolution, EarlierTask};
#[cfg(not(target_arch = "wasm32"))]
pub use error::{AuthorError, LintRule};
pub use field_lines::lines_of_field;
pub use figure::{FIGURE_SCHEME, FIGURES_FILE, LessonFigure};
#[cfg(not(target_arch = "wasm32"))]
pub use folder::{
    CourseScan, CourseSource, DemoScan, FileTree, FolderEntry, PROJECT_FILE, SOLUTION_FOLDERS, apply_edits,
    bug_round_ids, demo_text_warnings, has_demo, lecture_warnings, read_track, scan_course, scan_demos,
};
#[cfg(not(target_arch = "wasm32"))]
pub use format::Replacement;
#[cfg(not(target_arch = "wasm32"))]
pub use lint::{ACTIVITY, HINT_COUNT, LESSON_WORDS_MAX, MISTAKES_MIN, PLACEHOLDER, is_slug, is_track_slug};
pub use mistake_note::MistakeNote;
pub use pack::{FIRST_TASK_NAME, INDEX_NAME, PACKS_FOLDER, PackError, decode, encode, pack_name, pack_path};
pub use parts::{
    ATTEMPTS_FOLDER, GuidedLesson, LessonPart, PART_SCENARIO_PREFIX, PartAttempt, PartChoice, PartQuestion,
    PartTrap, fails_like_trap,
};
pub use pass::{PassPlan, PassTable, PosterMatch};
pub use path::{DEMO_MINUTES, LearningPath, PATH_END, PathEnding, PathNotes, path_name};
pub use poster::{POSTER_FILE, Poster};
pub use program_name::{
    MistakePrograms, ProgramName, ScenarioSeed, has_mistakes_pack, mistakes_pack_name, track_pack_names,
};
pub use project::{
    PROJECTS, Project, ProjectCard, ProjectSession, Stage, StageAddress, split_stage, stage_id,
};
pub use renumbering::{follow_renumbering, is_task_id, renumbered};
pub use road::{ROADS_NAME, Road, RoadTexts, Roads};
pub use run_address::{AddressParts, RunAddress, parameter, split_address};
pub use signature::{
    FailureSignature, MUTANTS_FILE, SIGNATURES_FILE, likely_mistakes, likely_mistakes_in_goal,
};
#[cfg(not(target_arch = "wasm32"))]
pub use site::{CourseContent, write_packs};
pub use task_version::TaskVersion;
pub use text_file::{TextFileError, is_clutter, read_text_file};
pub use track_pack::TrackPack;
pub use untested::FaultClass;
