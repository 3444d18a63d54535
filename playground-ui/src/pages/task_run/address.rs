//! Turns the address of a task's live run into the runs that it names.

use crate::address::Route;
use crate::hooks::ProgramSlot;
use crate::session::RunSource;
use crate::state::RunConfig;
use crate::store::{self, assignment};
use crate::strings::live_run as texts;
use links::FailureLink;
use tracks::{EarlierSolution, ProgramName, RunAddress, Task};
use worker_api::failure::{FailingRun, RunPlan, TaskProgram};
use worker_api::{FIRST_SEED, NodePrograms, ScenarioInfo, Submission};

/// Returns the link that the address carries. Fails with a sentence for the viewer.
pub fn shared_link(address: &RunAddress) -> Result<Option<FailureLink>, String> {
    address.failure.as_deref().map(FailureLink::decode).transpose().map_err(|error| error.to_string())
}

/// Returns the source of each program's run, or a sentence for the viewer.
pub fn sources(
    address: &RunAddress,
    task: &Task,
    scenarios: &[ScenarioInfo],
    hunts: &[ScenarioInfo],
) -> Result<Vec<RunSource>, String> {
    let mut shared = shared_link(address)?;
    let plan = plan(address, shared.as_ref(), task, scenarios);
    let RunPlan::Seeded { scenario, seed, .. } = &plan else { return Err(texts::NO_MOVES.to_owned()) };
    let named = RunAddress { scenario: Some(scenario.clone()), seed: Some(*seed), ..address.clone() };
    named.check_scenario(
        task,
        &Vec::from_iter(scenarios.iter().chain(hunts).map(|known| known.name.clone())),
    )?;
    // A link must open the same run for everybody, whatever they have saved.
    let mut complete = Some(if shared.is_none() { named } else { address.clone() });
    if address.programs.contains(&ProgramName::Own) {
        let has_solution =
            |name: &ProgramName| *name == ProgramName::Solution || task.mistake(name).is_some();
        if address.programs.iter().any(has_solution) && !assignment::offers_solution(&task.id) {
            return Err(texts::NOT_OFFERED.to_owned());
        }
        let link = own_link(shared, task, &plan)?;
        complete = complete.and_then(|address| Some(RunAddress { failure: Some(link.encode()?), ..address }));
        shared = Some(link);
    }
    let source = |name: &ProgramName| {
        let program = task.named_program(name).or_else(|| linked_program(task, shared.clone()?));
        let mut source = run_source(task, name, program.expect("the names are checked"), plan.clone());
        if task.is_part_scenario(scenario) {
            source.program.spec = task.with_part_scenarios(source.program.spec);
        }
        if *name == ProgramName::Own && source.program.source != saved_program(task) {
            [source.program_name, source.node_label] = [texts::SHARED; 2].map(str::to_owned);
        }
        let picture = task.picture_spec(task.run_picture(&address.programs, scenario, *seed));
        RunSource { address: complete.clone(), picture, ..source }
    };
    Ok(address.programs.iter().map(source).collect())
}

fn plan(
    address: &RunAddress,
    shared: Option<&FailureLink>,
    task: &Task,
    scenarios: &[ScenarioInfo],
) -> RunPlan {
    if let Some(link) = shared.filter(|_| address.scenario.is_none()) {
        return link.run.plan.clone();
    }
    let names = Vec::from_iter(scenarios.iter().map(|info| info.name.as_str()));
    let run = address.scenario_and_seed(task, &names);
    RunPlan::whole(run.scenario, run.seed)
}

fn own_link(shared: Option<FailureLink>, task: &Task, plan: &RunPlan) -> Result<FailureLink, String> {
    let mut link = shared.unwrap_or_else(|| FailureLink {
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

/// A link holds one program, so the learner's earlier code stands at its top.
pub fn saved_program(task: &Task) -> String {
    EarlierSolution::join(&store::used_earlier_solutions(task))
        + &ProgramSlot::new(&task.id, &task.starter).program()
}

fn linked_program(
    task: &Task,
    FailureLink { program, node_programs, reference, .. }: FailureLink,
) -> Option<TaskProgram> {
    Some(RunConfig { node_programs, reference, ..RunConfig::new(&program?, FIRST_SEED) }.programs(task).own)
}

pub fn label(name: &ProgramName) -> String {
    match name {
        ProgramName::Solution => texts::SOLUTION.to_owned(),
        ProgramName::Starter => texts::STARTER.to_owned(),
        ProgramName::Own => texts::OWN.to_owned(),
        ProgramName::Mistake(slug) => texts::mistake(slug),
        ProgramName::Module(module) => texts::module(module),
        ProgramName::Unknown(text) => text.clone(),
    }
}

/// The result has no address yet.
pub fn run_source(task: &Task, name: &ProgramName, program: TaskProgram, plan: RunPlan) -> RunSource {
    RunSource {
        program,
        solution: task.solution.clone(),
        program_name: label(name),
        node_label: if task.mistake(name).is_some() { texts::MISTAKE.to_owned() } else { label(name) },
        plan,
        picture: task.picture_spec(None),
        badges: task.badges.clone(),
        looks: task.looks.clone(),
        figure: None,
        stops: Vec::new(),
        pass: None,
        route: Route::parse(&task.id),
        address: None,
        untested: task.untested.clone(),
        // A mistake is mostly the solution. Under a fault schedule, the debugger shows only the nodes' given code.
        shows_code: matches!(name, ProgramName::Starter | ProgramName::Own)
            || task.submission == Submission::FaultSchedule,
    }
}
