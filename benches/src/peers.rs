//! Compares the engine with turmoil and madsim on the same broadcast, and measures the cost of recording a
//! trace. The programs are in the separate workspace `benches/peers`. Each has its own target folder, because
//! madsim's compiler flag would rebuild the others.
//!
//! A simulator that can't be built, for example without network access, is skipped with a warning.

use crate::programs::{capture_stdout, target_folder};
use crate::rows::{Baseline, BenchRow};
use serde::Deserialize;
use serde::de::DeserializeOwned;
use std::path::{Path, PathBuf};
use std::process::Command;

const MANIFEST: &str = "benches/peers/Cargo.toml";
/// The name of the program that uses Netsplit's engine.
const OURS: &str = "ours";
/// The other simulators with their `RUSTFLAGS`.
const PEERS: [(&str, &str); 2] = [("turmoil", ""), ("madsim", "--cfg madsim")];
/// Each program runs once per round, and the fastest round counts.
const ROUNDS: usize = 5;

/// One result in the JSON output of the programs.
#[derive(Debug, Clone, PartialEq, Deserialize)]
struct BroadcastThroughput {
    name: String,
    /// Messages between nodes per second of wall time.
    #[serde(rename = "messages_a_second")]
    messages_per_second: f64,
}

/// Returns the comparisons, followed by the benchmarks that only Netsplit has.
pub fn rows() -> Result<Vec<BenchRow>, String> {
    let Some(ours) = build_program(OURS, "") else { return Ok(Vec::new()) };
    let peers = PEERS.iter().filter_map(|(name, flags)| build_program(name, flags));
    let programs: Vec<PathBuf> = std::iter::once(ours.clone()).chain(peers).collect();
    let mut fastest = vec![Vec::new(); programs.len()];
    for _ in 0..ROUNDS {
        for (program, fastest) in programs.iter().zip(&mut fastest) {
            keep_fastest(fastest, run_benchmark(program, "broadcast")?);
        }
    }
    let mut rows = comparison_rows(&fastest[0], &fastest[1..].concat());
    for benchmark in ["gossip", "memory"] {
        rows.extend(run_benchmark::<Vec<BenchRow>>(&ours, benchmark)?);
    }
    Ok(rows)
}

/// Returns the path of the executable. Prints a warning and returns `None` if the build fails.
fn build_program(name: &str, flags: &str) -> Option<PathBuf> {
    let folder = target_folder().join(format!("peers-{name}"));
    let package = format!("netsplit-peer-{name}");
    let mut build = Command::new("cargo");
    build.args(["build", "--quiet", "--locked", "--release", "--manifest-path", MANIFEST, "-p", &package]);
    build.arg("--target-dir").arg(&folder).env("RUSTFLAGS", flags);
    match capture_stdout(&mut build) {
        Ok(_) => Some(folder.join("release").join(package)),
        Err(error) => {
            eprintln!("{name} is not measured in the broadcast, as it cannot be built: {error}");
            None
        }
    }
}

/// Matches runs by position, because a program always reports them in the same order.
fn keep_fastest(fastest: &mut Vec<BroadcastThroughput>, runs: Vec<BroadcastThroughput>) {
    if fastest.is_empty() {
        *fastest = runs;
        return;
    }
    for (fastest, run) in fastest.iter_mut().zip(runs) {
        if run.messages_per_second > fastest.messages_per_second {
            *fastest = run;
        }
    }
}

/// Returns one row per pair, or one row per run if there are no peers.
fn comparison_rows(ours: &[BroadcastThroughput], peers: &[BroadcastThroughput]) -> Vec<BenchRow> {
    let mut rows = Vec::new();
    for run in ours {
        if peers.is_empty() {
            rows.push(row(run, None));
        }
        rows.extend(peers.iter().map(|peer| row(run, Some(peer))));
    }
    rows
}

fn row(run: &BroadcastThroughput, peer: Option<&BroadcastThroughput>) -> BenchRow {
    BenchRow {
        name: format!("25-node broadcast, {}", run.name),
        value: run.messages_per_second,
        unit: "msgs/s".to_owned(),
        baseline: peer.map(|peer| Baseline { name: peer.name.clone(), value: peer.messages_per_second }),
        budget: None,
        within_budget: None,
    }
}

fn run_benchmark<T: DeserializeOwned>(program: &Path, benchmark: &str) -> Result<T, String> {
    let mut command = Command::new(program);
    // A browser's worker never releases memory. By default glibc would release it after each round, which
    // causes page faults in the next.
    command.arg(benchmark).env("MALLOC_TRIM_THRESHOLD_", "4294967296");
    let text = capture_stdout(&mut command)?;
    serde_json::from_str(&text)
        .map_err(|error| format!("{} {benchmark}: cannot be read: {error}: {text}", program.display()))
}

#[cfg(test)]
mod tests {
    use super::*;

    fn run(name: &str, messages_per_second: f64) -> BroadcastThroughput {
        BroadcastThroughput { name: name.to_owned(), messages_per_second }
    }

    #[test]
    fn the_fastest_run_of_each_kind_is_kept() {
        let mut fastest = Vec::new();
        keep_fastest(&mut fastest, vec![run("off", 3.0), run("on", 1.0)]);
        keep_fastest(&mut fastest, vec![run("off", 2.0), run("on", 2.0)]);
        assert_eq!(fastest, [run("off", 3.0), run("on", 2.0)]);
    }

    #[test]
    fn each_run_gets_one_row_per_peer_or_a_single_row_without_peers() {
        let ours = [run("off", 3.0), run("on", 2.0)];
        let pair = |row: BenchRow| (row.value, row.baseline.map(|peer| peer.value));
        let values = |peers: &[BroadcastThroughput]| -> Vec<_> {
            comparison_rows(&ours, peers).into_iter().map(pair).collect()
        };
        let peers = [run("turmoil", 0.5), run("madsim", 0.75)];
        let pairs = [(3.0, Some(0.5)), (3.0, Some(0.75)), (2.0, Some(0.5)), (2.0, Some(0.75))];
        assert_eq!(values(&peers), pairs);
        assert_eq!(values(&[]), [(3.0, None), (2.0, None)]);
    }
}
