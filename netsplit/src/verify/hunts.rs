//! Tries each hunt of a task on a few seeds. The solution must pass, so a hunt that is broken or unfair shows at once.

use crate::judging::guarded;
use crate::report::{failure_reason, format_diagnostics};
use crate::stopwatch::CpuClock;
use crate::verify::probe::{ProbeResult, TaskContext};
use crate::verify::problem::Problem;
use protocol::{FIRST_SEED, SEEDS_PER_RUN};

#[must_use]
pub fn probe(context: &TaskContext<'_>) -> ProbeResult {
    let clock = CpuClock::start();
    // The other probes report scenarios that don't load.
    let hunts = guarded(|| judge::list_hunts(&context.spec)).into_iter().flatten();
    let problems = hunts.filter_map(|hunt| {
        find_problem(context, &hunt.name).err().map(|text| Problem::Hunt(hunt.name, text))
    });
    ProbeResult { problems: problems.collect(), cpu_time: clock.elapsed(), ..ProbeResult::default() }
}

fn find_problem(context: &TaskContext<'_>, name: &str) -> Result<(), String> {
    for seed in (FIRST_SEED..).take(SEEDS_PER_RUN as usize) {
        let report = guarded(|| judge::run(&context.spec, &context.task.solution, name, seed))
            .map_err(|errors| format!("the solution can't be run:\n{}", format_diagnostics(&errors)))?;
        if !report.passed() {
            return Err(format!("the solution doesn't pass with seed {seed}: {}", failure_reason(&report)));
        }
    }
    Ok(())
}
