//! Tests that every check gives the same reports natively and as WebAssembly in Node. The test builds the
//! WebAssembly from the same sources.

use checkers::formats::Format;
use histories::request::CheckRequest;
use histories::{CaseReport, judge, node};
use std::fs;
use std::path::{Path, PathBuf};

fn files() -> Vec<PathBuf> {
    let folder = Path::new(env!("CARGO_MANIFEST_DIR")).join("../../tests/data/golden/histories/formats");
    let mut files: Vec<PathBuf> = fs::read_dir(folder).unwrap().map(|entry| entry.unwrap().path()).collect();
    files.sort();
    assert!(files.len() > 5);
    files
}

/// Returns a request for each pair of check and file, including a check that does not exist.
fn requests() -> Vec<node::FileRequest> {
    let names = checkers::all_checks().map(|check| check.name);
    let names: Vec<&str> = names.chain(["cas-register", "no-such-check"]).collect();
    let mut requests = Vec::new();
    for file in files() {
        let name = file.file_name().unwrap().to_string_lossy().into_owned();
        for (check, format) in names.iter().zip([None, Some(Format::Jepsen), None].into_iter().cycle()) {
            let check = (*check).to_owned();
            let name = name.clone();
            let request = CheckRequest { check, options: Vec::new(), format, name };
            requests.push(node::FileRequest { path: file.clone(), request });
        }
    }
    requests
}

#[test]
#[ignore = "slow: ./dev test --all runs it"]
fn reports_are_the_same_natively_and_in_node() {
    if testing::lacks(testing::NeededTool::Node) {
        return;
    }
    let target = Path::new(env!("CARGO_TARGET_TMPDIR")).parent().unwrap();
    let wasm = node::build_in(target, "preview").unwrap();
    let requests = requests();
    let responses = node::send_requests(&wasm, &requests).unwrap();
    for (node::FileRequest { path, request }, reports) in requests.iter().zip(responses) {
        let bytes = fs::read(path).unwrap();
        let natively = judge(&request.check, &request.options, request.format, &request.name, &bytes);
        let in_node = reports.into_iter().map(|report| CaseReport { ms: 0.0, ..report });
        assert_eq!(in_node.collect::<Vec<CaseReport>>(), natively, "{} of {}", request.check, request.name);
    }
}
