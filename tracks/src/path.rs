//! A path is a selection of tasks, demos, cases and stages that leads to one goal.

use crate::RoadTexts;
use serde::{Deserialize, Deserializer, Serialize};
use std::collections::BTreeMap;

/// A path counts this time for each demo.
pub const DEMO_MINUTES: u16 = 5;
/// Among the notes and the labels of a path, this key stands for its end.
pub const PATH_END: &str = "ending";

#[derive(Debug, Clone, PartialEq, Eq, Default, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct LearningPath {
    /// The name of its file in `paths/`. It is empty for the short path.
    #[serde(default)]
    pub slug: String,
    pub title: String,
    pub summary: String,
    /// The IDs of the tasks, projects, stages and demos (`demo/gossip`), in the order of learning.
    pub tasks: Vec<String>,
    /// The ID of the one thing to do after the path.
    #[serde(default)]
    pub next: Option<String>,
    /// The page after the last task, which runs the system that this task completes.
    #[serde(default)]
    pub ending: Option<PathEnding>,
    /// The keys are IDs from `tasks`. The title of a chapter and [`PATH_END`] can have `after` too.
    #[serde(default)]
    pub notes: BTreeMap<String, PathNotes>,
    /// Every task's page loads the course's index, so that pack leaves this out. [`crate::Road`] has it.
    #[serde(default, skip_serializing, deserialize_with = "unless_packed")]
    pub road: RoadTexts,
}

fn unless_packed<'de, D: Deserializer<'de>>(source: D) -> Result<RoadTexts, D::Error> {
    if source.is_human_readable() { RoadTexts::deserialize(source) } else { Ok(RoadTexts::default()) }
}

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct PathEnding {
    pub title: String,
    /// Markdown that says what the learner has built, and what it survives.
    pub text: String,
}

/// The texts that a path adds to one of its tasks. Each may be empty.
#[derive(Debug, Clone, PartialEq, Eq, Default, Serialize, Deserialize)]
#[serde(default, deny_unknown_fields)]
pub struct PathNotes {
    /// The title of the chapter that begins here.
    pub chapter: String,
    /// Markdown above the lesson.
    pub before: String,
    /// Markdown for a learner who has passed the task, or finished the demo.
    pub after: String,
    /// The text of `invariants.py`, which a button above the lesson adds to the program.
    pub invariant: String,
}

/// Returns the name that addresses have for the path with this slug. They can't hold the empty slug of the short path.
#[must_use]
pub const fn path_name(slug: &str) -> &str {
    if slug.is_empty() { "short" } else { slug }
}

impl LearningPath {
    #[must_use]
    pub fn name(&self) -> &str {
        path_name(&self.slug)
    }

    /// Returns the title of the chapter that begins with this task.
    #[must_use]
    pub fn chapter_at(&self, id: &str) -> Option<&str> {
        self.notes.get(id).map(|notes| notes.chapter.as_str()).filter(|title| !title.is_empty())
    }

    /// Returns the IDs of each chapter. A path without titles is one chapter.
    pub fn chapters(&self) -> impl Iterator<Item = &[String]> {
        self.tasks.chunk_by(|_, next| self.chapter_at(next).is_none())
    }
}
