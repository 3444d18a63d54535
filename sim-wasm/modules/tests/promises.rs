//! What each store promises and what it does not: seq-kv shows old states but never goes back, lww-kv
//! loses writes, lin-kv does neither. The same question put to another store gets the other answer, so
//! each check here can say no.

mod support;

use support::{Line, code, number_read, replies, request};

const SEEDS: std::ops::Range<u64> = 0..200;

fn write(client: usize, value: i64) -> Line {
    request(client, &format!(r#"{{"type": "write", "key": "x", "value": {value}}}"#))
}

fn read(client: usize) -> Line {
    request(client, r#"{"type": "read", "key": "x"}"#)
}

/// One client counts up, the other reads after each write: what it read.
fn watched(name: &str, seed: u64) -> Vec<i64> {
    let lines: Vec<Line> = (1..=20).flat_map(|n| [write(0, n), read(1)]).collect();
    replies(name, seed, &lines).iter().skip(1).step_by(2).map(number_read).collect()
}

/// In how many runs a reader is shown something older than the newest, and in how many it goes back.
fn stale_and_backwards(name: &str) -> (usize, usize) {
    let runs: Vec<Vec<i64>> = SEEDS.map(|seed| watched(name, seed)).collect();
    let is_stale = |run: &&Vec<i64>| run.iter().zip(1..).any(|(read, newest)| *read < newest);
    let goes_back = |run: &&Vec<i64>| !run.is_sorted();
    (runs.iter().filter(is_stale).count(), runs.iter().filter(goes_back).count())
}

#[test]
fn seq_kv_is_stale_for_some_and_goes_back_for_nobody() {
    let runs = SEEDS.count();
    assert_eq!(stale_and_backwards("lin-kv"), (0, 0));
    let (stale, backwards) = stale_and_backwards("seq-kv");
    assert!(stale > runs / 2 && backwards == 0, "{stale} of {runs} runs stale, {backwards} go back");
    let (stale, backwards) = stale_and_backwards("lww-kv");
    assert!(stale > runs / 2 && backwards > runs / 2, "{stale} of {runs} runs stale, {backwards} go back");
}

/// Whether each client that wrote reads its own write just after, in every run.
fn sees_own_writes(name: &str) -> bool {
    SEEDS.into_iter().all(|seed| {
        let lines: Vec<Line> =
            (1..=20).flat_map(|n| [write(0, 2 * n), write(1, 2 * n + 1), read(0), read(1)]).collect();
        // Client 0's write was followed by client 1's: it may be shown either.
        let got = replies(name, seed, &lines);
        (1..)
            .zip(got.chunks(4))
            .all(|(n, round)| number_read(&round[2]) >= 2 * n && number_read(&round[3]) == 2 * n + 1)
    })
}

#[test]
fn a_client_of_seq_kv_sees_its_own_writes() {
    assert!(sees_own_writes("lin-kv"));
    assert!(sees_own_writes("seq-kv"));
    assert!(!sees_own_writes("lww-kv"));
}

#[test]
fn seq_kv_shows_the_last_32_states_and_none_before() {
    let lines: Vec<Line> = (1..=100).map(|n| write(0, n)).chain([read(1)]).collect();
    let shown = (0..1_000).map(|seed| number_read(&replies("seq-kv", seed, &lines)[100]));
    let shown: std::collections::BTreeSet<i64> = shown.collect();
    // A thousand draws among 32 miss one of them with a chance of 32 * (31/32)^1000 < 10^-12.
    assert_eq!(shown, (69..=100).collect());
}

#[test]
fn a_client_of_seq_kv_that_was_away_for_long_does_not_go_back() {
    for seed in SEEDS {
        let mut lines: Vec<Line> = (1..=200).map(|n| write(0, n)).collect();
        lines.extend([read(1), read(1), read(1)]);
        let got = replies("seq-kv", seed, &lines);
        let seen: Vec<i64> = got[200..].iter().map(number_read).collect();
        assert!(seen.is_sorted(), "seed {seed}: {seen:?}");
    }
}

#[test]
fn a_write_that_changes_nothing_may_happen_in_the_past() {
    // The example of Maelstrom's page: after c0 writes 1, c1 makes it 2, and c0 writes 1 again, c1 may
    // still read 2: the second 1 was put before the 2.
    let lines =
        [write(0, 1), request(1, r#"{"type": "cas", "key": "x", "from": 1, "to": 2}"#), write(0, 1), read(1)];
    let ends = |seed| {
        let got = replies("seq-kv", seed, &lines);
        code(&got[1]).is_none().then(|| number_read(&got[3]))
    };
    let ends: Vec<i64> = SEEDS.filter_map(ends).collect();
    assert!(ends.contains(&1) && ends.contains(&2), "{ends:?}");
}

/// What everybody reads in the end, after two clients wrote 1 and then 2, both of them acknowledged.
fn settled(name: &str, seed: u64) -> i64 {
    let mut lines = vec![write(0, 1), write(1, 2)];
    lines.extend((0..40).map(|n| read(n % 3)));
    let got = replies(name, seed, &lines);
    assert!(got[..2].iter().all(|reply| code(reply).is_none()));
    let last: Vec<i64> = got[32..].iter().map(number_read).collect();
    assert!(last.iter().all(|read| *read == last[0]), "{name}, seed {seed}: {last:?}");
    last[0]
}

#[test]
fn lww_kv_loses_an_acknowledged_write_in_some_runs() {
    assert!(SEEDS.into_iter().all(|seed| settled("lin-kv", seed) == 2));
    let lost = SEEDS.filter(|seed| settled("lww-kv", *seed) == 1).count();
    assert!(lost > 0 && lost < SEEDS.count(), "the later write is lost in {lost} runs");
}

#[test]
fn in_lww_kv_a_write_never_loses_to_one_that_it_has_seen() {
    let lines: Vec<Line> = [write(0, 10), write(0, 11), write(0, 12)]
        .into_iter()
        .chain([request(1, r#"{"type": "cas", "key": "x", "from": 12, "to": 99}"#)])
        .chain((0..40).map(|n| read(n % 3)))
        .collect();
    let ends = |seed| {
        let got = replies("lww-kv", seed, &lines);
        code(&got[3]).is_none().then(|| got.last().map(number_read))
    };
    let ends: Vec<i64> = (0..1_000).filter_map(ends).flatten().collect();
    // 11 can still win: it may have been stamped on the other replica, with a clock further on.
    assert!(ends.len() > 300 && ends.contains(&99) && ends.contains(&11) && !ends.contains(&12), "{ends:?}");
}
