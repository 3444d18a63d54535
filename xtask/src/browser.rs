//! Starts the scripts that drive browsers or Node: tests, screenshots and benchmarks.

use crate::cargo;
use crate::setup::{need_node, need_npm};
use crate::shell::{
    DevResult, RunCommand as _, cache_folder, command, executable, find_program, target_folder, variable,
};
use crate::test_tools::TestTool::{self, Chromium, Firefox, Go, Python, WebKit};
use crate::test_tools::provide;
use crate::toolchain::{WASI_TARGET, WASM_TARGET, need_target};
use std::path::PathBuf;
use std::process::Command;

/// Builds the WASI modules of `tests/data/guests` for a command.
fn add_guests(user: &mut Command) -> DevResult {
    need_target(WASI_TARGET)?;
    let go = provide(&[Go])?;
    let folder = target_folder().join("guests");
    command("bash tests/data/guests/build.sh").arg(&folder).envs(go.clone()).run()?;
    user.envs(go).env("NETSPLIT_GUESTS", folder);
    Ok(())
}

/// Prepares the tests of a folder, which skip what needs a missing tool.
fn tests_in(folder: &str, tools: &[TestTool]) -> DevResult<Command> {
    need_npm()?;
    let mut tests = command(&format!("node tests/{folder}/run.mjs"));
    tests.envs(provide(tools)?);
    let [netsplit, digests] = cargo::build(["netsplit", "netsplit-digests"])?;
    add_guests(tests.env("NETSPLIT_BIN", netsplit).env("NETSPLIT_DIGESTS", digests))?;
    Ok(tests)
}

/// Without the parts that draw windows, each test takes about half a second less of CPU time.
fn headless_shell() -> Option<(&'static str, PathBuf)> {
    let path = find_program("chromium-headless-shell")?;
    variable("CHROMIUM").is_none().then_some(("CHROMIUM", path))
}

fn with_chromium(mut script: Command) -> DevResult<Command> {
    need_npm()?;
    script.envs(provide(&[Chromium])?);
    Chromium.find().ok_or(format!("this command needs Chromium or Chrome: {}", Chromium.advice()))?;
    Ok(script)
}

pub fn test(arguments: &[&str]) -> DevResult {
    tests_in("browser", &[Chromium, Python])?.envs(headless_shell()).args(arguments).hand_over()
}

pub fn journeys(arguments: &[&str]) -> DevResult {
    tests_in("journeys", &[Chromium, Firefox, WebKit])?.args(arguments).hand_over()
}

pub fn recipes(arguments: &[&str]) -> DevResult {
    let mut tests = with_chromium(command("node tests/browser/run.mjs"))?;
    // Installing and running a blog generator can take minutes.
    tests.env("TEST_FOLDER", "recipes").env("TEST_MS_MAX", "900000");
    tests.env("RECIPE_PACKAGES", cache_folder().join("recipes")).args(arguments).hand_over()
}

pub fn take_pictures(script: &str, arguments: &[&str]) -> DevResult {
    with_chromium(command(&format!("node tests/browser/tools/{script}.mjs")))?.args(arguments).hand_over()
}

/// One kind of page shows a run of the program, so the sheet needs that too.
pub fn page_sheet(arguments: &[&str]) -> DevResult {
    let mut script = with_chromium(command("node tests/browser/tools/page-sheet.mjs"))?;
    let [netsplit] = cargo::build(["netsplit"])?;
    script.env("NETSPLIT_BIN", netsplit).args(arguments).hand_over()
}

pub fn bench(arguments: &[&str]) -> DevResult {
    let mut benches = with_chromium(executable(cargo::output_path("release", "netsplit-benches")))?;
    need_target(WASM_TARGET)?;
    cargo::release_build().arg("--package=netsplit-benches").env("NETSPLIT_SITE", "").run()?;
    add_guests(&mut benches)?;
    benches.args(arguments).hand_over()
}

pub fn bench_site(arguments: &[&str]) -> DevResult {
    let mut bench = with_chromium(command("node benches/site/bench.mjs"))?;
    bench.envs(provide(&[Firefox, WebKit])?).envs(headless_shell()).args(arguments).hand_over()
}

pub fn bench_search(arguments: &[&str]) -> DevResult {
    need_node()?;
    need_target(WASM_TARGET)?;
    command("node benches/search/bench.mjs").args(arguments).hand_over()
}
