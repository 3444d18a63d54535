//! A case is a task that shows only a symptom. It is a step of an incident, or a round of "Find the bug". Each kind forms one more track.
//!
//! The reader turns the folder of an incident into two ordinary tasks: a fault schedule against given code, and a program to
//! mend. It turns a task and one of its mistakes into a round. So progress, grading and all tools need nothing new.

use crate::{PROJECTS, ProjectSession};
use serde::{Deserialize, Serialize};

pub const INCIDENTS: &str = "incidents";
pub const BUG_ROUNDS: &str = "bugs";

/// The name of a round is this prefix and the name of its task.
pub const BUG_ROUND_PREFIX: &str = "bug-in-";

/// The first step of an incident has the incident's slug with this ending.
pub const REPRODUCE_SUFFIX: &str = "-reproduce";

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct CaseCard {
    pub title: String,
    pub summary: String,
    /// The slugs of the tracks that lead to the case.
    pub tracks: Vec<String>,
}

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct CaseTexts {
    /// This Markdown names the cause. The page shows it, and the task's sources, once the case is solved.
    pub story: String,
    /// The setup in which a learner reproduces an incident by hand.
    pub live: Option<ProjectSession>,
}

/// Returns whether a track holds ordinary tasks.
#[must_use]
pub fn is_lesson_track(slug: &str) -> bool {
    ![PROJECTS, INCIDENTS, BUG_ROUNDS].contains(&slug)
}
