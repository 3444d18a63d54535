//! Tests the servers that deduplicate requests by the sequence numbers of their clients.

use crate::support::cluster::{ClusterAction, ClusterRun, request, run_cluster};
use crate::support::{json, number};
use trace::Value;

const LATENCY_MS: u64 = 10;

// ---- windowed-counter -----------------------------------------------------------------------------------------

/// Returns a request from c1 whose delta is 10 times its sequence number.
fn add(incarnation: i64, seq: i64, done_below: i64) -> ClusterAction {
    let delta = 10 * seq;
    request(
        0,
        &format!(
            r#"{{"type": "add", "client": "c1", "life": {incarnation}, "seq": {seq}, "done_below": {done_below},
                "delta": {delta}, "msg_id": {seq}}}"#
        ),
    )
}

/// Returns the totals in all `add_ok` responses, and the final total.
fn totals(actions: &[ClusterAction]) -> (Vec<Option<i64>>, Option<i64>) {
    let mut timed: Vec<(u64, ClusterAction)> = (0..).step_by(50).zip(actions.iter().cloned()).collect();
    timed.push((50 * actions.len() as u64, request(0, r#"{"type": "read"}"#)));
    let run = run_cluster(&["windowed-counter"], 1, LATENCY_MS, &timed, 500);
    let results = run.responses_of_type("add_ok").into_iter().map(|body| number(body, "total")).collect();
    (results, number(run.responses_of_type("read_ok")[0], "total"))
}

#[test]
fn reordered_requests_are_executed_and_duplicates_get_the_original_response() {
    let actual = totals(&[add(1, 2, 1), add(1, 1, 1), add(1, 2, 1), add(1, 1, 1)]);
    assert_eq!(actual, (vec![Some(20), Some(30), Some(20), Some(30)], Some(30)));
}

#[test]
fn requests_below_the_watermark_are_ignored_and_do_not_lower_it() {
    let actual = totals(&[add(1, 1, 1), add(1, 4, 4), add(1, 1, 1), add(1, 3, 1), add(1, 4, 4)]);
    assert_eq!(actual, (vec![Some(10), Some(50), Some(50)], Some(50)));
}

#[test]
fn a_new_client_incarnation_resets_the_window_and_obsoletes_earlier_ones() {
    let actual = totals(&[add(1, 1, 1), add(1, 2, 2), add(2, 1, 1), add(1, 3, 2), add(2, 1, 1)]);
    assert_eq!(actual, (vec![Some(10), Some(30), Some(40), Some(40)], Some(40)));
}

#[test]
fn a_restart_recovers_the_total_windows_and_responses() {
    let restart = [ClusterAction::Kill(0), ClusterAction::Restart(0)];
    let before = [add(1, 1, 1), add(1, 2, 2), add(2, 1, 1), add(2, 3, 1)];
    let after = [add(2, 3, 1), add(1, 3, 1), add(2, 2, 1), add(2, 1, 1)];
    let actual = totals(&[before.as_slice(), &restart, &after].concat());
    let results = [10, 30, 40, 70, 70, 90, 40].map(Some).to_vec();
    assert_eq!(actual, (results, Some(90)));
}

#[test]
fn only_the_responses_to_pending_requests_are_stored() {
    let mut actions: Vec<(u64, ClusterAction)> =
        (1..=100).map(|seq| (20 * seq as u64, add(1, seq, (seq - 7).max(1)))).collect();
    actions.push((3_000, ClusterAction::RecordViews));
    let run = run_cluster(&["windowed-counter"], 1, LATENCY_MS, &actions, 100);
    let view = json(r#"{"answers_for_one_client": 8, "other_values_for_one_client": 2}"#);
    assert_eq!(run.views[0], [Some(view)]);
}

// ---- numbered-ledger ------------------------------------------------------------------------------------------

const LEDGER: usize = 2;

fn buy(frontend: usize, seq: i64) -> ClusterAction {
    request(
        frontend,
        &format!(r#"{{"type": "buy", "customer": "c1", "seq": {seq}, "amount": 30, "msg_id": {seq}}}"#),
    )
}

/// Runs two frontends and a backend, and requests a statement at the end.
fn run_shop(seed: u64, actions: &[(u64, ClusterAction)]) -> ClusterRun {
    let last_ms = actions.iter().map(|(at_ms, _)| *at_ms).max().unwrap_or_default();
    let mut all = actions.to_vec();
    all.push((last_ms + 13_000, request(LEDGER, r#"{"type": "statement"}"#)));
    run_cluster(&["numbered-ledger"; 3], seed, LATENCY_MS, &all, 500)
}

fn receipts_charged(run: &ClusterRun) -> Vec<Option<i64>> {
    match run.responses_of_type("statement_ok")[0].get("charges") {
        Some(Value::List(charges)) => charges.iter().map(|charge| number(charge, "receipt")).collect(),
        other => panic!("no charges: {other:?}"),
    }
}

/// Returns the receipt and error code of each response from a frontend.
fn outcomes(run: &ClusterRun) -> Vec<(Option<i64>, Option<i64>)> {
    let from_frontends = run.responses.iter().filter(|(index, _)| *index != LEDGER);
    from_frontends.map(|(_, body)| (number(body, "receipt"), number(body, "code"))).collect()
}

#[test]
fn a_purchase_has_one_outcome_across_frontends_and_crashes() {
    let restart =
        |index, at_ms| [(at_ms, ClusterAction::Kill(index)), (at_ms + 5, ClusterAction::Restart(index))];
    let mut actions = vec![(0, buy(0, 1)), (0, buy(1, 1)), (500, buy(1, 1))];
    actions.extend(restart(0, 1_000));
    actions.extend(restart(LEDGER, 1_000));
    // The backend crashes while it waits for the bank (2,010 to 2,030 ms), so the frontends must retry.
    actions.extend([(1_500, buy(0, 1)), (2_000, buy(0, 2)), (2_000, buy(1, 2))]);
    actions.extend(restart(LEDGER, 2_025));
    let mut refused = 0;
    for seed in 1..=40 {
        let run = run_shop(seed, &actions);
        let results = outcomes(&run);
        assert_eq!(results.len(), 6, "expected one response per request, seed {seed}");
        assert!(
            results[..4].iter().all(|outcome| *outcome == results[0]) && results[4] == results[5],
            "seed {seed}: {results:?}"
        );
        let receipts: Vec<_> = [results[0].0, results[4].0].into_iter().filter(Option::is_some).collect();
        assert_eq!(receipts_charged(&run), receipts, "seed {seed}");
        refused += [results[0].1, results[4].1].iter().filter(|code| **code == Some(14)).count();
    }
    // The bank refuses one sixth of the 80 purchases on average, with a standard deviation of 3.3.
    assert!((1..=30).contains(&refused), "{refused} were refused");
}

#[test]
fn a_sequence_number_below_the_latest_has_an_unknown_outcome() {
    for seed in 1..=10 {
        let run = run_shop(seed, &[(0, buy(0, 2)), (500, buy(1, 1))]);
        let results = outcomes(&run);
        assert_eq!(results[1], (None, Some(0)), "seed {seed}");
        assert_eq!(
            receipts_charged(&run),
            results[0].0.iter().map(|receipt| Some(*receipt)).collect::<Vec<_>>()
        );
    }
}

#[test]
fn a_frontend_backs_off_and_reports_an_unknown_outcome_after_10_s() {
    let run = run_shop(
        1,
        &[(0, ClusterAction::Cut(LEDGER, 0)), (0, buy(0, 1)), (9_990, ClusterAction::RecordViews)],
    );
    assert_eq!(outcomes(&run), [(None, Some(0))]);
    let attempts_ms: Vec<u64> = run.of_type("charge").iter().map(|sent| sent.at_ms).collect();
    // The timeouts are 150, 300, 600 and then 1,000 ms, plus up to 100% jitter. That gives from 3 + 4 to 3 +
    // 9 attempts.
    assert!((7..=13).contains(&attempts_ms.len()) && attempts_ms.last() >= Some(&8_000), "{attempts_ms:?}");
}
