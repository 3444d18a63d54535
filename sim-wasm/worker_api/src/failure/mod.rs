//! What the page and a worker exchange to find, shrink and explain a failure.

mod hunt;
mod plan;
mod recheck;
mod search;
mod story;
mod variation;

pub use hunt::{HUNT_EVENTS, HuntPlan, HuntReport, HuntRun, OrderedRuns, counted, hunt_budget};
pub use plan::{ChosenMessage, Move, RunPlan, RunSize};
pub use recheck::Recheck;
pub use search::{BreakingMove, MoveOption, NextMoves, PropertyReport, SearchEnd, SearchReport};
pub use story::{AlignedSteps, ExcerptLine, ReplayVerdict, RunComparison, Story, StoryGap, StoryStep};
pub use variation::{SAME_AS_SOLUTION, Variation, VariationRules, VariedScenario};

use crate::TaskSpec;
use serde::{Deserialize, Serialize};

/// A program with everything that is needed to run it.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct TaskProgram {
    pub spec: TaskSpec,
    pub source: String,
}

/// A program and the task's solution. If parts of a scenario are left out, its checks may no longer make
/// sense. So a failure counts only if the solution passes in the same run.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct ProgramPair {
    pub own: TaskProgram,
    pub reference: TaskProgram,
}

/// A run, and the check or property that fails in it. The run ends there.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct FailingRun {
    pub plan: RunPlan,
    pub check: String,
}

/// The result of one seed in all scenarios that have random choices.
#[derive(Debug, Clone, PartialEq, Eq, Default, Serialize, Deserialize)]
pub struct SeedResult {
    pub runs: u32,
    /// Each failure with its message.
    pub failures: Vec<(FailingRun, String)>,
}

/// The smallest failing run so far.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct ShrinkProgress {
    pub smallest: FailingRun,
    pub original_size: RunSize,
    pub size: RunSize,
    pub runs: u32,
    /// Whether the run stops failing without any one of the parts that shrinking may leave out.
    pub is_minimal: bool,
    /// The messages of a task are written for its whole scenario. Those of a project describe the run as it is.
    pub may_name_omitted_parts: bool,
}
