//! Tries each hunt of a task on a few seeds. The solution must pass, so a hunt that is broken or unfair shows at once.
//! It also repeats the finds of mistakes, which shows that the hunts still catch them.

use crate::judging::guarded;
use crate::report::{failure_reason, format_diagnostics};
use crate::stopwatch::CpuClock;
use crate::verify::probe::{ProbeResult, TaskContext};
use crate::verify::problem::Problem;
use crate::{files, hunt};
use protocol::failure::{HUNT_EVENTS, HuntPlan, TaskProgram};
use protocol::{FIRST_SEED, SEEDS_PER_RUN};
use std::path::Path;
use tracks::{Mistake, Task};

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

fn program_of(task: &Task, mistake: &Mistake) -> TaskProgram {
    let spec = mistake.stage.map_or_else(|| task.spec(), |stage| task.at_stage(stage).spec());
    TaskProgram { spec, source: mistake.program.clone() }
}

/// The mistake's probe reports a program that doesn't load.
pub fn has_stale_find(task: &Task, mistake: &Mistake) -> bool {
    mistake.find.is_some()
        && matches!(hunt::repeat(&program_of(task, mistake), mistake.find.as_slice()), Ok(None))
}

/// Hunts again in each mistake that passes its find, and writes the new find into its file.
pub fn renew_finds(root: &Path, task: &Task) -> Result<(), String> {
    for mistake in task.mistakes.iter().filter(|mistake| has_stale_find(task, mistake)) {
        let plan = HuntPlan { first_seed: FIRST_SEED, budget: HUNT_EVENTS };
        let report =
            hunt::run(plan, &program_of(task, mistake), &[]).map_err(|errors| format_diagnostics(&errors))?;
        let Some((name, seed)) = report.find else { continue };
        let path = root.join(&task.id).join(mistake.file());
        let text = files::read(&path)?;
        let is_find = |line: &&str| line.split_once('=').is_some_and(|(key, _)| key.trim() == "find");
        if let Some(old) = text.lines().find(is_find) {
            files::write(&path, text.replacen(old, &format!("find = [{name:?}, {seed}]"), 1))?;
        }
    }
    Ok(())
}
