//! The lists of tasks, projects and cases, and the search. `pages::roads` has the page Course itself.

pub mod cases;
pub mod projects;
pub mod search;
pub mod tasks;
