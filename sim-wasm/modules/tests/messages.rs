//! Tests the guarantees of the nodes of the messages track, with and without network faults.

use crate::support::cluster::{ClusterAction, ClusterRun, request, run_cluster, run_with_services};
use crate::support::{error_code, json};
use trace::Value;

/// Runs a cluster with 10 ms latency, and returns its responses to the client.
fn responses(programs: &[&str], actions: &[(u64, ClusterAction)]) -> Vec<Value> {
    responses_of(&run_cluster(programs, 1, 10, actions, 3_000))
}

fn responses_of(run: &ClusterRun) -> Vec<Value> {
    run.responses.iter().map(|(_, response)| response.clone()).collect()
}

fn codes(responses: &[Value]) -> Vec<Option<i64>> {
    responses.iter().map(error_code).collect()
}

/// Returns one field from each recorded view of n1.
fn view_field(run: &ClusterRun, name: &str) -> Vec<Value> {
    let first = |views: &Vec<Option<Value>>| views[0].as_ref().and_then(|view| view.get(name)).cloned();
    run.views.iter().map(|views| first(views).expect("the view has this field")).collect()
}

#[test]
fn unknown_types_get_error_10_and_errors_get_no_response() {
    for program in ["bootstrap-node", "reserving-shop", "rpc-relay", "scatter-gather", "sweep-relay"] {
        let actions =
            [(0, request(0, r#"{"type": "eat"}"#)), (1, request(0, r#"{"type": "error", "code": 10}"#))];
        assert_eq!(codes(&responses(&[program], &actions)), [Some(10)], "{program}");
    }
}

// ---- bootstrap-node ---------------------------------------------------------------------------------

fn init(members: usize) -> ClusterAction {
    let names = (1..=members).map(|n| Value::text(format!("n{n}"))).collect();
    let init =
        [("type", Value::text("init")), ("node_id", Value::text("n1")), ("node_ids", Value::List(names))];
    ClusterAction::Request(0, Value::map(init))
}

fn who_request() -> ClusterAction {
    request(0, r#"{"type": "who"}"#)
}

#[test]
fn a_majority_is_the_smallest_number_that_is_more_than_half() {
    for (members, majority) in [(1, 1), (2, 2), (3, 2), (4, 3), (25, 13)] {
        let responses = responses(&["bootstrap-node"], &[(0, init(members)), (1, who_request())]);
        assert_eq!(responses[1].get("majority"), Some(&Value::Int(majority)), "of {members}");
        assert!(matches!(responses[1].get("peers"), Some(Value::List(peers)) if peers.len() == members - 1));
    }
}

#[test]
fn who_returns_error_11_until_the_first_init_of_each_incarnation() {
    let actions = [
        (0, who_request()),
        (1, init(3)),
        (2, who_request()),
        (3, ClusterAction::Kill(0)),
        (4, ClusterAction::Restart(0)),
        (5, who_request()),
    ];
    assert_eq!(codes(&responses(&["bootstrap-node"], &actions)), [Some(11), None, None, Some(11)]);
}

#[test]
fn every_init_gets_a_response_and_the_latest_applies() {
    let responses = responses(&["bootstrap-node"], &[(0, init(3)), (1, init(5)), (2, who_request())]);
    assert_eq!(responses[..2], [json(r#"{"type": "init_ok"}"#), json(r#"{"type": "init_ok"}"#)]);
    assert_eq!(responses[2].get("majority"), Some(&Value::Int(3)));
}

#[test]
fn an_init_that_leaves_out_the_node_itself_changes_nothing() {
    let invalid = request(0, r#"{"type": "init", "node_id": "n1", "node_ids": ["n2", "n3"]}"#);
    let actions = [(0, init(4)), (1, invalid), (2, who_request())];
    let responses = responses(&["bootstrap-node"], &actions);
    assert_eq!(codes(&responses), [None, Some(12), None]);
    assert_eq!(responses[2].get("majority"), Some(&Value::Int(3)));
}

// ---- strict-boxes -----------------------------------------------------------------------------------

/// Sends raw lines to `strict-boxes` in order, and returns its responses.
fn responses_to_lines(lines: &[&str]) -> Vec<Value> {
    let actions: Vec<_> = (0..)
        .zip(lines)
        .map(|(at_ms, line)| (at_ms, ClusterAction::RawLine(0, (*line).to_owned())))
        .collect();
    responses(&["strict-boxes"], &actions)
}

fn line(body: &str) -> String {
    format!(r#"{{"src": "c1", "dest": "n1", "body": {body}}}"#)
}

#[test]
fn lines_that_expect_no_response_are_ignored() {
    let noise = [
        "Good morning!".to_owned(),
        "null".to_owned(),
        "[]".to_owned(),
        r#"{"dest": "n1", "body": {"type": "read", "msg_id": 1}}"#.to_owned(),
        r#"{"src": 7, "dest": "n1", "body": {"type": "read", "msg_id": 1}}"#.to_owned(),
        line("[]"),
        line(r#"{"type": "read"}"#),
        line(r#"{"type": "read", "msg_id": true}"#),
        line(r#"{"type": "read", "msg_id": 1.0}"#),
        line(r#"{"type": "error", "msg_id": 1, "in_reply_to": 2, "code": 12}"#),
        // The sender does not exist, so a response has no destination.
        line(r#"{"type": "read", "msg_id": 1}"#).replace("c1", "c77"),
    ];
    let lines: Vec<_> = noise.iter().map(String::as_str).collect();
    assert_eq!(responses_to_lines(&lines), []);
    assert_eq!(responses_to_lines(&[&line(r#"{"type": "read", "msg_id": 1}"#)]).len(), 1);
}

#[test]
fn a_rejected_request_has_no_partial_effect() {
    let bodies = [
        r#"{"type": "move", "msg_id": 1, "from": "a", "to": "b", "n": 3}"#,
        r#"{"type": "move", "msg_id": 2, "from": "a", "n": 3}"#,
        r#"{"type": "add", "msg_id": 3, "box": "a", "delta": true}"#,
        r#"{"type": "eat", "msg_id": 4, "box": "a"}"#,
        r#"{"type": ["add"], "msg_id": 5}"#,
        // This is valid for box c, but would overflow box b.
        r#"{"type": "move", "msg_id": 6, "from": "c", "to": "b", "n": 9223372036854775807}"#,
        r#"{"type": "read", "msg_id": 7}"#,
    ];
    let lines = bodies.map(line);
    let responses = responses_to_lines(&lines.each_ref().map(String::as_str));
    assert_eq!(codes(&responses), [None, Some(12), Some(12), Some(10), Some(12), Some(12), None]);
    assert_eq!(responses[6].get("boxes"), Some(&json(r#"{"a": -3, "b": 3}"#)));
    assert_eq!(responses[6].get("in_reply_to"), Some(&Value::Int(7)));
}

#[test]
fn a_request_for_another_node_is_rejected() {
    let other = line(r#"{"type": "read", "msg_id": 1}"#).replace("n1", "n2");
    assert_eq!(codes(&responses_to_lines(&[&other])), [Some(12)]);
}

#[test]
fn a_move_within_one_box_changes_nothing() {
    let add = line(r#"{"type": "add", "msg_id": 1, "box": "a", "delta": 5}"#);
    let moved = line(r#"{"type": "move", "msg_id": 2, "from": "a", "to": "a", "n": 3}"#);
    let responses = responses_to_lines(&[&add, &moved, &line(r#"{"type": "read", "msg_id": 3}"#)]);
    assert_eq!(responses[2].get("boxes"), Some(&json(r#"{"a": 5}"#)));
}

// ---- reserving-shop ---------------------------------------------------------------------------------

/// Runs a shop with one radio in stock, and an auditor with these settings.
fn run_shop(after_ms: i64, refuses_one_in: i64, takes_at_ms: &[u64]) -> ClusterRun {
    let options = [("after_ms", after_ms), ("refuses_one_in", refuses_one_in)]
        .map(|(name, n)| (name.to_owned(), Value::Int(n)));
    let mut actions = vec![
        (0, request(0, r#"{"type": "fill", "stock": {"radio": 1}}"#)),
        (5_000, ClusterAction::RecordViews),
    ];
    actions
        .extend(takes_at_ms.iter().map(|at_ms| (*at_ms, request(0, r#"{"type": "take", "item": "radio"}"#))));
    run_with_services(&[("auditor", "auditor", &options)], &["reserving-shop"], 1, 10, &actions, 0)
}

#[test]
fn only_one_of_two_buyers_gets_the_last_item() {
    let run = run_shop(40, 0, &[1, 20]);
    assert_eq!(codes(&responses_of(&run)), [None, Some(22), None]);
    assert_eq!(view_field(&run, "stock"), [json(r#"{"radio": 0}"#)]);
}

#[test]
fn a_refused_reservation_returns_to_the_stock() {
    let run = run_shop(40, 1, &[1, 200]);
    assert_eq!(codes(&responses_of(&run)), [None, Some(14), Some(14)]);
    assert_eq!(view_field(&run, "stock"), [json(r#"{"radio": 1}"#)]);
}

#[test]
fn an_approval_after_500_ms_is_ignored() {
    // With a round trip of 20 ms, the approvals arrive after 499 and 501 ms.
    assert_eq!(codes(&responses_of(&run_shop(479, 0, &[1]))), [None, None]);
    let run = run_shop(481, 0, &[1, 700]);
    assert_eq!(codes(&responses_of(&run)), [None, Some(11), Some(11)]);
    assert_eq!(view_field(&run, "stock"), [json(r#"{"radio": 1}"#)]);
}

// ---- rpc-relay --------------------------------------------------------------------------------------

fn relay(to: &str, article: i64, after_ms: i64, timeout_ms: i64) -> ClusterAction {
    let price = format!(r#"{{"type": "price", "article": {article}, "after": {after_ms}}}"#);
    let body = format!(r#"{{"type": "relay", "to": "{to}", "ask": {price}, "timeout": {timeout_ms}}}"#);
    request(0, &body)
}

/// Returns the price in each response, or `None` for an error.
fn prices(responses: &[Value]) -> Vec<Option<i64>> {
    let price =
        |response: &Value| response.get("answer").and_then(|response| response.get("price")?.as_int());
    responses.iter().map(price).collect()
}

#[test]
fn reordered_responses_match_their_own_requests() {
    let actions = [(0, relay("n2", 1, 60, 500)), (5, relay("n2", 2, 0, 500))];
    assert_eq!(prices(&responses(&["rpc-relay"; 2], &actions)), [Some(202), Some(201)]);
}

#[test]
fn errors_are_relayed_and_a_timeout_gives_error_0() {
    let actions = [(0, ClusterAction::Kill(2)), (0, relay("n2", 100, 0, 500)), (0, relay("n3", 1, 0, 500))];
    let responses = responses(&["rpc-relay"; 3], &actions);
    assert_eq!(responses[0].get("answer").and_then(error_code), Some(20));
    assert_eq!(codes(&responses[1..]), [Some(0)]);
}

#[test]
fn late_and_duplicate_responses_are_ignored() {
    // The round trip takes 20 ms and the lookup 100 ms, so the first call times out.
    let actions = [
        (0, ClusterAction::SetDuplication(1, 1)),
        (0, relay("n2", 1, 100, 110)),
        (0, relay("n2", 2, 100, 500)),
        (900, ClusterAction::RecordViews),
    ];
    let run = run_cluster(&["rpc-relay"; 2], 1, 10, &actions, 100);
    let responses = responses_of(&run);
    assert_eq!((codes(&responses), prices(&responses)), (vec![Some(0), None], vec![None, Some(202)]));
    assert_eq!(view_field(&run, "open"), [Value::Int(0)]);
}

#[test]
fn a_response_to_an_earlier_incarnation_is_ignored() {
    // Each request is the first of its incarnation. The responses arrive at 120 and 180 ms.
    let actions = [
        (0, relay("n2", 1, 100, 500)),
        (50, ClusterAction::Kill(0)),
        (50, ClusterAction::Restart(0)),
        (60, relay("n2", 2, 100, 500)),
    ];
    assert_eq!(prices(&responses(&["rpc-relay"; 2], &actions)), [Some(202)]);
}

// ---- scatter-gather ---------------------------------------------------------------------------------

fn compare(need: usize) -> ClusterAction {
    let body =
        r#"{"type": "compare", "shops": ["n4", "n2", "n3"], "article": 7, "need": NEED, "deadline": 200}"#;
    request(0, &body.replace("NEED", &need.to_string()))
}

fn slot_prices(response: &Value) -> Vec<Option<i64>> {
    let Some(Value::List(slots)) = response.get("answers") else { panic!("{response} has no slots") };
    slots.iter().map(|slot| slot.get("price")?.as_int()).collect()
}

#[test]
fn each_response_is_in_the_slot_of_its_sender() {
    let responses = responses(&["scatter-gather"; 4], &[(0, compare(3))]);
    assert_eq!(slot_prices(&responses[0]), [Some(4_007), Some(2_007), Some(3_007)]);
}

#[test]
fn a_round_ends_at_its_quorum_or_its_deadline() {
    // The round trip takes 20 ms. n3 has crashed, so only two responses arrive.
    for (need, open) in [(2, [2, 0, 0]), (3, [3, 1, 0])] {
        let snapshots = [1, 21, 201].map(|at_ms| (at_ms, ClusterAction::RecordViews));
        let actions: Vec<_> =
            [(0, ClusterAction::Kill(2)), (0, compare(need))].into_iter().chain(snapshots).collect();
        let run = run_cluster(&["scatter-gather"; 4], 1, 10, &actions, 500);
        let expected = [3, open[1], open[2]].map(Value::Int);
        assert_eq!(view_field(&run, "open"), expected, "{need} are needed");
        assert_eq!(slot_prices(&responses_of(&run)[0]), [Some(4_007), Some(2_007), None]);
    }
}

#[test]
fn a_duplicate_response_does_not_count_twice() {
    let actions = [
        (0, ClusterAction::Kill(2)),
        (0, ClusterAction::SetDuplication(1, 1)),
        (0, compare(3)),
        (199, ClusterAction::RecordViews),
    ];
    let run = run_cluster(&["scatter-gather"; 4], 1, 10, &actions, 500);
    // Two shops each respond at least twice, but the round still waits for n3.
    assert!(run.of_type("price_ok").iter().map(|sent| sent.deliveries).sum::<usize>() >= 4);
    assert_eq!(view_field(&run, "open"), [Value::Int(1)]);
    assert_eq!(run.responses.len(), 1);
}

// ---- sweep-relay ------------------------------------------------------------------------------------

fn sweep_request(to: &str, article: i64) -> ClusterAction {
    request(
        0,
        &format!(r#"{{"type": "relay", "to": "{to}", "ask": {{"type": "price", "article": {article}}}}}"#),
    )
}

#[test]
fn a_call_expires_in_the_first_sweep_after_2000_ms() {
    let snapshots = [2_499, 2_501, 2_999, 3_001].map(|at_ms| (at_ms, ClusterAction::RecordViews));
    // At 2,500 ms the calls are 2,400 and 1,999 ms old.
    let actions = [(0, ClusterAction::Kill(1)), (100, sweep_request("n2", 1)), (501, sweep_request("n2", 2))];
    let actions: Vec<_> = actions.into_iter().chain(snapshots).collect();
    let run = run_cluster(&["sweep-relay"; 2], 1, 10, &actions, 0);
    assert_eq!(view_field(&run, "open"), [2, 1, 1, 0].map(Value::Int));
    assert_eq!(codes(&responses_of(&run)), [Some(0), Some(0)]);
}

#[test]
fn the_oldest_call_expires_first() {
    let numbered = |n: i64| {
        let body = r#"{"type": "price", "article": 1}"#;
        json(&format!(r#"{{"type": "relay", "msg_id": {n}, "to": "n2", "ask": {body}}}"#))
    };
    // The sweep at 2,500 ms expires all calls.
    let actions: Vec<_> =
        (1..=9_i64).map(|n| (n.unsigned_abs() * 10, ClusterAction::Request(0, numbered(n)))).collect();
    let actions: Vec<_> = [(0, ClusterAction::Kill(1))].into_iter().chain(actions).collect();
    let responses = responses(&["sweep-relay"; 2], &actions);
    let expired_ids: Vec<_> =
        responses.iter().filter_map(|response| response.get("in_reply_to")?.as_int()).collect();
    assert_eq!(expired_ids, (1..=9).collect::<Vec<_>>());
}

#[test]
fn a_response_ends_only_its_own_call_even_if_duplicated() {
    let actions = [
        (0, ClusterAction::SetDuplication(1, 1)),
        (0, sweep_request("n2", 7)),
        (0, sweep_request("n3", 7)),
        (19, ClusterAction::Cut(2, 0)),
        (50, ClusterAction::RecordViews),
    ];
    let run = run_cluster(&["sweep-relay"; 3], 1, 10, &actions, 3_000);
    let responses = responses_of(&run);
    assert_eq!((prices(&responses), codes(&responses)), (vec![Some(20_007), None], vec![None, Some(0)]));
    assert_eq!(view_field(&run, "open"), [Value::Int(1)]);
}
