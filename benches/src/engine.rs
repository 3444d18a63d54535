//! Benchmarks the engine natively and as WebAssembly, with nodes that only forward messages. The baseline is
//! a bare heap with the same number of pending events. Both platforms use the worker's build profile, so they
//! are comparable.

use crate::programs::{capture_stdout, target_folder};
use crate::rows::{Baseline, BenchRow};
use serde::Deserialize;
use std::process::Command;

/// The sizes of the event queue that are measured.
const PENDING: [u32; 3] = [16, 256, 4_096];
/// The number of deliveries per measurement.
const DELIVERIES: u32 = 200_000;
/// The fastest round counts. With many short, alternating rounds, some run undisturbed even on a busy
/// machine.
const ROUNDS: u32 = 25;
/// The engine may be this many times slower than the bare heap.
const SLOWDOWN_MAX: f64 = 2.5;
/// An event costs the same in a short queue, but the heap gets cheaper.
const SHORT_QUEUE_SLOWDOWN_MAX: f64 = 5.5;

const PACKAGE: [&str; 5] = ["--quiet", "-p", "netsplit-kernels", "--profile", "worker"];

/// Times are in nanoseconds per delivery.
#[derive(Debug, Clone, Copy, Deserialize)]
struct EngineTiming {
    pending: u32,
    engine: f64,
    bare_heap: f64,
}

/// Returns one row per queue size and platform.
pub fn rows() -> Result<Vec<BenchRow>, String> {
    let mut rows: Vec<BenchRow> = measure_native()?.into_iter().map(|timing| row("native", timing)).collect();
    rows.extend(measure_wasm()?.into_iter().map(|timing| row("wasm", timing)));
    Ok(rows)
}

fn row(platform: &str, timing: EngineTiming) -> BenchRow {
    let EngineTiming { pending, engine, bare_heap } = timing;
    let slowdown_max = if pending == PENDING[0] { SHORT_QUEUE_SLOWDOWN_MAX } else { SLOWDOWN_MAX };
    BenchRow {
        name: format!("engine, {platform}, {pending} pending"),
        value: engine,
        unit: "ns/event".to_owned(),
        baseline: Some(Baseline { name: "bare heap".to_owned(), value: bare_heap }),
        budget: Some(format!("{slowdown_max} x the heap")),
        within_budget: Some(engine <= slowdown_max * bare_heap),
    }
}

fn measure_native() -> Result<Vec<EngineTiming>, String> {
    let mut timer = Command::new("cargo");
    timer.arg("run").args(PACKAGE).arg("--").args(timer_arguments());
    run_timer(&mut timer)
}

fn measure_wasm() -> Result<Vec<EngineTiming>, String> {
    let mut build = Command::new("cargo");
    build.arg("rustc").args(PACKAGE).args([
        "--target",
        "wasm32-unknown-unknown",
        "--lib",
        "--crate-type",
        "cdylib",
    ]);
    capture_stdout(&mut build)?;
    let mut timer = Command::new("node");
    timer.arg("benches/kernels/time.mjs");
    timer.arg(target_folder().join("wasm32-unknown-unknown/worker/kernels.wasm")).args(timer_arguments());
    run_timer(&mut timer)
}

fn timer_arguments() -> impl Iterator<Item = String> {
    [DELIVERIES, ROUNDS].into_iter().chain(PENDING).map(|number| number.to_string())
}

fn run_timer(timer: &mut Command) -> Result<Vec<EngineTiming>, String> {
    let text = capture_stdout(timer)?;
    serde_json::from_str(&text).map_err(|error| format!("the kernels' times cannot be read: {error}: {text}"))
}
