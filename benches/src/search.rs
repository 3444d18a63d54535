//! Measures the search over all orders with two Python programs of three nodes: Paxos, which has many states, and a
//! lock that opens after nine events in one order.

use crate::rows::{Baseline, BenchRow};
use netsplit::judging::on_judge_thread;
use netsplit::report::format_diagnostics;
use netsplit::stopwatch::CpuClock;
use worker_api::failure::{FailingRun, ProgramPair, RunPlan, SearchReport, TaskProgram};
use worker_api::{FailureRequest, TaskSpec};

const SEARCHES: &str = include_str!("../../tests/workspace/failures/programs/searches.py");
const PAXOS: &str = include_str!("../../tests/workspace/failures/programs/paxos.py");
const LOCK: &str = include_str!("../../tests/workspace/failures/programs/lock.py");

type NamedRequest = (&'static str, FailureRequest);

fn program(source: &str) -> TaskProgram {
    TaskProgram {
        spec: TaskSpec { scenarios: SEARCHES.to_owned(), ..TaskSpec::default() },
        source: source.to_owned(),
    }
}

struct TimedSearch {
    report: SearchReport,
    cpu_seconds: f64,
}
fn search(source: &str, name: &str, reduces: bool) -> Result<TimedSearch, String> {
    on_judge_thread(|| {
        let clock = CpuClock::start();
        let report = judge::search_orders(&program(source), name, reduces, &mut drop);
        let report = report.map_err(|errors| format_diagnostics(&errors))?;
        Ok(TimedSearch { report, cpu_seconds: clock.elapsed().as_secs_f64() })
    })
}

pub fn row() -> Result<BenchRow, String> {
    let rate =
        |reduces| search(PAXOS, "paxos", reduces).map(|timed| timed.report.states as f64 / timed.cpu_seconds);
    Ok(BenchRow {
        name: "search of Paxos in Python, native".to_owned(),
        value: rate(true)?,
        unit: "states/s".to_owned(),
        baseline: Some(Baseline { name: "no reductions".to_owned(), value: rate(false)? }),
        budget: None,
        within_budget: None,
    })
}

pub fn paxos_states() -> Result<u64, String> {
    Ok(search(PAXOS, "paxos", true)?.report.states)
}

/// Returns the same work as named requests for the page's worker.
pub fn requests() -> Result<[NamedRequest; 3], String> {
    let request = |source, name: &str| FailureRequest::Search {
        program: program(source),
        search: name.to_owned(),
        reduces: true,
    };
    let opened = search(LOCK, "lock", true)?.report.properties.remove(0);
    let moves = opened.moves.ok_or("the search didn't open the lock")?;
    let run = FailingRun { plan: RunPlan::Moves { search: "lock".to_owned(), moves }, check: opened.name };
    let explain = FailureRequest::Explain {
        programs: ProgramPair { own: program(LOCK), reference: program(LOCK) },
        run,
    };
    Ok([("paxos", request(PAXOS, "paxos")), ("lock", request(LOCK, "lock")), ("story", explain)])
}
