//! Tests the self-repairing trees: their cost without faults, how they bypass crashed nodes, and their
//! limits.

use crate::support::cluster::{
    ClusterAction, ClusterRun, broadcast, read_all, request, request_all, run_cluster,
};

/// Returns a `topology` request with links between these node indices.
fn topology(nodes: usize, links: &[(usize, usize)]) -> String {
    let neighbours = |node: usize| {
        let others = links.iter().filter_map(move |(a, b)| match node {
            _ if node == *a => Some(*b),
            _ if node == *b => Some(*a),
            _ => None,
        });
        others.map(|other| format!(r#""n{}""#, other + 1)).collect::<Vec<_>>().join(", ")
    };
    let pairs: Vec<String> =
        (0..nodes).map(|node| format!(r#""n{}": [{}]"#, node + 1, neighbours(node))).collect();
    format!(r#"{{"type": "topology", "topology": {{{}}}}}"#, pairs.join(", "))
}

/// Broadcasts 0, 1, 2 and so on from these nodes, one value per second, starting at 1 s.
fn broadcasts(origins: &[usize]) -> Vec<(u64, ClusterAction)> {
    (0..).zip(origins).map(|(value, node)| (1_000 * (value as u64 + 1), broadcast(*node, value))).collect()
}

/// Counts the messages of a type in each second, starting at 1 s.
fn per_second(run: &ClusterRun, kind: &str, seconds: u64) -> Vec<usize> {
    let is_in = |at_ms: u64, second: u64| at_ms / 1_000 == second;
    (1..=seconds)
        .map(|second| run.of_type(kind).iter().filter(|sent| is_in(sent.at_ms, second)).count())
        .collect()
}

// ---- eager and lazy links ------------------------------------------------------------------------

/// This topology is the example from the lesson.
const SQUARE: [(usize, usize); 4] = [(0, 1), (0, 2), (1, 3), (2, 3)];

/// Returns a ring of 20 nodes with 25 chords.
fn ring() -> Vec<(usize, usize)> {
    let circle = (0..20).map(|node| (node, (node + 1) % 20));
    let chords = (0..20).map(|node| (node, (node + 7) % 20)).chain((0..5).map(|node| (node, node + 10)));
    circle.chain(chords).collect()
}

#[test]
fn leitao_2007_the_first_flood_builds_a_tree() {
    let links = ring();
    for seed in 0..5 {
        let mut actions = request_all(20, &topology(20, &links));
        actions.extend(broadcasts(&[3, 11, 3, 19]));
        actions.extend(read_all(20, 5_000));
        let run = run_cluster(&["eager-lazy"; 20], seed, 10, &actions, 100);
        assert!(run.all_have(20, &[0, 1, 2, 3]), "{:?}", run.values_read(20));
        // The first value crosses all 45 links in both directions, except back along the 19 tree links.
        assert_eq!(per_second(&run, "gossip", 4), [2 * 45 - 19, 19, 19, 19]);
        // Each later value causes two announcements on each of the 26 lazy links.
        assert_eq!(per_second(&run, "have", 4), [0, 52, 52, 52]);
        assert!(run.of_type("graft").is_empty());
    }
}

#[test]
fn a_network_duplicate_does_not_prune_a_link() {
    let links = ring();
    let mut actions = request_all(20, &topology(20, &links));
    actions.push((0, ClusterAction::SetDuplication(1, 1)));
    actions.extend(broadcasts(&[0, 5, 10]));
    actions.extend(read_all(20, 4_000));
    let run = run_cluster(&["eager-lazy"; 20], 1, 10, &actions, 100);
    assert!(run.all_have(20, &[0, 1, 2]));
    assert_eq!(per_second(&run, "gossip", 3)[1..], [19, 19]);
    assert_eq!(per_second(&run, "prune", 3)[1..], [0, 0]);
}

#[test]
fn leitao_2007_a_graft_repairs_the_tree_for_the_next_value() {
    for crashed in [1, 2] {
        let mut actions = request_all(4, &topology(4, &SQUARE));
        actions.extend(broadcasts(&[0, 0, 0]));
        actions.push((1_500, ClusterAction::Kill(crashed)));
        let run = run_cluster(&["eager-lazy"; 4], 1, 10, &actions, 900);
        // If the crashed node was n4's parent, n4 gets an announcement at 2,020 ms. It grafts 200 ms later,
        // and has the value after another 20 ms.
        let grafts: Vec<_> = run.of_type("graft").iter().map(|sent| (sent.at_ms, sent.from)).collect();
        let to_n4: Vec<_> = run.of_type("gossip").into_iter().filter(|sent| sent.to == 3).collect();
        let last_ms = to_n4.last().map(|sent| sent.at_ms);
        assert!(grafts.is_empty() || grafts == [(2_220, 3)], "{grafts:?}");
        assert_eq!(last_ms, Some(3_010), "without n{} the tree should be repaired: {to_n4:?}", crashed + 1);
    }
}

#[test]
fn only_a_crash_on_the_tree_path_causes_a_graft() {
    let grafts = |crashed: usize| {
        let mut actions = request_all(4, &topology(4, &SQUARE));
        actions.extend(broadcasts(&[0, 0]));
        actions.push((1_500, ClusterAction::Kill(crashed)));
        run_cluster(&["eager-lazy"; 4], 1, 10, &actions, 900).of_type("graft").len()
    };
    assert_eq!(grafts(1) + grafts(2), 1);
}

/// n4 gets its values from n1, and also has links to n2 and n3.
const FAN: [(usize, usize); 5] = [(0, 1), (0, 2), (0, 3), (1, 3), (2, 3)];

#[test]
fn a_missing_value_is_requested_from_each_announcer_in_turn() {
    let mut actions = request_all(4, &topology(4, &FAN));
    actions.extend(broadcasts(&[0, 0]));
    // The first value makes n1 the parent of n4. n2 and n3 announce the second, but n4's grafts don't reach
    // them.
    actions.extend([
        (1_500, ClusterAction::Cut(0, 3)),
        (1_500, ClusterAction::Cut(3, 1)),
        (1_500, ClusterAction::Cut(3, 2)),
    ]);
    let run = run_cluster(&["eager-lazy"; 4], 1, 10, &actions, 900);
    let grafts: Vec<_> = run.of_type("graft").iter().map(|sent| sent.at_ms).collect();
    assert_eq!(grafts, [2_020 + 200, 2_020 + 300]);
}

#[test]
fn a_restarted_node_gets_only_new_values() {
    let mut actions = request_all(4, &topology(4, &SQUARE));
    actions.extend(broadcasts(&[0, 0, 0]));
    actions.extend([(1_500, ClusterAction::Kill(3)), (2_500, ClusterAction::Restart(3))]);
    actions.push((2_600, request(3, &topology(4, &SQUARE))));
    actions.extend(read_all(4, 4_000));
    let run = run_cluster(&["eager-lazy"; 4], 1, 10, &actions, 100);
    let counts: Vec<_> = run.values_read(4).iter().map(Vec::len).collect();
    assert_eq!(counts, [3, 3, 3, 1]);
}

#[test]
fn ids_are_not_reused_after_a_restart() {
    let mut actions = request_all(4, &topology(4, &SQUARE));
    actions.extend(broadcasts(&[0, 0]));
    actions.extend([
        (1_500, ClusterAction::Kill(0)),
        (1_600, ClusterAction::Restart(0)),
        (1_700, request(0, &topology(4, &SQUARE))),
    ]);
    actions.extend(read_all(4, 4_000));
    let run = run_cluster(&["eager-lazy"; 4], 1, 10, &actions, 100);
    let counts: Vec<_> = run.values_read(4).iter().map(Vec::len).collect();
    assert_eq!(counts, [1, 2, 2, 2]);
}

// ---- detour-tree --------- -----------------------------------------------------------------------

/// In name order, n1 is the root. Its children are n10 to n13, at indices 9 to 12.
const TREE: [&str; 25] = ["detour-tree"; 25];

#[test]
fn without_faults_a_detour_tree_costs_as_much_as_a_stubborn_tree() {
    let mut actions = broadcasts(&[24, 0]);
    actions.extend(read_all(25, 3_000));
    let run = run_cluster(&TREE, 1, 50, &actions, 100);
    assert!(run.all_have(25, &[0, 1]));
    assert_eq!(per_second(&run, "gossip", 2), [24, 24]);
    assert_eq!(run.sent.len(), 4 * 24, "{:?}", run.sent);
}

#[test]
fn leitao_2007_the_node_that_detects_a_crash_bypasses_the_crashed_node() {
    let mut actions = broadcasts(&[9, 9]);
    actions.push((500, ClusterAction::Kill(0)));
    let live: Vec<usize> = (1..25).collect();
    actions.extend(live.iter().map(|node| (2_900, request(*node, r#"{"type": "read"}"#))));
    let run = run_cluster(&TREE, 1, 50, &actions, 100);
    assert!(live.iter().all(|node| run.responses.iter().any(|(from, response)| from == node
        && crate::support::json("[0, 1]") == *response.get("messages").unwrap_or(&trace::Value::Null))));
    // Both values go once to each of the 23 other live nodes. The first also goes to the root, and waits 150
    // ms for the timeout.
    assert_eq!(per_second(&run, "gossip", 2), [24, 23]);
    let to_n11 = run.of_type("gossip").into_iter().filter(|sent| sent.to == 10);
    assert_eq!(to_n11.map(|sent| sent.at_ms).collect::<Vec<_>>(), [1_150, 2_000]);
}

#[test]
fn two_adjacent_crashed_nodes_are_bypassed_in_turn() {
    // The children of n10 are n14 to n17.
    let mut actions = broadcasts(&[10, 10]);
    actions.extend([(500, ClusterAction::Kill(0)), (500, ClusterAction::Kill(9))]);
    let run = run_cluster(&TREE, 1, 50, &actions, 900);
    let to_n14 = run.of_type("gossip").into_iter().filter(|sent| sent.to == 13);
    assert_eq!(to_n14.map(|sent| (sent.at_ms, sent.from)).collect::<Vec<_>>(), [(1_300, 10), (2_000, 10)]);
}

#[test]
fn chandra_1996_a_recovered_node_is_cleared_and_gets_the_missed_values() {
    for outage in [
        [ClusterAction::Pause(0), ClusterAction::Resume(0)],
        [ClusterAction::Kill(0), ClusterAction::Restart(0)],
    ] {
        let [fault, recovery] = outage;
        let mut actions = broadcasts(&[9, 9, 9, 9]);
        actions.extend([(1_500, fault), (3_500, recovery)]);
        actions.extend(read_all(25, 5_000));
        let run = run_cluster(&TREE, 1, 50, &actions, 100);
        assert!(run.all_have(25, &[0, 1, 2, 3]), "{:?}", run.values_read(25));
        // Every neighbour of the root suspected it, and has now cleared the suspicion.
        let repairs: std::collections::BTreeSet<_> =
            run.of_type("missed").iter().map(|sent| (sent.from, sent.to)).collect();
        assert_eq!(repairs.into_iter().collect::<Vec<_>>(), [(9, 0), (10, 0), (11, 0), (12, 0)]);
        let last = run.since(4_700);
        assert!(last.is_empty(), "traffic should have stopped: {last:?}");
    }
}

#[test]
fn a_reported_bypass_causes_a_probe_but_no_suspicion() {
    // The message claims that the root was bypassed, but the root responds to n10's probe.
    let warning = r#"{"type": "gossip", "message": 7, "around": ["n1", "n99", 3]}"#;
    let mut actions = vec![(100, request(9, warning)), (1_000, broadcast(9, 8))];
    actions.extend((1..25).map(|node| (2_000, request(node, r#"{"type": "read"}"#))));
    let run = run_cluster(&TREE, 1, 50, &actions, 100);
    assert_eq!([run.of_type("probe").len(), run.of_type("missed").len()], [1, 0]);
    assert_eq!(per_second(&run, "gossip", 1), [24]);
}
