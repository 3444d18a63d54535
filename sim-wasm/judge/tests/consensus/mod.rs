//! Tests the modules for Raft, Paxos and two-phase commit under random faults, alone and mixed with the Python
//! programs of their demos. `NETSPLIT_RUNS` sets the number of seeds.

use crate::common::assert_no_error;
use trace::ScenarioReport;
use worker_api::{NodePrograms, TaskSpec};

const RUNS: u64 = 1_000;
/// Python nodes are slower, so they get only one in this many seeds.
const PYTHON_SHARE: u64 = 50;
/// The variants of Raft share most of its code, so each gets one in this many seeds.
const VARIANT_SHARE: u64 = 10;

/// Joins files of the course, as a demo does for its starter.
macro_rules! program {
    ($($file:literal),+ $(,)?) => { concat!($(include_str!(concat!("../../../../tracks/", $file))),+) };
}

const RAFT: &str = program!(
    "06-elections/given/server.py",
    "06-elections/given/election.py",
    "06-elections/given/storage.py",
    "07-consensus/given/log.py",
    "07-consensus/given/replication.py",
    "07-consensus/given/safety.py",
    "08-store/given/store.py",
    "08-store/given/requests.py",
    "demos/consensus/raft.py",
);
const PAXOS: &str = program!("demos/consensus/paxos.py");
const TWO_PHASE_COMMIT: &str = program!(
    "17-transactions/given/log.py",
    "17-transactions/given/accounts.py",
    "17-transactions/participant-recovery/given/participant.py",
    "17-transactions/given/votes.py",
    "17-transactions/two-phase-commit/given/coordinator.py",
    "demos/consensus/two-phase-commit.py",
);

fn run(scenario: &str, node_programs: NodePrograms, program: &str, seed: u64) -> ScenarioReport {
    let spec =
        TaskSpec { scenarios: include_str!("scenarios.py").into(), node_programs, ..TaskSpec::default() };
    judge::run(&spec, program, &scenario.replace('-', "_"), seed).unwrap()
}

fn assert_module_passes(scenario: &str, module: &str, runs: u64) {
    for seed in 0..runs {
        let report = run(scenario, NodePrograms::Module(module.into()), "", seed);
        assert_no_error(&report, &format!("{module}, seed {seed}"));
    }
}

fn assert_survives_faults(module: &str, program: &str) {
    assert_module_passes(module, module, testing::cases(RUNS));
    for seed in 0..testing::cases(RUNS).div_ceil(PYTHON_SHARE) {
        let report = run(module, NodePrograms::Mixed(module.into()), program, seed);
        assert_no_error(&report, &format!("seed {seed}, mixed with Python"));
    }
}

#[test]
#[ignore = "slow: ./dev test --all runs it"]
fn raft_is_safe_and_linearizable_under_faults_and_recovers() {
    assert_survives_faults("raft", RAFT);
}

#[test]
fn raft_stays_linearizable_with_forwarding_and_read_index() {
    for module in ["raft-kv", "raft-kv-snapshots"] {
        assert_module_passes("raft_forwarding", module, testing::cases(RUNS).div_ceil(VARIANT_SHARE));
    }
}

#[test]
fn raft_runs_a_repeated_request_once_across_snapshots() {
    for module in ["raft-snapshots", "raft-kv-snapshots"] {
        assert_module_passes("raft_sessions", module, testing::cases(RUNS).div_ceil(VARIANT_SHARE));
    }
}

#[test]
fn paxos_chooses_one_value_under_faults_and_recovers() {
    assert_survives_faults("paxos", PAXOS);
}

#[test]
fn two_phase_commit_is_atomic_under_faults_and_recovers() {
    assert_survives_faults("two-phase-commit", TWO_PHASE_COMMIT);
}

#[test]
fn the_faults_expose_planted_bugs() {
    // The last number is a seed that exposes the bug. It is tried first, because Raft is slow in Python.
    let bugs = [
        ("raft", RAFT, "up_to_date(request) and ", "", "raft", 0),
        ("raft", RAFT, "stored[len(node.ids) // 2]", "max(stored)", "linearizable", 49),
        ("paxos", PAXOS, "if not found:", "if True:", "agreement", 0),
        ("two-phase-commit", TWO_PHASE_COMMIT, "overdue.add(txn)", r#"finish(txn, "abort")"#, "atomic", 0),
    ];
    for (module, program, correct, wrong, name, seed) in bugs {
        assert!(program.contains(correct), "{module} has no {correct:?}");
        let fails = |seed| {
            let report = run(module, NodePrograms::Learner, &program.replace(correct, wrong), seed);
            report.checks.iter().any(|check| check.name == name && check.outcome.is_fail())
        };
        assert!(fails(seed) || (0..50).any(fails), "the check {name} passes without {correct:?}");
    }
}

#[test]
fn the_modules_handle_rare_cases() {
    let spec = TaskSpec { scenarios: include_str!("cases.py").into(), ..TaskSpec::default() };
    let raft =
        ["raft_requests", "raft_figure_8", "raft_vote", "raft_commands", "raft_checkpoint", "raft_reads"];
    for case in raft.into_iter().chain(["failing_disks", "malformed_payments"]) {
        assert_no_error(&judge::run(&spec, "", case, 1).unwrap(), case);
    }
}
