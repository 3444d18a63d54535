//! The native half of `benches/search/bench.mjs`. Both model checkers are in this one program, so they share the
//! compiler settings, the allocator and the clock. It prints the counts and the CPU time as JSON.

mod adapter;
mod examples;

use adapter::AdaptedModel;
use examples::{abd, paxos, single_copy, two_phase_commit};
use rustix::time::{ClockId, clock_gettime};
use search::SearchCounts;
use stateright::{Checker, Model};
use std::fmt::Debug;
use std::hash::Hash;

const USAGE: &str = "\
netsplit-peer-stateright ours <index>               Netsplit's model in Netsplit's search
netsplit-peer-stateright stateright <model> <size>  Stateright's example in Stateright
netsplit-peer-stateright adapted <model> <size>     Stateright's example in Netsplit's search
The models are 2pc <managers>, paxos <clients>, single-copy <clients>, abd <servers> and abd-ordered <servers>.";

/// Names the bounds that Stateright's breadth-first search requires.
trait ExampleModel:
    Model<State: Clone + Debug + Hash + PartialEq + Send + Sync, Action: Clone + Debug + PartialEq>
    + Send
    + Sync
    + 'static
{
}

impl<M> ExampleModel for M where
    M: Model<State: Clone + Debug + Hash + PartialEq + Send + Sync, Action: Clone + Debug + PartialEq>
        + Send
        + Sync
        + 'static
{
}

fn main() {
    let arguments: Vec<String> = std::env::args().skip(1).collect();
    let start = cpu_seconds();
    let Some(SearchCounts { unique, generated, depth }) = run(&arguments) else {
        eprintln!("{USAGE}");
        std::process::exit(2);
    };
    let seconds = cpu_seconds() - start;
    println!(r#"{{"unique": {unique}, "generated": {generated}, "depth": {depth}, "seconds": {seconds}}}"#);
}

/// Reads the clock of the whole process, because Stateright searches in a thread of its own.
fn cpu_seconds() -> f64 {
    let time = clock_gettime(ClockId::ProcessCPUTime);
    time.tv_sec as f64 + time.tv_nsec as f64 / 1e9
}

fn run(arguments: &[String]) -> Option<SearchCounts> {
    let (checker, model, size) = match arguments {
        [checker, index] if checker == "ours" => {
            return searches::search_benchmark(index.parse().ok()?);
        }
        [checker, model, size] => (checker, model, size.parse().ok()?),
        _ => return None,
    };
    match model.as_str() {
        "2pc" => check(checker, two_phase_commit::model(size)),
        "paxos" => check(checker, paxos::model(size)),
        "single-copy" => check(checker, single_copy::model(size)),
        "abd" => check(checker, abd::model(size, false)),
        "abd-ordered" => check(checker, abd::model(size, true)),
        _ => None,
    }
}

fn check(checker: &str, model: impl ExampleModel) -> Option<SearchCounts> {
    match checker {
        "stateright" => Some(check_with_stateright(model)),
        "adapted" => Some(models::verify(AdaptedModel::new(model))),
        _ => None,
    }
}

fn check_with_stateright(model: impl ExampleModel) -> SearchCounts {
    let checker = model.checker().threads(1).spawn_bfs().join();
    checker.assert_properties();
    SearchCounts {
        unique: checker.unique_state_count() as u64,
        generated: checker.state_count() as u64,
        depth: checker.max_depth() as u32,
    }
}
