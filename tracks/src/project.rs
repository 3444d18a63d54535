//! A project is a task that starts with an empty editor and grows through stages. The projects form one more track.
//!
//! It has no starter and no given code. [`Task::at_stage`] cuts its scenarios off after a stage, so the judge and all tools for
//! failures see an ordinary task. Its solutions are programs of several files, and its mistakes are edits of them.
//! `docs/writing-projects.md` describes the files.

use crate::course::{Task, TaskCard};
use crate::demo::Selector;
use serde::{Deserialize, Serialize};

/// The slug of the track that holds the projects.
pub const PROJECTS: &str = "projects";
const STAGE_INFIX: &str = "?stage=";

/// A project without its texts.
#[derive(Debug, Clone, PartialEq, Eq, Default, Serialize, Deserialize)]
pub struct ProjectCard {
    pub summary: String,
    /// The titles of the stages.
    pub stages: Vec<String>,
    /// The slugs of the tracks that lead to the project.
    pub tracks: Vec<String>,
    /// The name of each hunt, and the stage that adds it.
    pub hunts: Vec<(String, usize)>,
}

#[derive(Debug, Clone, PartialEq, Eq, Default, Serialize, Deserialize)]
pub struct Project {
    pub stages: Vec<Stage>,
    /// The slug of a project whose program can be the start of this one.
    pub starts_from: Option<String>,
    pub live: ProjectSession,
    /// A right program of another design than the reference. It shows that the scenarios judge only from outside.
    pub second_solution: String,
}

#[derive(Debug, Clone, PartialEq, Eq, Default, Serialize, Deserialize)]
pub struct Stage {
    pub title: String,
    /// The stage's part of the brief in Markdown, without its heading.
    pub brief: String,
    pub hints: Vec<String>,
    pub pass: crate::PassTable,
    /// The names of the functions in the stage's part of `scenarios.py`.
    pub scenarios: Vec<String>,
    /// Those of the names that are hunts.
    pub hunts: Vec<String>,
    /// The number of bytes of `scenarios.py` up to the end of that part.
    pub scenarios_end: usize,
}

/// The setup in which a learner breaks their own system by hand.
#[derive(Debug, Clone, PartialEq, Eq, Default, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct ProjectSession {
    pub nodes: u32,
    #[serde(default)]
    pub services: Vec<String>,
    pub workload: Option<String>,
    /// The node that the buttons send requests to, crash and pause. The default is the first one that runs.
    pub target: Option<Selector>,
    /// Examples of requests, as JSON.
    #[serde(default)]
    pub requests: Vec<String>,
}

impl TaskCard {
    /// A task counts as one stage.
    #[must_use]
    pub fn last_stage(&self) -> usize {
        self.project.as_ref().map_or(1, |project| project.stages.len())
    }

    /// Returns the first stage that has this hunt. A hunt that no stage names belongs to all of them.
    #[must_use]
    pub fn stage_of_hunt(&self, hunt: &str) -> usize {
        let mut hunts = self.project.iter().flat_map(|project| &project.hunts);
        hunts.find(|(name, _)| name == hunt).map_or(1, |(_, stage)| *stage)
    }

    /// Returns the title of the task or of one of its stages, or `None` if it has no such stage.
    #[must_use]
    pub fn title_at(&self, stage: Option<usize>) -> Option<String> {
        let Some(number) = stage else { return Some(self.title.clone()) };
        let title = self.project.as_ref()?.stages.get(number.checked_sub(1)?)?;
        Some(format!("{}, stage {number}: {title}", self.title))
    }
}

impl Task {
    /// Returns the cluster that runs on CPython, if the task builds a whole system.
    #[must_use]
    pub fn cluster(&self) -> Option<&ProjectSession> {
        self.project.as_ref().map(|project| &project.live).or(self.kept_cluster.as_ref())
    }

    /// Returns the stages of a project, and none for other tasks.
    #[must_use]
    pub fn stages(&self) -> &[Stage] {
        self.project.as_ref().map_or(&[], |project| &project.stages)
    }

    /// Returns the task with the scenarios of stages 1 to `number`, and the hints and the pass of the last of them. If there is no
    /// such stage, the task stays whole.
    #[must_use]
    pub fn at_stage(&self, number: usize) -> Self {
        let mut task = self.clone();
        if let Some(stage) = number.checked_sub(1).and_then(|index| self.stages().get(index)) {
            task.scenarios.truncate(stage.scenarios_end);
            task.hints.clone_from(&stage.hints);
            task.pass.clone_from(&stage.pass);
        }
        task
    }

    /// Returns the number of the stage that adds a scenario or a hunt, from 1.
    #[must_use]
    pub fn stage_of(&self, scenario: &str) -> Option<usize> {
        let adds = |stage: &Stage| stage.scenarios.iter().any(|name| name == scenario);
        self.stages().iter().position(adds).map(|index| index + 1)
    }

    /// Returns the picture function of the stage that adds a scenario or a hunt.
    #[must_use]
    pub fn stage_picture(&self, scenario: &str) -> Option<&str> {
        self.stages()[self.stage_of(scenario)? - 1].pass.picture.as_deref()
    }
}

/// Returns the ID of one stage of a project. Like the ID of a task, it is an address and a key of saved progress.
#[must_use]
pub fn stage_id(project: &str, number: usize) -> String {
    format!("{project}{STAGE_INFIX}{number}")
}

pub struct StageAddress<'a> {
    /// The ID of the task or the whole project.
    pub task: &'a str,
    /// This counts from 1.
    pub stage: Option<usize>,
}

/// Takes the ID of a stage apart, and returns any other ID as it is.
#[must_use]
pub fn split_stage(id: &str) -> StageAddress<'_> {
    let parts = id
        .split_once(STAGE_INFIX)
        .and_then(|(task, number)| Some(StageAddress { task, stage: Some(number.parse().ok()?) }));
    parts.unwrap_or(StageAddress { task: id, stage: None })
}
