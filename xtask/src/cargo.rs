//! Builds, lints and tests the Rust code natively.

use crate::shell::{
    DevResult, RunCommand as _, absolute, command, executable, info, target_folder, variable,
};
use crate::test_binary;
use crate::test_tools::{TestTool, provide};
use crate::toolchain::{WASI_TARGET, WASM_TARGET, has_rustup, need_component, need_target};
use std::path::{Path, PathBuf};
use std::process::Command;

/// Returns the path of a program in a profile's folder.
pub fn output_path(folder: &str, name: &str) -> PathBuf {
    target_folder().join(folder).join(name).with_extension(std::env::consts::EXE_EXTENSION)
}

/// Prepares a command that shares one build with all others: it has the features of the whole workspace, and Clippy
/// compiles our crates. `cargo clippy` would go through all crates again.
pub fn in_workspace(subcommand: &str) -> DevResult<Command> {
    with_clippy(&format!("{subcommand} --workspace"))
}

fn with_clippy(words: &str) -> DevResult<Command> {
    let mut cargo = command(&format!("cargo {words}"));
    // Another Rust may lack Clippy, or have one that doesn't know our settings.
    if has_rustup() {
        need_component("clippy")?;
        cargo.env("RUSTC_WORKSPACE_WRAPPER", "clippy-driver");
    }
    Ok(cargo)
}

/// Builds programs, and returns their paths.
pub fn build<const N: usize>(names: [&str; N]) -> DevResult<[PathBuf; N]> {
    let paths = names.map(|name| output_path("debug", name));
    if !paths.iter().all(|path| path.exists()) {
        info(&format!("building {} (minutes, the first time)", names.join(" and ")));
    }
    in_workspace("build --quiet")?.args(names.map(|name| format!("--bin={name}"))).run()?;
    Ok(paths)
}

pub fn program(name: &str) -> DevResult<Command> {
    let [path] = build([name])?;
    Ok(executable(path))
}

pub fn run_site_tool(arguments: &[&str]) -> DevResult {
    let [_, name, arguments @ ..] = arguments else { return Err("name a package and its program".into()) };
    program(name)?.args(arguments).hand_over()
}

/// Prepares the build of `netsplit` with the features of `cargo install`.
pub fn release_build() -> Command {
    command("cargo build --release --package netsplit --features netsplit/compiler")
}

/// Builds the program with the site inside, and puts it into Cargo's folder of programs.
pub fn install(caller: &Path, arguments: &[&str]) -> DevResult {
    let mut install = command("cargo install --locked --features compiler --path");
    install.arg(absolute("netsplit")).args(arguments).current_dir(caller).hand_over()
}

/// Builds the program of another package so that it shares its dependencies with [`release_build`].
pub fn release_program(name: &str) -> DevResult<Command> {
    release_build().args(["--package", name, "--bin", name]).run()?;
    Ok(executable(output_path("release", name)))
}

pub fn check_format() -> DevResult {
    need_component("rustfmt")?;
    command("cargo fmt --all --check -- --color never").run()
}

pub fn lint() -> DevResult {
    need_component("clippy")?;
    in_workspace("build --keep-going --lib --bins --tests")?.env("CARGO_BUILD_WARNINGS", "deny").run()
}

pub fn clippy_for_wasm() -> DevResult {
    need_target(WASM_TARGET)?;
    need_component("clippy")?;
    let mut clippy =
        command("cargo clippy --quiet --keep-going --package netsplit-app --package netsplit-worker");
    clippy.args(["--all-features", "--target", WASM_TARGET]).env("CARGO_BUILD_WARNINGS", "deny").run()
}

pub fn test(arguments: &[&str]) -> DevResult {
    need_target(WASI_TARGET)?;
    // These tests had binaries of their own in earlier releases.
    let arguments =
        if matches!(arguments, ["--test", "transcripts" | "hostile"]) { &arguments[1..] } else { arguments };
    let mut test = in_workspace("test --no-fail-fast")?;
    test.arg(test_binary::cargo_option()?).args(arguments).envs(provide(&[TestTool::Go, TestTool::Python])?);
    // A slow test runs if the user names it.
    if !arguments.is_empty() && !arguments.contains(&"--") {
        test.args(["--", "--include-ignored"]);
    }
    test.envs(variable("BLESS").map(|_| ("UPDATE_EXPECT", "1"))).run()
}

/// Lints and tests the runtime that only releases have.
pub fn test_compiler() -> DevResult {
    const SELECTION: &str = "--package netsplit-runtimes --features compiler --all-targets";
    need_component("clippy")?;
    with_clippy(&format!("build --keep-going {SELECTION}"))?.env("CARGO_BUILD_WARNINGS", "deny").run()?;
    with_clippy(&format!("test {SELECTION}"))?.run()
}
