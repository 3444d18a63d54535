//! Benchmarks the checkers on published and generated histories. The native build is optimised for speed. The
//! WebAssembly build uses the worker's profile, which is optimised for size.
//!
//! The budgets derive from measurements of Porcupine and Elle on one shared core. They took 843 ms for 102
//! etcd histories (we use half of them) and 2.0 ms for c10-ok, and checked 100,000 to 160,000 transactions
//! per second.

use crate::programs::temporary_folder;
use crate::rows::{Baseline, BenchRow};
use crate::samples;
use histories::request::CheckRequest;
use histories::{CaseReport, CaseVerdict, HistoryInput, SelectedCheck, judge_with, node};
use netsplit::files;
use netsplit::stopwatch::Stopwatch;
use std::path::{Path, PathBuf};

/// The fastest round counts.
const ROUNDS: usize = 5;

/// A history's native rounds take only milliseconds, and a shared core can be slow for seconds. So they are
/// repeated in several passes over all histories.
const NATIVE_PASSES: usize = 20;

/// The check, the kind of sample and the number of operations of each generated history.
const GENERATED: [(&str, &str, u32); 4] = [
    ("stack", "stack", 510),
    ("queue", "queue", 10_000),
    ("list_append", "list-append", 5_000),
    ("list_append", "list-append", 50_000),
];

/// The budgets for all published histories together, as [native, WebAssembly].
const PUBLISHED_MS_MAX: [f64; 2] = [80.0, 200.0];

/// The native budgets for individual histories.
const SINGLE_MS_MAX: [(&str, f64); 3] = [("c10-ok.txt", 2.0), ("stack", 5.0), ("queue", 10.0)];

/// This budget applies to the native build.
const TRANSACTIONS_PER_SECOND_MIN: f64 = 500_000.0;

struct HistoryBenchmark {
    name: String,
    /// The name of a check or of a model.
    check: String,
    path: PathBuf,
    expected: CaseVerdict,
}

/// The times leave out reading the file.
struct CheckerTiming {
    name: String,
    operations: u64,
    native_ms: f64,
    wasm_ms: f64,
}

/// Returns rows for the published total, for individual histories and for transaction throughput. Fails if
/// the benchmark can't run or a verdict is wrong.
pub fn rows() -> Result<Vec<BenchRow>, String> {
    let timings = measure()?;
    let mut rows = published_rows(&timings);
    let budget_ms = |timing: &CheckerTiming| {
        SINGLE_MS_MAX.iter().find(|(name, _)| timing.name.ends_with(name)).map(|(_, budget_ms)| *budget_ms)
    };
    let singles = timings.iter().filter(|timing| is_published(timing) || budget_ms(timing).is_some());
    rows.extend(singles.map(|timing| history_row(timing, budget_ms(timing))));
    rows.extend(timings.iter().filter(|timing| timing.name.ends_with("list-append")).map(transaction_row));
    Ok(rows)
}

/// Selects the native or the WebAssembly time.
type PlatformTime = fn(&CheckerTiming) -> f64;

fn published_rows(timings: &[CheckerTiming]) -> Vec<BenchRow> {
    let histories: Vec<&CheckerTiming> = timings.iter().filter(|timing| is_published(timing)).collect();
    let sum = |time_ms: PlatformTime| histories.iter().map(|timing| time_ms(timing)).sum::<f64>();
    let worst = |time_ms: PlatformTime| histories.iter().map(|timing| time_ms(timing)).fold(0.0, f64::max);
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
    let native = timing.native_ms;
    BenchRow {
        name: timing.name.clone(),
        value: native,
        unit: "ms".to_owned(),
        baseline: Some(Baseline { name: "wasm".to_owned(), value: timing.wasm_ms }),
        budget: budget_ms.map(|budget_ms| format!("{budget_ms} ms natively")),
        within_budget: budget_ms.map(|budget_ms| native <= budget_ms),
    }
}

/// Only the names of published histories have an extension.
fn is_published(timing: &CheckerTiming) -> bool {
    timing.name.contains('.')
}

fn transaction_row(timing: &CheckerTiming) -> BenchRow {
    let rate = |ms: f64| timing.operations as f64 / ms * 1_000.0;
    let native = rate(timing.native_ms);
    BenchRow {
        name: format!("list-append, {} transactions", timing.operations),
        value: native,
        unit: "txns/s".to_owned(),
        baseline: Some(Baseline { name: "wasm".to_owned(), value: rate(timing.wasm_ms) }),
        budget: Some(format!("{TRANSACTIONS_PER_SECOND_MIN} natively")),
        within_budget: Some(native >= TRANSACTIONS_PER_SECOND_MIN),
    }
}

fn measure() -> Result<Vec<CheckerTiming>, String> {
    let data = std::env::var_os("PEER_DATA").map_or_else(|| PathBuf::from("../shared/data"), PathBuf::from);
    let mut benchmarks = published(&data.join("linearizability"))?;
    let folder = temporary_folder()?;
    for (check, kind, operations) in GENERATED {
        let name = format!("{operations} operations, {kind}");
        let path = folder.path().join(&name);
        files::write(&path, samples::by_name(kind, operations)?)?;
        benchmarks.push(HistoryBenchmark {
            name,
            check: check.to_owned(),
            path,
            expected: CaseVerdict::Pass,
        });
    }
    // All rounds run in one Node process, which optimises the code as a long-lived worker does.
    let requests = benchmarks.iter().flat_map(|benchmark| vec![benchmark.request(); ROUNDS]);
    let in_wasm = node::send_requests(&node::build()?, &requests.collect::<Vec<_>>())?;
    let natively = native_rounds(&benchmarks)?;
    let timing = |((benchmark, natively), in_wasm): ((&HistoryBenchmark, _), &[Vec<CaseReport>])| {
        let native = benchmark.fastest(natively)?;
        let wasm_ms = benchmark.fastest(in_wasm.concat())?.ms;
        let name = benchmark.name.clone();
        Ok(CheckerTiming { name, operations: native.operations, native_ms: native.ms, wasm_ms })
    };
    benchmarks.iter().zip(natively).zip(in_wasm.chunks(ROUNDS)).map(timing).collect()
}

/// Returns the reports of all passes for each history.
fn native_rounds(benchmarks: &[HistoryBenchmark]) -> Result<Vec<Vec<CaseReport>>, String> {
    let mut rounds = vec![Vec::new(); benchmarks.len()];
    for _ in 0..NATIVE_PASSES {
        for (benchmark, rounds) in benchmarks.iter().zip(&mut rounds) {
            rounds.extend(benchmark.check_natively()?);
        }
    }
    Ok(rounds)
}

/// Reads `expected.tsv`, whose columns are the file, the model, the initial value, and whether the history is
/// linearizable. The histories belong to other projects, so they are skipped if their folder is missing.
fn published(folder: &Path) -> Result<Vec<HistoryBenchmark>, String> {
    if !folder.is_dir() {
        eprintln!("the published histories are not measured, as there is no {}", folder.display());
        return Ok(Vec::new());
    }
    let list = folder.join("expected.tsv");
    let benchmark = |line: &str| {
        let mut columns = line.split('\t');
        let file = columns.next()?;
        let model = columns.next()?;
        let expected = if columns.next_back()? == "true" { CaseVerdict::Pass } else { CaseVerdict::Fail };
        let check = model.trim_start_matches('"').split([',', ' ']).next()?.to_owned();
        Some(HistoryBenchmark { name: file.to_owned(), check, path: folder.join(file), expected })
    };
    let parse = |line: &str| benchmark(line).ok_or_else(|| format!("{}: {line}", list.display()));
    files::read(&list)?.lines().skip(1).map(parse).collect()
}

impl HistoryBenchmark {
    fn request(&self) -> node::FileRequest {
        let check = self.check.clone();
        let name = self.name.clone();
        let request = CheckRequest { check, options: Vec::new(), format: None, name };
        node::FileRequest { path: self.path.clone(), request }
    }

    /// Returns one report per round.
    fn check_natively(&self) -> Result<Vec<CaseReport>, String> {
        let SelectedCheck { check, options } = SelectedCheck::resolve(checkers::FAMILIES, &self.check, &[])?;
        let text = files::read(&self.path)?;
        let stopwatch = Stopwatch::start();
        let clock = || stopwatch.elapsed().as_secs_f64() * 1_000.0;
        let input = HistoryInput { format: None, name: &self.name, bytes: text.as_bytes() };
        let round = |_| judge_with(check, &options, input, &clock);
        Ok((0..ROUNDS).flat_map(round).collect())
    }

    /// Fails if a round has the wrong verdict.
    fn fastest(&self, rounds: Vec<CaseReport>) -> Result<CaseReport, String> {
        if let Some(wrong) = rounds.iter().find(|round| round.verdict != self.expected) {
            let found = wrong.verdict.name();
            let expected = self.expected.name();
            return Err(format!("{} is judged {found}, not {expected}. {}", self.name, wrong.reason));
        }
        let fastest = rounds.into_iter().min_by(|a, b| a.ms.total_cmp(&b.ms));
        fastest.ok_or_else(|| format!("{} contains no history", self.name))
    }
}
