//! Opens the runs that the address of a task's live run names, as the page does.

use crate::report::format_diagnostics;
use crate::{course, judging};
use links::FailureLink;
use proof::AddressedRun;
use tracks::demo::{Demo, DemoCard, DemoStart, ProgramRun, derive_steps};
use tracks::{CourseSource, ProgramName, RunAddress, ScenarioSeed, Task};
use worker_api::failure::{RunPlan, TaskProgram};
use worker_api::live::ScenarioStart;

/// Returns the names of a task's scenarios and hunts.
pub fn run_names(task: &Task) -> Result<Vec<String>, String> {
    // The interpreter needs the large stack of a judge's thread.
    let listed = judging::in_parallel(&[task.spec()], judge::list_all).remove(0);
    let [scenarios, _, hunts] = listed.map_err(|errors| format_diagnostics(&errors))?;
    Ok(scenarios.into_iter().chain(hunts).map(|scenario| scenario.name).collect())
}

/// An author's course can name a task of Netsplit's own. Fails if the task lacks something that the address names.
pub fn find_task(source: &CourseSource, address: &RunAddress) -> Result<Task, String> {
    let track = address.task.split('/').next().unwrap_or_default();
    let find = |source: &CourseSource| {
        course::tasks(&source.scan_track(track)).find(|task| task.id == address.task).cloned()
    };
    let task = find(source).or_else(|| find(&course::built_in_course()));
    let task = task.ok_or_else(|| format!("There is no task {}.", address.task))?;
    address.check(&task, run_names)?;
    Ok(task.at_stage(address.stage.unwrap_or(0)))
}

/// This must run on a judge's thread.
pub fn open(task: &Task, address: &RunAddress) -> Result<Vec<AddressedRun>, String> {
    let link =
        address.failure.as_deref().map(FailureLink::decode).transpose().map_err(|error| error.to_string())?;
    let scenarios = judging::list(&task.spec()).map_err(|errors| format_diagnostics(&errors))?;
    let names = Vec::from_iter(scenarios.iter().map(|scenario| scenario.name.as_str()));
    let ScenarioSeed { scenario, seed } = address.scenario_and_seed(task, &names);
    let shared_plan = link.as_ref().filter(|_| address.scenario.is_none()).map(|link| link.run.plan.clone());
    let plan = shared_plan.unwrap_or_else(|| RunPlan::whole(scenario, seed));
    let RunPlan::Seeded { scenario: name, seed, parts } = &plan else {
        return Err("This address has a list of moves, which only the task's page can show.".to_owned());
    };
    let open_one = |program_name: &ProgramName| {
        let program = task.named_program(program_name).or_else(|| own_program(task, link.as_ref()?));
        let program =
            program.ok_or("This address lacks your program. Copy link, on the run's page, adds it.")?;
        let report = judging::guarded(|| judge::run_plan(&program, &plan))
            .map_err(|errors| format_diagnostics(&errors))?;
        let picture = task.picture_spec(task.run_picture(&address.programs, name, *seed));
        let events = report.statistics.events;
        let start =
            ScenarioStart { program, name: name.clone(), seed: *seed, parts: parts.clone(), picture, events };
        Ok(AddressedRun {
            program: program_name.clone(),
            start,
            report,
            badges: task.badges.clone(),
            looks: task.looks.clone(),
        })
    };
    address.programs.iter().map(open_one).collect()
}

/// Returns the demo that the page derives for a run without a file. [`open`] gives the `runs`.
#[must_use]
pub fn derived_demo(task: &Task, card: DemoCard, address: RunAddress, runs: &[AddressedRun]) -> Demo {
    let labels = Vec::from_iter(runs.iter().map(|run| run.program.to_string()));
    let sides = runs.iter().zip(&labels).map(|(run, label)| {
        let picture = run.start.picture.as_ref().map(|spec| spec.name.as_str());
        ProgramRun::new(task, &run.program, label, &run.report, &run.start.parts, picture)
    });
    let steps = derive_steps(task, &Vec::from_iter(sides), None);
    let mut demo = Demo { steps, ..Demo::new(card, DemoStart::Run(address)) };
    demo.cast.roles.clone_from(&task.roles);
    demo
}

fn own_program(task: &Task, link: &FailureLink) -> Option<TaskProgram> {
    Some(TaskProgram {
        spec: task.with_node_programs(task.spec(), &link.node_programs),
        source: link.program.clone()?,
    })
}
