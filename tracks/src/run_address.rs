//! The address of a task's live run. The page, demos, syllabi and the command line all read it here.
//! `docs/live-runs.md` lists its parameters.

use crate::{LessonFigure, ProgramName, ScenarioSeed, Task};
use serde::{Deserialize, Serialize};
use std::fmt;
use worker_api::FIRST_SEED;

#[derive(Debug, Clone, PartialEq, Eq, Default, Serialize, Deserialize)]
pub struct RunAddress {
    /// The ID of the task.
    pub task: String,
    /// One program, or two for a comparison.
    pub programs: Vec<ProgramName>,
    pub scenario: Option<String>,
    pub seed: Option<u64>,
    pub stage: Option<usize>,
    /// An encoded link with the program `own`. It also holds the run, unless the address names a scenario.
    pub failure: Option<String>,
}

/// Returns the value of a parameter in an address or its query.
#[must_use]
pub fn parameter<'a>(query: &'a str, name: &str) -> Option<&'a str> {
    query.split(['?', '&']).find_map(|pair| pair.strip_prefix(name)?.strip_prefix('='))
}

pub struct AddressParts {
    pub path: String,
    /// The parameters, with their `?`.
    pub query: String,
}

/// Splits an address as people paste it.
#[must_use]
pub fn split_address(address: &str) -> AddressParts {
    // An address from the Embed dialog's HTML has escapes, and that of a prerendered page has `#` before its parameters.
    let address = address.trim().replace("&amp;", "&").replace("/#?", "?");
    let route_start = address.find("#/").unwrap_or(0);
    let query_start = address[route_start..].find('?').map_or(address.len(), |index| route_start + index);
    AddressParts { path: address[..query_start].to_owned(), query: address[query_start..].to_owned() }
}

impl RunAddress {
    /// Reads an address such as `07-consensus/pbft?program=solution`, with or without the site in front of it.
    /// Fails with a sentence.
    pub fn parse(address: &str) -> Result<Self, String> {
        let AddressParts { path, query } = split_address(address);
        let names: Vec<&str> = path.trim_end_matches("index.html").trim_end_matches('/').split('/').collect();
        let [.., track, task] = names[..] else {
            return Err(format!("{path:?} names no task, such as 07-consensus/pbft."));
        };
        Self::of_task(&format!("{track}/{task}"), &query)
    }

    /// Ignores the parameters that don't choose the run. Fails like [`Self::parse`].
    pub fn of_task(task: &str, query: &str) -> Result<Self, String> {
        let value = |name| parameter(query, name);
        let first = value("program")
            .ok_or_else(|| format!("A live run of {task} needs a program, such as program=solution."))?;
        Ok(Self {
            task: task.to_owned(),
            programs: [first].into_iter().chain(value("beside")).map(ProgramName::parse).collect(),
            scenario: value("scenario").map(str::to_owned),
            seed: value("seed").and_then(|text| text.parse().ok()),
            stage: value("stage").and_then(|text| text.parse().ok()),
            failure: value("failure").map(str::to_owned),
        })
    }

    /// Returns the slug of the task's track.
    #[must_use]
    pub fn track(&self) -> &str {
        self.task.split_once('/').expect("the ID of a task names its track").0
    }

    /// Returns each parameter as `&name=value`.
    #[must_use]
    pub fn parameters(&self) -> String {
        let programs = ["program", "beside"].iter().zip(&self.programs);
        let mut text: String = programs.map(|(name, program)| format!("&{name}={program}")).collect();
        text.extend(self.scenario.as_ref().map(|name| format!("&scenario={name}")));
        text.extend(self.seed.filter(|seed| *seed != FIRST_SEED).map(|seed| format!("&seed={seed}")));
        text.extend(self.stage.map(|number| format!("&stage={number}")));
        text.extend(self.failure.as_ref().map(|link| format!("&failure={link}")));
        text
    }

    /// `scenarios` names those of the task at the address's stage.
    #[must_use]
    pub fn scenario_and_seed<'a>(&'a self, task: &'a Task, scenarios: &[&'a str]) -> ScenarioSeed<'a> {
        // The first stage of a project is the plainest.
        let plain = if task.project.is_some() { scenarios.last() } else { scenarios.first() };
        let is_in_stage =
            |run: &ScenarioSeed<'_>| self.stage.is_none() || task.stage_of(run.scenario) <= self.stage;
        let showcase = task.showcase(&self.programs).filter(is_in_stage);
        let usual = match &self.scenario {
            Some(name) => ScenarioSeed::first_of(name),
            None => showcase.unwrap_or(ScenarioSeed::first_of(plain.copied().unwrap_or_default())),
        };
        ScenarioSeed { seed: self.seed.unwrap_or(usual.seed), ..usual }
    }

    /// Fails with a sentence if the task lacks one of the programs.
    pub fn check_programs(&self, task: &Task) -> Result<(), String> {
        let known = [task.program_names(), vec![ProgramName::Own]].concat();
        self.programs.iter().try_for_each(|name| check_name(task, "program", name, &known))
    }

    /// Like [`Self::check_programs`], but also checks the stage and the scenario. `run_names` lists the scenarios and hunts of the task
    /// at the chosen stage.
    pub fn check(
        &self,
        task: &Task,
        run_names: impl FnOnce(&Task) -> Result<Vec<String>, String>,
    ) -> Result<(), String> {
        self.check_programs(task)?;
        let stages = Vec::from_iter(1..=task.stages().len());
        self.stage.iter().try_for_each(|stage| check_name(task, "stage", stage, &stages))?;
        self.check_scenario(task, &run_names(&task.at_stage(self.stage.unwrap_or(task.stages().len())))?)
    }

    /// Fails with a sentence unless the scenario is one of the `known` ones.
    pub fn check_scenario(&self, task: &Task, known: &[String]) -> Result<(), String> {
        self.scenario.iter().try_for_each(|name| check_name(task, "scenario", name, known))
    }
}

fn check_name<T: PartialEq + fmt::Display>(
    task: &Task,
    kind: &str,
    name: &T,
    known: &[T],
) -> Result<(), String> {
    if known.is_empty() {
        return Err(format!("{} has no {kind}s.", task.id));
    }
    let names = Vec::from_iter(known.iter().map(ToString::to_string)).join(", ");
    known
        .contains(name)
        .then_some(())
        .ok_or_else(|| format!("{} has no {kind} \"{name}\". It has: {names}.", task.id))
}

/// Writes the address without `#/`.
impl fmt::Display for RunAddress {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{}?{}", self.task, self.parameters().trim_start_matches('&'))
    }
}

impl Task {
    /// Returns the lesson's figures of this run that share the picture of the first one.
    #[must_use]
    pub fn figures_of(&self, program: &ProgramName, scenario: &str, seed: u64) -> Vec<&LessonFigure> {
        let is_of_run = |figure: &&LessonFigure| {
            figure.program() == *program && figure.scenario == scenario && figure.seed == seed
        };
        let mut figures: Vec<_> = self.described_figures().filter(is_of_run).collect();
        let picture = figures.first().map(|figure| &figure.picture);
        figures.retain(|figure| Some(&figure.picture) == picture);
        figures
    }

    /// Returns the function that draws these programs in a run. It is that of the run's figures, so that their captions fit.
    #[must_use]
    pub fn run_picture(&self, programs: &[ProgramName], scenario: &str, seed: u64) -> Option<&str> {
        let figure = programs.iter().find_map(|name| self.figures_of(name, scenario, seed).first().copied());
        figure.map(|figure| figure.picture.as_str()).or(self.picture.as_deref())
    }

    /// Returns the run that shows the solution beside a program that fails.
    #[must_use]
    pub fn problem_address(&self) -> Option<RunAddress> {
        let mut address = RunAddress { task: self.id.clone(), ..RunAddress::default() };
        if self.project.is_some() {
            address.programs =
                vec![ProgramName::Solution, ProgramName::Mistake(self.mistakes.first()?.slug.clone())];
            return Some(address);
        }
        // `verify` demands that the starter fails the scenario in `opens`, or else the first one.
        let scenario = self.opens.as_deref().or(self.first_scenario.as_deref())?;
        address.programs = vec![ProgramName::Solution, ProgramName::Starter];
        Some(RunAddress { scenario: Some(scenario.to_owned()), ..address })
    }
}

#[cfg(test)]
mod tests {
    use super::RunAddress;

    #[test]
    fn an_address_is_read_as_people_paste_it() {
        let plain = "07-consensus/pbft?program=solution&beside=mistake-a&scenario=lies&seed=7";
        for address in [
            plain.to_owned(),
            format!(" #/{plain}&view=present "),
            format!("https://example.org/lab/index.html?from=mail#/{}", plain.replace('&', "&amp;")),
            format!("https://example.org/lab/{}", plain.replace('?', "/#?")),
        ] {
            assert_eq!(RunAddress::parse(&address).unwrap().to_string(), plain, "{address}");
        }
        assert!(RunAddress::parse("pbft?program=solution").unwrap_err().contains("names no task"));
        assert!(RunAddress::parse("07-consensus/pbft").unwrap_err().contains("needs a program"));
    }
}
