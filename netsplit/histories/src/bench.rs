//! Benchmarks the checks natively and in WebAssembly, on published histories and on generated ones
//! ([`crate::samples`]).

use crate::request::{CheckRequest, RequestMode, respond};
use crate::{CheckFamilies, SelectedCheck, WallClock, node};
use std::fs;
use std::path::{Path, PathBuf};
use trace::Value;

/// The fastest of this many rounds is reported.
const ROUNDS: u32 = 5;

/// The check, the kind of sample and the number of operations for each generated history.
const GENERATED: [(&str, &str, u32); 4] = [
    ("stack", "stack", 510),
    ("queue", "queue", 10_000),
    ("list_append", "list-append", 5_000),
    ("list_append", "list-append", 50_000),
];

struct HistoryBenchmark {
    name: String,
    /// The verdict that the history is known to have.
    expected: &'static str,
    path: Option<PathBuf>,
    request: CheckRequest,
}

/// Returns one row per history, with `name`, `check`, `operations`, `verdict`, `expected`, `native_ms` and
/// `wasm_ms`. If a measurement fails, `says` holds the reason.
///
/// # Errors
/// Fails if the list of published histories can't be read or Node can't be run.
pub fn rows(folder: &Path, checks: CheckFamilies<'_>, clock: WallClock<'_>) -> Result<Value, String> {
    let mut benchmarks = published(&folder.join("linearizability"))?;
    benchmarks.extend(GENERATED.map(generated));
    benchmarks.retain(|benchmark| SelectedCheck::resolve(checks, &benchmark.request.check, &[]).is_ok());
    let requests: Vec<_> =
        benchmarks.iter().map(|benchmark| (benchmark.path.clone(), benchmark.request.clone())).collect();
    let in_wasm = node::send_requests(&node::build()?, &requests)?;
    let row = |(benchmark, wasm): (&HistoryBenchmark, &Value)| row(benchmark, wasm, checks, clock);
    Ok(Value::List(benchmarks.iter().zip(&in_wasm).map(row).collect::<Result<_, String>>()?))
}

fn row(
    benchmark: &HistoryBenchmark,
    wasm: &Value,
    checks: CheckFamilies<'_>,
    clock: WallClock<'_>,
) -> Result<Value, String> {
    let bytes = match &benchmark.path {
        Some(path) => fs::read(path).map_err(|error| format!("{}: {error}", path.display()))?,
        None => Vec::new(),
    };
    let native = respond(benchmark.request.to_json().as_bytes(), &bytes, checks, clock);
    let native = Value::from_json(&native).map_err(|error| error.to_string())?;
    if native.get("verdict") != wasm.get("verdict") {
        return Err(format!("{}: natively {native}, in wasm {wasm}", benchmark.name));
    }
    let field = |response: &Value, name: &str| response.get(name).cloned().unwrap_or(Value::Null);
    Ok(Value::map([
        ("name", Value::text(benchmark.name.as_str())),
        ("check", Value::text(benchmark.request.check.as_str())),
        ("operations", field(&native, "operations")),
        ("verdict", field(&native, "verdict")),
        ("expected", Value::text(benchmark.expected)),
        ("native_ms", field(&native, "ms")),
        ("wasm_ms", field(wasm, "ms")),
        ("says", field(&native, "error")),
    ]))
}

fn generated((check, kind, operations): (&str, &str, u32)) -> HistoryBenchmark {
    let name = format!("{operations} operations, {kind}");
    let sample = Some((kind.to_owned(), operations));
    HistoryBenchmark { request: request(check, &name, sample), name, expected: "pass", path: None }
}

fn request(check: &str, name: &str, sample: Option<(String, u32)>) -> CheckRequest {
    let mode = RequestMode::Benchmark { rounds: ROUNDS, sample };
    CheckRequest { check: check.to_owned(), options: Vec::new(), format: None, name: name.to_owned(), mode }
}

/// Reads `expected.tsv`, whose columns are the file, the model, the initial value, and whether the history is
/// linearizable.
fn published(folder: &Path) -> Result<Vec<HistoryBenchmark>, String> {
    let list = folder.join("expected.tsv");
    let text = fs::read_to_string(&list).map_err(|error| format!("{}: {error}", list.display()))?;
    let benchmark = |line: &str| {
        let mut columns = line.split('\t');
        let (file, model) = (columns.next()?, columns.next()?);
        let is_linearizable = columns.next_back()? == "true";
        let model = model.trim_start_matches('"').split([',', ' ']).next()?;
        Some(HistoryBenchmark {
            name: file.to_owned(),
            expected: if is_linearizable { "pass" } else { "fail" },
            path: Some(folder.join(file)),
            request: request(model, file, None),
        })
    };
    text.lines()
        .skip(1)
        .map(|line| benchmark(line).ok_or_else(|| format!("{}: {line}", list.display())))
        .collect()
}
