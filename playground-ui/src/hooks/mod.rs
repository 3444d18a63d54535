//! Hooks that pages and components share: the theme, loading, saving, the page title and element sizes.

mod autosave;
mod load;
mod page;
mod storage;
mod theme;
mod width;

pub use autosave::use_autosave;
pub use load::{FetchState, use_course, use_track};
pub use page::{HEADING_ID, use_page};
pub use storage::{announce_import, use_import_count, use_storage_revision, use_unload_warning};
pub use theme::{Theme, ThemeChoice, use_theme_root};
pub use width::use_width;
