//! Runs the browser benchmarks with `node tests/browser/bench.mjs <rows> <request>`. The script writes its
//! rows as JSON to the first file. The second file holds the ping-pong benchmark as a postcard-encoded worker
//! request.

use crate::bench::{BenchRow, python};
use crate::files;
use std::path::Path;
use std::process::Command;

const SITE: &str = "dist/index.html";

const SCRIPT: &str = "tests/browser/bench.mjs";

/// Returns no rows if the script doesn't exist.
pub fn rows() -> Result<Vec<BenchRow>, String> {
    if !Path::new(SCRIPT).is_file() {
        eprintln!("{SCRIPT} is missing, so the browser benchmarks are skipped");
        return Ok(Vec::new());
    }
    if !Path::new(SITE).is_file() {
        return Err("there is no site to measure in a browser: build it with ./dev build, then bench again"
            .to_owned());
    }
    let folder = std::env::temp_dir().join(format!("netsplit-bench-{}", std::process::id()));
    let request = postcard::to_allocvec(&python::request()).map_err(|error| error.to_string())?;
    files::write(&folder.join("rally.postcard"), request)?;
    let rows = run_script(&folder);
    let _ = std::fs::remove_dir_all(&folder);
    rows
}

fn run_script(folder: &Path) -> Result<Vec<BenchRow>, String> {
    let out = folder.join("rows.json");
    let status = Command::new("node").arg(SCRIPT).arg(&out).arg(folder.join("rally.postcard")).status();
    let status = status.map_err(|error| format!("{SCRIPT} needs node, which cannot be run: {error}"))?;
    if !status.success() {
        return Err(format!("{SCRIPT} failed: {status}"));
    }
    let rows = files::read(&out)?;
    serde_json::from_str(&rows).map_err(|error| format!("{SCRIPT} wrote rows that cannot be read: {error}"))
}
