//! The pages, one for each route.

mod classroom;
mod course;
mod demo;
mod demo_list;
mod finished_run;
mod frame;
mod glossary;
mod home;
mod inline_demo;
pub mod lazy;
mod linearizable;
mod make_demo;
mod manual;
mod not_found;
mod sandbox;
pub mod task;
mod task_run;
mod track;

pub use crate::components::lazy::{AppPart, Lazy};
pub use classroom::{AssignPage, AssignmentPage, GradePage, TeachPage};
pub use course::CoursePage;
pub use course::cases::CasesPage;
pub use course::projects::ProjectsPage;
pub use demo::DemoPage;
pub use demo_list::DemoList;
pub use finished_run::FinishedRunPage;
pub use glossary::GlossaryPage;
pub use home::Home;
pub use linearizable::LinearizablePage;
pub use make_demo::MakeDemoPage;
pub use manual::ManualPage;
pub use not_found::NotFound;
pub use sandbox::SandboxPage;
pub use task_run::TaskOrRunPage;
pub use track::TrackPage;
