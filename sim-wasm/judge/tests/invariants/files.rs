//! Tests that `invariants.py` is known by its name, takes nothing from the nodes, and says what it has checked.

use super::{COUNTER, SCENARIOS, message, run};
use crate::common::{assert_clean, spec};
use trace::ScenarioReport;
use worker_api::{INVARIANTS_FILE, PROGRAM_BYTES_MAX, join_files};

fn run_files(main: &str, others: &[(&str, &str)]) -> ScenarioReport {
    judge::run(&spec(SCENARIOS), &join_files(main, others.iter().copied()), "few", 1).unwrap()
}

#[test]
fn no_text_of_the_file_reaches_a_node() {
    let digest = run_files(COUNTER, &[]).digest;
    let long = "#\n".repeat(PROGRAM_BYTES_MAX);
    let with_helper = format!("import helper  # import invariants\n{COUNTER}");
    for text in ["", "total = {}", "@invariant()\ndef rule(node)\n", "'''open", &long] {
        let alone = run_files(COUNTER, &[(INVARIANTS_FILE, text)]);
        let between = run_files(&with_helper, &[(INVARIANTS_FILE, text), ("helper.py", "")]);
        for report in [alone, between] {
            assert!(report.passed() && report.digest == digest, "{text:.40}");
            assert!(report.unchecked_invariant().is_some(), "{text:.40}");
        }
    }
}

#[test]
fn every_form_of_the_import_declares_an_invariant() {
    for start in [
        "import sim\n@sim.invariant",
        "import json, sim as s\n@s.invariant",
        "from sim import *\n@invariant",
        "from sim import (\n    invariant as rule,\n)\n@rule",
    ] {
        let text = format!("{start}\ndef small(node): assert node.total < 2");
        let report = run_files(COUNTER, &[(INVARIANTS_FILE, &text)]);
        assert_clean(&report);
        assert_eq!(report.broken_invariant.unwrap().name, "small");
    }
    assert_eq!(
        message(&format!("import invariants\n{COUNTER}"), "@invariant\ndef f(): assert False, 'a'"),
        "a"
    );
}

#[test]
fn a_report_lists_the_invariants_that_held_in_every_step() {
    let invariants = "import sim\nsim.raft_invariants(term=lambda n: 1, is_leader=lambda n: False)\n\
        @invariant\ndef holds(node): return node.total >= 0\n@invariant\ndef raises(node): 1 / node.total";
    // The nodes start three times, and get five requests.
    assert_eq!(
        run(COUNTER, invariants, "few").held_invariants.summary().unwrap(),
        "3 invariants held over 8 steps: election_safety, terms_only_grow, holds"
    );
}

#[test]
fn the_member_of_an_enum_of_texts_or_numbers_keeps_its_name() {
    let enums = "import enum\nRole = enum.StrEnum('Role', 'LEADER')\nLevel = enum.IntEnum('Level', 'LOW')\n\
        role, levels = Role.LEADER, {'a': Level.LOW}\n";
    let invariants = "@invariant\ndef f(node):\n    assert node.role != 'leader', \
        f'{node.role.name} {node.role.value} {[level.name for level in node.levels.values()]}'";
    assert_eq!(message(&format!("{enums}{COUNTER}"), invariants), "LEADER leader ['LOW']");
    let ambiguous = format!("{enums}levels['b'] = enum.IntEnum('Size', 'SMALL').SMALL\n{COUNTER}");
    let report = run(&ambiguous, invariants, "few");
    assert!(report.is_flawless() && report.unchecked_invariant().unwrap().message.contains("SeveralEnums"));
}
