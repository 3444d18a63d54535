//! Tests the property that each demo claims for its module, under random requests and faults.

use crate::support::cluster::{ClusterAction, ClusterRun, request, run_cluster};
use crate::support::{error_code, json};
use rand::prelude::*;
use trace::Value;

type TimedActions = Vec<(u64, ClusterAction)>;

const SEEDS: u64 = 40;
const FAULTS_END_MS: u64 = 3_000;

/// Runs the actions with loss, duplicates, cuts, crashes and pauses. It records the views after all is repaired.
fn run_with_faults(module: &str, nodes: usize, seed: u64, mut actions: TimedActions) -> ClusterRun {
    use ClusterAction::{Cut, Heal, Kill, Pause, RecordViews, Restart, Resume, SetDuplication, SetLoss};
    let mut rng = SmallRng::seed_from_u64(!seed);
    actions.extend([(0, SetLoss(1, 10)), (0, SetDuplication(1, 10))]);
    for start in (0..FAULTS_END_MS).step_by(500) {
        let node = rng.gen_range(0..nodes);
        let (fault, repair) = match rng.gen_range(0..3) {
            0 => (Kill(node), Restart(node)),
            1 => (Pause(node), Resume(node)),
            _ => (Cut(node, (node + 1) % nodes), Heal),
        };
        actions.extend([(start + rng.gen_range(20..100), fault), (start + rng.gen_range(100..500), repair)]);
    }
    actions.extend([(FAULTS_END_MS, SetLoss(0, 1)), (FAULTS_END_MS + 2_000, RecordViews)]);
    let run = run_cluster(&vec![module; nodes], seed, 10, &actions, 500);
    assert!(run.since(FAULTS_END_MS + 2_000).is_empty(), "seed {seed}: the cluster never becomes quiet");
    run
}

/// Sends a request to a random node every `gap_ms`. Its `msg_id` is its time, which `fields` gets too.
fn requests(
    seed: u64,
    nodes: usize,
    gap_ms: usize,
    fields: impl Fn(u64, &mut SmallRng) -> String,
) -> TimedActions {
    let mut rng = SmallRng::seed_from_u64(seed);
    let mut send =
        |at| request(rng.gen_range(0..nodes), &format!(r#"{{"msg_id": {at}, {}}}"#, fields(at, &mut rng)));
    (1..FAULTS_END_MS).step_by(gap_ms).map(|at| (at, send(at))).collect()
}

fn int(value: &Value, name: &str) -> i64 {
    value.get(name).and_then(Value::as_int).unwrap_or(0)
}

fn final_fields(run: &ClusterRun, name: &str) -> Vec<Value> {
    run.views.last().unwrap().iter().map(|view| view.as_ref().unwrap().get(name).unwrap().clone()).collect()
}

#[test]
fn counters_converge_to_the_number_of_acknowledged_adds() {
    for seed in 0..SEEDS {
        let adds = requests(seed, 3, 70, |_, _| r#""type": "add", "delta": 1"#.to_owned());
        let run = run_with_faults("crdt-replica", 3, seed, adds);
        let total = Value::Int(run.responses_of_type("add_ok").len() as i64);
        assert_eq!(final_fields(&run, "likes"), vec![total; 3], "seed {seed}");
    }
}

#[test]
fn sets_converge() {
    for seed in 0..SEEDS {
        let changes = requests(seed, 3, 90, |_, rng| {
            format!(
                r#""type": {:?}, "element": "{}""#,
                ["add", "remove"].choose(rng).unwrap(),
                rng.gen_range(0..8)
            )
        });
        let carts = final_fields(&run_with_faults("crdt-replica", 3, seed, changes), "cart");
        assert_eq!(carts, vec![carts[0].clone(); 3], "seed {seed}");
    }
}

#[test]
fn a_removal_affects_only_the_adds_that_it_has_seen() {
    let change =
        |node, kind, element| request(node, &format!(r#"{{"type": "{kind}", "element": "{element}"}}"#));
    let actions = [
        (1, change(0, "add", "milk")),
        (1, change(0, "add", "tea")),
        (200, ClusterAction::Cut(1, 0)),
        (210, change(1, "add", "milk")),
        (300, change(0, "remove", "milk")),
        (300, change(0, "remove", "tea")),
        (400, ClusterAction::Heal),
        (600, ClusterAction::RecordViews),
    ];
    let run = run_cluster(&["crdt-replica"; 2], 1, 10, &actions, 1);
    assert_eq!(final_fields(&run, "cart"), vec![json(r#"["milk"]"#); 2]);
}

/// Returns whether a read missed a write that was acknowledged before the read was sent.
fn has_stale_read(seed: u64, r: usize, w: usize) -> bool {
    // The gap is longer than any fault, so no two requests overlap.
    let mut operations = requests(seed, 3, 510, |at, rng| {
        let kind = ["read", "write"].choose(rng).unwrap();
        format!(r#""type": "{kind}", "value": {at}, "r": {r}, "w": {w}"#)
    });
    operations.push((1, ClusterAction::SetLoss(1, 3)));
    let run = run_with_faults("quorum-register", 3, seed, operations);
    run.responses_of_type("read_ok").into_iter().any(|read| {
        let missed = int(read, "value") + 1..int(read, "in_reply_to");
        run.responses_of_type("write_ok").into_iter().any(|write| missed.contains(&int(write, "in_reply_to")))
    })
}

#[test]
fn reads_are_fresh_exactly_if_the_quorums_overlap() {
    for (r, w) in [(1, 1), (1, 2), (2, 1), (2, 2), (1, 3), (3, 1)] {
        assert_eq!((0..5 * SEEDS).any(|seed| has_stale_read(seed, r, w)), r + w <= 3, "R = {r}, W = {w}");
    }
}

/// Returns the fields of a request whose members are the set bits of `mask`.
fn members(version: u64, mask: u32, placement: &str) -> String {
    let nodes: Vec<_> =
        (0..5).filter(|bit| mask >> bit & 1 == 1).map(|bit| format!("n{}", bit + 1)).collect();
    format!(r#""type": "members", "version": {version}, "nodes": {nodes:?}, "placement": "{placement}""#)
}

fn announce_ring(at: u64, mask: u32) -> TimedActions {
    (0..5).map(|node| (at, request(node, &format!("{{{}}}", members(at, mask, "ring"))))).collect()
}

#[test]
fn a_server_that_joins_the_ring_is_the_only_one_to_get_keys() {
    for (mask, joiner) in (1..32).flat_map(|mask| (0..5).map(move |joiner| (mask, joiner))) {
        let actions = [announce_ring(1, mask), announce_ring(500, mask | 1 << joiner)].concat();
        let run = run_cluster(&["hash-ring"; 5], 1, 10, &actions, 500);
        let moves: Vec<_> = run.since(500).into_iter().filter(|sent| sent.kind() == "move").collect();
        assert!(moves.iter().all(|sent| sent.to == joiner), "{moves:?}");
        assert_eq!(moves.is_empty(), mask >> joiner & 1 == 1);
    }
}

#[test]
fn every_key_ends_up_at_its_owner_and_nowhere_else() {
    for seed in 0..SEEDS {
        let mut changes = requests(seed, 5, 85, |at, rng| {
            members(at, rng.gen_range(1..32), ["ring", "modulo"].choose(rng).unwrap())
        });
        changes.extend(announce_ring(FAULTS_END_MS, 0b11111));
        let keys = final_fields(&run_with_faults("hash-ring", 5, seed, changes), "keys");
        assert_eq!(keys, ["DEKO", "CGLN", "AB", "FM", "HIJ"].map(Value::text), "seed {seed}");
    }
}

#[test]
fn logical_clocks_never_go_back_and_put_causes_first() {
    let entry = |body: &Value, node: usize| int(body.get("vector").unwrap(), &format!("n{}", node + 1));
    for seed in 0..SEEDS {
        let tells =
            requests(seed, 3, 40, |_, rng| format!(r#""type": "tell", "to": "n{}""#, rng.gen_range(1..=3)));
        let calm = run_cluster(&["logical-clocks"; 3], seed, 10, &tells, 100);
        for (run, all_arrive) in [(calm, true), (run_with_faults("logical-clocks", 3, seed, tells), false)] {
            assert!(run.sent.len() > 20);
            for (index, first) in run.sent.iter().enumerate() {
                let mut informed = vec![first.from];
                for later in &run.sent[index..] {
                    let knows = (0..3).all(|node| entry(&first.body, node) <= entry(&later.body, node));
                    let is_effect = informed.contains(&later.from);
                    informed.extend((is_effect && all_arrive).then_some(later.to));
                    assert!(knows == is_effect || (knows && !all_arrive), "{first:?} {later:?}");
                    let is_ordered = int(&first.body, "lamport") < int(&later.body, "lamport");
                    assert!(!knows || is_ordered || std::ptr::eq(first, later), "{first:?} {later:?}");
                }
            }
        }
    }
}

fn accepts_stale_write(seed: u64, is_fencing: bool) -> bool {
    let mut jobs = requests(seed, 2, 40, |_, _| r#""type": "work""#.to_owned());
    jobs.push((1, request(3, &format!(r#"{{"type": "set", "fencing": {is_fencing}}}"#))));
    let run = run_with_faults("lease-lock", 4, seed, jobs);
    let numbers = |kind, name| run.of_type(kind).iter().map(|sent| int(&sent.body, name)).collect::<Vec<_>>();
    assert!(numbers("acquire_ok", "token").is_sorted_by(|a, b| a < b), "seed {seed}: a token was reused");
    let accepted = numbers("write_ok", "in_reply_to");
    assert!(!accepted.is_empty(), "seed {seed}");
    !accepted.is_sorted()
}

#[test]
fn only_fencing_stops_the_writes_of_former_lock_holders() {
    assert!((0..SEEDS).any(|seed| accepts_stale_write(seed, false)));
    assert!(!(0..SEEDS).any(|seed| accepts_stale_write(seed, true)));
}

#[test]
fn invalid_requests_get_an_error_in_clusters_of_any_size() {
    for (module, fields) in [
        ("crdt-replica", r#""type": "add", "delta": -1"#),
        ("crdt-replica", r#""type": "remove""#),
        ("quorum-register", r#""type": "read", "r": 9"#),
        ("quorum-register", r#""type": "write""#),
        ("hash-ring", &members(1, 0, "ring")),
        ("hash-ring", &members(1, 0b10000, "ring")),
        ("hash-ring", r#""type": "locate", "keys": [1]"#),
        ("logical-clocks", r#""type": "tell", "to": "n9""#),
        ("lease-lock", r#""type": "write""#),
        ("lease-lock", r#""type": "set", "fencing": 1"#),
    ] {
        for nodes in 1..=4 {
            let send = |fields| request(nodes - 1, &format!(r#"{{"msg_id": 1, {fields}}}"#));
            let actions =
                [(1, send(fields)), (50, send(r#""type": "other""#)), (99, ClusterAction::RecordViews)];
            let run = run_cluster(&vec![module; nodes], 1, 10, &actions, 1);
            let codes: Vec<_> = run.responses.iter().map(|(_, body)| error_code(body)).collect();
            assert_eq!(codes, [Some(12), Some(10)], "{module}: {fields}");
        }
    }
}
