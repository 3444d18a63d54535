//! Tests that random runs are byte-identical natively and as WebAssembly in Node. The test builds the
//! WebAssembly from the same sources.

#![cfg(test)]

use scenes::plan::ScenarioPlan;
use scenes::run::run_plan;
use std::collections::BTreeSet;
use std::path::{Path, PathBuf};
use std::process::Command;

const SEEDS: u64 = 1_000;

const CRATE_DIR: &str = env!("CARGO_MANIFEST_DIR");

fn output(command: &mut Command) -> String {
    let name = command.get_program().to_string_lossy().into_owned();
    let output =
        command.output().unwrap_or_else(|error| panic!("this needs {name}, which cannot be run: {error}"));
    assert!(output.status.success(), "{name} failed:\n{}", String::from_utf8_lossy(&output.stderr));
    String::from_utf8_lossy(&output.stdout).into_owned()
}

/// Builds with the profile and the target folder of `./dev serve`.
fn build_wasm() -> PathBuf {
    let target = Path::new(env!("CARGO_TARGET_TMPDIR")).parent().unwrap();
    let mut build = Command::new(env!("CARGO"));
    build.args(["rustc", "--quiet", "-p", "netsplit-scenes", "--lib", "--crate-type", "cdylib"]);
    build.args(["--target", "wasm32-unknown-unknown", "--profile", "preview"]);
    // The native flags don't apply to WebAssembly, and would override those in `.cargo/config.toml`.
    build.env_remove("RUSTFLAGS").env_remove("CARGO_ENCODED_RUSTFLAGS");
    // The tests have this variable, and it would make Cargo compile the macros of the site again.
    build.env_remove("RUSTC_BOOTSTRAP");
    build.env("CARGO_TARGET_DIR", target).current_dir(CRATE_DIR);
    output(&mut build);
    target.join("wasm32-unknown-unknown/preview/scenes.wasm")
}

#[test]
#[ignore = "slow: ./dev test --all runs it"]
fn a_thousand_random_runs_are_the_same_natively_and_in_node() {
    if testing::lacks(testing::NeededTool::Node) {
        return;
    }
    let script = Path::new(CRATE_DIR).join("node.mjs");
    let mut node = Command::new("node");
    node.arg(script).arg(build_wasm()).arg("0").arg(SEEDS.to_string());
    let in_node = output(&mut node);
    let in_node: Vec<&str> = in_node.lines().collect();
    let natively: Vec<String> =
        (0..SEEDS).map(|seed| run_plan(&ScenarioPlan::random(seed)).digest.to_string()).collect();
    assert_eq!(in_node.len(), natively.len(), "expected one digest per seed");
    let distinct: BTreeSet<&String> = natively.iter().collect();
    assert!(distinct.len() > natively.len() * 9 / 10, "only {} runs are distinct", distinct.len());
    let mismatches: Vec<usize> =
        (0..natively.len()).filter(|seed| natively[*seed] != in_node[*seed]).collect();
    assert!(
        mismatches.is_empty(),
        "{} seeds differ, the first are {:?}",
        mismatches.len(),
        &mismatches[..mismatches.len().min(5)]
    );
}
