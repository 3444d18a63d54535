//! Tests SWIM's probes, suspicions and updates. The test names cite sections of the paper.

use crate::support::cluster::{ClusterAction, ClusterRun, NodeMessage, run_cluster};
use trace::Value;

fn periodic_views(from_ms: u64, until_ms: u64, every_ms: usize) -> Vec<(u64, ClusterAction)> {
    (from_ms..=until_ms).step_by(every_ms).map(|at_ms| (at_ms, ClusterAction::RecordViews)).collect()
}

fn suspects(views: &[Option<Value>], node: usize) -> Option<Vec<&str>> {
    match views[node].as_ref()?.get("suspects")? {
        Value::List(names) => Some(names.iter().filter_map(Value::as_text).collect()),
        other => panic!("expected a list, got {other}"),
    }
}

#[test]
fn swim_2002_4_3_all_nodes_suspect_a_crashed_node_within_two_passes() {
    for seed in 0..20 {
        // At most 2 x 7 periods of 1 s pass between the last successful probe and the end of the first failed
        // one.
        let mut actions = vec![(3_000, ClusterAction::Kill(4)), (17_010, ClusterAction::RecordViews)];
        actions.extend([(17_010, ClusterAction::Restart(4)), (31_020, ClusterAction::RecordViews)]);
        let run = run_cluster(&["probe-node"; 8], seed, 20, &actions, 0);
        for node in (0..8).filter(|node| *node != 4) {
            assert_eq!(suspects(&run.views[0], node), Some(vec!["n5"]), "seed {seed}, node {node}");
            assert_eq!(suspects(&run.views[1], node), Some(vec![]), "seed {seed}, node {node}");
        }
    }
}

#[test]
fn swim_2002_3_1_a_single_cut_link_causes_no_suspicion() {
    for seed in 0..5 {
        let mut actions = vec![(0, ClusterAction::Cut(2, 5)), (0, ClusterAction::Cut(5, 2))];
        actions.extend(periodic_views(1_000, 30_000, 500));
        let run = run_cluster(&["probe-node"; 8], seed, 20, &actions, 0);
        assert!(run.sent.iter().any(|sent| sent.kind() == "ping" && sent.deliveries == 0));
        let all_clear = |views: &Vec<_>| (0..8).all(|node| suspects(views, node) == Some(vec![]));
        assert!(run.views.iter().all(all_clear), "seed {seed}");
    }
}

#[test]
fn swim_2002_4_3_each_peer_is_probed_once_per_pass() {
    let run = run_cluster(&["probe-node"; 6], 1, 20, &[], 52_000);
    for node in 0..6 {
        let targets: Vec<usize> =
            run.of_type("ping").iter().filter(|ping| ping.from == node).map(|ping| ping.to).collect();
        for pass in targets.as_chunks::<5>().0 {
            let mut pass = pass.to_vec();
            pass.sort_unstable();
            assert_eq!(pass, (0..6).filter(|other| *other != node).collect::<Vec<_>>(), "{targets:?}");
        }
    }
    // Each of the 6 nodes runs 51 or 52 periods, with one ping and one response per period.
    assert!((2 * 6 * 51..=2 * 6 * 52).contains(&run.sent.len()), "{}", run.sent.len());
}

#[test]
fn a_failed_indirect_probe_gets_no_response() {
    let actions = [(500, ClusterAction::Kill(0))];
    let run = run_cluster(&["probe-node"; 5], 1, 20, &actions, 20_000);
    let about_n1 = |kind: &str| {
        let is_n1 = |sent: &&&NodeMessage| sent.body.get("target") == Some(&Value::text("n1"));
        run.of_type(kind).iter().filter(is_n1).count()
    };
    assert!(about_n1("ping_req") >= 30 && about_n1("ping_req_ok") == 0);
}

// ---- members -------------------------------------------------------------------------------------

/// Returns the state and incarnation of `member` in the view of `node`.
fn status(views: &[Option<Value>], node: usize, member: &str) -> (String, i64) {
    let view = views[node].as_ref().unwrap_or_else(|| panic!("node {node} has no view"));
    match view.get("members").and_then(|members| members.get(member)) {
        Some(Value::List(fields)) => (fields[0].as_text().unwrap().to_owned(), fields[1].as_int().unwrap()),
        other => panic!("node {node} shows {other:?} of {member}"),
    }
}

fn statuses(run: &ClusterRun, snapshot: usize, member: &str, except: &[usize]) -> Vec<(String, i64)> {
    let nodes = run.views[snapshot].len();
    (0..nodes)
        .filter(|node| !except.contains(node))
        .map(|node| status(&run.views[snapshot], node, member))
        .collect()
}

fn all_are(state: &str, statuses: &[(String, i64)]) -> bool {
    statuses.iter().all(|(actual, _)| actual == state)
}

#[test]
fn swim_2002_4_2_a_crashed_node_is_declared_dead_and_rejoins_with_a_higher_incarnation() {
    for seed in 0..5 {
        // Detection gets 30 periods of 500 ms, and rejoining gets 12.
        let actions = [
            (1_000, ClusterAction::Kill(3)),
            (16_000, ClusterAction::RecordViews),
            (16_000, ClusterAction::Restart(3)),
            (22_000, ClusterAction::RecordViews),
        ];
        let run = run_cluster(&["member-list"; 6], seed, 20, &actions, 0);
        let dead = statuses(&run, 0, "n4", &[3]);
        assert!(all_are("dead", &dead), "seed {seed}: {dead:?}");
        let rejoined = statuses(&run, 1, "n4", &[]);
        assert!(
            rejoined.iter().all(|status| *status == ("alive".to_owned(), 1_000_000)),
            "seed {seed}: {rejoined:?}"
        );
    }
}

#[test]
fn swim_2002_4_2_only_the_suspect_raises_its_incarnation_to_refute() {
    for seed in 0..5 {
        let mut actions = vec![(1_000, ClusterAction::Pause(3)), (4_000, ClusterAction::Resume(3))];
        actions.extend(periodic_views(1_000, 12_000, 500));
        let run = run_cluster(&["member-list"; 16], seed, 20, &actions, 0);
        let of_n4: Vec<_> =
            (0..run.views.len()).flat_map(|snapshot| statuses(&run, snapshot, "n4", &[3])).collect();
        assert!(
            of_n4.iter().any(|(state, incarnation)| state == "suspect" && *incarnation == 0),
            "seed {seed}"
        );
        assert!(of_n4.iter().all(|(state, _)| state != "dead"), "seed {seed}");
        let last = statuses(&run, run.views.len() - 1, "n4", &[]);
        assert!(last.iter().all(|status| *status == last[0]) && last[0].1 > 0, "seed {seed}: {last:?}");
        assert!(all_are("alive", &last), "seed {seed}: {last:?}");
        // n4 must be the first to send its higher incarnation.
        let refutations = run
            .sent
            .iter()
            .filter(|sent| updates(&sent.body).contains(&("n4".to_owned(), "alive".to_owned(), 1)));
        assert_eq!(refutations.min_by_key(|sent| sent.at_ms).map(|sent| sent.from), Some(3), "seed {seed}");
    }
}

/// Returns the piggybacked updates as (name, state, incarnation).
fn updates(body: &Value) -> Vec<(String, String, i64)> {
    let Some(Value::List(updates)) = body.get("updates") else { return Vec::new() };
    let text = |update: &Value, field: &str| update.get(field).and_then(Value::as_text).unwrap().to_owned();
    let parse = |update: &Value| {
        (text(update, "name"), text(update, "state"), update.get("life").and_then(Value::as_int).unwrap())
    };
    updates.iter().map(parse).collect()
}

#[test]
fn swim_2002_4_1_updates_are_piggybacked_on_pings_and_eventually_stop() {
    let actions = [
        (1_000, ClusterAction::Pause(3)),
        (1_000, ClusterAction::Kill(7)),
        (4_000, ClusterAction::Resume(3)),
    ];
    let run = run_cluster(&["member-list"; 16], 1, 20, &actions, 36_000);
    for sent in &run.sent {
        let count = updates(&sent.body).len();
        assert!(count <= 6 && (count == 0 || matches!(sent.kind(), "ping" | "ping_ok")), "{sent:?}");
    }
    assert!(run.sent.iter().any(|sent| !updates(&sent.body).is_empty()));
    // n8 is declared dead by 12 s, and 40 periods later all updates have stopped.
    let late: Vec<_> = run.since(32_000).into_iter().filter(|sent| !updates(&sent.body).is_empty()).collect();
    assert!(late.is_empty(), "{late:?}");
}

#[test]
fn swim_2002_4_1_a_message_carries_at_most_six_updates() {
    let actions: Vec<_> = (0..10).map(|node| (1_000, ClusterAction::Kill(node))).collect();
    let run = run_cluster(&["member-list"; 16], 1, 20, &actions, 20_000);
    assert_eq!(run.sent.iter().map(|sent| updates(&sent.body).len()).max(), Some(6));
    // The least transmitted updates go first, so all ten deaths are still announced.
    let is_death_of =
        |name: String| move |update: &(String, String, i64)| update.0 == name && update.1 == "dead";
    let is_announced =
        |name: &String| run.sent.iter().any(|sent| updates(&sent.body).iter().any(is_death_of(name.clone())));
    assert!((1..=10).map(|number| format!("n{number}")).all(|name| is_announced(&name)));
}

#[test]
fn demers_1987_1_4_each_node_transmits_an_update_18_times() {
    let actions = [(1_000, ClusterAction::Kill(5))];
    let run = run_cluster(&["member-list"; 6], 1, 20, &actions, 40_000);
    let dead = ("n6".to_owned(), "dead".to_owned(), 0);
    for node in 0..5 {
        let transmissions =
            run.sent.iter().filter(|sent| sent.from == node && updates(&sent.body).contains(&dead));
        assert_eq!(transmissions.count(), 18, "node {node}");
    }
}

#[test]
fn the_incarnation_is_durable_before_the_node_uses_it() {
    let actions = [
        (3_000, ClusterAction::Kill(0)),
        (3_100, ClusterAction::Restart(0)),
        (3_200, ClusterAction::Kill(0)),
        (3_300, ClusterAction::Restart(0)),
        (9_000, ClusterAction::RecordViews),
    ];
    let run = run_cluster(&["member-list"; 4], 1, 20, &actions, 0);
    let of_n1 = statuses(&run, 0, "n1", &[]);
    assert!(of_n1.iter().all(|status| *status == ("alive".to_owned(), 2_000_000)), "{of_n1:?}");
}
