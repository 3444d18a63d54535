//! Measures Python handler calls per second, with two nodes that send one message back and forth.

use crate::rows::BenchRow;
use netsplit::judging;
use netsplit::stopwatch::Stopwatch;
use worker_api::{Request, TaskSpec};

/// This budget applies to one worker in the browser.
const HANDLERS_PER_SECOND_MIN: f64 = 30_000.0;
/// The fastest round counts.
const ROUNDS: usize = 3;

const PROGRAM: &str = include_str!("../python/rally.py");
const SCENARIO: &str = include_str!("../python/scenarios.py");

pub fn row() -> Result<BenchRow, String> {
    let best = judging::in_parallel(&[()], |()| {
        let rounds = (0..ROUNDS).map(|_| handlers_per_second());
        rounds.collect::<Result<Vec<f64>, String>>().map(|rounds| rounds.into_iter().fold(0.0, f64::max))
    });
    let value = best.into_iter().next().unwrap_or_else(|| Err("nothing was measured".to_owned()))?;
    Ok(BenchRow {
        name: "Python steps, native".to_owned(),
        value,
        unit: "steps/s".to_owned(),
        baseline: None,
        budget: Some(format!("{HANDLERS_PER_SECOND_MIN} or more, in wasm")),
        within_budget: None,
    })
}

fn spec() -> TaskSpec {
    TaskSpec { task: "bench/rally".to_owned(), scenarios: SCENARIO.to_owned(), ..TaskSpec::default() }
}

/// Returns the same benchmark as a request for the page's worker.
pub fn request() -> Request {
    Request::Judge { spec: spec(), program: PROGRAM.to_owned(), scenarios: Vec::new(), seed: 1, seeds: 1 }
}

fn handlers_per_second() -> Result<f64, String> {
    let spec = spec();
    let stopwatch = Stopwatch::start();
    let report = judging::run(&spec, PROGRAM, "rally", 1).map_err(|errors| {
        let message = errors.first().map(|first| first.message.clone()).unwrap_or_default();
        format!("the Python benchmark cannot be loaded: {message}")
    })?;
    let seconds = stopwatch.elapsed().as_secs_f64();
    if report.passed() {
        Ok(report.statistics.delivered as f64 / seconds)
    } else {
        Err(format!("the Python benchmark failed: {}", netsplit::report::failure_reason(&report)))
    }
}
