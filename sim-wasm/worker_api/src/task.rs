//! The parts of a task that a worker needs.

use crate::failure::VariationRules;
use serde::{Deserialize, Serialize};

/// The file name of the reference solution in error messages. It also names that program in [`NodePrograms`].
pub const SOLUTION_FILE: &str = "solution.py";

/// The parts of a task that the worker needs to judge a program. Lessons and hints are not included.
#[derive(Debug, Clone, PartialEq, Eq, Default, Serialize, Deserialize)]
pub struct TaskSpec {
    /// The task's path, `<track>/<task>`.
    pub task: String,
    #[serde(default)]
    pub kind: TaskKind,
    /// The text of `scenarios.py`.
    pub scenarios: String,
    /// The name and source of each module from `tracks/lib` that scenarios may import.
    pub library: Vec<(String, String)>,
    /// The names of the task's checks, in the order shown.
    pub checks: Vec<String>,
    /// Code that the task gives: it shares one namespace with the learner's program and is loaded first, in this order.
    pub given: Vec<GivenFile>,
    /// Functions of the learner's program that are left out, so that those of `given` run in their place.
    pub replaced: Vec<String>,
    pub submission: Submission,
    pub node_programs: NodePrograms,
    /// The reference solution if `node_programs` or `variation` needs it, and otherwise empty.
    pub solution: String,
    /// Projects and fault schedules have none.
    pub variation: Option<VariationRules>,
    /// Grading sets this, so that no invariant can end a hunt or use up its time.
    #[serde(default)]
    pub skips_invariants: bool,
}

/// Says who has designed the program, and whose rules it follows.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Default, Serialize, Deserialize)]
pub enum TaskKind {
    /// The lesson prescribes the messages, so the program can be compared with the solution.
    #[default]
    Lesson,
    Project,
    /// `netsplit test` makes up this task for a program that follows Maelstrom's rules.
    Maelstrom,
}

/// A file of code that learners read but do not write.
#[derive(Debug, Clone, PartialEq, Eq, Default, Serialize, Deserialize)]
pub struct GivenFile {
    /// The name that error messages and the page's tabs show: `push_sum.py`.
    pub name: String,
    pub text: String,
}

/// The kind of code that a learner writes for a task.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Default, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum Submission {
    /// The program of the nodes.
    #[default]
    Node,
    /// A fault schedule that runs against prebuilt modules. The alias is for task files of the first release.
    #[serde(alias = "storm")]
    FaultSchedule,
}

/// Selects which nodes run the learner's program and which run a named module. The reference solution counts as the
/// module [`SOLUTION_FILE`].
#[derive(Debug, Clone, PartialEq, Eq, Default, Serialize, Deserialize)]
pub enum NodePrograms {
    /// All nodes run the learner's program.
    #[default]
    Learner,
    /// Every second node, `n2`, `n4`, ..., runs the module.
    Mixed(String),
    /// All nodes run the module.
    Module(String),
}

impl NodePrograms {
    /// Returns the module that runs on all nodes or on some.
    #[must_use]
    pub fn module(&self) -> Option<&str> {
        match self {
            Self::Mixed(module) | Self::Module(module) => Some(module),
            Self::Learner => None,
        }
    }

    #[must_use]
    pub fn uses_solution(&self) -> bool {
        self.module() == Some(SOLUTION_FILE)
    }

    /// Returns the module that `node` runs, or `None` if it runs the learner's program.
    #[must_use]
    pub fn module_for(&self, node: &str) -> Option<&str> {
        let is_even = node.bytes().last().is_some_and(|digit| digit.is_ascii_digit() && digit % 2 == 0);
        match self {
            Self::Mixed(module) if is_even => Some(module),
            Self::Module(module) => Some(module),
            Self::Learner | Self::Mixed(_) => None,
        }
    }
}
