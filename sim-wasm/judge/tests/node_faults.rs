//! Tests the node API under conditions that a director sets up: disk faults, intercepted links, Byzantine
//! nodes, clock uncertainty, several cores and many waiting handlers.

use crate::common::timeline::{IMPORTS, N1, N2, N3, run_timeline, run_with_rules, send_go};
use engine::{ByzantineRules, CrashMode, Director, DirectorInput, Engine, Limits, Random, World};
use python::{NodeProgram, NodeRules, ScriptNodes};
use trace::{EventKind, ProcessKind, Time};

// ---- disks ---------------------------------------------------------------------------------------

const SYNC_PROGRAM: &str = r#"
@node.on("go")
async def go(msg):
    disk.append("log", "a")
    await disk.sync("log")
    disk.append("log", "b")
    try:
        await disk.sync("log")
        log("durable")
    except OSError as error:
        log(str(error))
    await sleep(1)
    log(disk.read("log"))
"#;

#[test]
fn a_failed_sync_raises_and_loses_the_unsynced_data() {
    assert_eq!(run_timeline(SYNC_PROGRAM, &[(0, send_go)]).log_lines(), ["durable", "ab"]);
    let fail_sync = |world: &mut World| world.fail_next_sync(N1, "log");
    // The sleep lets the fault at 40 ms arrive between the two syncs.
    let output = run_timeline(
        &SYNC_PROGRAM.replace(
            "    disk.append(\"log\", \"b\")",
            "    await sleep(50)\n    disk.append(\"log\", \"b\")",
        ),
        &[(0, send_go), (40, fail_sync)],
    );
    assert_eq!(output.log_lines(), ["disk.sync(\"log\") failed, and the unsynced data is lost", "a"]);
}

#[test]
fn replay_locates_an_exception_that_depends_on_a_disk_fault() {
    let program = r#"
@node.on("go")
async def go(msg):
    disk.write("log", "aaaa")
    await sleep(50)
    found = disk.read("log")
    await sleep(50)
    if found != "aaaa":
        raise ValueError(found)
    disk.read("log")
"#;
    let flip_bit = |world: &mut World| assert!(world.flip_bit(N1, "log", 1, 1));
    let output = run_timeline(program, &[(0, send_go), (40, flip_bit)]);
    let diagnostic = &output.diagnostics[0];
    assert_eq!((diagnostic.message.as_str(), diagnostic.line()), ("ValueError: acaa", Some(10)));
    let break_disk = |world: &mut World| assert!(world.set_unreadable(N1, "log", true));
    let output = run_timeline(program, &[(0, send_go), (90, break_disk)]);
    let diagnostic = &output.diagnostics[0];
    assert!(diagnostic.message.starts_with("OSError: the file \"log\" cannot be read"), "{diagnostic:?}");
    assert_eq!(diagnostic.line(), Some(11));
}

#[test]
fn a_full_disk_and_bad_sectors_raise_catchable_errors() {
    let program = r#"
@node.on("go")
async def go(msg):
    disk.write("log", "a\n")
    await sleep(50)
    for operation in [lambda: disk.append("log", "b"), lambda: disk.read_lines("log"), lambda: disk.read_bytes("log")]:
        try:
            operation()
        except OSError as error:
            log(str(error))
"#;
    let break_disk = |world: &mut World| {
        world.set_disk_full(N1, true);
        world.set_unreadable(N1, "log", true);
    };
    let unreadable = "the file \"log\" cannot be read: its sectors are bad";
    assert_eq!(
        run_timeline(program, &[(0, send_go), (40, break_disk)]).log_lines(),
        ["the disk is full", unreadable, unreadable]
    );
}

#[test]
fn a_torn_write_can_be_read() {
    let program = r#"
@node.start
def recover():
    if disk.exists("log"):
        log(len(disk.read("log")) > 0, disk.read_lines("log")[0], disk.size("log") == len(disk.read_bytes("log")))

@node.on("go")
async def go(msg):
    disk.append("log", "first\n")
    await disk.sync("log")
    disk.append("log", b"\xff" * 3000)
"#;
    let crash_and_restart = |world: &mut World| {
        world.change_disk(N1, |rules| rules.crash = engine::CrashPolicy::Torn);
        world.kill_with(N1, CrashMode::default());
        world.restart(N1);
    };
    assert_eq!(
        run_timeline(program, &[(0, send_go), (100, crash_and_restart)]).log_lines(),
        ["True first True"]
    );
}

// ---- time ----------------------------------------------------------------------------------------

#[test]
fn a_node_with_two_cores_runs_two_jobs_at_once() {
    let program = r#"
import asyncio

async def one():
    began = now()
    await work(10)
    return now() - began

@node.on("go")
async def go(msg):
    log(await asyncio.gather(one(), one(), one()))
"#;
    assert_eq!(
        run_timeline(program, &[(0, |world| world.set_cores(N1, 2)), (1, send_go)]).log_lines(),
        ["[10, 10, 20]"]
    );
    let slow = |world: &mut World| world.set_speed(N1, 50);
    assert_eq!(run_timeline(program, &[(0, slow), (1, send_go)]).log_lines(), ["[20, 40, 60]"]);
}

#[test]
fn an_interval_is_rounded_outwards() {
    let program = "@node.on(\"go\")\ndef go(msg):\n    earliest, latest = interval()\n    log(earliest - clock(), latest - clock())\n";
    let uncertain = |world: &mut World| {
        world.set_epoch(Time(0));
        world.set_uncertainty(N1, Time(1_500));
        world.set_latency(engine::Latency::Constant(Time(0)));
        world.set_client_latency(engine::Latency::Constant(Time(400)));
    };
    // The clock shows 20.4 ms: 18.9 and 21.9 are rounded to 18 and 22.
    assert_eq!(run_timeline(program, &[(0, uncertain), (20, send_go)]).log_lines(), ["-2 2"]);
}

#[test]
fn the_worker_count_limits_concurrent_handlers() {
    let program = r#"
@node.on("wait")
async def wait(msg):
    await sleep(1000)

@node.on("go")
async def go(msg):
    for i in range(300):
        send("n2", {"type": "wait"})
    await sleep(500)
    send("n2", {"type": "report"})

@node.on("report")
def report(msg):
    log(now() // 1000)
"#;
    let delay_seconds = |workers| {
        let rules = NodeRules { workers, ..NodeRules::default() };
        let output = run_with_rules(&rules, program, &[(0, send_go), (10_000, |_| {})]);
        assert_eq!(output.diagnostics.len(), usize::from(workers < 300), "a note says that messages queue");
        output.log_lines.join(" ")
    };
    assert_eq!(delay_seconds(512), "0");
    assert_eq!(delay_seconds(10_000), "0", "the worker count is capped at the maximum");
    // The last message is queued behind 300 others, and each worker handles one per second.
    assert_eq!(delay_seconds(64), (300 / 64).to_string());
    assert_eq!(delay_seconds(100), "3");
    assert_eq!(delay_seconds(1), "", "300 seconds are not over yet");
}

// ---- third parties -------------------------------------------------------------------------------

const INTERCEPTOR_PROGRAM: &str = r#"
@node.on("go")
def go(msg):
    send("n2", {"type": "pay", "to": "n2"})

@node.on("pay")
def pay(msg):
    log(node.id, "got", msg["body"]["to"], "from", msg["src"])

@node.intercept
def intercept(msg):
    log(node.id, "holds", msg["src"], msg["dest"])
    send(msg["dest"], {**msg["body"], "to": node.id}, src=msg["src"])

@node.overhear
async def listen(msg):
    await sleep(1)
    log(node.id, "heard", msg["src"], msg["dest"], msg["body"]["to"])
"#;

#[test]
fn an_interceptor_can_modify_or_drop_messages() {
    let intercept = |world: &mut World| {
        world.intercept_link(N1, N2, N3);
    };
    assert_eq!(
        run_timeline(INTERCEPTOR_PROGRAM, &[(0, intercept), (1, send_go)]).log_lines(),
        ["n3 holds n1 n2", "n2 got n3 from n1"]
    );
    let silent = INTERCEPTOR_PROGRAM.replace("@node.intercept\n", "");
    assert!(run_timeline(&silent, &[(0, intercept), (1, send_go)]).log_lines().is_empty());
}

#[test]
fn an_eavesdropper_does_not_affect_delivery() {
    let output = run_timeline(
        INTERCEPTOR_PROGRAM,
        &[
            (0, |world| {
                world.tap(N1, N2, N3);
            }),
            (1, send_go),
        ],
    );
    let mut log_lines = output.log_lines();
    log_lines.sort_unstable();
    assert_eq!(log_lines, ["n2 got n2 from n1", "n3 heard n1 n2 n2"]);
}

#[test]
fn an_exception_in_an_intercept_handler_has_its_line() {
    let program = INTERCEPTOR_PROGRAM.replace(
        "    send(msg[\"dest\"], {**msg",
        "    raise KeyError(msg[\"dest\"])\n    send(msg[\"dest\"], {**msg",
    );
    let output = run_timeline(
        &program,
        &[
            (0, |world| {
                world.intercept_link(N1, N2, N3);
            }),
            (1, send_go),
        ],
    );
    let diagnostic = &output.diagnostics[0];
    assert_eq!((diagnostic.message.as_str(), diagnostic.line()), ("KeyError: n2", Some(14)));
}

#[test]
fn without_authentication_a_byzantine_node_can_forge_the_sender_but_not_a_signature() {
    let program = r#"
@node.on("go")
def go(msg):
    send("n2", {"type": "vote", "for": "n1", "signature": sign("n1")}, src="n3")

@node.on("vote")
def vote(msg):
    signature = msg["body"]["signature"]
    log(msg["src"], verify("n3", "n1", signature), verify("n1", "n1", signature))
"#;
    let make_byzantine = |world: &mut World| world.set_byzantine(N1, Some(ByzantineRules::default()));
    let output = run_timeline(program, &[(0, make_byzantine), (1, send_go)]);
    assert_eq!(output.diagnostics[0].message, "a message in the name of n3 was not sent");
    let disable_authentication = |world: &mut World| {
        world.set_byzantine(N1, Some(ByzantineRules::default()));
        world.set_authenticated(false);
    };
    assert_eq!(
        run_timeline(program, &[(0, disable_authentication), (1, send_go)]).log_lines(),
        ["n3 False True"]
    );
}

// ---- connections ---------------------------------------------------------------------------------

#[test]
fn connecting_across_a_cut_times_out() {
    let program = r#"
@node.accept
async def serve(conn):
    log("accepted")

@node.on("go")
async def go(msg):
    began = now()
    try:
        await connect("n2")
    except ConnectionError as error:
        log(now() - began > 5000, str(error))
"#;
    let cut = |world: &mut World| {
        world.cut([(N1, N2), (N2, N1)].into());
    };
    let output = run_timeline(program, &[(0, cut), (1, send_go), (60_000, |_| {})]);
    assert_eq!(output.log_lines(), ["True no response for a long time: the node is unreachable or down"]);
}

#[test]
fn a_forked_node_keeps_its_accepted_connection() {
    let program = "@node.accept\nasync def serve(conn):\n    heard = b\"\"\n    while True:\n        data = await conn.read()\n        if data == b\"\":\n            break\n        heard += data\n    log(heard.decode())\n@node.on(\"go\")\nasync def go(msg):\n    conn = await connect(\"n2\")\n    await sleep(100)\n    conn.write(\"hello\")\n    conn.end()\n";
    let nodes = ScriptNodes::new(NodeProgram::single(&format!("{IMPORTS}{program}")).unwrap());
    let mut world = World::new(Box::new(Random { seed: 1 }), Limits::default());
    for name in ["n1", "n2", "n3"] {
        world.join(name, ProcessKind::Node, Some(Box::new(nodes.node(&NodeRules::default()).unwrap())));
    }
    world.join("c1", ProcessKind::Client, None);
    send_go(&mut world);
    let mut engine = Engine::new(world, PassiveDirector);
    // The fork happens while the connection is open, before the write.
    engine.run_to(12);
    let mut copy = Engine::new(engine.world.fork().expect("scripts can be copied"), PassiveDirector);
    engine.run();
    copy.run();
    let hello_count = |engine: Engine<PassiveDirector>| {
        let events = engine.world.into_record().trace.events;
        events
            .iter()
            .filter(|event| matches!(&event.kind, EventKind::Log { text, .. } if text == "hello"))
            .count()
    };
    assert_eq!((hello_count(engine), hello_count(copy)), (1, 1));
}

struct PassiveDirector;

impl Director for PassiveDirector {
    fn handle(&mut self, _: DirectorInput<'_>, _: &mut World) -> bool {
        true
    }
}
