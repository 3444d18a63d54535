//! Calls the judge in parallel on all cores, on threads with a fixed stack size. A panic becomes a
//! diagnostic.
//!
//! The interpreter's time and memory limits are affected by other work on the machine. So a run is retried if
//! contention may have stopped it.

use crate::stopwatch::{CpuClock, Stopwatch};
use judge::RecordedRun;
use protocol::{ScenarioInfo, TaskSpec};
use python::ExceededLimit;
use std::panic::{AssertUnwindSafe, catch_unwind};
use std::sync::atomic::{AtomicUsize, Ordering};
use std::sync::{Mutex, RwLock};
use std::time::Duration;
use trace::{Diagnostic, Origin, ScenarioReport, Severity};

/// The stack is large so that deep recursion reaches the interpreter's limit first. Unused pages are only
/// reserved.
const STACK_BYTES: usize = 256 * 1024 * 1024;

/// The largest factor by which a retry extends the time limit.
const TIME_FACTOR_MAX: u32 = 50;

/// Concurrent runs hold this lock for reading. A run that needs the memory limit to itself holds it for
/// writing.
static MEMORY_LOCK: RwLock<()> = RwLock::new(());

/// Calls [`judge::list`] with retries and panic handling.
pub fn list(spec: &TaskSpec) -> Result<Vec<ScenarioInfo>, Vec<Diagnostic>> {
    guarded(|| judge::list(spec))
}

/// Calls [`judge::run`] with retries and panic handling.
pub fn run(
    spec: &TaskSpec,
    program: &str,
    scenario: &str,
    seed: u64,
) -> Result<ScenarioReport, Vec<Diagnostic>> {
    guarded(|| judge::run(spec, program, scenario, seed))
}

/// Calls [`judge::record`] with retries and panic handling.
pub fn record(
    spec: &TaskSpec,
    program: &str,
    scenario: &str,
    seed: u64,
) -> Result<(ScenarioReport, RecordedRun), Vec<Diagnostic>> {
    guarded(|| judge::record(spec, program, scenario, seed))
}

/// Calls [`judge::replay`] with retries and panic handling.
pub fn replay(
    spec: &TaskSpec,
    program: &str,
    recorded: &RecordedRun,
) -> Result<ScenarioReport, Vec<Diagnostic>> {
    guarded(|| judge::replay(spec, program, recorded))
}

/// Calls the judge with retries and panic handling.
pub fn guarded<T>(judge: impl Fn() -> Result<T, Vec<Diagnostic>>) -> Result<T, Vec<Diagnostic>> {
    let judge =
        || catch_unwind(AssertUnwindSafe(&judge)).unwrap_or_else(|panic| Err(vec![panic_diagnostic(&panic)]));
    retry_on_contention(|time_factor| {
        let (clock, stopwatch) = (CpuClock::start(), Stopwatch::start());
        let (result, exceeded) = python::with_time_factor(time_factor, judge);
        JudgeAttempt { result, exceeded, cpu_time: clock.elapsed(), wall_time: stopwatch.elapsed() }
    })
}

struct JudgeAttempt<T> {
    result: T,
    exceeded: Option<ExceededLimit>,
    cpu_time: Duration,
    wall_time: Duration,
}

/// Retries a run that reached a limit: with more time if it waited for a core, or exclusively if other runs
/// shared its memory.
fn retry_on_contention<T>(judge: impl Fn(u32) -> JudgeAttempt<T>) -> T {
    let mut time_factor = 1;
    loop {
        let JudgeAttempt { result, exceeded, cpu_time, wall_time } = {
            let _shared = MEMORY_LOCK.read();
            judge(time_factor)
        };
        match exceeded {
            None => return result,
            Some(ExceededLimit::Memory) => {
                return run_exclusively(|| judge(time_factor).result).unwrap_or(result);
            }
            Some(ExceededLimit::Time) => match next_time_factor(time_factor, cpu_time, wall_time) {
                Some(larger) => time_factor = larger,
                None => return result,
            },
        }
    }
}

/// Returns the time factor for the next attempt, or `None` if the run already had enough CPU time.
fn next_time_factor(time_factor: u32, cpu_time: Duration, wall_time: Duration) -> Option<u32> {
    let slowdown = wall_time.as_secs_f64() / cpu_time.as_secs_f64().max(0.001);
    // Even on an idle core, wall time slightly exceeds CPU time.
    let had_enough_time = slowdown <= 1.1 * f64::from(time_factor);
    (!had_enough_time && time_factor < TIME_FACTOR_MAX)
        .then(|| (slowdown.ceil() as u32 + 1).min(TIME_FACTOR_MAX))
}

/// Runs `judge` while all other runs wait, with the page's memory limit. Returns `None` if runs weren't
/// concurrent anyway.
fn run_exclusively<T>(judge: impl FnOnce() -> T) -> Option<T> {
    let _exclusive = MEMORY_LOCK.write();
    let runs = python::set_parallel_runs(1);
    let result = (runs > 1).then(judge);
    python::set_parallel_runs(runs);
    result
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
    let next = AtomicUsize::new(0);
    let results: Mutex<Vec<(usize, R)>> = Mutex::new(Vec::with_capacity(jobs.len()));
    let worker = || {
        loop {
            let index = next.fetch_add(1, Ordering::Relaxed);
            let Some(job) = jobs.get(index) else { return };
            let result = work(job);
            results.lock().expect("no worker panics with the lock").push((index, result));
        }
    };
    let threads = threads.min(jobs.len());
    python::set_parallel_runs(threads);
    std::thread::scope(|scope| {
        for _ in 0..threads {
            let thread = std::thread::Builder::new().stack_size(STACK_BYTES);
            thread.spawn_scoped(scope, worker).expect("the machine can start one thread per core");
        }
    });
    let mut results = results.into_inner().expect("no worker panics with the lock");
    results.sort_by_key(|(index, _)| *index);
    results.into_iter().map(|(_, result)| result).collect()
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
    fn a_run_that_waited_for_a_core_is_retried_with_more_time() {
        let ms = |ms| Duration::from_millis(ms);
        assert_eq!(next_time_factor(1, ms(2_900), ms(3_000)), None, "the run hardly waited");
        assert_eq!(next_time_factor(1, ms(1_000), ms(3_000)), Some(4));
        assert_eq!(next_time_factor(4, ms(4_000), ms(12_000)), None, "a factor of 4 covers a slowdown of 3");
        assert_eq!(next_time_factor(1, ms(1), ms(3_000)), Some(TIME_FACTOR_MAX));
        assert_eq!(next_time_factor(TIME_FACTOR_MAX, ms(1), ms(3_000)), None);
        let result = retry_on_contention(|time_factor| JudgeAttempt {
            result: time_factor,
            exceeded: (time_factor == 1).then_some(ExceededLimit::Time),
            cpu_time: ms(1_000),
            wall_time: ms(3_000),
        });
        assert_eq!(result, 4);
    }

    #[test]
    fn a_run_that_ran_out_of_memory_is_retried_exclusively() {
        python::set_parallel_runs(2);
        let others_could_run = std::cell::RefCell::new(Vec::new());
        let attempts = retry_on_contention(|_| {
            others_could_run.borrow_mut().push(MEMORY_LOCK.try_read().is_ok());
            let (result, exceeded) = (others_could_run.borrow().clone(), Some(ExceededLimit::Memory));
            JudgeAttempt { result, exceeded, cpu_time: Duration::ZERO, wall_time: Duration::ZERO }
        });
        assert_eq!(attempts, [true, false]);
    }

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
}
