//! Runs the test cases of the published interpreter on the patched one.
//!
//! A case ends without an error, or with the one that it names. Cases that need the functions, files or settings of monty's own
//! test runner are left out, because that runner isn't published.

use metering::{CompileOptions, PrintWriter, ResourceLimits};
use monty::MontyRun;
use std::path::Path;

const NEEDS_RUNNER: [&str; 6] = [
    "# call-external",
    "# mount-fs",
    "# timezone =",
    "# xfail = ['monty']",
    "import gc",
    "sys.setrecursionlimit(",
];

/// These cases need the names of Unicode characters, which we leave out.
const KNOWN_FAILURES: [&str; 2] = ["str__methods.py", "unicodedata__core.py"];

/// The tracebacks in the cases are for this limit.
const RECURSION_MAX: usize = 50;

fn problem(name: &str, source: &str) -> Option<String> {
    let tracker =
        metering::ResourceTracker::new(ResourceLimits::default().max_recursion_depth(RECURSION_MAX), None);
    let program = MontyRun::new(source.to_owned(), name, Vec::new(), CompileOptions::default());
    let result = program.and_then(|mut program| program.run(Vec::new(), tracker, PrintWriter::Disabled));
    let stated = |marker: &str| source.lines().find_map(|line| line.strip_prefix(marker));
    let traceback = source.split_once("TRACEBACK:\n").and_then(|(_, rest)| rest.rsplit_once("\n\"\"\""));
    let (expected, actual) = match (result, stated("# Raise="), traceback) {
        (Ok(value), None, None) => (stated("# Return=")?, value.py_repr()),
        (Ok(_), ..) => ("an exception", "none".to_owned()),
        (Err(error), Some(expected), _) => (expected, error.py_repr()),
        (Err(error), None, Some((expected, _))) => (expected, error.to_string()),
        (Err(error), None, None) => ("no exception", error.to_string()),
    };
    (expected.trim() != actual.trim()).then(|| format!("{name}: expected {expected}, but got {actual}\n"))
}

fn assert_cases_pass() {
    let mut problems = String::new();
    let mut count = 0;
    for entry in Path::new(monty::PUBLISHED_FOLDER).join("test_cases").read_dir().unwrap() {
        let path = entry.unwrap().path();
        let name = path.file_name().unwrap().to_str().unwrap();
        let source = std::fs::read_to_string(&path).unwrap();
        if NEEDS_RUNNER.iter().any(|marker| source.contains(marker)) {
            continue;
        }
        count += 1;
        match (problem(name, &source), KNOWN_FAILURES.contains(&name)) {
            (Some(problem), false) => problems += &problem,
            (None, true) => problems += &format!("{name} is listed as a failure, but passes\n"),
            _ => {}
        }
    }
    assert!(count > 600 && problems.is_empty(), "of {count} cases:\n{problems}");
}

#[test]
#[ignore = "slow: ./dev test --all runs it"]
fn the_patched_interpreter_passes_the_published_cases() {
    let deep_stack = std::thread::Builder::new().stack_size(256 * 1024 * 1024);
    deep_stack.spawn(assert_cases_pass).unwrap().join().unwrap();
}
