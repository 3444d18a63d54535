//! Finds the names of a task's scenarios and hunts without running the task.

use crate::Task;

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
}

/// Returns the names in the calls of `hunt`. A module makes these calls inside its functions.
fn called_hunts(source: &str) -> impl Iterator<Item = &str> {
    let arguments = source.split("hunt(").skip(1).map(str::trim_start);
    arguments.filter_map(|text| text.strip_prefix(['"', '\''])?.split(['"', '\'']).next())
}
