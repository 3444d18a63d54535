//! What the page and the simulation worker say to each other, as postcard bytes.
//!
//! A worker answers requests in order. While it runs it posts [`Response::Progress`] and finished
//! reports as they come, so that a page which terminates it loses nothing that was shown.

use crate::{Diagnostic, ScenarioReport, Variable};
use serde::{Deserialize, Serialize};

/// What the worker needs of a task to judge a program for it: its sources, nothing for eyes.
#[derive(Debug, Clone, PartialEq, Eq, Default, Serialize, Deserialize)]
pub struct TaskSpec {
    /// `<track>/<task>`.
    pub task: String,
    /// The text of `scenarios.py`.
    pub scenarios: String,
    /// Modules that scenarios may import: (name, text), from `tracks/lib`.
    pub library: Vec<(String, String)>,
    /// The names of the task's checks, in the order shown.
    pub checks: Vec<String>,
    /// Code that the task gives: it shares one namespace with the learner's program and is loaded first, in this order.
    pub given: Vec<GivenFile>,
    /// Functions of the learner's program that are left out, so that those of `given` run in their place.
    pub replaced: Vec<String>,
    /// What the learner hands in.
    pub submission: Submission,
    /// Who plays nodes in the learner's stead.
    pub node_programs: NodePrograms,
}

/// A file of code that learners read but do not write.
#[derive(Debug, Clone, PartialEq, Eq, Default, Serialize, Deserialize)]
pub struct GivenFile {
    /// The name that error messages and the page's tabs show: `push_sum.py`.
    pub name: String,
    /// Its text.
    pub text: String,
}

/// What a learner hands in.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Default, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum Submission {
    /// The program of the nodes.
    #[default]
    Node,
    /// A storm, for nodes that modules play.
    #[serde(rename = "storm")]
    FaultSchedule,
}

/// Who plays nodes in the learner's stead: nobody, or a module by its name.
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
    /// The module that plays a node, if one does.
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

/// What the page asks.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub enum Request {
    /// List the scenarios and what each claims, without running any. Answer: [`Response::Listed`].
    List {
        /// The task.
        spec: TaskSpec,
    },
    /// Judge a program. Answers: [`Response::Progress`] and [`Response::Report`] for each scenario and
    /// seed, then [`Response::Judged`].
    Judge {
        /// The task.
        spec: TaskSpec,
        /// The learner's source.
        program: String,
        /// The scenarios to run, by name; all of them when empty.
        scenarios: Vec<String>,
        /// The first seed.
        seed: u64,
        /// How many seeds from there for each scenario; a failing one ends its scenario.
        seeds: u32,
    },
    /// Judge a program under one scenario and seed and tell the storm it met. Answers:
    /// [`Response::Report`], [`Response::Storm`].
    Record {
        /// The task.
        spec: TaskSpec,
        /// The learner's source.
        program: String,
        /// The scenario, by name.
        scenario: String,
        /// The seed.
        seed: u64,
    },
    /// Play a storm on a program. Answers: [`Response::Report`], [`Response::Judged`].
    Replay {
        /// The task.
        spec: TaskSpec,
        /// The learner's source.
        program: String,
        /// The storm, as [`Response::Storm`] told it.
        recorded_run: String,
    },
    /// Read the top-level variables of every node just after an event of a run. Answer:
    /// [`Response::Inspected`].
    Inspect {
        /// The task.
        spec: TaskSpec,
        /// The learner's source.
        program: String,
        /// The scenario, by name.
        scenario: String,
        /// The seed.
        seed: u64,
        /// The event, as a position in the trace.
        event: u32,
    },
}

/// What the worker answers.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize)]
pub enum Response {
    /// The worker is up; `build` must equal the page's own.
    Ready {
        /// The build id.
        build: String,
    },
    /// The scenarios of a task.
    Listed {
        /// In the order of `scenarios.py`.
        scenarios: Vec<ScenarioInfo>,
    },
    /// A run begins.
    Progress {
        /// The scenario, by name.
        scenario: String,
        /// Its seed.
        seed: u64,
        /// Runs finished so far.
        done: u32,
        /// Runs to come at the most, finished ones included.
        total: u32,
    },
    /// A run is judged.
    Report(Box<ScenarioReport>),
    /// A storm, as text that can be kept, shared and sent back.
    Recorded {
        /// The text.
        text: String,
    },
    /// The request is answered whole.
    Judged {
        /// Whether every run passed.
        passed: bool,
    },
    /// The program or the scenarios could not even be loaded.
    LoadFailed {
        /// Why.
        diagnostics: Vec<Diagnostic>,
    },
    /// The variables asked for: (node's name, its variables); a dead node has none.
    Inspected {
        /// In the order of the cluster.
        nodes: Vec<(String, Vec<Variable>)>,
    },
    /// A bug of the playground: the worker cannot go on and wants to be replaced.
    InternalError {
        /// What it knows.
        message: String,
    },
}

/// A scenario before it runs.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct ScenarioInfo {
    /// Its function in `scenarios.py`.
    pub name: String,
    /// The sentence that tells what happens in it.
    pub title: String,
    /// The checks it claims.
    pub checks: Vec<String>,
}
