//! The one driver of everything that tries many seeds: `--seeds`, `--hunt` and `verify`. It gives numbered jobs to
//! threads. Its callers say what a job is, and when they have seen enough.
//!
//! Architecture Invariant: a caller gets the results in the order of their numbers, and none after it has stopped. So
//! its result doesn't depend on the number of cores.

use std::collections::BTreeMap;
use std::ops::ControlFlow;
use std::sync::atomic::{AtomicU64, Ordering};
use std::sync::mpsc::{self, Receiver};
use std::thread::{self, Scope};

/// The stack is large so that deep recursion reaches the interpreter's limit first. Unused pages are only
/// reserved.
const STACK_BYTES: usize = 256 * 1024 * 1024;

/// Runs the jobs `0..count` until `accept` breaks. Each thread calls `prepare` once, and keeps that state for its jobs.
pub fn run_jobs<State, Output: Send>(
    threads: usize,
    count: u64,
    prepare: impl Fn() -> State + Sync,
    run: impl Fn(&State, u64) -> Output + Sync,
    accept: impl FnMut(Output) -> ControlFlow<()>,
) {
    assert!(threads > 0, "jobs need a thread");
    let next_number = AtomicU64::new(0);
    let work = |results: mpsc::Sender<(u64, Output)>| {
        let state = prepare();
        loop {
            let number = next_number.fetch_add(1, Ordering::Relaxed);
            // Sending fails once the caller has stopped.
            if number >= count || results.send((number, run(&state, number))).is_err() {
                return;
            }
        }
    };
    thread::scope(|scope| {
        let (sender, receiver) = mpsc::channel();
        for _ in 0..count.min(threads as u64) {
            let sender = sender.clone();
            spawn(scope, || work(sender));
        }
        drop(sender);
        accept_in_order(receiver, accept);
    });
}

fn spawn<'scope>(scope: &'scope Scope<'scope, '_>, work: impl FnOnce() + Send + 'scope) {
    if let Err(error) = thread::Builder::new().stack_size(STACK_BYTES).spawn_scoped(scope, work) {
        crate::terminal::print_error(&format!("Netsplit ran out of memory or threads: {error}"));
        std::process::exit(2);
    }
}

fn accept_in_order<Output>(
    results: Receiver<(u64, Output)>,
    mut accept: impl FnMut(Output) -> ControlFlow<()>,
) {
    let mut early = BTreeMap::new();
    let mut next_number = 0;
    for (number, output) in results {
        assert!(number >= next_number, "each job runs once");
        early.insert(number, output);
        while let Some(output) = early.remove(&next_number) {
            next_number += 1;
            if accept(output).is_break() {
                return;
            }
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use std::sync::Barrier;

    #[test]
    fn a_slow_job_keeps_its_place_and_nothing_follows_a_stop() {
        let meeting = Barrier::new(2);
        let run = |(): &(), number| {
            // The first job ends only after jobs 1 to 4.
            if number == 0 || number == 5 {
                meeting.wait();
            }
            number
        };
        let mut accepted = Vec::new();
        let accept = |number| {
            accepted.push(number);
            if number == 2 { ControlFlow::Break(()) } else { ControlFlow::Continue(()) }
        };
        run_jobs(2, u64::MAX, || (), run, accept);
        assert_eq!(accepted, [0, 1, 2]);
    }
}
