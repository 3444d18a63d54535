//! Each program defines `add` and `read`, and begins at line 9.

use super::*;

#[test]
fn an_entry_leads_to_its_write_through_an_alias_and_not_to_an_equal_value() {
    let mut run = QuestionedRun::new(
        r#"state = {"values": {}, "limit": 7}
async def add(value):
    values = state["values"]
    values["a"] = value
    values["b"] = 33
    values.update(c=value + 0)
async def read():
    return state
"#,
    );
    let answer = run.why(&["\"values\"", "\"a\""]);
    assert_eq!(answer.subject, r#"body["value"]["values"]["a"] = 33"#);
    assert_eq!(trail(&answer), [&[r#"Set values["a"] = value"#], &FROM_CLIENT[..]].concat());
    assert_eq!(trail(&run.why(&["\"values\"", "\"b\""])), [r#"Set values["b"] = 33"#]);
    assert_eq!(trail(&run.why(&[])), ["Set values.update(c=value + 0)"]);
    let at_top_level = run.why(&["\"limit\""]);
    assert_eq!((landing(&at_top_level).place.line, landing(&at_top_level).visit), (9, None));
}

#[test]
fn a_value_is_followed_through_generators() {
    let mut run = QuestionedRun::new(
        r#"state = {}
def parts(number):
    try:
        doubled = number * 2
        yield "a", doubled
        yield "b", 0
    finally:
        send("n1", {"type": "closed"})
def passed_on(number):
    yield from parts(number)
def only(number):
    yield number
@node.on("closed")
def closed(msg): pass
async def add(value):
    for key, item in passed_on(value):
        state[key] = item
        break
    state["c"] = next(only(value))
async def read():
    return state
"#,
    );
    let expected = ["Set state[key] = item", r#"Copied yield "a", doubled"#, "Computed doubled = number * 2"];
    assert_eq!(trail(&run.why(&["\"a\""])), expected);
    let expected = [r#"Set state["c"] = next(only(value))"#, "Copied yield number"];
    assert_eq!(trail(&run.why(&["\"c\""])), [&expected, &FROM_CLIENT[..]].concat());
}

#[test]
fn a_value_is_followed_through_a_log_in_another_file_and_a_restart() {
    let mut run = QuestionedRun::new(
        r#"import wal
async def add(value):
    await wal.log.append({7: value * 2})
async def read():
    return [record for record in wal.log.records]
# file: wal.py
import json
from sim import disk
class Log:
    def __init__(self):
        self.records = []
        for line in disk.read_lines("log"):
            size, _, text = line.partition(" ")
            self.records.append(json.loads(text))
    async def append(self, record):
        text = json.dumps(record)
        disk.append("log", f"{len(text)} {text}\n")
        await disk.sync("log")
log = Log()
"#,
    );
    let answer = run.why(&["0", "\"7\""]);
    let expected = [
        "Set self.records.append(json.loads(text))",
        r#"ReadFile for line in disk.read_lines("log"):"#,
        r#"ChangedFile disk.append("log", f"{len(text)} {text}\n")"#,
        r#"Computed await wal.log.append({7: value * 2})"#,
    ];
    assert_eq!(trail(&answer), expected);
    let origin = answer.hops.last().unwrap();
    assert!(origin.is_before_restart && !landing(&answer).is_before_restart);
    assert_eq!(run.why_input(origin, "value").subject, "value = 11");
}

#[test]
fn a_value_is_followed_through_messages_objects_and_a_service() {
    let mut run = QuestionedRun::new(
        r#"import asyncio
from dataclasses import dataclass
@dataclass
class Cell:
    number: int
    @property
    def content(self):
        return self.number
cells = []
@node.on("copy")
def on_copy(msg):
    cells.append(Cell(**msg["body"]["cell"]))
@node.on("get")
async def on_get(msg):
    await rpc("lin-kv", {"type": "write", "key": 1, "value": {"7": cells[-2].content}})
    reply(msg, {"type": "get_ok"})
async def add(value):
    send("n2", {"type": "copy", "cell": {"number": value}})
async def read():
    await rpc("n2", {"type": "get"})
    found, _ = await asyncio.gather(rpc("lin-kv", {"type": "read", "key": 1}), asyncio.sleep(0.02))
    return found["value"]["7"]
"#,
    );
    let answer = run.why(&[]);
    let expected = [
        r#"Set cells.append(Cell(**msg["body"]["cell"]))"#,
        r#"Sent send("n2", {"type": "copy", "cell": {"number": value}})"#,
    ];
    assert_eq!(trail(&answer), [&expected[..], &FROM_CLIENT].concat());
    assert!(
        answer.hops[..answer.landing]
            .iter()
            .any(|hop| describe(hop).starts_with("Sent await rpc(\"lin-kv\""))
    );
    assert_eq!(answer.hops.last().unwrap().detail, "22");
}

#[test]
fn concurrent_tasks_keep_their_own_variables_and_a_future_leads_to_its_result() {
    let mut run = QuestionedRun::new(
        r#"import asyncio
async def add(value): pass
async def read():
    future = asyncio.get_running_loop().create_future()
    async def work(delay, result):
        await asyncio.sleep(delay)
        if not future.done():
            future.set_result(result)
    asyncio.create_task(work(0.02, 2 + 3))
    asyncio.create_task(work(0.01, 1 + 4))
    asyncio.create_task(work(0.03, 0 + 5))
    return await asyncio.wait_for(future, 1)
"#,
    );
    assert_eq!(trail(&run.why(&[])), ["Computed asyncio.create_task(work(0.01, 1 + 4))"]);
    let ran = run.ask(&run.response.question(WhyTopic::Ran));
    let expected =
        ["Awaited return await asyncio.wait_for(future, 1)", "Woke future.set_result(result)", "Outside"];
    assert_eq!(trail(&ran), expected);
    let woke = run.ask(&ran.hops[1].question(WhyTopic::Ran));
    let expected = [
        "Condition if not future.done():",
        "Awaited await asyncio.sleep(delay)",
        "Called asyncio.create_task(work(0.01, 1 + 4))",
    ];
    assert_eq!(trail(&woke)[..3], expected);
}

const GUARDED: &str = r#"total, seen = 0, {"old": 1}
def remember(value):
    seen["new"] = value
def unused():
    print("never")
async def add(value):
    global total
    total += value
    del seen[next(iter(seen))]
    for peer in []:
        print(peer)
    if value > 30:
        return
    remember(value)
async def read():
    return total + seen.get("new", 0) + ("old" in seen) + len(node.id)
"#;

#[test]
fn a_missing_entry_leads_to_its_removal_or_to_the_condition_that_prevented_it() {
    let mut run = QuestionedRun::new(GUARDED);
    let sum = run.why(&[]);
    assert_eq!(
        trail(&run.why_input(landing(&sum), "\"old\" in seen")),
        ["Removed del seen[next(iter(seen))]"]
    );
    let missing = run.why_input(landing(&sum), "seen.get(\"new\")");
    assert_eq!(trail(&missing), [r#"Set total, seen = 0, {"old": 1}"#, "Missing"]);
    assert_eq!(related(&missing), ["Prevented if value > 30:"]);
}

#[test]
fn an_update_is_no_copy_and_a_value_of_the_library_has_no_known_origin() {
    let mut run = QuestionedRun::new(GUARDED);
    let sum = run.why(&[]);
    let total = run.why_input(landing(&sum), "total");
    assert_eq!(trail(&total), ["Set total += value"]);
    assert_eq!(run.why_input(landing(&total), "total").subject, "total = 0");
    assert_eq!(run.why_input(landing(&sum), "node.id").end, TrailEnd::Unknown);
}

#[test]
fn a_line_that_did_not_run_leads_to_its_last_obstacle() {
    let mut run = QuestionedRun::new(GUARDED);
    assert_eq!(run.why_not("seen[\"new\"]"), ["Condition if value > 30:", r#"Ran seen["new"] = value"#]);
    assert_eq!(run.why_not("print(peer)"), ["Condition for peer in []:"]);
    assert_eq!(run.why_not("never"), ["NotCalled"]);
}

#[test]
fn a_failure_starts_at_its_promise_and_a_timeout_at_the_line_that_waits() {
    let mut run =
        QuestionedRun::new("async def add(value): pass\nasync def read():\n    await mailbox().take()\n");
    let subject =
        FailureSubject { promise: Some(run.returns[1]), symptom: Some(run.returns[3]), ..Default::default() };
    let outcome = Outcome::Fail { witness: Vec::new(), reason: String::new(), subject: Box::new(subject) };
    let answer = run.ask(&WhyQuestion::of_failure(&outcome).unwrap());
    assert_eq!(answer.messages[0].value.text, r#"{"type": "add_ok"}"#);
    assert_eq!(
        trail(&answer),
        [r#"Sent reply(msg, {"type": "add_ok"})"#, "Unfinished await mailbox().take()"]
    );
}

#[test]
fn unusual_statements_run_as_they_do_without_the_recording() {
    let source = format!("{}async def read():\n    return count\n", crate::debugger::UNUSUAL);
    assert_eq!(trail(&QuestionedRun::new(&source).why(&[])), ["Set count += 1"]);
}

#[test]
fn the_containers_of_the_library_report_their_changes() {
    let mut run = QuestionedRun::new(
        r#"import heapq
from collections import OrderedDict, defaultdict, deque
groups, heap, queue, ordered, members, log = defaultdict(list), [], deque(), OrderedDict(), set(), [1, 2, 3]
async def add(value):
    global members
    groups["a"].append(value)
    heapq.heappush(heap, groups["a"][-1])
    queue.appendleft(heapq.heappop(heap))
    ordered[1, 2] = queue.pop()
    log[1:] = [ordered[1, 2]]
    members |= set(log)
async def read():
    return sorted(members)
"#,
    );
    let answer = run.why(&["1"]);
    let lines: Vec<_> = answer.hops[answer.landing..].iter().map(|hop| hop.place.line).collect();
    assert_eq!(lines, [19, 18, 17, 16, 15, 14, 4, 3]);
}

#[test]
fn a_callback_has_the_arguments_and_the_conditions_of_its_caller() {
    let mut run = QuestionedRun::new(
        r#"results = []
callbacks = [lambda result: results.append(result)]
async def add(value):
    if value > 30:
        callbacks[0](value + 1)
async def read():
    return results
"#,
    );
    let answer = run.why(&["0"]);
    assert_eq!(trail(&answer)[1..], ["Computed callbacks[0](value + 1)"]);
    let nearest = WhyTopic::Condition(landing(&answer).conditions[0].index);
    assert_eq!(trail(&run.ask(&landing(&answer).question(nearest)))[0], "Condition if value > 30:");
}

#[test]
fn a_timeout_leads_to_the_node_that_did_not_respond() {
    let mut run = QuestionedRun::new(
        r#"@node.on("get")
def on_get(msg):
    if node.id == "n1":
        reply(msg, {"type": "get_ok"})
async def add(value): pass
async def read():
    try:
        return await rpc("n2", {"type": "get"}, 20)
    except TimeoutError:
        return 0
"#,
    );
    let fallback = run.why(&[]);
    let answer = run.ask(&landing(&fallback).question(WhyTopic::Ran));
    assert_eq!(
        trail(&answer)[..2],
        [r#"Unfinished return await rpc("n2", {"type": "get"}, 20)"#, r#"RanLast if node.id == "n1":"#]
    );
}

#[test]
fn a_key_leads_to_its_entry_but_not_to_the_origin_of_that_entrys_value() {
    let source =
        "seen = {}\nasync def add(value):\n    seen[7] = value\nasync def read():\n    return list(seen)\n";
    assert_eq!(trail(&QuestionedRun::new(source).why(&["0"])), ["Set seen[7] = value"]);
}

#[test]
fn a_loop_and_a_local_list_only_pass_a_value_on() {
    let mut run = QuestionedRun::new(
        r#"pairs = []
async def add(value):
    pairs.append((5, 5))
    pairs.append((5, 2 + 3))
async def read():
    results = []
    for first, second in pairs:
        results.append(second)
    return results
"#,
    );
    assert_eq!(trail(&run.why(&["1"])), ["Set pairs.append((5, 2 + 3))"]);
}
