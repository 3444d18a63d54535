//! The pages, one for each route.

mod home;
mod not_found;
pub mod task;
mod track;

pub use home::Home;
pub use not_found::NotFound;
pub use task::TaskPage;
pub use track::TrackPage;
