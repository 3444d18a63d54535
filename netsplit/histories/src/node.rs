//! Builds this crate as WebAssembly and sends requests to it through Node.

use crate::CaseReport;
use crate::request::CheckRequest;
use std::io::Write;
use std::path::{Path, PathBuf};
use std::process::{Command, Stdio};
use trace::Value;

const CRATE_DIR: &str = env!("CARGO_MANIFEST_DIR");

/// Builds the WebAssembly with the profile of the page's worker.
///
/// # Errors
/// Fails if the sources of this program are missing. Returns the compiler's output if the build fails.
pub fn build() -> Result<PathBuf, String> {
    if !Path::new(CRATE_DIR).is_dir() {
        return Err(
            "--wasm needs Netsplit's sources. Run ./dev check in a clone of the repository.".to_owned()
        );
    }
    let target = std::env::var_os("CARGO_TARGET_DIR");
    let target = target.map_or_else(|| Path::new(CRATE_DIR).join("../../target"), PathBuf::from);
    build_in(&target, "worker")
}

/// Builds the WebAssembly in a target folder with a Cargo profile.
///
/// # Errors
/// Returns the compiler's output if the build fails.
pub fn build_in(target: &Path, profile: &str) -> Result<PathBuf, String> {
    let mut build = Command::new("cargo");
    build.args(["rustc", "--quiet", "-p", "netsplit-histories", "--lib", "--crate-type", "cdylib"]);
    build.args(["--target", "wasm32-unknown-unknown", "--profile", profile]);
    // The native flags don't apply to WebAssembly, and would override those in `.cargo/config.toml`.
    build.env_remove("RUSTFLAGS").env_remove("CARGO_ENCODED_RUSTFLAGS");
    // The tests have this variable, and it would make Cargo compile the macros of the site again.
    build.env_remove("RUSTC_BOOTSTRAP");
    build.env("CARGO_TARGET_DIR", target).current_dir(CRATE_DIR);
    run_command(&mut build, "")?;
    let folder = if profile == "dev" { "debug" } else { profile };
    Ok(target.join("wasm32-unknown-unknown").join(folder).join("histories.wasm"))
}

#[derive(Clone)]
pub struct FileRequest {
    pub path: PathBuf,
    pub request: CheckRequest,
}

/// Sends all requests to one Node process. Returns the reports of each file.
///
/// # Errors
/// Fails if Node can't be run or a response can't be parsed.
pub fn send_requests(wasm: &Path, requests: &[FileRequest]) -> Result<Vec<Vec<CaseReport>>, String> {
    let mut input = String::new();
    for FileRequest { path, request } in requests {
        let path = Value::text(path.to_string_lossy());
        input += &Value::map([("path", path), ("request", Value::text(request.to_json()))]).to_json();
        input.push('\n');
    }
    let mut node = Command::new("node");
    node.arg(Path::new(CRATE_DIR).join("node.mjs")).arg(wasm);
    let output = run_command(&mut node, &input)?;
    let responses: Vec<&str> = output.lines().collect();
    if responses.len() != requests.len() {
        return Err(format!("Node responded to only {} of {} requests", responses.len(), requests.len()));
    }
    let parse =
        |json: &&str| parse_reports(json).ok_or_else(|| format!("unexpected response from Node: {json}"));
    responses.iter().map(parse).collect()
}

fn parse_reports(json: &str) -> Option<Vec<CaseReport>> {
    let Ok(Value::List(reports)) = Value::from_json(json) else { return None };
    reports.iter().map(CaseReport::from_value).collect()
}

fn run_command(command: &mut Command, input: &str) -> Result<String, String> {
    let name = command.get_program().to_string_lossy().into_owned();
    let run_error = |error: std::io::Error| format!("can't run {name}: {error}");
    command.stdin(Stdio::piped()).stdout(Stdio::piped()).stderr(Stdio::piped());
    let mut child = command.spawn().map_err(run_error)?;
    // The child reads all its input before it writes, so the pipes can't deadlock.
    let written = child.stdin.take().map_or(Ok(()), |mut pipe| pipe.write_all(input.as_bytes()));
    let output = child.wait_with_output().map_err(run_error)?;
    if output.status.success() {
        written.map_err(run_error)?;
        return Ok(String::from_utf8_lossy(&output.stdout).into_owned());
    }
    Err(format!("{name} failed:\n{}", String::from_utf8_lossy(&output.stderr)))
}
