//! Tests the consistency models: seq-kv has stale but monotonic reads, lww-kv loses writes, and lin-kv has no
//! anomalies. The checks also run against the other stores, to show that they can fail.

use crate::support::{ScriptStep, error_code, number_read, request, run_service};

const SEEDS: std::ops::Range<u64> = 0..200;

fn write(client: usize, value: i64) -> ScriptStep {
    request(client, &format!(r#"{{"type": "write", "key": "x", "value": {value}}}"#))
}

fn read(client: usize) -> ScriptStep {
    request(client, r#"{"type": "read", "key": "x"}"#)
}

/// One client writes increasing numbers. Returns the values that a second client reads after each write.
fn observed_values(name: &str, seed: u64) -> Vec<i64> {
    let steps: Vec<ScriptStep> = (1..=20).flat_map(|n| [write(0, n), read(1)]).collect();
    run_service(name, seed, &steps).iter().skip(1).step_by(2).map(number_read).collect()
}

/// Returns the number of runs with a stale read, and the number with non-monotonic reads.
fn count_anomalies(name: &str) -> (usize, usize) {
    let runs: Vec<Vec<i64>> = SEEDS.map(|seed| observed_values(name, seed)).collect();
    let is_stale = |run: &&Vec<i64>| run.iter().zip(1..).any(|(read, newest)| *read < newest);
    let is_non_monotonic = |run: &&Vec<i64>| !run.is_sorted();
    (runs.iter().filter(is_stale).count(), runs.iter().filter(is_non_monotonic).count())
}

#[test]
fn seq_kv_reads_can_be_stale_but_are_monotonic() {
    let runs = SEEDS.count();
    assert_eq!(count_anomalies("lin-kv"), (0, 0));
    let (stale, non_monotonic) = count_anomalies("seq-kv");
    assert!(
        stale > runs / 2 && non_monotonic == 0,
        "{stale} of {runs} runs stale, {non_monotonic} non-monotonic"
    );
    let (stale, non_monotonic) = count_anomalies("lww-kv");
    assert!(
        stale > runs / 2 && non_monotonic > runs / 2,
        "{stale} of {runs} runs stale, {non_monotonic} non-monotonic"
    );
}

/// Returns whether, in every run, each client reads its own latest write or a later one.
fn has_read_your_writes(name: &str) -> bool {
    SEEDS.into_iter().all(|seed| {
        let steps: Vec<ScriptStep> =
            (1..=20).flat_map(|n| [write(0, 2 * n), write(1, 2 * n + 1), read(0), read(1)]).collect();
        // Client 1 writes after client 0, so client 0 may read either value.
        let actual = run_service(name, seed, &steps);
        (1..)
            .zip(actual.chunks(4))
            .all(|(n, round)| number_read(&round[2]) >= 2 * n && number_read(&round[3]) == 2 * n + 1)
    })
}

#[test]
fn a_client_of_seq_kv_sees_its_own_writes() {
    assert!(has_read_your_writes("lin-kv"));
    assert!(has_read_your_writes("seq-kv"));
    assert!(!has_read_your_writes("lww-kv"));
}

#[test]
fn seq_kv_shows_the_last_32_states_and_none_before() {
    let steps: Vec<ScriptStep> = (1..=100).map(|n| write(0, n)).chain([read(1)]).collect();
    let observed = (0..1_000).map(|seed| number_read(&run_service("seq-kv", seed, &steps)[100]));
    let observed: std::collections::BTreeSet<i64> = observed.collect();
    // 1,000 draws miss one of 32 values with a probability of at most 32 * (31/32)^1000 < 10^-12.
    assert_eq!(observed, (69..=100).collect());
}

#[test]
fn seq_kv_reads_are_monotonic_for_a_client_that_fell_far_behind() {
    for seed in SEEDS {
        let mut steps: Vec<ScriptStep> = (1..=200).map(|n| write(0, n)).collect();
        steps.extend([read(1), read(1), read(1)]);
        let actual = run_service("seq-kv", seed, &steps);
        let seen: Vec<i64> = actual[200..].iter().map(number_read).collect();
        assert!(seen.is_sorted(), "seed {seed}: {seen:?}");
    }
}

#[test]
fn a_write_without_effect_may_be_ordered_in_the_past() {
    // This example is from Maelstrom's documentation. c1 may still read 2, because c0's second write can be
    // ordered before the cas.
    let steps =
        [write(0, 1), request(1, r#"{"type": "cas", "key": "x", "from": 1, "to": 2}"#), write(0, 1), read(1)];
    let final_read = |seed| {
        let actual = run_service("seq-kv", seed, &steps);
        error_code(&actual[1]).is_none().then(|| number_read(&actual[3]))
    };
    let final_reads: Vec<i64> = SEEDS.filter_map(final_read).collect();
    assert!(final_reads.contains(&1) && final_reads.contains(&2), "{final_reads:?}");
}

/// Returns the value that all clients eventually read after acknowledged writes of 1 and then 2.
fn converged_value(name: &str, seed: u64) -> i64 {
    let mut steps = vec![write(0, 1), write(1, 2)];
    steps.extend((0..40).map(|n| read(n % 3)));
    let actual = run_service(name, seed, &steps);
    assert!(actual[..2].iter().all(|response| error_code(response).is_none()));
    let last: Vec<i64> = actual[32..].iter().map(number_read).collect();
    assert!(last.iter().all(|read| *read == last[0]), "{name}, seed {seed}: {last:?}");
    last[0]
}

#[test]
fn lww_kv_loses_an_acknowledged_write_in_some_runs() {
    assert!(SEEDS.into_iter().all(|seed| converged_value("lin-kv", seed) == 2));
    let lost = SEEDS.filter(|seed| converged_value("lww-kv", *seed) == 1).count();
    assert!(lost > 0 && lost < SEEDS.count(), "the later write is lost in {lost} runs");
}

#[test]
fn in_lww_kv_a_write_never_loses_to_one_that_it_has_seen() {
    let steps: Vec<ScriptStep> = [write(0, 10), write(0, 11), write(0, 12)]
        .into_iter()
        .chain([request(1, r#"{"type": "cas", "key": "x", "from": 12, "to": 99}"#)])
        .chain((0..40).map(|n| read(n % 3)))
        .collect();
    let final_read = |seed| {
        let actual = run_service("lww-kv", seed, &steps);
        error_code(&actual[3]).is_none().then(|| actual.last().map(number_read))
    };
    let final_reads: Vec<i64> = (0..1_000).filter_map(final_read).flatten().collect();
    // 11 can still win, because it may have got a higher timestamp on the other replica.
    assert!(
        final_reads.len() > 300
            && final_reads.contains(&99)
            && final_reads.contains(&11)
            && !final_reads.contains(&12),
        "{final_reads:?}"
    );
}
