//! Runs the searches of a task. Each must visit all states of the solution and find no fault, and must not accept the
//! starter.

use crate::judging::guarded;
use crate::program_paths::ProgramPaths;
use crate::report::format_diagnostics;
use crate::run::failures::format_search;
use crate::stopwatch::CpuClock;
use crate::verify::probe::{ProbeResult, TaskContext, load_failure};
use crate::verify::problem::Problem;
use worker_api::failure::{SearchEnd, TaskProgram};

#[must_use]
pub fn probe(context: &TaskContext<'_>) -> ProbeResult {
    let clock = CpuClock::start();
    let problem =
        |name: String| find_problem(context, &name).err().map(|problem| Problem::Search(name, problem));
    let problems = match guarded(|| judge::list_searches(&context.spec)) {
        Ok(searches) => searches.into_iter().filter_map(|search| problem(search.name)).collect(),
        // The task has this problem already if its scenarios didn't load either.
        Err(_) if context.scenarios.is_empty() => Vec::new(),
        Err(errors) => vec![load_failure(context.task, "scenarios.py", &errors)],
    };
    ProbeResult { problems, cpu_time: clock.elapsed(), ..ProbeResult::default() }
}

fn find_problem(context: &TaskContext<'_>, name: &str) -> Result<(), String> {
    let search = |file: &str, source: &str| {
        let program = TaskProgram { spec: context.spec.clone(), source: source.to_owned() };
        guarded(|| judge::search_orders(&program, name, true, &mut drop))
            .map_err(|errors| format!("{file} can't be run:\n{}", format_diagnostics(&errors)))
    };
    let solution = search("solution.py", &context.task.solution)?;
    if solution.end != Some(SearchEnd::AllStates)
        || solution.properties.iter().any(|found| !found.outcome.is_pass())
    {
        return Err(format!(
            "solution.py must pass in all states. Correct it, or lower the bounds.\n{}",
            format_search(&ProgramPaths::single("program"), &solution)
        ));
    }
    let starter = search("starter.py", &context.task.starter)?;
    if !starter.properties.iter().any(|found| found.outcome.is_fail()) {
        return Err("starter.py fails no property. Add one that shows what the learner must build, for example with `search.sometimes`.".to_owned());
    }
    Ok(())
}
