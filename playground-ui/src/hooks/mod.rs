//! Hooks that pages and components share: the theme, content loading, the page title and element sizes.

mod load;
mod page;
mod theme;
mod width;

pub use load::{FetchState, use_course, use_track};
pub use page::{HEADING_ID, use_page};
pub use theme::{Theme, ThemeChoice, use_theme_root};
pub use width::use_width;
