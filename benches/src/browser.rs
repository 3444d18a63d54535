//! Runs the browser benchmarks with `node benches/browser/bench.mjs <folder>`. The folder has their requests for
//! the worker, encoded with postcard, and the script writes its rows there as JSON.

use crate::programs::temporary_folder;
use crate::rows::BenchRow;
use crate::{python, search};
use netsplit::files;
use std::path::Path;
use std::process::Command;
use worker_api::Request;

const SITE: &str = "dist/index.html";

const SCRIPT: &str = "benches/browser/bench.mjs";

pub fn rows() -> Result<Vec<BenchRow>, String> {
    if !Path::new(SITE).is_file() {
        return Err("there is no site to measure in a browser: build it with ./dev build, then bench again"
            .to_owned());
    }
    let temporary = temporary_folder()?;
    let folder = temporary.path();
    let searches = search::requests()?;
    let states = search::paxos_states()?;
    files::write(&folder.join("paxos-states.json"), states.to_string())?;
    let searches = searches.map(|(name, request)| (name, Request::Failure(Box::new(request))));
    for (name, request) in searches.into_iter().chain([("rally", python::request())]) {
        let bytes = postcard::to_allocvec(&request).map_err(|error| error.to_string())?;
        files::write(&folder.join(format!("{name}.postcard")), bytes)?;
    }
    run_script(folder)
}

fn run_script(folder: &Path) -> Result<Vec<BenchRow>, String> {
    let out = folder.join("rows.json");
    let status = Command::new("node").arg(SCRIPT).arg(folder).status();
    let status = status.map_err(|error| format!("{SCRIPT} needs node, which cannot be run: {error}"))?;
    if !status.success() {
        return Err(format!("{SCRIPT} failed: {status}"));
    }
    let rows = files::read(&out)?;
    serde_json::from_str(&rows).map_err(|error| format!("{SCRIPT} wrote rows that cannot be read: {error}"))
}
