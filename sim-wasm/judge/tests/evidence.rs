//! Tests the rows that the page draws beside a failure. A shop sells items, and its learner writes `take`.

use worker_api::debug::{
    DebugAnswer, DebugQuery, DebugRequest, EvidenceRow, EvidenceRowKind, RepeatedRun, RunEvidence,
};
use worker_api::failure::{RunPlan, TaskProgram};
use worker_api::{GivenFile, TaskSpec};

const GIVEN: &str = r#"from sim import node, reply
stock = {f"item-{number}": 1 for number in range(40)}
def given_helper(item):
    return take(item)
@node.on("take")
def on_take(msg):
    reply(msg, {"type": "take_ok", "left": given_helper(msg["body"]["item"])})
@node.on("count")
def on_count(msg):
    reply(msg, {"type": "count_ok", "count": stock[msg["body"]["item"]]})
"#;

const SELLS_TOO_MANY: &str = "def take(item):
    if stock[item] >= 0:
        stock[item] -= 1
    return stock[item]
";

/// This check passes if the second sale of item-7 leaves 0. `WITNESS` stands for its witness.
const NONE_LEFT: &str = r#"check("stock", ops[1].body["left"] == 0, "It has 0 or -1 left.", WITNESS)"#;

fn rows_with_experiment(witness: &str) -> Vec<EvidenceRow> {
    let solution = SELLS_TOO_MANY.replace(">= 0", "> 0");
    evidence(SELLS_TOO_MANY, &solution, &NONE_LEFT.replace("WITNESS", witness)).rows
}

/// Our solution is no better here, so the experiment proves nothing.
fn rows(source: &str, end: &str) -> Vec<EvidenceRow> {
    evidence(source, source, end).rows
}

/// The client takes one item twice, and then 30 others. `end` has the check.
fn evidence(source: &str, solution: &str, end: &str) -> RunEvidence {
    let scenarios = format!(
        r#"from sim import activity, check, client, cluster, constant, scenario
@scenario("A client shops", checks=["stock"])
async def shops():
    cluster(nodes=1, latency=constant(5))
    c = client()
    ops = [await c.call("n1", {{"type": "take", "item": f"item-{{n}}"}}, timeout=50) for n in [7, 7, *range(10, 40)]]
    {end}
    activity(True, "")
"#
    );
    let given = vec![GivenFile { name: "shop.py".to_owned(), text: GIVEN.to_owned() }];
    let spec = TaskSpec { given, ..crate::common::spec(&scenarios) };
    let report = judge::run(&spec, source, "shops", 1).unwrap();
    let failure = crate::common::outcome(&report, "stock").clone();
    let request = DebugRequest {
        run: RepeatedRun::planned(
            TaskProgram { spec, source: source.to_owned() },
            RunPlan::whole("shops", 1),
        ),
        events: u64::from(failure.moment(&report.trace).unwrap().0) + 1,
        query: DebugQuery::Evidence { check: "stock".to_owned(), failure, solution: solution.to_owned() },
    };
    let DebugAnswer::Evidence(evidence) = judge::debug(&request).unwrap() else { panic!("expected rows") };
    evidence
}

fn texts(rows: &[EvidenceRow], is_wanted: impl Fn(&EvidenceRow) -> bool) -> Vec<String> {
    let text = |row: &EvidenceRow| format!("{} | {} | {}", row.label, row.old, row.value);
    rows.iter().filter(|row| is_wanted(row)).map(text).collect()
}

#[test]
fn a_wrong_response_is_marked_below_the_call_and_the_change_behind_it() {
    let rows = rows_with_experiment("ops[1]");
    let last = rows.last().unwrap().event;
    let shown = texts(&rows, |row| row.event == last && row.kind != EvidenceRowKind::Read);
    let expected = [
        r#"c1 |  | take(item="item-7")"#,
        r#"take(item="item-7") |  | returns -1"#,
        "if stock[item] >= 0 |  | 0 >= 0 → True",
        r#"stock["item-7"] | 0 | -1"#,
        "c1 |  | take_ok(left=-1)",
    ];
    assert_eq!(shown, expected);
    assert_eq!(texts(&rows, |row| row.is_wrong), expected[4..]);
}

#[test]
fn a_wrong_response_is_marked_even_if_another_one_of_the_witness_ends_later() {
    let rows = rows_with_experiment("[ops[2], ops[1]]");
    assert_eq!(texts(&rows, |row| row.is_wrong), ["c1 |  | take_ok(left=-1)"]);
}

#[test]
fn a_response_that_the_passing_run_has_too_is_not_marked() {
    let rows = rows_with_experiment("ops[2]");
    assert_eq!(rows.last().unwrap().value, "take_ok(left=0)");
    assert!(rows.iter().all(|row| !row.is_wrong), "{rows:?}");
}

#[test]
fn a_value_in_the_message_of_a_check_marks_nothing() {
    let rows = rows(SELLS_TOO_MANY, r#"check("stock", False, "The shop has -1 left.", ops[1])"#);
    assert_eq!(rows.last().unwrap().value, "take_ok(left=-1)");
    assert!(rows.iter().all(|row| !row.is_wrong), "{rows:?}");
}

#[test]
fn a_check_with_a_subject_marks_its_symptom_and_not_the_promise() {
    let end = r#"check("stock", False, "It had 0, and has -1.", ops[:2], promise=ops[0])"#;
    assert_eq!(texts(&rows(SELLS_TOO_MANY, end), |row| row.is_wrong), ["c1 |  | take_ok(left=-1)"]);
}

#[test]
fn a_right_confirmation_is_not_marked_because_an_earlier_poll_contradicts_it() {
    let source = r#"@node.on("poll")
def poll(msg):
    reply(msg, {"type": "poll_ok", "msgs": {"k": [[0, "unsaved"]]}})
@node.on("send")
def append(msg):
    if msg["body"]["msg"] == "saved":
        reply(msg, {"type": "send_ok", "offset": 0})
def take(item):
    return 0
"#;
    let end = r#"unsaved = await c.call("n1", {"type": "send", "key": "k", "msg": "unsaved"}, timeout=50)
    poll = await c.call("n1", {"type": "poll", "offsets": {"k": 0}})
    saved = await c.call("n1", {"type": "send", "key": "k", "msg": "saved"})
    check.kafka("stock", [unsaved, poll, saved])"#;
    let rows = rows(source, end);
    assert_eq!(rows.last().unwrap().value, "send_ok(offset=0)");
    assert!(rows.iter().all(|row| !row.is_wrong), "{rows:?}");
}

#[test]
fn a_variable_that_only_our_function_changes_shows_the_value_that_it_keeps() {
    let source = "sold = 0\ndef take(item):\n    return sold\n";
    let solution = "sold = 0\ndef take(item):\n    global sold\n    sold += 1\n    return sold\n";
    let end = r#"check("stock", ops[-1].body["left"] > 0, "Nothing is sold.", ops[-1])"#;
    let rows = evidence(source, solution, end).rows;
    assert_eq!(texts(&rows, |row| row.stands_out), ["sold |  | stays 0"]);
}

#[test]
fn a_change_in_a_helper_has_one_row() {
    let source =
        "def take(item):\n    sell(item)\n    return stock[item]\ndef sell(item):\n    stock[item] -= 1\n";
    let rows = rows(source, r#"check("stock", False, "No.", ops[0])"#);
    assert_eq!(texts(&rows, |row| row.kind == EvidenceRowKind::Change), [r#"stock["item-7"] | 1 | 0"#]);
}

#[test]
fn an_old_change_of_the_failing_key_beats_newer_ones_of_other_keys() {
    let end =
        r#"check("stock", False, "It has -1.", await c.call("n1", {"type": "count", "item": "item-7"}))"#;
    let rows = rows(SELLS_TOO_MANY, end);
    let changes = texts(&rows, |row| row.kind == EvidenceRowKind::Change);
    assert!(changes.contains(&r#"stock["item-7"] | 0 | -1"#.to_owned()), "{changes:?}");
    assert!(rows.is_sorted_by_key(|row| row.event));
}

#[test]
fn a_large_variable_keeps_the_entry_of_the_failure() {
    let rows = rows("def take(item):\n    return stock[item]\n", r#"check("stock", False, "No.", ops[1])"#);
    let reads = texts(&rows, |row| row.kind == EvidenceRowKind::Read);
    assert!(reads[0].starts_with(r#"stock |  | {…, "item-7": 1, …"#), "{reads:?}");
}

#[test]
fn a_witness_with_unknown_events_still_shows_the_learners_code_and_no_given_code() {
    let rows = rows(SELLS_TOO_MANY, r#"check("stock", False, "No.", [999999])"#);
    let calls = texts(&rows, |row| row.kind == EvidenceRowKind::Call);
    assert!(!calls.is_empty() && calls.iter().all(|call| call.starts_with("take(")), "{calls:?}");
}

#[test]
fn the_call_that_decides_the_run_gets_the_room_and_a_right_response_of_the_witness_is_not_marked() {
    let source = format!("{SELLS_TOO_MANY}def price(item):\n    return 3\n");
    let solution = source.replace(">= 0", "> 0");
    let end = r#"check("stock", all([op.body["left"] == 0 for op in ops]), "Not all have 0.", ops[-1])"#;
    let RunEvidence { rows, proof } = evidence(&source, &solution, end);
    assert_eq!(texts(&rows, |row| row.stands_out), [r#"stock["item-7"] | 0 | -1"#]);
    let conditions = texts(&rows, |row| row.kind == EvidenceRowKind::Statement);
    // These are the two sales of item-7. None of the 30 later sales gets a row.
    let sales = ["if stock[item] >= 0 |  | 1 >= 0 → True", "if stock[item] >= 0 |  | 0 >= 0 → True"];
    assert_eq!(conditions, sales, "{:#?}", texts(&rows, |_| true));
    assert!(rows.iter().all(|row| !row.is_wrong), "{rows:?}");
    assert_eq!(proof.as_deref(), Some("This run passes with our `take` in place of yours."));
    assert_eq!(evidence(SELLS_TOO_MANY, &solution, end).proof, None, "there is no other function");
}
