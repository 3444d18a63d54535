//! Judges histories in the shapes that other tools write, with the real checks and detected formats.

use histories::judge;
use trace::Value;

/// Asserts that `verdict: reason` contains `expected`.
#[track_caller]
fn expect_with(check: &str, options: &[(String, Value)], text: &str, expected: &str) {
    let report = judge(check, options, None, "history", text.as_bytes()).remove(0);
    let actual = format!("{}: {}", report.verdict.name(), report.reason);
    assert!(actual.contains(expected), "{actual}\n{text}");
}

#[track_caller]
pub fn expect(check: &str, text: &str, expected: &str) {
    expect_with(check, &[], text, expected);
}

/// Returns a call and its response in EDN. More fields may follow each value.
pub fn call(function: &str, request: &str, response: &str) -> String {
    let line = |kind, value| format!("{{:process 0, :type :{kind}, :f :{function}, :value {value}}}\n");
    line("invoke", request) + &line("ok", response)
}

pub fn update(function: &str, value: &str) -> String {
    call(function, value, value)
}

fn json_write(request_field: &str, response_field: &str) -> [String; 2] {
    [("invoke", request_field), ("ok", response_field)].map(|(kind, field)| {
        format!(r#"{{"process": 0, "type": "{kind}", "f": "write", {field}, "value": 1}}"#)
    })
}

#[test]
fn the_order_of_lines_counts_and_not_time_or_index() {
    let history =
        update("write", "1 :time 90 :index 7") + &call("read", "nil :time 5 :index 2", "1 :index 3");
    expect("register", &history, "pass:");
    expect("register", &history.replace('\n', " "), "pass:");
}

#[test]
fn times_with_fractions_are_seconds_and_latency_needs_times() {
    let limit = [("at_most".to_owned(), Value::Int(10))];
    let history = json_write(r#""time": 1700000000.75"#, r#""time": 1700000001"#).join("\n");
    expect_with("latency", &limit, &history, "was 250 ms");
    expect_with("latency", &limit, &update("write", "1"), "error: this check needs times");
}

#[test]
fn unread_edn_fields_never_matter() {
    let deep = "[".repeat(500) + &"]".repeat(500);
    let object = r#"#object[java.lang.Thread 0x5f3a "a \" ]"]"#;
    for odd in [
        object,
        "1/0",
        "#",
        "[1 ...]",
        "1/3",
        "99999999999999999999N",
        "##NaN",
        r#"#"\d+""#,
        "#'a/b",
        r#"{:a 1 "a" \}}"#,
        &deep,
    ] {
        let nemesis = format!("#jepsen.history.Op{{:value {odd}, :f [:kill 1], :process :nemesis}}\n");
        let start = nemesis + &update("write", &format!("1, :time {odd}, :error {odd}, :debug {{:key 1}}"));
        expect("register", &format!("{start}{}", call("read", "nil", "1")), "pass:");
        expect("register", &format!("[{start}{}]", call("read", "nil", "2")), "fail:");
    }
    for invalid in ["1/0", r#"{:a 1 "a" \}}"#, &deep] {
        expect("register", &update("write", invalid), "error: line 1");
    }
}

#[test]
fn unread_json_fields_and_layout_never_matter() {
    for odd in ["NaN", "1e300", "99999999999999999999", r#""\ud800""#, r#""10:30""#, r#"{"a": [Infinity]}"#] {
        let lines = json_write(&format!("\"time\": {odd}"), &format!("\"debug\":\n{odd}"));
        let array = format!("[{}]", lines.join(","));
        for text in [lines.join("\n"), format!("{{\n\"history\": {array}\n}}"), array] {
            expect("register", &text, "pass:");
        }
    }
    expect("register", &json_write(r#""a": 1 "key": 2"#, r#""a": 1"#).join("\n"), "not valid JSON");
}

#[test]
fn traces_of_copying_and_exporting_are_ignored() {
    let json = json_write(r#""a": 1"#, "\"a\": \"\0\"").join("\n").replacen('0', "0.0", 1);
    expect("register", &format!("```json\n// a note\n\u{1b}[1;32m{json}\u{1b}[0m\n```"), "pass:");
    expect("register", "```\n{\"value\": NaN}", "line 2: this is not valid JSON: in `value`");
    expect("register", "\n", "this file is empty");
}

#[test]
fn transactions_need_no_function_process_or_call() {
    let history = update("txn", "[[:append 1 1]]") + &call("txn", "[[:r 1 nil]]", "[[:r 1 [1]]]");
    for field in [":f :txn,", ":process 0,"] {
        expect("list-append", &history.replace(field, ""), "pass:");
    }
    let cycle = "{:type :ok :value [[:append 1 1] [:r 2 [1]]]} {:type :ok :value [[:append 2 1] [:r 1 [1]]]}";
    expect("list-append", cycle, "fail:");
    let ambiguous = "{:type :invoke :f :read}\n{:type :invoke :f :read}\n{:type :ok :f :read}";
    expect("register", ambiguous, "line 3: this operation has no `process`");
}

#[test]
fn functions_may_have_other_names() {
    let functions = |json| [("functions".to_owned(), Value::from_json(json).unwrap())];
    let history =
        update("write", "[[:w 9 1]]") + &call("read", "[[:r 9 nil] [:r 8 nil]]", "[[:r 9 1] [:r 8 nil]]");
    expect("rw-register", &history, "pass:");
    expect_with("rw-register", &functions(r#"{"read": "txn"}"#), &history, "pass:");
    let history = update("swap", "[7 [nil 2]]") + &call("load", "[7 nil]", "[7 2]");
    expect_with("lin-kv", &functions(r#"{"swap": "cas", "load": "read"}"#), &history, "pass:");
}

#[test]
fn logs_of_every_layout_are_read_among_other_lines() {
    let prefixes = [
        "",
        "INFO  jepsen.util - ",
        "INFO [2026-01-05 10:00:00,010] jepsen worker 0 - jepsen.util ",
        "2026-01-05 10:00:00,010{GMT}\tINFO\t[jepsen worker 0] jepsen.print: ",
    ];
    let lines = [
        ":nemesis :info :start #object[a 0x1]",
        "0\t:invoke\t:write\t[7 3]",
        "0\t:info\t:write\t[7 3]\tindeterminate: \"closed\n\tat Client.write(Client.java:3)",
        "1 :invoke :read [7 nil]",
        "1 :ok :read [7 3]",
    ];
    for prefix in prefixes {
        let log = "Setting up\n".repeat(500) + &lines.map(|line| format!("{prefix}{line}\n")).concat();
        expect("lin-kv", &log, "pass:");
        expect("lin-kv", &log.replace(":read [7 3]", ":read [7 2]"), "No client ever wrote 2");
        expect("lin-kv", &format!("...\n{log}"), "line 1: lines are left out");
    }
}

#[test]
fn independent_objects_are_judged_by_key() {
    let adds = update("add", "[7 1]") + &update("add", "[8 2]");
    let read = |key, value| call("read", &format!("[{key} nil] :final? true"), &format!("[{key} {value}]"));
    for (check, one, two) in [("set", "#{1}", "#{2}"), ("set-full", "#{1}", "#{2}"), ("g-counter", "1", "2")]
    {
        expect(check, &format!("{adds}{}{}", read(7, one), read(8, two)), "pass:");
        expect(check, &format!("{adds}{}{}", read(7, one), read(8, one)), "fail:");
    }
    expect("set", &(adds + &call("read", "nil", "#{[7 1] [8 2]}")), "pass:");
    expect("register", &(update("write", "1 :key 7") + &update("read", "nil :key 8")), "pass:");
}

#[test]
fn a_recorded_read_of_a_missing_key_counts() {
    let read = call("read", "[7 nil]", "[7 nil] :error [:key-does-not-exist \"no\"]").replace(":ok", ":fail");
    let write = update("write", "[7 1]");
    expect("lin-kv", &format!("{read}{write}"), "pass:");
    expect("lin-kv", &format!("{write}{read}"), "fail:");
}

fn send(offset: u32) -> String {
    call("send", &format!("[[:send 8 {offset}]]"), &format!("[[:send 8 [{offset} {offset}]]]"))
}

fn poll(offset: u32) -> String {
    call("poll", "[[:poll]]", &format!("[[:poll {{8 [[{offset} {offset}]]}}]]"))
}

#[test]
fn the_final_phase_of_a_kafka_test_must_see_every_message() {
    let crash = (update("crash", "nil") + &update("debug-topic-partitions", "[8]")).replace(":ok", ":info");
    let history =
        [send(0), send(1), poll(0), crash, update("assign", "[8] :seek-to-beginning? true"), poll(0)]
            .concat();
    expect("stats", &history, "pass:");
    expect("kafka", &history, "no poll ever returned it");
    expect("kafka", &(history + &poll(1)), "pass:");
}

#[test]
fn a_kafka_client_keeps_its_position_in_keys_that_stay_assigned() {
    for function in ["assign", "subscribe"] {
        for (keys, expected) in [("[8]", "fail:"), ("[9]", "pass:")] {
            expect("kafka", &[send(0), poll(0), update(function, keys), poll(0)].concat(), expected);
            expect("kafka", &[send(1), update(function, keys), send(0), poll(0)].concat(), expected);
        }
    }
}

#[test]
fn a_kafka_send_or_poll_may_have_several_steps() {
    let sends = call("send", "[[:send 8 5] [:send 8 6]]", "[[:send 8 [0 5]] [:send 8 [1 6]]]");
    expect(
        "kafka",
        &(sends + &call("poll", "[[:poll] [:poll]]", "[[:poll {8 [[0 5]]}] [:poll {}]]")),
        "pass:",
    );
}

#[test]
fn plume_has_initial_values_and_aborted_writes() {
    expect("causal", "w(0,1,0,0)\nr(0,1,1,1)\nr(5,0,1,1)", "pass:");
    expect("read-committed", "w(0,1,0,-1)\nr(0,1,1,1)", "fail:");
    let fractured = "w(0,1,0,0)\nr(1,0,1,1)\nw(1,1,0,0)\nr(0,1,1,1)";
    expect("read-committed", fractured, "pass:");
    expect("read-atomic", fractured, "fail:");
    expect("causal", "w(0,1,0,0)\nr(0,1", "line 2: `r(0,1` is not a step");
}

#[test]
fn names_of_other_tools_give_a_verdict_or_a_true_message() {
    let acquire = update("acquire", "nil");
    expect("mutex", &acquire.repeat(2), "fail:");
    expect("mutex", &(acquire + &update("release", "nil").replace('0', "1")), "pass:");
    expect("bank", &(call("read", "nil", "{0 5, 1 0}") + &call("read", "nil", "{0 5, 1 1}")), "add up to 6");
    expect("long-fork", &update("write", "[[:w 1 1]]").repeat(2), "key 1 is written twice");
    expect("multi-register", "", "no check or model \"multi-register\"; --help");
    expect("register", "{:stats {:count 3}, :valid? true}", "these are the results of a test");
    expect("echo", r#"{"src": "c1", "dest": "n1", "body": {}}"#, "this is a message between nodes");
}
