//! Tests the coverage, speed and repair of the gossip modules that pick random peers.

use crate::support::cluster::{
    ClusterAction, ClusterRun, NodeMessage, broadcast, read_all, request, request_all, run_cluster,
};
use std::collections::BTreeSet;
use trace::Value;

// ---- random-cast -- ------------------------------------------------------------------------------

#[test]
fn kermarrec_2003_a_fanout_of_ln_100_n_reaches_all_nodes_in_99_percent_of_broadcasts() {
    let mut reached = 0;
    for seed in 0..50 {
        let mut actions = request_all(50, r#"{"type": "expect", "loss": 0.25}"#);
        actions.extend([(0, ClusterAction::SetLoss(1, 4)), (1_000, broadcast(seed as usize, 7))]);
        actions.extend(read_all(50, 2_000));
        let run = run_cluster(&["random-cast"; 50], seed, 10, &actions, 100);
        // The fanout is 12, because ln 5000 / 0.75 is 11.4.
        let informed = run.values_read(50).iter().filter(|values_read| !values_read.is_empty()).count();
        assert_eq!(run.sent.len(), 12 * informed, "seed {seed}");
        reached += usize::from(informed == 50);
    }
    // On average, 0.5 of 50 broadcasts miss a node. Five or more do so with probability 1/5,000, and the
    // seeds are fixed.
    assert!(reached > 45, "{reached} of 50 broadcasts reached all nodes");
}

#[test]
fn each_value_goes_to_different_random_peers() {
    let actions: Vec<_> = (0..20).map(|value| (1_000, broadcast(0, value))).collect();
    let run = run_cluster(&["random-cast"; 40], 1, 10, &actions, 100);
    let targets = |value: i64| {
        let is_first_hop =
            |sent: &&NodeMessage| sent.from == 0 && sent.body.get("message") == Some(&Value::Int(value));
        let mut to: Vec<usize> = run.sent.iter().filter(is_first_hop).map(|sent| sent.to).collect();
        to.sort_unstable();
        to
    };
    // The fanout is 9, because ln 4000 is 8.3.
    assert!((0..20).all(|value| targets(value).len() == 9));
    assert!((1..20).all(|value| targets(value) != targets(0)));
}

#[test]
fn plan_returns_the_fanout_for_a_cluster_size_and_loss_rate() {
    let plan =
        |n: u32, loss: &str| (0, request(0, &format!(r#"{{"type": "plan", "n": {n}, "loss": {loss}}}"#)));
    let actions = [plan(100, "0"), plan(100, "0.5"), plan(5, "0.9"), plan(100, "2"), plan(0, "0")];
    let run = run_cluster(&["random-cast"], 1, 10, &actions, 10);
    let fanout = |(_, response): &(usize, Value)| response.get("friends").and_then(Value::as_int);
    assert_eq!(
        run.responses.iter().map(fanout).collect::<Vec<_>>(),
        [Some(10), Some(19), Some(4), None, None]
    );
}

// ---- push-pull -----------------------------------------------------------------------------------

#[test]
fn karp_2000_push_pull_reaches_64_nodes_in_about_twice_log3_n_rounds() {
    for seed in 0..10 {
        let mut actions = vec![(1_000, broadcast(5, 7))];
        // log3 64 is 3.8. Four more rounds cover ln ln 64 and random variation.
        actions.extend(read_all(64, 1_000 + 8 * 200));
        let run = run_cluster(&["push-pull"; 64], seed, 10, &actions, 100);
        assert!(run.all_have(64, &[7]), "seed {seed}");
        // By 2,700 ms each node has started at most 14 rounds, with two messages each.
        assert!(run.sent.len() <= 2 * 64 * 14, "seed {seed}: {}", run.sent.len());
    }
}

#[test]
fn demers_1987_1_3_anti_entropy_repairs_message_loss_and_crashes() {
    for seed in 0..10 {
        let mut actions = vec![(0, ClusterAction::SetLoss(1, 4))];
        actions.extend((0..8).map(|value| (500, broadcast(value as usize, value))));
        actions.extend([
            (3_000, ClusterAction::Kill(0)),
            (3_500, broadcast(1, 8)),
            (4_000, ClusterAction::Restart(0)),
        ]);
        actions.extend(read_all(8, 8_000));
        let run = run_cluster(&["push-pull"; 8], seed, 10, &actions, 100);
        assert!(run.all_have(8, &(0..9).collect::<Vec<_>>()), "seed {seed}: {:?}", run.values_read(8));
    }
}

#[test]
fn the_response_to_an_offer_contains_only_the_missing_values() {
    let actions = [(0, broadcast(0, 3)), (0, broadcast(0, 5)), (0, broadcast(1, 5)), (0, broadcast(1, 8))];
    let run = run_cluster(&["push-pull"; 2], 1, 10, &actions, 1_000);
    let rests = run.of_type("rest");
    assert_eq!(rests[0].list_len("messages"), 1, "{:?}", rests[0]);
    assert!(rests[2..].iter().all(|rest| rest.list_len("messages") == 0), "{rests:?}");
}

#[test]
fn nodes_that_start_together_run_their_rounds_at_different_times() {
    let run = run_cluster(&["push-pull"; 64], 1, 10, &[], 2_000);
    let first_offers = run.sent.iter().filter(|sent| sent.kind() == "offer" && sent.at_ms < 200);
    let times: BTreeSet<u64> = first_offers.map(|sent| sent.at_ms).collect();
    // 64 draws from 200 values give 55 different ones on average, with a standard deviation of 3.
    assert!(times.len() > 40, "{times:?}");
}

// ---- digest-sync ---------------------------------------------------------------------------------

fn texts(prefix: &str, count: usize) -> Vec<Value> {
    (0..count).map(|number| Value::text(format!("{prefix} {number}"))).collect()
}

fn load(node: usize, texts: Vec<Value>) -> (u64, ClusterAction) {
    let body = Value::map([("type", Value::text("load")), ("messages", Value::List(texts))]);
    (0, ClusterAction::Request(node, body))
}

fn texts_transferred(run: &ClusterRun) -> usize {
    run.sent.iter().map(|sent| sent.list_len("values")).sum()
}

#[test]
fn demers_1987_1_3_nodes_with_equal_state_exchange_only_digests() {
    let mut backwards = texts("old", 300);
    backwards.reverse();
    let actions = [load(0, texts("old", 300)), load(1, backwards), load(1, texts("old", 20))];
    let run = run_cluster(&["digest-sync"; 2], 1, 10, &actions, 5_000);
    assert_eq!(run.sent.len(), run.of_type("digest").len());
    // Each node starts ten exchanges, but the first or the last may fall outside the run.
    assert!((18..=20).contains(&run.sent.len()), "{}", run.sent.len());
}

#[test]
fn only_missing_texts_are_transferred_in_both_directions() {
    let mut actions = vec![load(0, texts("left", 7)), load(1, texts("right", 150))];
    actions.extend((0..2).map(|node| load(node, texts("old", 500))));
    actions.extend(read_all(2, 3_000));
    let run = run_cluster(&["digest-sync"; 2], 1, 10, &actions, 100);
    assert!(run.values_read(2).iter().all(|values_read| values_read.len() == 657));
    assert_eq!(texts_transferred(&run), 157);
    let largest_batch = run.sent.iter().map(|sent| sent.list_len("values")).max();
    assert_eq!(largest_batch, Some(100));
}

#[test]
fn a_pending_text_is_not_requested_from_a_second_peer() {
    for seed in 0..10 {
        let mut actions: Vec<_> = (0..9).map(|node| load(node, texts("old", 100))).collect();
        actions.extend((0..9).map(|node| load(node, texts(&format!("of {node}"), 2))));
        actions.extend(read_all(9, 4_000));
        let run = run_cluster(&["digest-sync"; 9], seed, 50, &actions, 100);
        assert!(run.values_read(9).iter().all(|values_read| values_read.len() == 118), "seed {seed}");
        // Each of the 18 texts goes to the 8 nodes that lack it.
        assert_eq!(texts_transferred(&run), 18 * 8, "seed {seed}");
    }
}

#[test]
fn a_restarted_node_recovers_all_texts_and_deletes_none() {
    let mut actions: Vec<_> = (0..4).map(|node| load(node, texts("old", 400))).collect();
    actions.extend([
        (0, ClusterAction::SetLoss(1, 10)),
        (1_000, ClusterAction::Kill(0)),
        (1_500, ClusterAction::Restart(0)),
    ]);
    actions.extend(read_all(4, 9_000));
    let run = run_cluster(&["digest-sync"; 4], 1, 10, &actions, 100);
    assert!(run.values_read(4).iter().all(|values_read| values_read.len() == 400));
}

#[test]
fn a_text_id_is_the_hash_prefix_that_the_task_specifies() {
    // SHA-256 of "abc" begins with ba7816bf8f01 (FIPS 180-4, its first example). The lower six bits of 0xba78 are 0x38.
    let run = run_cluster(&["digest-sync"; 2], 1, 10, &[load(0, vec![Value::text("abc")])], 1_000);
    let ids: Vec<&Value> = run.sent.iter().filter_map(|sent| sent.body.get("want")).collect();
    assert_eq!(ids.len(), 1, "{:?}", run.sent);
    assert_eq!(*ids[0], Value::List(vec![Value::Int(0xba78_16bf_8f01)]));
    let buckets = run.sent.iter().find_map(|sent| sent.body.get("buckets"));
    assert_eq!(buckets, Some(&Value::List(vec![Value::Int(0x38)])));
}
