//! The pages, one for each route.

mod course;
mod demo;
mod demo_list;
mod finished_run;
mod home;
mod inline_demo;
mod not_found;
mod sandbox;
pub mod task;
mod track;

pub use course::CoursePage;
pub use course::projects::ProjectsPage;
pub use demo::DemoPage;
pub use demo_list::DemoList;
pub use finished_run::FinishedRunPage;
pub use home::Home;
pub use not_found::NotFound;
pub use sandbox::SandboxPage;
pub use task::TaskPage;
pub use track::TrackPage;
