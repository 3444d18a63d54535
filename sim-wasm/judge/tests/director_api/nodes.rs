//! Tests what a scenario sees of a node's program, and which rules it can set for the program.

use crate::director_api::support::{assert_passes, spec};
use trace::{EventKind, ScenarioReport};
use worker_api::{NodePrograms, TaskSpec};

fn run(program: &str, body: &str) -> ScenarioReport {
    judge::run(&spec(body), program, "play", 1).expect("the program and the scenario load")
}

#[test]
fn text_without_a_newline_is_shown_when_the_handler_ends_or_waits() {
    let cases: [(&str, &[&str]); 5] = [
        ("print('b', end='')", &["top", "a b"]),
        ("now(); print('b')", &["top", "a b"]),
        ("await sleep(1); print('b')", &["top", "a ", "b"]),
        ("raise ValueError", &["top", "a "]),
        ("node.exit()", &["top", "a "]),
    ];
    for (rest, expected) in cases {
        let program = format!(
            "from sim import node, now, sleep\nprint('top', end='')\n\
             @node.start\nasync def begin():\n    print('a', end=' ', flush=True)\n    {rest}\n"
        );
        let report = run(&program, "cluster(nodes=1)\nawait sleep(5)\nprint('done', end='')");
        let lines = report.trace.events.iter().filter_map(|event| match &event.kind {
            EventKind::Log { text, .. } => Some(text.as_str()),
            _ => None,
        });
        assert_eq!(lines.collect::<Vec<_>>(), expected, "{rest}");
        assert!(report.diagnostics.iter().any(|note| note.message == "done"));
    }
}

#[test]
fn a_syntax_error_matters_only_if_a_node_runs_the_program() {
    let run_with = |node_programs| {
        let spec = TaskSpec { node_programs, ..spec("works(len(cluster(nodes=2)) == 2, 'two nodes')") };
        judge::run(&spec, "def broken(:", "play", 1)
    };
    assert!(run_with(NodePrograms::Module("echo".to_owned())).unwrap().passed());
    assert!(run_with(NodePrograms::Mixed("echo".to_owned())).is_err());
}

#[test]
fn an_internal_name_does_not_reach_a_withheld_function() {
    let cases = [
        ("rpc", "_sim_rpc('n1', {})"),
        ("send", "post = _sim_send"),
        ("reply", "respond = _sim_reply"),
        ("mailbox", "box = _SimMailbox()"),
        ("fold", "_sim_compress(b'')"),
        ("connect", "_sim_connect('n1')"),
        ("every", "_sim_timer(5, True)"),
    ];
    for (name, line) in cases {
        let body = format!("cluster(nodes=1, without=['{name}'])\nawait sleep(1)");
        let report = run(&format!("# {line}\n{line}\n"), &body);
        let error = report.diagnostics.first().expect(name);
        assert!(error.message.ends_with(&format!("`{name}` isn't available in this task")), "{error:?}");
        assert_eq!(error.line(), Some(2), "{name}");
    }
}

#[test]
fn reply_works_when_send_is_withheld() {
    let program = "from sim import node, reply\nnode.on('go')(lambda msg: reply(msg, {'type': 'go_ok'}))";
    let body = "cluster(without=['send'])\nworks((await client().call('n1', {'type': 'go'})).ok, 'go')";
    assert!(run(program, body).passed());
}

#[test]
fn a_view_that_acts_is_refused_and_does_not_change_the_run() {
    let calls = [
        "send('n1', {})",
        "emit('{}')",
        "rpc('n1', {})",
        "sleep(1)",
        "work(1)",
        "after(1, look)",
        "every(1, look)",
        "box.put(1)",
        "node.raw(look)",
    ];
    for call in calls {
        let program = format!(
            "from sim import node, send, emit, rpc, sleep, work, after, every, mailbox\nbox = mailbox()\n\
             @node.view\ndef look():\n    result = {call}\n\
             @node.start\nasync def begin():\n    await sleep(2)\n    await rpc('n1', {{}})\n    \
             print(await box.take())\n"
        );
        let run_with =
            |line| run(&program, &format!("cluster(nodes=1)\nawait sleep(1)\n{line}\nawait sleep(9)"));
        let report = run_with("view('n1')");
        let error = report.diagnostics.first().expect(call);
        assert!(error.message.ends_with("a view can only read state"), "{error:?}");
        assert_eq!((error.line(), report.digest), (Some(5), run_with("pass").digest), "{call}");
    }
}

#[test]
fn only_a_run_that_fails_says_once_that_messages_queue_for_a_handler() {
    let notes = |requests: u32, ending: &str| {
        let body = format!(
            "cluster(nodes=1)\nc = client()\n\
             await gather(*[c.call('n1', {{'type': 'nap', 'ms': 9}}) for _ in range({requests})])\n\
             works(trace.errors() == [], 'queueing is not an error')\n{ending}"
        );
        judge::run(&spec(&body), super::support::NODE, "play", 1).unwrap().diagnostics
    };
    let failure = "works(False, 'too slow')";
    assert_eq!(notes(70, "pass"), []);
    assert_eq!(notes(64, failure), []);
    let [note] = &notes(70, failure)[..] else { panic!("expected one note") };
    assert_eq!(note.message, "64 handlers are waiting, so new messages and timers queue");
    assert!(note.advice.as_ref().unwrap().contains("`cluster(workers=64)`"));
    assert!(note.count == 1 && note.process.is_some() && note.event.is_some(), "{note:?}");
}

#[test]
fn a_start_handler_runs_up_to_its_first_await_before_any_message() {
    let program = "from sim import node, reply, sleep\nsteps = []\n\
        @node.start\nasync def begin():\n    steps.append(1)\n    await sleep(5)\n    steps.append(2)\n\
        @node.on('go')\ndef go(msg):\n    reply(msg, {'steps': steps})\n";
    let body = "cluster(nodes=1)\nworks((await client().rpc('n1', {'type': 'go'}))['steps'] == [1], 'steps')";
    assert!(run(program, body).passed());
}

#[test]
fn a_restart_is_listed_before_the_scenario_waits() {
    assert_passes(
        r#"
cluster(nodes=1)
await sleep(5)
fault.kill("n1")
fault.restart("n1")
before = trace.starts("n1")
await sleep(5)
works(before == trace.starts("n1") == [0, 5], before)
works(trace.starts(client().name) == [], "a client has no program to start")
"#,
    );
}

#[test]
fn stolen_variables_keep_their_types_on_request() {
    let program = "key = b'\\x00\\xff'\nseen = {(1, 'a'): {2**70}}\nmixed = [b'k', lambda: 1]\n\
        cycle = []\ncycle.append(cycle)\nhuge = ['x' * 100000] * 50\n";
    let body = r#"
cluster(nodes=2, programs={"n2": "flood"})
await sleep(1)
found = fault.steal("n1", json=False)["variables"]
works(found["key"] == b"\x00\xff" and found["seen"] == {(1, "a"): {2**70}} and found["mixed"][0] == b"k", found)
works(all([isinstance(text, str) for text in [found["mixed"][1], found["cycle"][0], found["huge"]]]), found)
works(all([isinstance(text, str) for text in fault.steal("n1")["variables"].values()]), "JSON by default")
works(fault.steal("n2", json=False) == fault.steal("n2"), "a module has only JSON")
fault.kill("n1")
works(fault.steal("n1", json=False)["variables"] == {}, "a crashed node has no variables")
"#;
    let report = run(program, body);
    assert!(report.passed(), "{:?} {:?}", report.checks, report.diagnostics);
}

#[test]
#[ignore = "slow: ./dev test --all runs it"]
fn views_that_fill_the_memory_are_named_as_the_cause() {
    let program = "from sim import every, node, now\nevery(1, lambda: None)\n\
        node.view(lambda: {'text': str(now()) + 'x' * 2000000})";
    let error = &run(program, "cluster(nodes=1)\nwatch()\nawait sleep(100)").diagnostics[0];
    assert!(error.message.ends_with("views, which watch() keeps"), "{error:?}");
    assert!(error.advice.as_ref().unwrap().contains("watch(fields="), "{error:?}");
}
