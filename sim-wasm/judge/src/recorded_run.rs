//! Records the random choices of a run, stores them as JSON, and replays them with any program for the same
//! scenario.

use crate::programs::prepared::PreparedTask;
use crate::run::build_report;
use engine::{Choice, ChoiceRecorder, Limits, Random, RecordedChoices};
use serde::{Deserialize, Serialize};
use std::sync::mpsc;
use trace::{Diagnostic, Digest, ScenarioReport};
use worker_api::TaskSpec;

/// Identifies the file format and its version.
const FORMAT: &str = "netsplit storm 2";

/// The format of the first release, which has no `sources`.
const FORMAT_V1: &str = "netsplit storm 1";

const TEXT_BYTES_MAX: usize = 64 * 1024 * 1024;

/// The random choices of a run, with the task, scenario and program that they were recorded for.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct RecordedRun {
    kind: String,
    /// The task's ID, `<track>/<task>`.
    pub task: String,
    pub scenario: String,
    /// The digest of the recorded program's source, in hexadecimal.
    pub program: String,
    /// The digest of the recorded trace, in hexadecimal.
    pub trace: String,
    /// The JSON key is that of the first release, so that its files still load.
    #[serde(rename = "storm")]
    pub recording: RecordedChoices,
    /// The scenarios are included so that the run can be replayed after the task has changed.
    #[serde(default)]
    pub sources: Option<ScenarioSources>,
}

/// The scenarios of a task as they were when a run was recorded.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct ScenarioSources {
    /// The text of `scenarios.py`.
    pub scenarios: String,
    /// The modules that `scenarios.py` imports, as (name, source).
    pub library: Vec<(String, String)>,
}

impl RecordedRun {
    #[must_use]
    pub fn to_json(&self) -> String {
        serde_json::to_string(self).expect("a recorded run has only types that JSON supports")
    }

    /// Parses and validates the output of [`Self::to_json`]. The text is untrusted, and an error is a message
    /// for the user.
    pub fn from_json(text: &str) -> Result<Self, String> {
        if text.len() > TEXT_BYTES_MAX {
            return Err(format!("this is not a recorded run: it is larger than {} MB", TEXT_BYTES_MAX >> 20));
        }
        let recorded: Self =
            serde_json::from_str(text).map_err(|error| format!("this is not a recorded run: {error}"))?;
        let choices = &recorded.recording.choices;
        if ![FORMAT, FORMAT_V1].contains(&recorded.kind.as_str()) {
            return Err(format!(
                "this recorded run has the format {:?}, but only {FORMAT:?} and {FORMAT_V1:?} can be read",
                recorded.kind
            ));
        }
        match choices.iter().position(|choice| choice.chosen >= choice.options) {
            Some(index) => Err(format!("choice {index} of this recorded run is not one of its options")),
            None => Ok(recorded),
        }
    }
}

pub struct RunWithRecord {
    pub report: ScenarioReport,
    pub recorded: RecordedRun,
}

/// Runs like [`crate::run`], and also records the random choices.
pub fn record(
    spec: &TaskSpec,
    program: &str,
    scenario: &str,
    seed: u64,
) -> Result<RunWithRecord, Vec<Diagnostic>> {
    let (sender, receiver) = mpsc::channel();
    let chooser = ChoiceRecorder { chooser: Random { seed }, choices: sender };
    let task = PreparedTask::new(spec, program)?;
    let mut engine = task.engine(scenario, Box::new(chooser), Limits::default());
    let stop_reason = engine.run();
    let report = build_report(engine, &stop_reason, scenario, seed, task.is_project);
    let choices: Vec<Choice> = receiver.try_iter().collect();
    let recorded = RecordedRun {
        kind: FORMAT.to_owned(),
        task: spec.task.clone(),
        scenario: scenario.to_owned(),
        program: Digest::of_text(program).to_string(),
        trace: report.digest.to_string(),
        recording: RecordedChoices { seed, choices },
        sources: Some(ScenarioSources { scenarios: spec.scenarios.clone(), library: spec.library.clone() }),
    };
    Ok(RunWithRecord { report, recorded })
}

/// Runs any program with recorded choices. Uses the scenarios of the recorded run, or those of `spec` if that
/// has none. Fails like [`crate::run`].
pub fn replay(
    spec: &TaskSpec,
    program: &str,
    recorded: &RecordedRun,
) -> Result<ScenarioReport, Vec<Diagnostic>> {
    let chooser = Box::new(recorded.recording.chooser());
    let mut spec = spec.clone();
    if let Some(ScenarioSources { scenarios, library }) = recorded.sources.clone() {
        spec.scenarios = scenarios;
        spec.library = library;
    }
    let task = PreparedTask::new(&spec, program)?;
    let mut engine = task.engine(&recorded.scenario, chooser, Limits::default());
    let stop_reason = engine.run();
    Ok(build_report(engine, &stop_reason, &recorded.scenario, recorded.recording.seed, task.is_project))
}
