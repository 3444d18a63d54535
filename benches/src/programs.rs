//! Runs Cargo, Node and the programs that Cargo builds.

use std::path::PathBuf;
use std::process::Command;
use tempfile::TempDir;

pub fn capture_stdout(command: &mut Command) -> Result<String, String> {
    let name = command.get_program().to_string_lossy().into_owned();
    let output = command.output().map_err(|error| format!("{name} cannot be run: {error}"))?;
    if output.status.success() {
        Ok(String::from_utf8_lossy(&output.stdout).into_owned())
    } else {
        Err(format!("{name} failed:\n{}", String::from_utf8_lossy(&output.stderr)))
    }
}

pub fn target_folder() -> PathBuf {
    std::env::var_os("CARGO_TARGET_DIR").map_or_else(|| PathBuf::from("target"), PathBuf::from)
}

/// Returns a folder for the input and output of a program. It is deleted when the value is dropped.
pub fn temporary_folder() -> Result<TempDir, String> {
    TempDir::new().map_err(|error| format!("a temporary folder cannot be created: {error}"))
}
