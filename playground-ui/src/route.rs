//! The routes of the site. They are in the URL fragment, so any static server can host the site under any
//! path.

#![expect(clippy::disallowed_types, reason = "the code that Routable derives uses a HashMap")]

use yew_router::Routable;

/// Tracks and tasks are identified by their slugs.
#[derive(Debug, Clone, PartialEq, Eq, Routable)]
pub enum Route {
    #[at("/")]
    Home,
    #[at("/:track")]
    Track { track: String },
    #[at("/:track/:task")]
    Task { track: String, task: String },
    #[not_found]
    #[at("/404")]
    NotFound,
}

impl Route {
    pub fn track(track: &str) -> Self {
        Self::Track { track: track.to_owned() }
    }

    pub fn task(track: &str, task: &str) -> Self {
        Self::Task { track: track.to_owned(), task: task.to_owned() }
    }
}
