//! Golden tests with one scenario per fault, in `tests/data/golden/engine/`. Each file has a claim that holds
//! without the fault and fails with it, and the transcripts of both runs.
//!
//! `BLESS=1 ./dev unit transcripts` regenerates the transcripts, except for
//! scenarios whose fault has no effect. Review the differences like any other change.

use crate::support::claims::{CLAIM_PATTERNS, find_pattern};
use crate::support::golden::{GoldenRuns, render_file, run_both, script_of};
use crate::support::script::GoldenScript;
use expect_test::expect_file;
use std::collections::BTreeSet;
use std::path::{Path, PathBuf};
use trace::{DiskFault, DropReason, EventKind, FaultKind};

/// Each fault has a golden file with this name.
const FAULTS: &[&str] = &[
    "byzantine-equivocate",
    "byzantine-forge",
    "byzantine-replay",
    "byzantine-silent",
    "clock-drift",
    "clock-drift-wall",
    "clock-jump-ahead",
    "clock-jump-back",
    "clock-skew",
    "clock-smear",
    "clock-uncertainty",
    "cores-few",
    "cores-slow",
    "corruption",
    "crash-after-append",
    "crash-after-responding",
    "crash-after-sending",
    "crash-at-synced",
    "crash-before-sending",
    "crash-before-sync",
    "crash-when-appended",
    "crash-when-logged",
    "crash-when-reached",
    "cut",
    "cut-flapping",
    "cut-one-way",
    "cut-to-a-line",
    "disk-full",
    "disk-kept",
    "disk-lost",
    "disk-misdirected",
    "disk-rot",
    "disk-serial-syncs",
    "disk-slow",
    "disk-sync-fails",
    "disk-torn",
    "disk-unreadable",
    "duplication",
    "exit",
    "falsification",
    "install",
    "interception",
    "kill",
    "kill-and-restart",
    "kill-erasing",
    "kill-resets",
    "kill-silently",
    "latency",
    "latency-random",
    "leave",
    "link-bandwidth",
    "link-loss",
    "link-ordered",
    "link-queue",
    "link-reliable",
    "link-slow",
    "loss",
    "partition-bridge",
    "partition-halves",
    "partition-majority",
    "partition-minority",
    "partition-minority-third",
    "partition-one",
    "partition-one-way",
    "partition-ring",
    "pause",
    "reordering",
    "replace",
    "replace-under-new-name",
    "stream-cut",
    "stream-half-closed",
    "stream-link-loss",
    "stream-link-reliable",
    "stream-loss",
    "stream-reset",
    "stream-segments",
    "stream-slow-reader",
    "stream-timeout",
    "tap",
    "unauthenticated",
    "uplink",
];

fn folder() -> PathBuf {
    Path::new(env!("CARGO_MANIFEST_DIR")).join("../../tests/data/golden/engine")
}

fn read(name: &str) -> String {
    let path = folder().join(format!("{name}.txt"));
    std::fs::read_to_string(&path).unwrap_or_else(|error| panic!("{}: {error}", path.display()))
}

#[test]
fn every_fault_matches_its_golden_transcripts() {
    for name in FAULTS {
        let text = read(name);
        let script = script_of(&text);
        let runs =
            run_both(script).unwrap_or_else(|reason| panic!("{name} is not a valid scenario: {reason}"));
        expect_file![folder().join(format!("{name}.txt"))].assert_eq(&render_file(script, &runs));
    }
}

#[test]
fn every_fault_has_a_file_that_starts_with_a_comment() {
    let entries = std::fs::read_dir(folder()).expect("the folder exists");
    let names = entries.map(|entry| entry.unwrap().file_name().into_string().unwrap());
    let found: BTreeSet<String> = names.collect();
    let expected: BTreeSet<String> = FAULTS.iter().map(|name| format!("{name}.txt")).collect();
    assert_eq!(found, expected);
    for name in FAULTS {
        assert!(read(name).starts_with("# "), "{name} must start with a comment on its program's assumption");
    }
}

#[test]
fn every_claim_is_broken_by_some_fault() {
    let scripts = FAULTS.iter().map(|name| GoldenScript::parse(script_of(&read(name))));
    let used: BTreeSet<&str> = scripts.filter_map(|script| find_pattern(&script.claim)).collect();
    assert_eq!(used, CLAIM_PATTERNS.iter().copied().collect());
}

/// The match is exhaustive, so a new kind of fault needs a name here and then a scenario.
const fn fault_kind_name(kind: &FaultKind) -> &'static str {
    match kind {
        FaultKind::Loss { .. } | FaultKind::Outage(_) => "loss",
        FaultKind::Duplication { .. } => "duplication",
        FaultKind::Corruption { .. } => "corruption",
        FaultKind::Falsification { .. } => "falsification",
        FaultKind::Reordering { .. } => "reordering",
        FaultKind::Cut { .. } => "cut",
        FaultKind::Down { .. } => "down",
        FaultKind::Paused { .. } => "paused",
        FaultKind::Slow { .. } => "slow",
        FaultKind::ClockJump { .. } => "jump",
        FaultKind::ClockDrift { .. } => "drift",
        FaultKind::ClockSmear { .. } => "smear",
        FaultKind::Byzantine { .. } => "byzantine",
        FaultKind::Unauthenticated => "unauthenticated",
        FaultKind::Tap { .. } => "tap",
        FaultKind::Interception { .. } => "interception",
        FaultKind::Disk { detail, .. } => match detail {
            DiskFault::Full => "full",
            DiskFault::Unreadable { .. } => "unreadable",
            DiskFault::BitRot { .. } => "rot",
            DiskFault::SyncFails { .. } => "sync fails",
            DiskFault::Misdirected => "misdirected",
            DiskFault::Erased => "erased",
        },
    }
}

const fn fault_name(kind: &EventKind) -> Option<&'static str> {
    Some(match kind {
        EventKind::FaultStart { kind, .. } => fault_kind_name(kind),
        EventKind::Drop { reason, .. } => match reason {
            DropReason::Loss => "dropped: loss",
            DropReason::Cut => "dropped: cut",
            DropReason::ReceiverDown => "dropped: dead",
            DropReason::Corrupted => "dropped: corrupted",
            DropReason::Overflow => "dropped: overflow",
            DropReason::Intercepted => "dropped: intercepted",
        },
        EventKind::Exit { .. } => "exit",
        EventKind::Leave { .. } => "leave",
        _ => return None,
    })
}

/// The number of distinct results of [`fault_name`].
const FAULT_NAME_COUNT: usize = 22 + 6 + 2;

#[test]
fn every_kind_of_fault_occurs_in_a_run_that_breaks_a_claim() {
    let broken =
        FAULTS.iter().map(|fault| run_both(script_of(&read(fault))).expect("the scenario is valid").broken);
    let seen: BTreeSet<&str> = broken
        .flat_map(|trace| trace.events.iter().filter_map(|event| fault_name(&event.kind)).collect::<Vec<_>>())
        .collect();
    assert_eq!(seen.len(), FAULT_NAME_COUNT, "{seen:?}");
}

// ---- tests of the harness ------------------------------------------------------------------

/// A scenario with one request. Each test appends a claim and a fault.
const BASE_SCRIPT: &str = "nodes n1\nclients c1\nat 10 c1 calls n1 echo\nat 30 end\n";

fn rejection(extra: &str) -> String {
    run_both(&format!("{BASE_SCRIPT}{extra}"))
        .map(|actual: GoldenRuns| actual.with)
        .expect_err("the scenario is invalid")
}

#[test]
fn a_fault_that_fires_and_matters_is_accepted() {
    let extra = "claim every request gets a response\nshows lost:\n! at 5 lose 1/1";
    let actual = run_both(&format!("{BASE_SCRIPT}{extra}")).expect("the scenario is valid");
    assert!(actual.without.ends_with("holds: every request gets a response\n"), "{}", actual.without);
    assert!(
        actual.with.contains("broken: every request gets a response: n1 never responds to echo"),
        "{}",
        actual.with
    );
}

#[test]
fn a_scenario_without_a_fault_is_refused() {
    assert_eq!(rejection("claim every request gets a response"), "no line is marked as the fault");
}

#[test]
fn a_fault_that_does_nothing_is_refused() {
    let never = "claim every request gets a response\n! at 5 crash n1 after append 1";
    assert_eq!(rejection(never), "\"crash n1 after append 1\" changes nothing");
    let second = "claim every request gets a response\n! at 5 lose 1/1\n! at 6 restart n1";
    assert_eq!(rejection(second), "\"restart n1\" changes nothing");
}

#[test]
fn a_fault_that_does_not_matter_is_refused() {
    let error = rejection("claim every request gets a response\n! at 20 kill n1");
    assert!(error.starts_with("holds: every request gets a response"), "{error}");
}

#[test]
fn a_claim_that_is_broken_anyway_is_refused() {
    let error = rejection("claim every request gets a response\nat 5 lose 1/1\n! at 20 kill n1");
    assert!(error.starts_with("broken: every request gets a response"), "{error}");
}

#[test]
fn a_vacuous_claim_is_refused() {
    let judged = ["every request gets a response", "no response takes longer than * ms"];
    for claim in CLAIM_PATTERNS.iter().filter(|claim| !judged.contains(claim)) {
        let claim = claim.replace("* ms", "50 ms").replace('*', "n1");
        let error = rejection(&format!("claim {claim}\n! at 5 lose 1/1"));
        assert!(error.starts_with("nothing to judge: "), "{claim}: {error}");
    }
}

#[test]
fn a_scenario_without_expected_text_is_refused() {
    let error = rejection("claim every request gets a response\n! at 5 lose 1/1");
    assert_eq!(error, "the scenario has no `shows` or `misses` line");
}

#[test]
fn expected_text_must_distinguish_the_runs() {
    let claim = "claim every request gets a response\n! at 5 lose 1/1\nshows ";
    assert_eq!(rejection(&format!("{claim}n1 starts")), "\"n1 starts\" doesn't distinguish the runs");
    assert_eq!(rejection(&format!("{claim}a dragon")), "\"a dragon\" doesn't distinguish the runs");
}

#[test]
fn a_fix_must_make_a_broken_claim_hold() {
    let extra = "claim every request gets a response\nfix\nshows lost:\nlink c1 > n1 loses 1/1\n\
                ! link c1 > n1 loses 0/1";
    let actual = run_both(&format!("{BASE_SCRIPT}{extra}")).expect("the scenario is valid");
    assert!(actual.without.contains("broken: ") && actual.with.contains("holds: "), "{actual:?}");
}

#[test]
#[should_panic(expected = "unknown claim")]
fn an_unknown_claim_panics() {
    let _ = run_both(&format!("{BASE_SCRIPT}claim all is well\n! at 5 lose 1/1"));
}
