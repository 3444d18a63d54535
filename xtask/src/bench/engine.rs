//! The engine against its floor, natively and as wasm: nodes that only pass messages on, beside the
//! bare heap that any simulator needs, with as many events pending. Both are built with the profile of
//! the page's worker, so that they differ in the machine only.

use crate::bench::{Baseline, BenchRow};
use serde::Deserialize;
use std::path::PathBuf;
use std::process::Command;

/// How many events are pending at once.
const PENDING: [u32; 3] = [16, 256, 4_096];
/// Deliveries a measurement.
const DELIVERIES: u32 = 200_000;
/// Measurements of each kind, in turn; the fastest of each counts. Many short ones: on a busy machine
/// some run undisturbed.
const ROUNDS: u32 = 25;
/// How often the floor the engine may take.
const SLOWDOWN_MAX: f64 = 2.0;

const PACKAGE: [&str; 5] = ["--quiet", "-p", "netsplit-kernels", "--profile", "worker"];

/// Nanoseconds a delivery.
#[derive(Debug, Clone, Copy, Deserialize)]
struct EngineTiming {
    pending: u32,
    engine: f64,
    bare_heap: f64,
}

/// A row for each number of pending events, natively and in wasm.
pub fn rows() -> Result<Vec<BenchRow>, String> {
    let mut rows: Vec<BenchRow> = measure_native()?.into_iter().map(|timing| row("native", timing)).collect();
    rows.extend(measure_wasm()?.into_iter().map(|timing| row("wasm", timing)));
    Ok(rows)
}

fn row(platform: &str, timing: EngineTiming) -> BenchRow {
    let EngineTiming { pending, engine, bare_heap } = timing;
    BenchRow {
        name: format!("engine, {platform}, {pending} pending"),
        value: engine,
        unit: "ns/event".to_owned(),
        baseline: Some(Baseline { name: "bare heap".to_owned(), value: bare_heap }),
        budget: Some(format!("{SLOWDOWN_MAX} x the heap")),
        within_budget: Some(engine <= SLOWDOWN_MAX * bare_heap),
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
    timer.arg("xtask/kernels/time.mjs");
    timer.arg(target_folder().join("wasm32-unknown-unknown/worker/kernels.wasm")).args(timer_arguments());
    run_timer(&mut timer)
}

/// What both timers are told: deliveries, rounds, and how many are pending.
fn timer_arguments() -> impl Iterator<Item = String> {
    [DELIVERIES, ROUNDS].into_iter().chain(PENDING).map(|number| number.to_string())
}

fn run_timer(timer: &mut Command) -> Result<Vec<EngineTiming>, String> {
    let text = capture_stdout(timer)?;
    serde_json::from_str(&text).map_err(|error| format!("the kernels' times cannot be read: {error}: {text}"))
}

/// What a command printed.
pub fn capture_stdout(command: &mut Command) -> Result<String, String> {
    let name = command.get_program().to_string_lossy().into_owned();
    let output = command.output().map_err(|error| format!("{name} cannot be run: {error}"))?;
    if output.status.success() {
        Ok(String::from_utf8_lossy(&output.stdout).into_owned())
    } else {
        Err(format!("{name} says:\n{}", String::from_utf8_lossy(&output.stderr)))
    }
}

/// Where everything is built.
pub fn target_folder() -> PathBuf {
    std::env::var_os("CARGO_TARGET_DIR").map_or_else(|| PathBuf::from("target"), PathBuf::from)
}
