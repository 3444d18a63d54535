//! Tests the supervisor's state machine.

use super::*;

const ONE: JobId = JobId(1);
const TWO: JobId = JobId(2);

fn core() -> SupervisorCore {
    SupervisorCore::new("b".to_owned())
}

fn ready(core: &mut SupervisorCore, generation: u32) -> Vec<SupervisorEffect> {
    core.handle(
        0.0,
        SupervisorInput::Response(
            Generation(generation),
            Box::new(Response::Ready { build: "b".to_owned() }),
        ),
    )
}

/// Returns a supervisor whose first worker is running job one, and whose spare is ready.
fn busy_core() -> SupervisorCore {
    let mut core = core();
    core.handle(0.0, SupervisorInput::Submit(ONE));
    core.handle(0.0, SupervisorInput::Loaded);
    ready(&mut core, 1);
    ready(&mut core, 2);
    core
}

fn finished(job: JobId, outcome: JobOutcome) -> SupervisorEffect {
    SupervisorEffect::Notify(job, JobUpdate::Finished(outcome))
}

/// Ticks at each of these seconds, and returns all effects.
fn tick(core: &mut SupervisorCore, seconds: std::ops::RangeInclusive<u32>) -> Vec<SupervisorEffect> {
    seconds.flat_map(|second| core.handle(f64::from(second) * 1_000.0, SupervisorInput::Tick)).collect()
}

#[test]
fn a_closed_supervisor_ends_its_workers_and_never_calls_back() {
    let mut core = busy_core();
    let killed = [1, 2].map(|number| SupervisorEffect::Kill(Generation(number)));
    assert_eq!(core.handle(1.0, SupervisorInput::Close), killed);
    let failure = SupervisorInput::LoadFailed("late".to_owned());
    for input in
        [SupervisorInput::Submit(TWO), SupervisorInput::Cancel(ONE), failure, SupervisorInput::Loaded]
    {
        assert_eq!(core.handle(2.0, input), []);
    }
    assert!(!core.needs_ticks());
}

#[test]
fn the_time_in_which_the_computer_sleeps_is_no_silence() {
    let mut core = busy_core();
    assert_eq!(tick(&mut core, 3_600..=3_600), []);
    assert!(tick(&mut core, 3_601..=3_660).contains(&finished(ONE, JobOutcome::TimedOut)));
}

#[test]
fn a_job_waits_for_the_code_and_for_a_worker() {
    let mut core = core();
    assert_eq!(core.handle(0.0, SupervisorInput::Submit(ONE)), []);
    assert_eq!(core.handle(0.0, SupervisorInput::Loaded), [SupervisorEffect::Spawn(Generation(1))]);
    assert_eq!(
        ready(&mut core, 1),
        [SupervisorEffect::Post(Generation(1), ONE), SupervisorEffect::Spawn(Generation(2))]
    );
}

#[test]
fn stopping_kills_the_worker_and_the_spare_takes_the_next_job() {
    let mut core = busy_core();
    let effects = core.handle(5.0, SupervisorInput::Cancel(ONE));
    assert_eq!(
        effects,
        [
            finished(ONE, JobOutcome::Cancelled),
            SupervisorEffect::Kill(Generation(1)),
            SupervisorEffect::Spawn(Generation(3))
        ]
    );
    assert_eq!(core.handle(6.0, SupervisorInput::Submit(TWO)), [SupervisorEffect::Post(Generation(2), TWO)]);
}

#[test]
fn a_job_can_be_cancelled_while_the_code_is_loading() {
    let mut core = core();
    core.handle(0.0, SupervisorInput::Submit(ONE));
    assert_eq!(core.handle(1.0, SupervisorInput::Cancel(ONE)), [finished(ONE, JobOutcome::Cancelled)]);
    core.handle(2.0, SupervisorInput::Loaded);
    assert_eq!(ready(&mut core, 1), [SupervisorEffect::Spawn(Generation(2))]);
}

#[test]
fn late_messages_from_a_killed_worker_are_ignored() {
    let mut core = busy_core();
    core.handle(5.0, SupervisorInput::Cancel(ONE));
    core.handle(6.0, SupervisorInput::Submit(TWO));
    let late = Response::Judged { passed: true };
    assert_eq!(core.handle(7.0, SupervisorInput::Response(Generation(1), Box::new(late))), []);
    assert_eq!(core.handle(7.0, SupervisorInput::Finished(Generation(1), 0.0)), []);
    assert_eq!(core.handle(7.0, SupervisorInput::Crashed(Generation(1), "late".to_owned())), []);
}

#[test]
fn a_silent_job_is_reported_as_slow_once_and_then_times_out() {
    let mut core = busy_core();
    assert_eq!(tick(&mut core, 1..=3), []);
    assert_eq!(core.handle(3_100.0, SupervisorInput::Tick), [SupervisorEffect::Notify(ONE, JobUpdate::Slow)]);
    assert_eq!(tick(&mut core, 4..=60), []);
    let effects = core.handle(60_001.0, SupervisorInput::Tick);
    assert_eq!(effects[..2], [finished(ONE, JobOutcome::TimedOut), SupervisorEffect::Kill(Generation(1))]);
}

#[test]
fn a_response_resets_the_timeout() {
    let mut core = busy_core();
    let progress = Response::Progress { scenario: "calm".to_owned(), seed: 1, done: 0, total: 3 };
    tick(&mut core, 1..=59);
    core.handle(59_000.0, SupervisorInput::Response(Generation(1), Box::new(progress)));
    assert_eq!(core.handle(61_000.0, SupervisorInput::Tick), []);
}

#[test]
fn a_worker_with_too_much_memory_is_replaced_after_its_job() {
    let mut core = busy_core();
    let effects = core.handle(1.0, SupervisorInput::Finished(Generation(1), 300e6));
    assert_eq!(effects[..2], [finished(ONE, JobOutcome::Completed), SupervisorEffect::Kill(Generation(1))]);
    let mut small = busy_core();
    assert_eq!(
        small.handle(1.0, SupervisorInput::Finished(Generation(1), 30e6)),
        [finished(ONE, JobOutcome::Completed)]
    );
}

#[test]
fn crashes_are_classified_by_their_message() {
    let crash = |message: &str| {
        busy_core().handle(1.0, SupervisorInput::Crashed(Generation(1), message.to_owned()))[0].clone()
    };
    assert_eq!(crash("RuntimeError: unreachable"), finished(ONE, JobOutcome::OutOfMemory));
    assert_eq!(
        crash("RangeError: Maximum call stack size exceeded"),
        finished(ONE, JobOutcome::StackOverflow)
    );
    assert_eq!(crash("TypeError: x"), finished(ONE, JobOutcome::InternalError("TypeError: x".to_owned())));
}

#[test]
fn a_panic_is_a_bug_and_the_next_run_works() {
    let mut core = busy_core();
    let panic = Response::InternalError { message: "index out of range".to_owned() };
    let effects = core.handle(1.0, SupervisorInput::Response(Generation(1), Box::new(panic)));
    assert_eq!(effects[0], finished(ONE, JobOutcome::InternalError("index out of range".to_owned())));
    assert_eq!(core.handle(2.0, SupervisorInput::Submit(TWO)), [SupervisorEffect::Post(Generation(2), TWO)]);
}

#[test]
fn repeated_startup_failures_fail_the_queued_jobs() {
    let mut core = core();
    core.handle(0.0, SupervisorInput::Submit(ONE));
    core.handle(0.0, SupervisorInput::Loaded);
    for generation in 1..=2 {
        let effects = core.handle(0.0, SupervisorInput::Crashed(Generation(generation), "no".to_owned()));
        assert_eq!(
            effects,
            [
                SupervisorEffect::Kill(Generation(generation)),
                SupervisorEffect::Spawn(Generation(generation + 1))
            ]
        );
    }
    let effects = core.handle(0.0, SupervisorInput::Crashed(Generation(3), "no".to_owned()));
    assert_eq!(
        effects,
        [SupervisorEffect::Kill(Generation(3)), finished(ONE, JobOutcome::LoadFailed("no".to_owned()))]
    );
    assert!(core.has_load_failed());
}

#[test]
fn workers_that_panic_before_they_are_ready_are_not_replaced_for_ever() {
    let mut core = core();
    core.handle(0.0, SupervisorInput::Submit(ONE));
    core.handle(0.0, SupervisorInput::Loaded);
    for number in 1..=3 {
        let panic = Box::new(Response::InternalError { message: "no".to_owned() });
        core.handle(0.0, SupervisorInput::Response(Generation(number), panic));
    }
    assert!(core.has_load_failed());
}

#[test]
fn a_worker_of_another_release_is_refused() {
    let mut core = core();
    core.handle(0.0, SupervisorInput::Submit(ONE));
    core.handle(0.0, SupervisorInput::Loaded);
    let other = Response::Ready { build: "c".to_owned() };
    let effects = core.handle(0.0, SupervisorInput::Response(Generation(1), Box::new(other)));
    assert_eq!(effects, [SupervisorEffect::Kill(Generation(1)), finished(ONE, JobOutcome::Outdated)]);
}

#[test]
fn only_reports_of_the_active_worker_postpone_the_timeout() {
    let mut core = busy_core();
    tick(&mut core, 1..=60);
    core.handle(SILENCE_MS_MAX, SupervisorInput::Working(Generation(1)));
    assert_eq!(core.handle(SILENCE_MS_MAX + 1.0, SupervisorInput::Tick), []);
    tick(&mut core, 61..=120);
    core.handle(2.0 * SILENCE_MS_MAX, SupervisorInput::Working(Generation(2)));
    let effects = core.handle(2.0 * SILENCE_MS_MAX + 1.0, SupervisorInput::Tick);
    assert_eq!(effects[0], finished(ONE, JobOutcome::TimedOut));
}

#[test]
fn only_a_failed_job_has_a_cause() {
    assert_eq!(JobOutcome::Completed.failure_cause(), None);
    assert_eq!(JobOutcome::Cancelled.failure_cause(), None);
    assert_eq!(classify_crash("out of memory").failure_cause(), Some(causes::OUT_OF_MEMORY));
    assert_eq!(classify_crash("no such import").failure_cause(), Some("no such import"));
}
