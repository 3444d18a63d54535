//! The command line of `netsplit test`. Its flags and their defaults are Maelstrom's.

use super::nodes::NodeOptions;
use crate::hunt::HuntOptions;
use crate::shard::Shard;
use crate::terminal;
use clap::{ValueEnum, value_parser};
use std::path::PathBuf;
use worker_api::FIRST_SEED;

pub const EXAMPLES: &str = "\
Examples:
  netsplit test -w echo --bin node.wasm --node-count 1 --time-limit 10
  netsplit test -w broadcast --bin node.wasm --node-count 25 --time-limit 20 --rate 100 --latency 100
  netsplit test -w g-counter --bin node.py --nemesis partition,kill --seeds 100 --story
  netsplit test -w echo --bin java -- -jar node.jar

A WASI module and a Python file run in simulated time, and a seed always gives the same run. Any other program runs as
child processes in real time, so its runs can't be replayed.";

const FAULTS: [&str; 8] = ["partition", "one-way", "kill", "pause", "clock", "loss", "duplicate", "reorder"];
const CLIENTS_MAX: u32 = 100;
/// A run has one hour, and needs the rest to recover.
const SECONDS_MAX: f64 = 3_000.0;
const RATE_MAX: f64 = 100_000.0;

#[derive(Debug, clap::Args)]
pub struct TestOptions {
    /// The requests of the clients, with their check
    #[arg(short, long, default_value = "lin-kv")]
    pub workload: MaelstromWorkload,
    /// Your program: a WASI module, a Python file, or any executable
    #[arg(long, value_name = "FILE")]
    pub bin: PathBuf,
    /// The arguments of your program; put -- before them if one begins with a dash
    pub arguments: Vec<String>,
    #[command(flatten)]
    pub nodes: NodeOptions,
    /// The number of clients, such as 4, or 2n for two per node [default: 1n, and 2n for lin-kv]
    #[arg(long, value_name = "N")]
    pub concurrency: Option<String>,
    /// How long the clients send requests
    #[arg(long, value_name = "SECONDS", default_value = "60", value_parser = |text: &str| positive(text, SECONDS_MAX))]
    pub time_limit: f64,
    /// Requests per second
    #[arg(long, value_name = "N", default_value = "5", value_parser = |text: &str| zero_or_positive(text, RATE_MAX))]
    pub rate: f64,
    /// The mean latency between nodes
    #[arg(long, value_name = "MS", default_value = "0", value_parser = value_parser!(u32).range(..=60_000))]
    pub latency: u32,
    /// How the latencies vary
    #[arg(long, value_name = "KIND", default_value = "constant", value_parser = ["constant", "uniform", "exponential"])]
    pub latency_dist: String,
    /// The faults, separated by commas: partition, one-way, kill, pause, clock, loss, duplicate, reorder
    #[arg(long, value_name = "FAULTS", value_delimiter = ',')]
    #[arg(value_parser = fault)]
    pub nemesis: Vec<String>,
    /// The mean time until a fault starts or ends
    #[arg(long, value_name = "SECONDS", default_value = "10", value_parser = |text: &str| positive(text, SECONDS_MAX))]
    pub nemesis_interval: f64,
    /// The share of requests that must succeed: total, or a number up to 1
    #[arg(long, value_name = "SHARE", value_parser = |text: &str| if text == "total" { Ok(1.0) } else { zero_or_positive(text, 1.0) })]
    pub availability: Option<f64>,

    /// The neighbours in broadcast
    #[arg(long, value_name = "SHAPE", default_value = "grid", help_heading = "Workloads")]
    #[arg(value_parser = ["grid", "line", "tree", "tree2", "tree3", "tree4", "total"])]
    pub topology: String,
    /// The models that transactions must satisfy [default: strict-serializable]
    #[arg(long, value_name = "MODELS", value_delimiter = ',', help_heading = "Workloads")]
    #[arg(value_parser = |name: &str| checkers::transactions::models::canonical_model(name.trim()))]
    pub consistency_models: Vec<&'static str>,
    /// The keys in use at the same time, in kafka and transactions [default: 10]
    #[arg(long, value_name = "N", help_heading = "Workloads")]
    #[arg(value_parser = value_parser!(u32).range(1..))]
    pub key_count: Option<u32>,
    /// The most operations in a transaction [default: 4]
    #[arg(long, value_name = "N", help_heading = "Workloads")]
    #[arg(value_parser = value_parser!(u32).range(1..=100))]
    pub max_txn_length: Option<u32>,
    /// The writes after which a new key replaces a key [default: 16]
    #[arg(long, value_name = "N", help_heading = "Workloads")]
    #[arg(value_parser = value_parser!(u32).range(1..))]
    pub max_writes_per_key: Option<u32>,

    /// Decides all random choices
    #[arg(long, value_name = "N", default_value_t = FIRST_SEED, help_heading = "Finding failures")]
    pub seed: u64,
    /// Try N seeds, and print the first run that fails
    #[arg(
        long,
        visible_alias = "test-count",
        value_name = "N",
        default_value = "1",
        help_heading = "Finding failures"
    )]
    #[arg(value_parser = value_parser!(u32).range(1..=1_000_000))]
    pub seeds: u32,
    #[command(flatten)]
    pub hunting: HuntOptions,
    /// Hunt with one part of n of the budget, for several machines
    #[arg(long, value_name = "i/n", value_parser = Shard::parse, requires = "hunt", help_heading = "Finding failures")]
    pub shard: Option<Shard>,
    /// Shorten the failure, and tell it step by step
    #[arg(long, help_heading = "Finding failures")]
    pub story: bool,
    /// Show the run in the page: write netsplit-run.html, and open it in your browser
    #[arg(long)]
    pub open: bool,
    /// Run a Python file in real time: on CPython if it imports `sim`, or else as an executable
    #[arg(long)]
    pub real_time: bool,
    /// Print every event, with the messages and the nodes' logs
    #[arg(long, visible_aliases = ["log-stderr", "log-net-send", "log-net-recv"])]
    pub trace: bool,
    /// Print the results as JSON
    #[arg(long)]
    pub json: bool,
    /// Maelstrom inherits these flags from Jepsen, where they concern real machines.
    #[arg(long, hide = true, aliases = ["leave-db-running", "logging-json", "strict-host-key-checking"])]
    no_ssh: bool,
    #[arg(long, hide = true, aliases = ["password", "ssh-private-key"])]
    username: Option<String>,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq, ValueEnum)]
pub enum MaelstromWorkload {
    Echo,
    UniqueIds,
    Broadcast,
    GSet,
    GCounter,
    PnCounter,
    LinKv,
    Kafka,
    TxnListAppend,
    TxnRwRegister,
}

impl MaelstromWorkload {
    pub fn name(self) -> String {
        self.to_possible_value().map(|value| value.get_name().to_owned()).unwrap_or_default()
    }
}

fn positive(text: &str, highest: f64) -> Result<f64, String> {
    let number = text.parse().ok().filter(|number| (0.001..=highest).contains(number));
    number.ok_or_else(|| format!("expected a number from 0.001 to {highest}"))
}

fn zero_or_positive(text: &str, highest: f64) -> Result<f64, String> {
    if text.parse() == Ok(0.0) { Ok(0.0) } else { positive(text, highest).map_err(|error| error + ", or 0") }
}

fn fault(name: &str) -> Result<String, String> {
    let name = name.trim();
    FAULTS
        .contains(&name)
        .then(|| name.to_owned())
        .ok_or_else(|| format!("the faults are {}", FAULTS.join(", ")))
}

impl TestOptions {
    pub const fn has_transactions(&self) -> bool {
        matches!(self.workload, MaelstromWorkload::TxnListAppend | MaelstromWorkload::TxnRwRegister)
    }

    pub fn note_unused(&self) {
        let has_keys = self.has_transactions() || self.workload == MaelstromWorkload::Kafka;
        let of_workloads = [
            ("--topology", self.topology != "grid" && self.workload != MaelstromWorkload::Broadcast),
            ("--consistency-models", !self.consistency_models.is_empty() && !self.has_transactions()),
            ("--max-txn-length", self.max_txn_length.is_some() && !self.has_transactions()),
            ("--key-count", self.key_count.is_some() && !has_keys),
            ("--max-writes-per-key", self.max_writes_per_key.is_some() && !has_keys),
        ];
        terminal::note_unused(&format!("in the workload {}", self.workload.name()), &of_workloads);
        terminal::note_unused(
            "without --latency",
            &[("--latency-dist", self.latency == 0 && self.latency_dist != "constant")],
        );
        terminal::note_unused(
            "without --nemesis",
            &[("--nemesis-interval", self.nemesis.is_empty() && self.nemesis_interval != 10.0)],
        );
        terminal::note_unused(
            "here",
            &[("a flag for Jepsen's machines or logs", self.no_ssh || self.username.is_some())],
        );
    }

    pub fn clients(&self, nodes: u32) -> Result<u32, String> {
        let per_node = if self.workload == MaelstromWorkload::LinKv { 2 } else { 1 };
        let Some(text) = &self.concurrency else { return Ok(CLIENTS_MAX.min(per_node * nodes)) };
        let (number, factor) = text.strip_suffix('n').map_or((text.as_str(), 1), |number| (number, nodes));
        let clients = number.parse::<u32>().ok().map(|number| number.saturating_mul(factor));
        (clients.filter(|clients| (1..=CLIENTS_MAX).contains(clients))).ok_or_else(|| {
            format!("--concurrency {text} must mean 1 to {CLIENTS_MAX} clients, such as 4 or 2n.")
        })
    }
}
