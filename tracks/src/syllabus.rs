//! Plans for teaching with the course. Each unit of a plan, such as a week, is a ready assignment.

use serde::{Deserialize, Serialize};

/// The file name of the pack that holds all [`Syllabus`]es.
pub const SYLLABI_NAME: &str = "syllabi.pack";

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Syllabus {
    pub title: String,
    pub summary: String,
    /// The units are the lectures or chapters of somebody else's course.
    #[serde(default)]
    pub external: bool,
    pub units: Vec<TeachingUnit>,
}

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct TeachingUnit {
    pub title: String,
    #[serde(default)]
    pub goal: String,
    /// The slugs of the demos to watch first.
    #[serde(default)]
    pub demos: Vec<String>,
    #[serde(default)]
    pub runs: Vec<UnitRun>,
    /// The IDs of tasks, projects and stages.
    pub tasks: Vec<String>,
    #[serde(default)]
    pub reading: Vec<String>,
    /// A sentence about the parts of the topic that the demos, runs and tasks leave out.
    #[serde(default)]
    pub missing: String,
}

/// The live run of a task, to show in class.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct UnitRun {
    pub title: String,
    /// The address without `#/`, such as `07-consensus/pbft?program=solution`.
    pub address: String,
}
