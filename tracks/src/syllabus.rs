//! Plans for teaching with the course. Each unit of a plan, such as a week, is a ready assignment.

use serde::{Deserialize, Serialize};

/// The file name of the pack that holds all [`Syllabus`]es.
pub const SYLLABI_NAME: &str = "syllabi.pack";

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Syllabus {
    pub title: String,
    pub summary: String,
    pub units: Vec<TeachingUnit>,
}

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct TeachingUnit {
    pub title: String,
    pub goal: String,
    /// The slugs of the demos to watch first.
    #[serde(default)]
    pub demos: Vec<String>,
    /// The IDs of tasks, projects and stages.
    pub tasks: Vec<String>,
    #[serde(default)]
    pub reading: Vec<String>,
}
