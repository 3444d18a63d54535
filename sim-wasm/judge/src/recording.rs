//! A storm that can be handed around: what a run's weather was, apart from the program. It is exported
//! as text, read back with suspicion, and played on any program of the same scenario.

use crate::run::{build_engine, build_report};
use engine::{Choice, Random, RecordedChoices, Recording};
use serde::{Deserialize, Serialize};
use std::sync::mpsc;
use trace::protocol::TaskSpec;
use trace::{Diagnostic, Digest, ScenarioReport};

/// What a file that holds a storm begins with, so that it is not taken for anything else.
const FORMAT: &str = "netsplit storm 2";

/// The format of the first release, which held no sources.
const FORMAT_V1: &str = "netsplit storm 1";

/// Bytes of a storm as text at the most.
const TEXT_BYTES_MAX: usize = 64 * 1024 * 1024;

/// A storm and where it comes from.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct RecordedRun {
    kind: String,
    /// `<track>/<task>`.
    pub task: String,
    /// The scenario, by name.
    pub scenario: String,
    /// The digest of the program that met it, in hexadecimal digits.
    pub program: String,
    /// The digest of that run's trace, in hexadecimal digits.
    pub trace: String,
    /// The choices.
    #[serde(rename = "storm")]
    pub recording: RecordedChoices,
    /// The scenarios, so that the run can be replayed when the task has changed.
    #[serde(default)]
    pub sources: Option<ScenarioSources>,
}

/// The scenarios of a task as they were when a run was recorded.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct ScenarioSources {
    /// The text of `scenarios.py`.
    pub scenarios: String,
    /// The modules that it imports: (name, text).
    pub library: Vec<(String, String)>,
}

impl RecordedRun {
    /// As text, JSON.
    ///
    /// # Panics
    /// Never: it is plain data.
    #[must_use]
    pub fn to_json(&self) -> String {
        serde_json::to_string(self).expect("plain data can be written")
    }

    /// Reads what [`RecordedRun::to_json`] wrote.
    ///
    /// # Errors
    /// In a sentence, when the text is something else.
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

/// As [`crate::run`], and what the run's choices were.
///
/// # Errors
/// As [`crate::run`].
pub fn record(
    spec: &TaskSpec,
    program: &str,
    scenario: &str,
    seed: u64,
) -> Result<(ScenarioReport, RecordedRun), Vec<Diagnostic>> {
    let (sender, receiver) = mpsc::channel();
    let chooser = Recording { chooser: Random { seed }, choices: sender };
    let mut engine = build_engine(spec, program, scenario, Box::new(chooser))?;
    let stop_reason = engine.run();
    let report = build_report(engine, &stop_reason, scenario, seed);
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
    Ok((report, recorded))
}

/// Plays a storm on a program: the one that met it first, or another. The scenarios are those of the recording, or of
/// `exam` where it holds none.
///
/// # Errors
/// As [`crate::run`].
pub fn replay(
    spec: &TaskSpec,
    program: &str,
    recorded: &RecordedRun,
) -> Result<ScenarioReport, Vec<Diagnostic>> {
    let chooser = Box::new(recorded.recording.chooser());
    let mut spec = spec.clone();
    if let Some(ScenarioSources { scenarios, library }) = recorded.sources.clone() {
        (spec.scenarios, spec.library) = (scenarios, library);
    }
    let mut engine = build_engine(&spec, program, &recorded.scenario, chooser)?;
    let stop_reason = engine.run();
    Ok(build_report(engine, &stop_reason, &recorded.scenario, recorded.recording.seed))
}
