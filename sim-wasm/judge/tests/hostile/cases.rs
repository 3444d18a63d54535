//! Runs hostile programs. Each must get the expected diagnostic without crashing or hanging the judge, and a
//! correct program must still pass afterwards.
//!
//! A file holds several cases in this format. The whole node API is imported before each program.
//!
//! ```text
//! #### name of the case
//! #> substring of the expected message (write #- if the diagnostic needs no line)
//! source of the program
//! ```

use super::resources::on_worker_stack;
use crate::common::{format_diagnostics, spec};
use std::panic::{AssertUnwindSafe, catch_unwind};
use trace::{Diagnostic, Digest, Severity};

pub const SCENARIO: &str = r#"
from sim import scenario, cluster, client, check, activity, sleep, view, constant

@scenario("Two nodes are asked, looked at and given time", checks=["answered", "viewed"])
async def visit():
    cluster(nodes=2, latency=constant(1))
    c = client()
    for i in range(2):
        op = await c.call("n1", {"type": "add", "delta": i}, timeout=100)
        check("answered", op.ok, f"add {i} got {op.body}", witness=op)
    await sleep(50)
    check("viewed", view("n1") == {"total": 1}, f"n1 shows {view('n1')}")
    activity(True)
"#;

const CORRECT_PROGRAM: &str = r#"
from sim import node, reply

total = 0

@node.on("add")
def add(msg):
    global total
    total += msg["body"]["delta"]
    reply(msg, {"type": "add_ok", "total": total})

@node.view
def look():
    return {"total": total}
"#;

const IMPORTS: &str = "from sim import node, send, reply, rpc, emit, sleep, every, after, now, clock, interval, work, mailbox, disk, connect, sign, verify, pack, unpack, compress, decompress, crypto, log, metric";

/// A hundredth of the limit stops an endless loop in the same way, and much sooner.
pub const ENDLESS_LOOP_PERCENT: u64 = 1;

#[derive(Debug, Clone)]
pub struct HostileCase {
    pub name: String,
    pub program: String,
    /// A substring of the expected message.
    pub expected: String,
    /// Whether the diagnostic must name a line of the program.
    pub needs_line: bool,
}

struct CaseResult {
    diagnostics: Vec<Diagnostic>,
    /// This is `None` if the program didn't load.
    digest: Option<Digest>,
    passed: bool,
}

fn run_program(program: &str) -> CaseResult {
    match judge::run(&spec(SCENARIO), program, "visit", 1) {
        Ok(report) => CaseResult {
            passed: report.passed(),
            digest: Some(report.digest),
            diagnostics: report.diagnostics,
        },
        Err(diagnostics) => CaseResult { diagnostics, digest: None, passed: false },
    }
}

pub fn parse_cases(text: &str) -> Vec<HostileCase> {
    let case = |part: &str| {
        let (name, rest) = part.split_once('\n').expect("a case begins with its name");
        let (expected, program) = rest.split_once('\n').expect("a case has an expected message");
        let (marker, expected) = expected.split_once(' ').expect("a space follows the marker");
        assert!(marker == "#>" || marker == "#-", "{name}: unknown marker {marker:?}");
        let program = format!("{IMPORTS}\n{program}");
        HostileCase {
            name: name.to_owned(),
            program,
            expected: expected.to_owned(),
            needs_line: marker == "#>",
        }
    };
    let cases: Vec<HostileCase> = text.split("\n#### ").skip(1).map(case).collect();
    assert!(cases.len() > 5, "too few cases were parsed");
    cases
}

/// Runs a case on its own thread. Returns the trace digest unless there was a fatal error.
pub fn check_case(case: &HostileCase) -> Option<Digest> {
    let program = case.program.clone();
    let percent = if case.expected.contains("didn't end") { ENDLESS_LOOP_PERCENT } else { 100 };
    let run = move || python::with_instruction_percent(percent, || run_program(&program));
    let result = on_worker_stack(&case.name, run);
    assert_diagnostic(case, &result);
    result
        .digest
        .filter(|_| result.diagnostics.iter().all(|diagnostic| diagnostic.severity != Severity::Fatal))
}

fn assert_diagnostic(case: &HostileCase, result: &CaseResult) {
    let name = &case.name;
    assert!(
        !result.passed || result.diagnostics.iter().all(|diagnostic| diagnostic.severity == Severity::Note),
        "{name}"
    );
    let Some(diagnostic) =
        result.diagnostics.iter().find(|diagnostic| diagnostic.message.contains(&case.expected))
    else {
        panic!(
            "{name}: no diagnostic contains {:?}:\n{}",
            case.expected,
            format_diagnostics(&result.diagnostics)
        );
    };
    assert!(diagnostic.message.chars().count() < 1_000, "{name}: the message is too long");
    match diagnostic.frames.last() {
        Some(frame) => {
            let line = case.program.lines().nth(frame.line as usize - 1).unwrap_or_default();
            let shown = frame.code.trim_end_matches('…');
            assert!(line.trim().starts_with(shown), "{name}: line {} is not {shown:?}", frame.line);
        }
        None => assert!(!case.needs_line, "{name}: no line is named for {:?}", diagnostic.message),
    }
}

pub fn assert_correct_program_passes() {
    let result = run_program(CORRECT_PROGRAM);
    assert!(result.passed, "the correct program fails:\n{}", format_diagnostics(&result.diagnostics));
}

/// Checks every case. Runs without a fatal error are repeated to test determinism.
pub fn check_cases(cases: &[HostileCase]) {
    let check_twice = |case: &HostileCase| {
        if let Some(digest) = check_case(case) {
            assert_eq!(Some(digest), check_case(case), "{}: the second run differs", case.name);
        }
    };
    assert_all(cases, check_twice);
    assert_correct_program_passes();
}

/// Checks cases that use up a resource. A correct program must pass after each.
pub fn check_exhausting_cases(cases: &[HostileCase]) {
    let check_once = |case: &HostileCase| {
        check_case(case);
        assert_correct_program_passes();
    };
    assert_all(cases, check_once);
}

/// Continues after a failed case, so that all failures are printed.
fn assert_all(cases: &[HostileCase], check: impl Fn(&HostileCase)) {
    let fails = |case: &&HostileCase| catch_unwind(AssertUnwindSafe(|| check(case))).is_err();
    let failed: Vec<&str> = cases.iter().filter(fails).map(|case| case.name.as_str()).collect();
    assert!(failed.is_empty(), "of {} cases these fail: {failed:#?}", cases.len());
}
