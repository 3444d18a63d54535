//! Hooks that pages and components share: the theme, loading, saving, the page title and element sizes.

mod animator;
mod autosave;
mod debugger;
mod drops;
mod fit;
mod freshness;
mod job;
mod latest;
mod load;
mod module;
mod page;
mod resize;
mod session;
mod size;
mod still;
mod storage;
mod theme;
mod visibility;

pub use animator::{prefers_reduced_motion, use_animator, use_clock, use_frames};
pub use autosave::{ProgramSlot, use_autosave, use_carried_program};
pub use debugger::use_debugger_jobs;
pub use drops::{read_file, use_file_drops};
pub use fit::use_fitted_text;
pub use freshness::use_freshness;
pub use job::{ExtraWorker, use_job};
pub use latest::use_latest;
pub use load::{
    FetchState, Fetched, finish_now_or_later, use_course_progress, use_demo, use_demo_list, use_finished_run,
    use_graded_tasks, use_load, use_pack, use_search, use_track,
};
pub use module::{ModuleInput, ModuleStatus, use_module_check};
pub use page::{HEADING_ID, has_navigated, use_page};
pub use session::{use_new_session, use_session, use_trace_copies};
pub use size::{measured_text_scale, use_media_query, use_size, use_width};
pub use still::{AssumedSize, use_scene_effect, with_assumed_size, without_scripts};
pub use storage::{
    announce_change, announce_choice, announce_import, save_win, use_choice_count, use_event_count,
    use_import_count, use_restart_after_removal, use_storage_revision, use_unload_warning,
};
pub use theme::{Theme, ThemeChoice, use_theme_root};
pub use visibility::{use_is_on_screen, use_was_seen};
