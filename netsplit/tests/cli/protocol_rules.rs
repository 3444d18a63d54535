//! `netsplit test` accepts the programs and flags that Maelstrom accepts, and names the cause if it rejects one.

use crate::maelstrom::expect_in_real_time;
use crate::{UserFolder, checkout_file};

/// Each test puts its own statement in the place of `pass`.
const NODE: &str = r#"
import json, sys
total = 0
for count in range(1000):
    msg = json.loads(sys.stdin.readline())
    request, end, flush = msg["body"], "\n", True
    kind = request["type"]
    total += request.get("delta", 0)
    fields = {"echo": {"echo": request.get("echo")}, "generate": {"id": 2**100 + count}, "read": {"value": total}}
    body = {"type": kind + "_ok", "in_reply_to": request.get("msg_id"), **fields.get(kind, {})}
    out = {"src": msg["dest"], "dest": msg["src"], "body": body}
    pass
    print(json.dumps(out), end=end, flush=flush)
"#;

const TEST: &str = "test -w echo --bin node.py --node-count 1 --time-limit 1 --rate 20";

/// A statement, more flags, and a part of the output.
const REJECTED: &[(&str, &str, &str)] = &[
    ("if kind == 'init': continue", "", "didn't respond to `init` within 10 s"),
    ("body['type'] = 'echo_ok'", "", "must have the type `init_ok`"),
    ("del body['in_reply_to']", "", "the `msg_id` of `init` as its `in_reply_to`"),
    ("end = ''", "", "but no newline"),
    ("flush = False", "", "didn't flush it"),
    ("if count > 2: end = ''", "", "but no newline"),
    ("flush = count < 2", "", "didn't flush it"),
    ("if count > 2: del body['in_reply_to']", "", "has no `in_reply_to`"),
    ("body['in_reply_to'] = 1", "", "has a wrong `in_reply_to`"),
    ("body['msg_id'] = None", "", "\"msg_id\" must be a whole number"),
    ("out['sent_at'] = 1", "", "it has the key \"sent_at\" outside"),
    ("if count: out['src'] = 'n9'", "", "its \"src\" is \"n9\""),
    ("if count == 3: body |= {'type': 'error', 'code': 11}", "", "Every `echo` must succeed"),
    ("if kind == 'topology': continue", "-w broadcast", "n0 didn't respond to `topology`"),
];

const ACCEPTED: &[(&str, &str)] = &[
    ("if count and msg['dest'] != 'n0': out = msg | {'dest': 'n0'}", "--node-count 3 --nemesis partition"),
    ("flush = sys.stdout.reconfigure(line_buffering=True)", ""),
    ("body['msg_id'] = 2**63 + msg['id']", ""),
    ("if count == 3: body['type'] = 'error'", "-w unique-ids"),
    ("if kind == 'add' and count % 3 == 0: body |= {'type': 'error', 'code': 408}", "-w g-counter"),
];

#[test]
fn a_mistake_in_the_protocol_fails_with_its_cause() {
    let folder = UserFolder::empty("protocol-rejected");
    for (statement, flags, cause) in REJECTED {
        folder.write("node.py", NODE.replace("pass", statement));
        folder.expect(&format!("{TEST} {flags}"), 1, cause);
    }
}

#[test]
fn a_program_that_maelstrom_accepts_passes() {
    let folder = UserFolder::empty("protocol-accepted");
    for (statement, flags) in ACCEPTED {
        folder.write("node.py", NODE.replace("pass", statement));
        folder.run(&format!("{TEST} {flags}"), 0);
    }
    folder
        .write("node.py", "#!/usr/bin/env -S python3 -u".to_owned() + &NODE.replace("pass", "flush = False"));
    folder.run(TEST, 0);
}

#[test]
fn a_service_takes_any_id_and_reads_a_missing_field_as_null() {
    let folder = UserFolder::empty("protocol-services");
    let calls = "for id in [] if count else [2**63 + 5, 'a', None]:
        call = {'type': 'cas', 'key': 1, 'msg_id': id, 'create_if_not_exists': id}
        print(json.dumps(out | {'dest': 'lin-kv', 'body': call}), flush=True)
        assert json.loads(sys.stdin.readline())['body'] == {'type': 'cas_ok', 'in_reply_to': id}";
    folder.write("node.py", NODE.replace("pass", calls));
    folder.run(TEST, 0);
}

#[test]
fn the_flags_of_maelstrom_and_jepsen_work() {
    let folder = UserFolder::empty("jepsen-flags");
    folder.write("node.py", NODE);
    folder.write("names", "\u{feff}left\r\n\r\nright\r\n");
    for (flags, code, part) in [
        ("--nodes n1 --availability 0 --rate 0.5", 0, "on 1 node"),
        ("-n a --node b --nodes-file names --trace", 0, "right"),
        ("--no-ssh --leave-db-running --logging-json", 0, "has no effect"),
        ("--key-count 99", 0, "--key-count has no effect in the workload echo"),
        ("--nodes a,a", 2, "can't be called a"),
        ("--rate 0", 2, "The test has no verdict."),
        ("--consistency-models G-SI", 2, "there is no consistency model \"G-SI\"; did you mean \"PL-SI\"?"),
        ("--bin .", 2, "this is a folder"),
    ] {
        folder.expect(&format!("test -w echo --bin node.py --time-limit 1 {flags}"), code, part);
    }
}

#[test]
fn a_one_way_fault_loses_values_and_each_node_gets_one_topology() {
    let folder = UserFolder::empty("one-way");
    folder.write(
        "node.py",
        checkout_file("tests/data/guests/flood.py")
            .replace("    neighbours.ext", "    assert not neighbours\n    neighbours.ext"),
    );
    let test = "test -w broadcast --bin node.py --node-count 2 --concurrency 4 --time-limit 2 --rate 20";
    folder.run(test, 0);
    folder.expect(&format!("{test} --nemesis one-way --seeds 8"), 1, ": broadcast fails");
}

#[test]
fn an_executable_that_cannot_start_gets_the_cause() {
    let folder = UserFolder::empty("cannot-start");
    for (script, cause) in
        [("#!/no/such/shell\n", "isn't installed"), ("#!/bin/sh\r\n", "line ends of Windows")]
    {
        folder.write("node", script);
        std::fs::set_permissions(folder.0.join("node"), std::os::unix::fs::PermissionsExt::from_mode(0o755))
            .unwrap();
        folder.expect("test -w echo --bin node", 2, cause);
    }
    folder.write("node.sh", r#"echo '{"src": "n1", "dest": "c0", "body": {"type": "init_ok"}}'; cat >&2"#);
    expect_in_real_time(&folder, "test -w echo --nodes n1 --bin sh node.sh", 1, "as its `in_reply_to`");
}

const CAUGHT_WAIT: &str = "import threading, time\ndef repeat():\n    try: time.sleep(1)\n    except Exception: pass\n\
    threading.Thread(target=repeat).start()";

#[test]
fn a_refusal_is_no_failing_grade() {
    let folder = UserFolder::empty("refusal-grade");
    folder.write("waits.py", CAUGHT_WAIT);
    let csv = folder.run("grade waits.py --task echo --csv -", 1);
    assert!(csv.contains("waits,undecided") && csv.contains("threads don't take turns"), "{csv}");
}

#[test]
#[cfg(unix)]
fn the_advice_for_a_script_fits_the_command() {
    let folder = UserFolder::empty("script-advice");
    folder.write("a.py", "");
    folder.expect(
        "run projects/counter a.py --real-time",
        2,
        "run projects/counter --real-time python3 -- a.py",
    );
    folder.expect("test -w echo --bin a.py --real-time", 2, "--bin python3 -- a.py");
}

#[test]
#[ignore = "slow: ./dev test --all runs it"]
fn a_missing_feature_gives_the_command_for_cpython() {
    let folder = UserFolder::empty("cpython-advice");
    for program in ["import argparse", "async def f():\n    yield", "print(input())", CAUGHT_WAIT] {
        folder.write("a$b.py", program);
        let command = "netsplit test -w echo --nodes n1 --nemesis loss --bin python3 -- 'a$b.py'";
        folder.expect("test -w echo --bin a$b.py --nodes n1 --nemesis clock,loss", 2, command);
        let command = "netsplit run projects/counter --real-time --stage=1 python3 -- 'a$b.py'";
        folder.expect("run projects/counter a$b.py --stage 1", 2, command);
    }
}
