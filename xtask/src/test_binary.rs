//! Starts one binary of Rust tests for Cargo, so that each test prints its time. In the quick tier, a binary that has
//! passed doesn't run again until something that it can read has changed.
//!
//! Architecture Invariant: no test reads Rust sources while it runs, except those of [`SOURCE_READER`].

use crate::shell::{DevError, DevResult, RunCommand as _, command, executable, variable};
use std::fs::{self, File};
use std::hash::{DefaultHasher, Hash as _, Hasher as _};
use std::path::{Path, PathBuf};
use std::process::Command;

/// `./dev test` names a folder here, which belongs to the present state of all files but the Rust sources.
pub const PASSES_VARIABLE: &str = "NETSPLIT_PASSES";
/// The binary of `tests/module_layers.rs`.
const SOURCE_READER: &str = "module_layers-";

/// Returns the option that makes Cargo call [`run`].
pub fn cargo_option() -> DevResult<String> {
    let xtask = std::env::current_exe()?.display().to_string();
    Ok(format!(r#"--config=target."cfg(all())".runner=[{xtask:?}, ".", "test-binary"]"#))
}

pub fn run(arguments: &[&str]) -> DevResult {
    let [binary, options @ ..] = arguments else { return Err("only Cargo runs this command".into()) };
    let mut tests = executable(binary);
    // Rust's runner has this option only as an experiment. The variable must not reach Cargo, which would build again.
    tests.args(["-Zunstable-options", "--report-time"]).args(options).env("RUSTC_BOOTSTRAP", "1");
    let is_reader =
        Path::new(binary).file_name().is_some_and(|name| name.to_string_lossy().starts_with(SOURCE_READER));
    match variable(PASSES_VARIABLE).filter(|_| !is_reader) {
        Some(folder) => run_unless_passed(tests.env_remove(PASSES_VARIABLE), &pass_path(&folder, binary)?),
        None => tests.hand_over(),
    }
}

/// Names a pass after the code of the tests, the programs that they start, and the variables that choose cases or lack a tool.
fn pass_path(folder: &str, binary: &str) -> DevResult<PathBuf> {
    let mut variables =
        Vec::from_iter(std::env::vars_os().map(|(name, value)| (name.display().to_string(), value)));
    variables.sort();
    let programs = variables.iter().filter(|(name, _)| name.starts_with("CARGO_BIN_EXE_"));
    let mut hasher = DefaultHasher::new();
    command("git hash-object --no-filters")
        .arg(binary)
        .args(programs.map(|(_, path)| path))
        .read()?
        .hash(&mut hasher);
    variables.retain(|(name, _)| name.starts_with("NETSPLIT_") && name != "NETSPLIT_SINCE");
    variables.hash(&mut hasher);
    Ok(Path::new(folder).join(format!("{:x}", hasher.finish())))
}

/// A pass keeps the lines that the summary counts.
fn run_unless_passed(tests: &mut Command, pass: &Path) -> DevResult {
    if pass.exists() {
        println!(
            "These tests have passed, and nothing that they use has changed.\n{}",
            fs::read_to_string(pass)?
        );
        return Ok(());
    }
    let path = pass.with_extension("log");
    let file = File::create(&path)?;
    let status = tests.stdout(file.try_clone()?).stderr(file).status()?;
    let log = String::from_utf8_lossy(&fs::read(&path)?).into_owned();
    print!("{log}");
    if !status.success() {
        return Err(DevError::from(format!("{} ended with {status}", tests.get_program().display())));
    }
    let totals = log.lines().filter(|line| line.starts_with("skip ") || line.starts_with("test result:"));
    Ok(fs::write(pass, Vec::from_iter(totals).join("\n"))?)
}
