//! Checks the parameters of a live run's address without running the task, for syllabi and single files.

use crate::{ProgramName, Task};

impl Task {
    /// Returns the names of the functions with the decorator `scenario`.
    #[must_use]
    pub fn scenario_names(&self) -> Vec<&str> {
        let definitions =
            self.scenarios.split("\n@scenario").skip(1).filter_map(|rest| rest.split_once("def "));
        definitions.filter_map(|(_, definition)| definition.split('(').next()).collect()
    }

    /// Returns the scenarios and hunts that the task's files spell out, for a caller without the interpreter.
    /// It includes the hunts of an imported module, even if the task doesn't use them.
    #[must_use]
    pub fn written_run_names(&self) -> Vec<String> {
        let files = self.library.iter().map(|(_, text)| text).chain([&self.scenarios]);
        let hunts = files.flat_map(|text| called_hunts(text));
        self.scenario_names().into_iter().chain(hunts).map(str::to_owned).collect()
    }

    /// Fails with a sentence if `query` names no program, or a program, stage or scenario that the task lacks.
    /// `run_names` lists the scenarios and hunts of the task at the chosen stage.
    pub fn check_run_parameters(
        &self,
        query: &str,
        run_names: impl FnOnce(&Self) -> Result<Vec<String>, String>,
    ) -> Result<(), String> {
        let value =
            |name: &str| query.split(['?', '&']).find_map(|pair| pair.strip_prefix(name)?.strip_prefix('='));
        let check = |kind: &str, value: Option<&str>, known: Vec<String>| match value {
            Some(_) if known.is_empty() => Err(format!("{} has no {kind}s.", self.id)),
            Some(name) if known.iter().all(|other| other != name) => {
                Err(format!("{} has no {kind} {name:?}. It has: {}.", self.id, known.join(", ")))
            }
            _ => Ok(()),
        };
        if value("program").is_none() {
            return Err(format!("A live run of {} needs a program, such as program=solution.", self.id));
        }
        let programs = [self.program_names(), vec![ProgramName::Own]].concat();
        for name in ["program", "beside"] {
            check("program", value(name), programs.iter().map(ToString::to_string).collect())?;
        }
        let stages = 1..=self.stages().len();
        check("stage", value("stage"), stages.map(|number| number.to_string()).collect())?;
        let stage =
            value("stage").map_or(self.stages().len(), |text| text.parse().expect("it names a stage"));
        let scenarios = run_names(&self.at_stage(stage))?;
        check("scenario", value("scenario"), scenarios)
    }
}

/// Returns the names in the calls of `hunt`. A module makes these calls inside its functions.
fn called_hunts(source: &str) -> impl Iterator<Item = &str> {
    let arguments = source.split("hunt(").skip(1).map(str::trim_start);
    arguments.filter_map(|text| text.strip_prefix(['"', '\''])?.split(['"', '\'']).next())
}
