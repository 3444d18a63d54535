//! Benchmarks the checkers on published and generated histories. The native build is optimised for speed. The
//! WebAssembly build uses the worker's profile, which is optimised for size.
//!
//! The budgets derive from measurements of Porcupine and Elle on one shared core. They took 843 ms for 102
//! etcd histories (we use half of them) and 2.0 ms for c10-ok, and checked 100,000 to 160,000 transactions
//! per second.

use crate::bench::{Baseline, BenchRow};
use serde::Deserialize;
use std::path::PathBuf;
use std::process::Command;

#[derive(Debug, Clone, Deserialize)]
struct CheckerTiming {
    name: String,
    operations: u32,
    verdict: String,
    expected: String,
    native_ms: Option<f64>,
    wasm_ms: Option<f64>,
}

/// The budgets for all published histories together, as [native, WebAssembly].
const PUBLISHED_MS_MAX: [f64; 2] = [80.0, 200.0];

/// The native budgets for individual histories.
const SINGLE_MS_MAX: [(&str, f64); 3] = [("c10-ok.txt", 1.0), ("stack", 5.0), ("queue", 10.0)];

/// This budget applies to the native build.
const TRANSACTIONS_PER_SECOND_MIN: f64 = 500_000.0;

/// Returns rows for the published total, for individual histories and for transaction throughput. Fails if
/// the benchmark can't run or a verdict is wrong.
pub fn rows() -> Result<Vec<BenchRow>, String> {
    let timings = measure()?;
    let is_wrong = |timing: &&CheckerTiming| timing.expected != timing.verdict;
    if let Some(timing) = timings.iter().find(is_wrong) {
        return Err(format!("{} is judged {}, not {}", timing.name, timing.verdict, timing.expected));
    }
    let mut rows = published_rows(&timings);
    let budget_ms = |timing: &CheckerTiming| {
        SINGLE_MS_MAX.iter().find(|(name, _)| timing.name.ends_with(name)).map(|(_, budget_ms)| *budget_ms)
    };
    let singles = timings.iter().filter(|timing| is_published(timing) || budget_ms(timing).is_some());
    rows.extend(singles.map(|timing| history_row(timing, budget_ms(timing))));
    rows.extend(
        timings.iter().filter(|timing| timing.name.ends_with("list-append")).flat_map(transaction_row),
    );
    Ok(rows)
}

/// Selects the native or the WebAssembly time.
type PlatformTime = fn(&CheckerTiming) -> Option<f64>;

fn published_rows(timings: &[CheckerTiming]) -> Vec<BenchRow> {
    let histories: Vec<&CheckerTiming> = timings.iter().filter(|timing| is_published(timing)).collect();
    let sum = |time_ms: PlatformTime| histories.iter().filter_map(|timing| time_ms(timing)).sum::<f64>();
    let worst =
        |time_ms: PlatformTime| histories.iter().filter_map(|timing| time_ms(timing)).fold(0.0, f64::max);
    let platforms: [(&str, PlatformTime); 2] =
        [("native", |timing| timing.native_ms), ("wasm", |timing| timing.wasm_ms)];
    let row = |((platform, time_ms), budget_ms): ((&str, PlatformTime), f64)| BenchRow {
        name: format!("{} published histories, {platform}", histories.len()),
        value: sum(time_ms),
        unit: "ms".to_owned(),
        baseline: Some(Baseline { name: "worst".to_owned(), value: worst(time_ms) }),
        budget: Some(format!("{budget_ms} ms")),
        within_budget: Some(sum(time_ms) <= budget_ms),
    };
    if histories.is_empty() {
        Vec::new()
    } else {
        platforms.into_iter().zip(PUBLISHED_MS_MAX).map(row).collect()
    }
}

fn history_row(timing: &CheckerTiming, budget_ms: Option<f64>) -> BenchRow {
    let native = timing.native_ms.unwrap_or(f64::INFINITY);
    BenchRow {
        name: timing.name.clone(),
        value: native,
        unit: "ms".to_owned(),
        baseline: timing.wasm_ms.map(|value| Baseline { name: "wasm".to_owned(), value }),
        budget: budget_ms.map(|budget_ms| format!("{budget_ms} ms natively")),
        within_budget: budget_ms.map(|budget_ms| native <= budget_ms),
    }
}

/// Published histories come from files, so only their names have an extension.
fn is_published(timing: &CheckerTiming) -> bool {
    timing.name.contains('.')
}

fn transaction_row(timing: &CheckerTiming) -> Option<BenchRow> {
    let rate = |ms: f64| f64::from(timing.operations) / ms * 1_000.0;
    let native = rate(timing.native_ms?);
    Some(BenchRow {
        name: format!("list-append, {} transactions", timing.operations),
        value: native,
        unit: "txns/s".to_owned(),
        baseline: timing.wasm_ms.map(|ms| Baseline { name: "wasm".to_owned(), value: rate(ms) }),
        budget: Some(format!("{TRANSACTIONS_PER_SECOND_MIN} natively")),
        within_budget: Some(native >= TRANSACTIONS_PER_SECOND_MIN),
    })
}

fn measure() -> Result<Vec<CheckerTiming>, String> {
    let folder = std::env::var_os("PEER_DATA").map_or_else(|| PathBuf::from("../shared/data"), PathBuf::from);
    let mut bench = Command::new("cargo");
    bench.args(["run", "--quiet", "-p", "netsplit-histories", "--release", "--", "bench"]).arg(folder);
    let text = super::engine::capture_stdout(&mut bench)?;
    serde_json::from_str(&text)
        .map_err(|error| format!("the histories' times cannot be read: {error}: {text}"))
}
