//! Gives the Rust tests of all crates their number of random cases, and skips a test that lacks a tool.

use std::fmt::Debug;
use std::io::Write as _;
use std::ops::Div;
use std::path::Path;
use std::process::Command;
use std::str::FromStr;

/// The quick tier, and so plain `cargo test`, runs this share of the random cases.
const QUICK_DIVISOR: u8 = 20;

/// Returns whether the tests are those of `./dev test --all`.
pub fn is_full_tier() -> bool {
    std::env::var("NETSPLIT_TIER").is_ok_and(|tier| tier == "all")
}

/// Returns how many of its `full` random cases a test runs. `NETSPLIT_RUNS` overrides that.
pub fn cases<N: From<u8> + Div<Output = N> + FromStr<Err: Debug>>(full: N) -> N {
    match std::env::var("NETSPLIT_RUNS") {
        Ok(runs) => runs.parse().expect("NETSPLIT_RUNS is a number"),
        Err(_) if is_full_tier() => full,
        Err(_) => full / QUICK_DIVISOR.into(),
    }
}

/// Returns as many of the items as [`cases`] allows, but at least one. They are evenly spread, and the same in every run.
pub fn share_of<T>(items: Vec<T>) -> Vec<T> {
    let step = items.len() / cases(items.len()).max(1);
    items.into_iter().step_by(step.max(1)).collect()
}

/// Says that the current test is skipped. Rust's runner has no such result, and it would hide what `eprintln` prints.
pub fn report_skip(needed: &str) {
    let line =
        format!("\nskip unit: {} (needs {needed})\n", std::thread::current().name().unwrap_or("a test"));
    std::io::stderr().write_all(line.as_bytes()).expect("the runner reads stderr");
}

#[derive(Debug, Clone, Copy)]
pub enum NeededTool {
    Git,
    Go,
    Node,
    Python,
    RustForWasi,
}

/// Each release of CPython accepts other calls, so a comparison with another version would fail falsely.
const PYTHON_VERSION: &str = include_str!("../../../cpython/version.txt").trim_ascii();

/// Returns the name of the pinned CPython's program. A test first asks [`lacks`].
pub fn python() -> String {
    find_python().expect("the test has checked that CPython is installed")
}

fn find_python() -> Option<String> {
    let is_pinned = |version: String| version.starts_with(&format!("Python {PYTHON_VERSION}."));
    let usual = [format!("python{PYTHON_VERSION}"), "python3".to_owned()];
    let mut names = std::env::var("PYTHON").into_iter().chain(usual);
    names.find(|name| output(name, &["--version"]).is_some_and(is_pinned))
}

/// Returns whether the tool is missing. The test is then reported as skipped, and must return.
pub fn lacks(tool: NeededTool) -> bool {
    let (name, is_present) = match tool {
        NeededTool::Git => ("git", output("git", &["--version"]).is_some()),
        // This package came with version 1.22.
        NeededTool::Go => ("Go 1.22", output("go", &["list", "go/version"]).is_some()),
        NeededTool::Node => ("Node", output("node", &["--version"]).is_some()),
        NeededTool::Python => (&*format!("CPython {PYTHON_VERSION}"), find_python().is_some()),
        NeededTool::RustForWasi => {
            let folder = output("rustc", &["--print=target-libdir", "--target=wasm32-wasip1"]);
            (
                "rustup target add wasm32-wasip1",
                folder.is_some_and(|folder| Path::new(folder.trim()).is_dir()),
            )
        }
    };
    if !is_present {
        // `./dev` knows the command that installs the tool on this system.
        let advice = std::env::var(format!("NETSPLIT_NO_{tool:?}").to_uppercase());
        report_skip(&advice.map_or_else(|_| name.to_owned(), |advice| format!("{name}: {advice}")));
    }
    !is_present
}

fn output(program: &str, arguments: &[&str]) -> Option<String> {
    let output = Command::new(program).args(arguments).output().ok()?;
    output.status.success().then(|| String::from_utf8_lossy(&output.stdout).into_owned())
}
