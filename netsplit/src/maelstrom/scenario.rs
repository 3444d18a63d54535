//! Writes the scenario for the options of a test. `maelstrom_test.py` does the work.

use super::options::{MaelstromWorkload, TestOptions};
use protocol::TaskSpec;
use serde_json::json;

pub const SCENARIO: &str = "test";

const LIBRARY: &str = include_str!("maelstrom_test.py");

pub fn spec(options: &TestOptions) -> Result<TaskSpec, String> {
    let name = options.workload.name();
    let availability = options.availability.map(|_| "availability");
    let checks = ["no-errors", "responses", &name, "stats"].into_iter().chain(availability);
    let checks: Vec<String> = checks.map(str::to_owned).collect();
    Ok(TaskSpec {
        task: judge::MAELSTROM_TASK.to_owned(),
        scenarios: source(options, &checks)?,
        library: vec![("maelstrom_test".to_owned(), LIBRARY.to_owned())],
        checks,
        ..TaskSpec::default()
    })
}

/// JSON's texts and lists are valid Python, so the user's words stay text.
fn source(options: &TestOptions, checks: &[String]) -> Result<String, String> {
    let TestOptions { rate, latency, latency_dist, .. } = options;
    let (name, nodes, clients) = (options.workload.name(), options.nodes(), options.clients()?);
    let (function, title) = (name.replace('-', "_"), json!(title(options)));
    let (checks, faults) = (json!(checks), json!(faults(options)));
    let [until, interval] =
        [options.time_limit, options.nemesis_interval].map(|seconds| (seconds * 1000.0).ceil());
    let from_zero = if options.node_count.is_some() { "True" } else { "False" };
    let availability = options.availability.map_or("None".to_owned(), |share| format!("{share:?}"));
    let (load_options, check_options) = (load_options(options), check_options(options));
    Ok(format!(
        r#"from lib.maelstrom_test import begin, judge, play
from sim import check, scenario, workload

@scenario({title}, checks={checks})
async def {SCENARIO}():
    nodes = begin({nodes}, {from_zero}, "{latency_dist}", {latency})
    load = workload.{function}(clients={clients}, rate={rate}, until={until}, maelstrom=True{load_options})
    await play(load, nodes, {faults}, {interval}, {until})
    judge(load, check.{function}("{name}", load{check_options}), {availability})
"#
    ))
}

/// A fault that is named twice would end itself twice.
fn faults(options: &TestOptions) -> std::collections::BTreeSet<&str> {
    options.nemesis.iter().map(String::as_str).collect()
}

fn title(options: &TestOptions) -> String {
    let nodes = match options.nodes() {
        1 => "1 node".to_owned(),
        count => format!("{count} nodes"),
    };
    let faults = Vec::from_iter(faults(options)).join(", ");
    let faults = if faults.is_empty() { faults } else { format!(", with the faults {faults}") };
    format!("{} on {nodes} for {} s{faults}", options.workload.name(), options.time_limit)
}

/// As in Maelstrom, a workload ignores the flags of the others.
fn load_options(options: &TestOptions) -> String {
    let keys = [("key_count", options.key_count), ("max_writes_per_key", options.max_writes_per_key)];
    let numbers = match options.workload {
        MaelstromWorkload::Broadcast => return format!(", topology={}", json!(options.topology)),
        MaelstromWorkload::LinKv => vec![("latency_ms", Some(options.latency))],
        MaelstromWorkload::Kafka => keys.to_vec(),
        _ if has_transactions(options) => [&keys[..], &[("max_txn_length", options.max_txn_length)]].concat(),
        _ => Vec::new(),
    };
    numbers.into_iter().filter_map(|(name, number)| Some(format!(", {name}={}", number?))).collect()
}

fn check_options(options: &TestOptions) -> String {
    let models: Vec<&str> = options.consistency_models.iter().map(|model| model.trim()).collect();
    if has_transactions(options) { format!(", models={}", json!(models)) } else { String::new() }
}

const fn has_transactions(options: &TestOptions) -> bool {
    matches!(options.workload, MaelstromWorkload::TxnListAppend | MaelstromWorkload::TxnRwRegister)
}
