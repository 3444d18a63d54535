//! The services that live as long as the app, so that caches and workers survive navigation.

use crate::content::CourseLoader;
use crate::supervisor::Supervisor;

/// Pages and hooks get these through a Yew context.
#[derive(Clone, PartialEq)]
pub struct AppServices {
    pub supervisor: Supervisor,
    /// Runs the live sessions that need no Python.
    pub live_supervisor: Supervisor,
    pub content: CourseLoader,
}
