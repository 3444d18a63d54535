//! Trying bad programs, one after the other: each must be told what is wrong in words that fit it, must
//! not break the playground, nor keep it waiting, and must leave it as good as new.
//!
//! The programs are in files, one after the other:
//!
//! ```text
//! #### its name
//! #> a part of what must be said, at one of its lines     (#- : said without a line)
//! its text, before which everything of `sim` is imported
//! ```

use super::{format_diagnostics, spec};
use std::panic::{AssertUnwindSafe, catch_unwind};
use std::sync::mpsc::{self, RecvTimeoutError};
use std::sync::{Once, PoisonError, RwLock};
use std::thread::Builder;
use std::time::Duration;
use trace::{Diagnostic, Digest, Severity};

/// Limits of memory bind only under the interpreter's own allocator, as in the page's worker.
#[global_allocator]
static ALLOCATOR: monty_alloc::LimitedAllocator = monty_alloc::LimitedAllocator;

/// Those who use up the memory or the time of the whole process want it for themselves.
pub static RESOURCE_LOCK: RwLock<()> = RwLock::new(());

/// Stack of whoever judges: what a worker has in a browser.
const STACK_BYTES: usize = 1024 * 1024;

/// How long a program may keep the playground waiting, on a machine that is busy.
const TIMEOUT: Duration = Duration::from_secs(60);

/// What all of them go through.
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

/// What passes.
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

/// Everything of `sim`.
const IMPORTS: &str = "from sim import node, send, reply, rpc, emit, sleep, every, after, now, clock, interval, work, mailbox, disk, connect, sign, verify, pack, unpack, fold, unfold, crypto, log, metric";

/// A program and what must be said about it.
#[derive(Debug, Clone)]
pub struct HostileCase {
    pub name: String,
    pub program: String,
    /// A part of what must be said.
    pub expected: String,
    /// Whether a line must be named.
    pub needs_line: bool,
}

/// What came of a program.
struct CaseResult {
    diagnostics: Vec<Diagnostic>,
    /// The run's digest, if it ran.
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

/// The cases of a file.
pub fn parse_cases(text: &str) -> Vec<HostileCase> {
    let case = |part: &str| {
        let (name, rest) = part.split_once('\n').expect("a name");
        let (expected, program) = rest.split_once('\n').expect("what must be said");
        let (marker, expected) = expected.split_once(' ').expect("a mark and words");
        assert!(marker == "#>" || marker == "#-", "{name}: what does {marker:?} mean?");
        let program = format!("{IMPORTS}\n{program}");
        HostileCase {
            name: name.to_owned(),
            program,
            expected: expected.to_owned(),
            needs_line: marker == "#>",
        }
    };
    let cases: Vec<HostileCase> = text.split("\n#### ").skip(1).map(case).collect();
    assert!(cases.len() > 5, "a file of few cases is read wrongly");
    cases
}

/// Judges a case in a thread of its own; gives its digest.
pub fn check_case(case: &HostileCase) -> Option<Digest> {
    let (sender, receiver) = mpsc::channel();
    let program = case.program.clone();
    let judge = move || {
        let _ = sender.send(run_program(&program));
    };
    let thread = Builder::new().stack_size(STACK_BYTES).spawn(judge).expect("a thread");
    let result = match receiver.recv_timeout(TIMEOUT) {
        Ok(result) => result,
        Err(RecvTimeoutError::Timeout) => panic!("{}: kept the playground waiting", case.name),
        Err(RecvTimeoutError::Disconnected) => panic!("{}: broke the playground", case.name),
    };
    thread.join().expect("it has sent its result");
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
        panic!("{name}: nothing says {:?} but\n{}", case.expected, format_diagnostics(&result.diagnostics));
    };
    assert!(diagnostic.message.chars().count() < 1_000, "{name}: says too much");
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
    assert!(result.passed, "a good program fails:\n{}", format_diagnostics(&result.diagnostics));
}

/// Arms the allocator, once, while there is still little to count.
pub fn init_allocator() {
    static INIT: Once = Once::new();
    INIT.call_once(|| monty_alloc::set_hard_limit(None).expect("the allocator is installed"));
}

/// One case after the other, to the last; a run that came to its own end is the same when it is repeated.
pub fn check_cases(cases: &[HostileCase]) {
    init_allocator();
    let _shared = RESOURCE_LOCK.read().unwrap_or_else(PoisonError::into_inner);
    let check_twice = |case: &HostileCase| {
        if let Some(digest) = check_case(case) {
            assert_eq!(Some(digest), check_case(case), "{}: another run", case.name);
        }
    };
    assert_all(cases, check_twice);
    assert_correct_program_passes();
}

/// The same for programs that use up what the whole process has.
pub fn check_cases_exclusively(cases: &[HostileCase]) {
    init_allocator();
    let _exclusive = RESOURCE_LOCK.write().unwrap_or_else(PoisonError::into_inner);
    let check_once = |case: &HostileCase| {
        check_case(case);
        assert_correct_program_passes();
    };
    assert_all(cases, check_once);
}

/// Those that fail have said why by the time this does.
fn assert_all(cases: &[HostileCase], check: impl Fn(&HostileCase)) {
    let fails = |case: &&HostileCase| catch_unwind(AssertUnwindSafe(|| check(case))).is_err();
    let failed: Vec<&str> = cases.iter().filter(fails).map(|case| case.name.as_str()).collect();
    assert!(failed.is_empty(), "of {} cases these fail: {failed:#?}", cases.len());
}
