//! Calls the judge in parallel on all cores. A panic becomes a diagnostic.

use crate::driver::run_jobs;
use judge::RecordedRun;
use std::ops::ControlFlow;
use std::panic::{AssertUnwindSafe, catch_unwind};
use trace::{Diagnostic, Origin, ScenarioReport, Severity};
use worker_api::{ScenarioInfo, TaskSpec};

/// Calls [`judge::list`] with panic handling.
pub fn list(spec: &TaskSpec) -> Result<Vec<ScenarioInfo>, Vec<Diagnostic>> {
    guarded(|| judge::list(spec))
}

/// Calls [`judge::run`] with panic handling.
pub fn run(
    spec: &TaskSpec,
    program: &str,
    scenario: &str,
    seed: u64,
) -> Result<ScenarioReport, Vec<Diagnostic>> {
    guarded(|| judge::run(spec, program, scenario, seed))
}

/// Calls [`judge::record`] with panic handling.
pub fn record(
    spec: &TaskSpec,
    program: &str,
    scenario: &str,
    seed: u64,
) -> Result<judge::RunWithRecord, Vec<Diagnostic>> {
    guarded(|| judge::record(spec, program, scenario, seed))
}

/// Calls [`judge::replay`] with panic handling.
pub fn replay(
    spec: &TaskSpec,
    program: &str,
    recorded: &RecordedRun,
) -> Result<ScenarioReport, Vec<Diagnostic>> {
    guarded(|| judge::replay(spec, program, recorded))
}

/// Calls the judge with panic handling.
pub fn guarded<T>(judge: impl FnOnce() -> Result<T, Vec<Diagnostic>>) -> Result<T, Vec<Diagnostic>> {
    catch_unwind(AssertUnwindSafe(judge)).unwrap_or_else(|panic| Err(vec![panic_diagnostic(&panic)]))
}

fn panic_diagnostic(panic: &Box<dyn std::any::Any + Send>) -> Diagnostic {
    let text = panic.downcast_ref::<String>().map(String::as_str);
    let text = text.or_else(|| panic.downcast_ref::<&str>().copied()).unwrap_or("no message");
    let advice = "Report it with the task, the program and the seed.";
    Diagnostic::new(
        Severity::Fatal,
        Origin::Playground,
        format!("a bug in Netsplit: {text}"),
        Some(advice.to_owned()),
    )
}

/// Runs the jobs on all cores and returns the results in job order.
pub fn in_parallel<J: Sync, R: Send>(jobs: &[J], work: impl Fn(&J) -> R + Sync) -> Vec<R> {
    on_threads(cores(), jobs, work)
}

fn on_threads<J: Sync, R: Send>(threads: usize, jobs: &[J], work: impl Fn(&J) -> R + Sync) -> Vec<R> {
    let mut results = Vec::with_capacity(jobs.len());
    let keep = |result| {
        results.push(result);
        ControlFlow::Continue(())
    };
    run_jobs(threads, jobs.len() as u64, || (), |(), index| work(&jobs[index as usize]), keep);
    assert_eq!(results.len(), jobs.len(), "each job has a result");
    results
}

/// Works like [`in_parallel`], with a progress bar that counts the jobs in `unit`.
pub fn with_progress<J: Sync, R: Send>(unit: &str, jobs: &[J], work: impl Fn(&J) -> R + Sync) -> Vec<R> {
    with_progress_on(cores(), unit, jobs, work)
}

pub fn with_progress_on<J: Sync, R: Send>(
    threads: usize,
    unit: &str,
    jobs: &[J],
    work: impl Fn(&J) -> R + Sync,
) -> Vec<R> {
    let progress = crate::terminal::progress(unit, jobs.len());
    on_threads(threads, jobs, |job| {
        let result = work(job);
        progress.inc(1);
        result
    })
}

/// Tries up to `count` seeds on all cores. Each core parses the programs once, in `prepare`.
///
/// # Errors
/// Fails with the first error of `prepare` or `run`. A panic counts as an error.
pub fn run_seeds<Runner, Output: Send>(
    first_seed: u64,
    count: u64,
    prepare: impl Fn() -> Result<Runner, Vec<Diagnostic>> + Sync,
    run: impl Fn(&Runner, u64) -> Result<Output, Vec<Diagnostic>> + Sync,
    mut accept: impl FnMut(Output) -> ControlFlow<()>,
) -> Result<(), Vec<Diagnostic>> {
    let mut outcome = Ok(());
    let run_seed = |runner: &Result<Runner, Vec<Diagnostic>>, number| match runner {
        Ok(runner) => guarded(|| run(runner, first_seed.wrapping_add(number))),
        Err(errors) => Err(errors.clone()),
    };
    let accept_seed = |result| match result {
        Ok(output) => accept(output),
        Err(errors) => {
            outcome = Err(errors);
            ControlFlow::Break(())
        }
    };
    run_jobs(cores(), count, || guarded(&prepare), run_seed, accept_seed);
    outcome
}

/// Runs `work` on a thread whose stack is large enough for the interpreter.
pub fn on_judge_thread<T: Send>(work: impl Fn() -> T + Sync) -> T {
    in_parallel(&[()], |()| work()).pop().expect("one job gives one result")
}

#[must_use]
pub fn cores() -> usize {
    std::thread::available_parallelism().map_or(1, usize::from)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn results_come_in_the_order_of_the_jobs() {
        let jobs: Vec<u64> = (0..100).collect();
        assert_eq!(in_parallel(&jobs, |job| job * 2), jobs.iter().map(|job| job * 2).collect::<Vec<_>>());
    }

    #[test]
    fn judge_and_tracks_use_the_same_name_for_the_activity_check() {
        assert_eq!(judge::ACTIVITY, tracks::ACTIVITY);
    }

    #[test]
    fn a_panic_is_reported_as_a_bug_in_netsplit() {
        let diagnostics = guarded::<()>(|| panic!("the queue is empty")).unwrap_err();
        assert_eq!(
            (diagnostics[0].origin, diagnostics[0].message.as_str()),
            (Origin::Playground, "a bug in Netsplit: the queue is empty")
        );
    }

    #[test]
    fn the_first_seed_with_an_error_ends_the_seeds() {
        let run = |(): &(), seed| if seed < 7 { Ok(seed) } else { panic!("seed {seed}") };
        let mut accepted = Vec::new();
        let accept = |seed| {
            accepted.push(seed);
            ControlFlow::Continue(())
        };
        let errors = run_seeds(5, 4, || Ok(()), run, accept).unwrap_err();
        assert_eq!(errors[0].message, "a bug in Netsplit: seed 7");
        assert_eq!(accepted, [5, 6]);
    }
}
