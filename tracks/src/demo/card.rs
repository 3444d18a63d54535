//! The part of a demo that lists show.

use super::PuzzleSketch;
use crate::challenge::SketchedTier;
use serde::{Deserialize, Serialize};

#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct DemoCard {
    pub slug: String,
    pub title: String,
    pub summary: String,
    /// The name of the demo's folder. It is empty for a demo directly in `demos/`.
    pub topic: String,
    pub kind: DemoKind,
    /// The picture after the step [`super::Demo::thumbnail_step`]. Of the packs, only the list of demos has it.
    pub thumbnail: Option<trace::Value>,
    /// The demo is not one of Netsplit's own.
    pub is_third_party: bool,
    /// The demo has come in a link that anybody could have written, so the page warns of its origin.
    #[serde(skip)]
    pub is_linked: bool,
}

#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
pub enum DemoKind {
    #[default]
    Cluster,
    /// The demo starts from the run of a task, so it has no code of its own.
    Run,
    /// It has the promise and the picture for its card.
    Puzzle(PuzzleSketch),
    /// It has the picture for its card.
    Challenge(Vec<SketchedTier>),
    FreePlay,
}

impl DemoCard {
    /// Returns whether the demo has a cluster with a program of its own.
    #[must_use]
    pub const fn has_code(&self) -> bool {
        matches!(self.kind, DemoKind::Cluster | DemoKind::Puzzle(_))
    }

    /// Any other demo only shows something.
    #[must_use]
    pub const fn is_game(&self) -> bool {
        !matches!(self.kind, DemoKind::Cluster | DemoKind::Run)
    }

    #[must_use]
    pub const fn is_puzzle(&self) -> bool {
        matches!(self.kind, DemoKind::Puzzle(_))
    }

    #[must_use]
    pub const fn is_challenge(&self) -> bool {
        matches!(self.kind, DemoKind::Challenge(_))
    }
}
