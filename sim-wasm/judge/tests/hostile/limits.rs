//! Tests that the limits on computing and memory depend on nothing but the run.

use super::cases::{ENDLESS_LOOP_PERCENT, SCENARIO};
use crate::common::{format_diagnostics, printed, spec};
use std::hint::black_box;
use trace::ScenarioReport;

fn run(body: &str) -> ScenarioReport {
    let program = format!("from sim import node\n@node.on('add')\ndef add(msg):\n {body}\n");
    judge::run(&spec(SCENARIO), &program, "visit", 1).unwrap()
}

#[test]
fn an_endless_loop_stops_after_a_fixed_number_of_rounds() {
    let counter = "n = 0\n while True:\n  n += 1\n  if n % 10_000 == 0: print(n)";
    let report = python::with_instruction_percent(ENDLESS_LOOP_PERCENT, || run(counter));
    // A round has 13 instructions, and the limit is 6,000,000.
    assert_eq!(printed(&report).last(), Some(&"460000"));
    assert!(format_diagnostics(&report.diagnostics).contains("didn't end"));
}

#[test]
fn the_memory_limit_counts_only_its_own_run() {
    let runs_out = |megabytes: u32| {
        let report = run(&format!("kept = ['x' * (1_000_000 + n) for n in range({megabytes})]"));
        format_diagnostics(&report.diagnostics).contains("out of memory")
    };
    let _earlier_results = black_box(Vec::<u8>::with_capacity(300_000_000));
    std::thread::scope(|scope| {
        let others = [200, 300].map(|megabytes| scope.spawn(move || runs_out(megabytes)));
        assert!(!runs_out(200));
        assert_eq!(others.map(|other| other.join().unwrap()), [false, true]);
    });
}
