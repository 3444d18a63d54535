//! The pages, one for each route.

mod demo;
mod home;
mod not_found;
mod sandbox;
pub mod task;
mod track;

pub use demo::{DemoList, DemoPage};
pub use home::{CoursePage, Home};
pub use not_found::NotFound;
pub use sandbox::SandboxPage;
pub use task::TaskPage;
pub use track::TrackPage;
