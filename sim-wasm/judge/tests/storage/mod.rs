//! Tests what no task asks of the storage modules: scans, deletes that shrink a B-tree, and a whole file system.

use crate::common::assert_no_error;
use worker_api::{NodePrograms, TaskSpec};

fn assert_passes(scenario: &str, module: &str) {
    let node_programs = NodePrograms::Module(module.into());
    let spec =
        TaskSpec { scenarios: include_str!("scenarios.py").into(), node_programs, ..TaskSpec::default() };
    for seed in 0..20 {
        assert_no_error(&judge::run(&spec, "", scenario, seed).unwrap(), &format!("seed {seed}"));
    }
}

#[test]
#[ignore = "slow: ./dev test --all runs it"]
fn the_lsm_store_behaves_like_a_sorted_map_through_crashes() {
    assert_passes("store", "lsm-store");
}

#[test]
#[ignore = "slow: ./dev test --all runs it"]
fn the_btree_store_stays_balanced_and_behaves_like_a_sorted_map_through_crashes() {
    assert_passes("store", "btree-store");
}

#[test]
fn the_file_system_keeps_its_files_when_half_of_its_servers_fail_in_turn() {
    assert_passes("files", "file-system");
}
