//! The address of a task's live run: its programs, its scenario and its seed. `docs/live-runs.md` lists the parameters.

use crate::hooks::ProgramSlot;
use crate::route::Route;
use crate::session::{RunSource, SessionOptions};
use crate::state::RunConfig;
use crate::store::assignment;
use crate::strings::live_run as texts;
use crate::view::parameter;
use links::FailureLink;
use protocol::failure::{FailingRun, RunPlan, TaskProgram};
use protocol::{FIRST_SEED, NodePrograms, ScenarioInfo, Submission};
use tracks::{ProgramName, Task};

#[derive(Debug, Clone, PartialEq, Eq)]
pub struct RunAddress {
    /// One program, or two for a comparison.
    pub programs: Vec<ProgramName>,
    pub scenario: Option<String>,
    pub seed: Option<u64>,
    pub stage: Option<usize>,
    /// Holds the program `own`, and the run unless the address names a scenario.
    pub shared: Option<FailureLink>,
}

impl RunAddress {
    /// Fails with a sentence for the viewer.
    pub fn parse(query: &str, task: &Task) -> Result<Self, String> {
        let known = [task.program_names(), vec![ProgramName::Own]].concat();
        let program = |text| {
            let name = ProgramName::parse(text).filter(|name| known.contains(name));
            name.ok_or_else(|| {
                texts::unknown(texts::PROGRAM, text, &Vec::from_iter(known.iter().map(ToString::to_string)))
            })
        };
        let named = ["program", "beside"].into_iter().filter_map(|name| parameter(query, name));
        Ok(Self {
            programs: named.map(program).collect::<Result<_, _>>()?,
            scenario: parameter(query, "scenario").map(str::to_owned),
            seed: SessionOptions::parse(query).seed,
            stage: parameter(query, "stage").and_then(|text| text.parse().ok()),
            shared: parameter(query, "failure")
                .map(FailureLink::decode)
                .transpose()
                .map_err(|error| error.to_string())?,
        })
    }

    /// Returns each parameter as `&name=value`, or `None` if the program is too long for a link.
    pub fn parameters(&self) -> Option<String> {
        let mut text = String::new();
        text.extend(
            ["program", "beside"]
                .iter()
                .zip(&self.programs)
                .map(|(name, program)| format!("&{name}={program}")),
        );
        text.extend(self.scenario.as_ref().map(|name| format!("&scenario={name}")));
        text.extend(self.seed.filter(|seed| *seed != FIRST_SEED).map(|seed| format!("&seed={seed}")));
        text.extend(self.stage.map(|number| format!("&stage={number}")));
        if let Some(link) = &self.shared {
            text += &shared_parameters(link)?;
        }
        Some(text)
    }

    /// Returns the source of each program's run, or a sentence for the viewer.
    pub fn sources(
        &self,
        task: &Task,
        scenarios: &[ScenarioInfo],
        hunts: &[ScenarioInfo],
    ) -> Result<Vec<RunSource>, String> {
        let plan = self.plan(task, scenarios);
        let RunPlan::Seeded { scenario, seed, .. } = &plan else { return Err(texts::NO_MOVES.to_owned()) };
        if scenarios.iter().chain(hunts).all(|known| known.name != *scenario) {
            return Err(texts::unknown(
                texts::SCENARIO,
                scenario,
                &Vec::from_iter(scenarios.iter().map(|known| known.name.clone())),
            ));
        }
        // A link must open the same run for everybody, whatever they have saved.
        let mut complete = self.clone();
        if self.shared.is_none() {
            (complete.scenario, complete.seed) = (Some(scenario.clone()), Some(*seed));
        }
        if self.programs.contains(&ProgramName::Own) {
            let has_solution =
                |name: &ProgramName| *name == ProgramName::Solution || task.mistake(name).is_some();
            if self.programs.iter().any(has_solution) && !assignment::offers_solution(&task.id) {
                return Err(texts::NOT_OFFERED.to_owned());
            }
            complete.shared = Some(self.own_link(task, &plan)?);
        }
        let source = |name: &ProgramName| {
            let program = task.named_program(name).or_else(|| linked_program(task, complete.shared.clone()?));
            let mut source = run_source(task, name, program.expect("the names are checked"), plan.clone());
            if *name == ProgramName::Own && source.program.source != saved_program(task) {
                [source.program_name, source.node_label] = [texts::SHARED; 2].map(str::to_owned);
            }
            RunSource { parameters: complete.parameters(), ..source }
        };
        Ok(self.programs.iter().map(source).collect())
    }

    fn plan(&self, task: &Task, scenarios: &[ScenarioInfo]) -> RunPlan {
        // The first stage of a project is the plainest.
        let plain = if task.project.is_some() { scenarios.last() } else { scenarios.first() };
        let is_in_stage = |(name, _): &(&str, u64)| self.stage.is_none() || task.stage_of(name) <= self.stage;
        let showcase = task.showcase(&self.programs).filter(is_in_stage);
        let (scenario, seed) = match (&self.scenario, &self.shared) {
            (Some(name), _) => (name.as_str(), FIRST_SEED),
            (None, Some(link)) => return link.run.plan.clone(),
            (None, None) => showcase.unwrap_or((plain.map_or("", |info| &info.name), FIRST_SEED)),
        };
        RunPlan::whole(scenario, self.seed.unwrap_or(seed))
    }

    fn own_link(&self, task: &Task, plan: &RunPlan) -> Result<FailureLink, String> {
        let mut link = self.shared.clone().unwrap_or_else(|| FailureLink {
            run: FailingRun { plan: plan.clone(), check: String::new() },
            program: None,
            node_programs: NodePrograms::Learner,
            reference: Vec::new(),
        });
        if link.program.is_none() {
            let saved = Some(saved_program(task)).filter(|saved| *saved != task.starter);
            link.program = Some(saved.ok_or(texts::NO_OWN)?);
        }
        Ok(link)
    }
}

pub fn saved_program(task: &Task) -> String {
    ProgramSlot::new(&task.id, &task.starter).program()
}

fn linked_program(
    task: &Task,
    FailureLink { program, node_programs, reference, .. }: FailureLink,
) -> Option<TaskProgram> {
    Some(RunConfig { node_programs, reference, ..RunConfig::new(&program?, FIRST_SEED) }.programs(task).own)
}

pub fn shared_parameters(link: &FailureLink) -> Option<String> {
    link.encode().map(|text| format!("&failure={text}"))
}

pub fn label(name: &ProgramName) -> String {
    match name {
        ProgramName::Solution => texts::SOLUTION.to_owned(),
        ProgramName::Starter => texts::STARTER.to_owned(),
        ProgramName::Own => texts::OWN.to_owned(),
        ProgramName::Mistake(slug) => texts::mistake(slug),
        ProgramName::Module(module) => texts::module(module),
    }
}

/// The result has no address yet.
pub fn run_source(task: &Task, name: &ProgramName, program: TaskProgram, plan: RunPlan) -> RunSource {
    RunSource {
        program,
        program_name: label(name),
        node_label: if task.mistake(name).is_some() { texts::MISTAKE.to_owned() } else { label(name) },
        plan,
        picture: task.picture_spec(None),
        badges: task.badges.clone(),
        figure_event: None,
        route: Route::parse(&task.id),
        parameters: None,
        // A mistake is mostly the solution. Under a fault schedule, the debugger shows only the nodes' given code.
        shows_code: matches!(name, ProgramName::Starter | ProgramName::Own)
            || task.submission == Submission::FaultSchedule,
    }
}
