//! Tests the guarantees, costs and limits of the modules that flood over a topology or a tree.

use crate::support::cluster::{
    ClusterAction, ClusterRun, broadcast, read_all, request, request_all, run_cluster,
};
use trace::Value;

/// Maelstrom's grid of five: n1 - n2 - n3 over n4 - n5, with 5 links.
const GRID: &str = r#"{"type": "topology", "topology": {"n1": ["n4", "n2"], "n2": ["n5", "n3", "n1"], "n3": ["n2"],
    "n4": ["n5", "n1"], "n5": ["n4", "n2"]}}"#;

/// Runs `actions`, broadcasts 7 from `origin` at 1 s, and reads all nodes at 5 s.
fn run_one_broadcast(
    program: &str,
    nodes: usize,
    origin: usize,
    mut actions: Vec<(u64, ClusterAction)>,
) -> ClusterRun {
    actions.push((1_000, broadcast(origin, 7)));
    actions.extend(read_all(nodes, 5_000));
    run_cluster(&vec![program; nodes], 1, 10, &actions, 100)
}

// ---- the flood -----------------------------------------------------------------------------------

#[test]
fn segall_1983_a_flood_costs_two_messages_per_link_minus_one_per_receiver() {
    for origin in 0..5 {
        let run = run_one_broadcast("flood", 5, origin, request_all(5, GRID));
        assert!(run.all_have(5, &[7]));
        assert_eq!(run.sent.len(), 2 * 5 - 4, "from node {origin}: {:?}", run.sent);
    }
}

#[test]
fn a_flood_does_not_forward_duplicates() {
    let mut actions = request_all(5, GRID);
    actions.push((0, ClusterAction::SetDuplication(1, 1)));
    let run = run_one_broadcast("flood", 5, 2, actions);
    assert!(run.all_have(5, &[7]) && run.sent.len() == 6, "{run:?}");
    assert!(run.sent.iter().all(|sent| sent.deliveries == 2));
}

#[test]
fn a_flood_does_not_recover_from_message_loss() {
    let mut actions = request_all(5, GRID);
    actions.extend([(0, ClusterAction::Cut(1, 2)), (2_000, ClusterAction::Heal)]);
    let run = run_one_broadcast("flood", 5, 0, actions);
    assert_eq!(run.values_read(5).iter().map(Vec::len).collect::<Vec<_>>(), [1, 1, 0, 1, 1]);
}

#[test]
fn values_are_read_in_order_of_first_arrival() {
    let mut actions = request_all(5, GRID);
    actions.extend([9, 4, 9, 6, 4, 9].map(|value| (500, broadcast(0, value))));
    let run = run_one_broadcast("flood", 5, 0, actions);
    assert_eq!(run.values_read(5), vec![[9, 4, 6, 7].map(Value::Int).to_vec(); 5]);
}

#[test]
fn without_a_topology_a_flood_uses_all_peers() {
    let run = run_one_broadcast("flood", 4, 0, Vec::new());
    // The origin sends to 3 peers, and each of them sends to the other 2.
    assert!(run.all_have(4, &[7]) && run.sent.len() == 3 + 3 * 2, "{run:?}");
}

#[test]
fn unknown_and_malformed_requests_are_rejected() {
    let unknown = request(0, r#"{"type": "fly", "msg_id": 1}"#);
    let empty = request(0, r#"{"type": "broadcast", "msg_id": 2}"#);
    let run = run_cluster(&["flood"], 1, 10, &[(0, unknown), (0, empty)], 10);
    let codes: Vec<_> =
        run.responses.iter().map(|(_, response)| crate::support::error_code(response)).collect();
    assert_eq!(codes, [Some(10), Some(12)]);
}

// ---- stubborn links ------------------------------------------------------------------------------

#[test]
fn guerraoui_2006_a_stubborn_link_eventually_delivers_and_then_stops_sending() {
    let mut actions = request_all(5, GRID);
    actions.extend([(0, ClusterAction::Cut(1, 2)), (2_200, ClusterAction::Heal)]);
    let run = run_one_broadcast("stubborn-flood", 5, 0, actions);
    assert!(run.all_have(5, &[7]), "{run:?}");
    // n2 gets the value at 1,010 ms and sends it to n3 every 500 ms. The fourth attempt is the first after
    // the cut heals.
    let to_n3 = run.of_type("gossip").into_iter().filter(|sent| sent.to == 2);
    assert_eq!(to_n3.map(|sent| sent.at_ms).collect::<Vec<_>>(), [1_010, 1_510, 2_010, 2_510]);
    assert!(run.since(2_600).is_empty(), "{:?}", run.since(2_600));
}

#[test]
fn a_lost_ack_causes_retries_that_are_all_acknowledged() {
    let mut actions = request_all(5, GRID);
    actions.extend([(0, ClusterAction::Cut(2, 1)), (2_200, ClusterAction::Heal)]);
    let run = run_one_broadcast("stubborn-flood", 5, 0, actions);
    assert!(run.all_have(5, &[7]), "{run:?}");
    let from_n3 = run.of_type("gossip_ok").into_iter().filter(|sent| sent.from == 2);
    assert_eq!(from_n3.map(|sent| sent.deliveries).collect::<Vec<_>>(), [0, 0, 0, 1]);
}

#[test]
fn without_loss_a_stubborn_flood_costs_twice_as_much_as_a_flood() {
    let run = run_one_broadcast("stubborn-flood", 5, 2, request_all(5, GRID));
    assert_eq!([run.of_type("gossip").len(), run.of_type("gossip_ok").len()], [6, 6]);
}

#[test]
fn a_stubborn_flood_survives_the_loss_of_every_second_message() {
    for seed in 0..20 {
        let mut actions = request_all(5, GRID);
        actions.push((0, ClusterAction::SetLoss(1, 2)));
        actions.extend((0..10).map(|value| (1_000, broadcast(value as usize % 5, value))));
        actions.push((4_000, ClusterAction::Heal));
        actions.extend(read_all(5, 6_000));
        let run = run_cluster(&["stubborn-flood"; 5], seed, 10, &actions, 100);
        assert!(run.all_have(5, &[0, 1, 2, 3, 4, 5, 6, 7, 8, 9]), "seed {seed}: {:?}", run.values_read(5));
        assert!(run.since(5_100).is_empty(), "seed {seed}: {:?}", run.since(5_100));
    }
}

// ---- the tree ------------------------------------------------------------------------------------

/// Returns a `topology` request that lists the nodes without any links.
fn unlinked_topology(nodes: usize) -> String {
    let pairs: Vec<String> = (1..=nodes).rev().map(|number| format!(r#""n{number}": []"#)).collect();
    format!(r#"{{"type": "topology", "topology": {{{}}}}}"#, pairs.join(", "))
}

#[test]
fn dalal_1978_a_tree_delivers_to_each_node_once() {
    for nodes in 1..=30 {
        let run =
            run_one_broadcast("tree-cast", nodes, nodes / 2, request_all(nodes, &unlinked_topology(nodes)));
        assert!(run.all_have(nodes, &[7]), "{nodes} nodes: {run:?}");
        assert_eq!(run.sent.len(), nodes - 1);
        let stubborn = run_one_broadcast(
            "stubborn-tree",
            nodes,
            nodes / 2,
            request_all(nodes, &unlinked_topology(nodes)),
        );
        assert!(stubborn.all_have(nodes, &[7]));
        assert_eq!(stubborn.sent.len(), 2 * (nodes - 1));
    }
}

#[test]
fn a_tree_of_25_nodes_has_a_diameter_and_degree_of_at_most_five() {
    for origin in 0..25 {
        let mut actions = request_all(25, &unlinked_topology(25));
        actions.push((1_000, broadcast(origin, 7)));
        let run = run_cluster(&["tree-cast"; 25], 1, 10, &actions, 1_000);
        // The last receiver does not forward the value, so every sender is at most four links from the
        // origin.
        assert!(run.sent.iter().all(|sent| sent.at_ms <= 1_000 + 4 * 10), "from node {origin}: {run:?}");
        let sends = |node: usize| run.sent.iter().filter(|sent| sent.from == node).count();
        assert!((0..25).all(|node| sends(node) <= 5));
    }
}

#[test]
fn nodes_compute_the_same_tree_with_and_without_a_topology() {
    let mut actions = request_all(13, &unlinked_topology(25));
    actions.push((1_000, broadcast(24, 7)));
    actions.extend(read_all(25, 2_000));
    let run = run_cluster(&["tree-cast"; 25], 1, 10, &actions, 100);
    assert!(run.all_have(25, &[7]) && run.sent.len() == 24, "{run:?}");
}

#[test]
fn a_stubborn_tree_delivers_after_a_cut_heals() {
    // In name order, n1 is the root, and n10 to n13 are its children.
    let mut actions = request_all(25, &unlinked_topology(25));
    actions.extend([(0, ClusterAction::Cut(0, 9)), (2_200, ClusterAction::Heal)]);
    assert!(run_one_broadcast("stubborn-tree", 25, 0, actions.clone()).all_have(25, &[7]));
    assert!(!run_one_broadcast("tree-cast", 25, 0, actions).all_have(25, &[7]));
}

// ---- batches -------------------------------------------------------------------------------------

fn burst(nodes: usize, values: i64) -> Vec<(u64, ClusterAction)> {
    let mut actions = request_all(nodes, &unlinked_topology(nodes));
    actions.extend((0..values).map(|value| (1_050, broadcast(0, value))));
    actions.extend(read_all(nodes, 5_000));
    actions
}

#[test]
fn the_values_of_one_flush_share_one_message_and_one_ack() {
    let run = run_cluster(&["batch-cast"; 25], 1, 100, &burst(25, 60), 100);
    assert!(run.all_have(25, &(0..60).collect::<Vec<_>>()));
    assert_eq!([run.of_type("gossip").len(), run.of_type("gossip_ok").len()], [24, 24]);
}

#[test]
fn a_batch_has_at_most_100_values() {
    let run = run_cluster(&["batch-cast"; 5], 1, 100, &burst(5, 250), 100);
    assert!(run.all_have(5, &(0..250).collect::<Vec<_>>()));
    let sizes: Vec<usize> = run
        .of_type("gossip")
        .into_iter()
        .filter(|sent| sent.to == 1)
        .map(|sent| sent.list_len("messages"))
        .collect();
    assert_eq!(sizes, [100, 100, 50]);
    assert!(run.sent.iter().all(|sent| sent.list_len("messages") <= 100));
}

#[test]
fn an_ack_removes_only_the_listed_values_from_the_outbox() {
    let mut actions = request_all(2, &unlinked_topology(2));
    // Value 1 is flushed at 1,100 ms. Its acknowledgement arrives at 1,300 ms, when 2 and 3 are in the
    // outbox.
    actions.extend([(1_050, broadcast(0, 1)), (1_150, broadcast(0, 2)), (1_250, broadcast(0, 3))]);
    actions.extend(read_all(2, 3_000));
    let run = run_cluster(&["batch-cast"; 2], 1, 100, &actions, 100);
    assert!(run.all_have(2, &[1, 2, 3]), "{run:?}");
    assert_eq!(run.of_type("gossip").len(), 3);
}

#[test]
fn a_lost_batch_is_resent_after_300_ms() {
    let mut actions = request_all(2, &unlinked_topology(2));
    actions.extend([(0, ClusterAction::Cut(0, 1)), (1_050, broadcast(0, 1)), (1_350, ClusterAction::Heal)]);
    actions.extend(read_all(2, 3_000));
    let run = run_cluster(&["batch-cast"; 2], 1, 100, &actions, 100);
    let sent = run.of_type("gossip").into_iter();
    assert_eq!(sent.map(|sent| sent.at_ms).collect::<Vec<_>>(), [1_100, 1_400]);
    assert!(run.all_have(2, &[1]));
}
