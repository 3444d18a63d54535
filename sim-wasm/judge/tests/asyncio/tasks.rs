//! Tests tasks together with handlers, calls of `sim`, crashes and snapshots.

use crate::common::handler::{assert_passes, assert_passes_in, program};
use crate::director_api::support::assert_passes_with;

const IMPORT: &str = "import asyncio";

#[test]
fn tasks_run_in_the_order_of_cpython_while_handlers_run_too() {
    let source = format!(
        "is_finished = False\n{}",
        program("", "assert not is_finished\nawait sleep(1000)\nassert is_finished")
    );
    assert_passes_in(&(source + include_str!("programs/order.py")), "go");
}

#[test]
fn a_timeout_interrupts_every_call_of_sim() {
    let top_level =
        "import asyncio\n@node.accept\ndef accept(conn): pass\n@node.on('ignore')\ndef ignore(msg): pass";
    let body = r#"
conn, box = await connect("n2"), mailbox()
disk.write("file", "data")
calls = [lambda: sleep(50), lambda: work(50), lambda: rpc("n2", {"type": "ignore"}), box.take, conn.read, lambda: connect("n2")]
for call in calls + [lambda: disk.sync("file")]:
    start = asyncio.get_running_loop().time()
    try:
        await asyncio.wait_for(call(), 0.000_025)
        assert False
    except TimeoutError as error:
        assert f"{error}" == "" and round(asyncio.get_running_loop().time() - start, 6) == 0.000_025
await sleep(2000)
"#;
    assert_passes(top_level, body);
}

#[test]
fn a_cancelled_take_leaves_the_value_to_the_next_task() {
    let body = r#"
box = mailbox()
first, second, third, fourth = [asyncio.create_task(box.take(timeout=500)) for _ in range(4)]
await sleep(1)
first.cancel()
await sleep(1)
box.put("a")
assert await second == "a" and first.cancelled()
third.cancel()
box.put("b")
await asyncio.wait([third])
assert third.cancelled() and await fourth == "b"
"#;
    assert_passes(IMPORT, body);
}

#[test]
fn gather_takes_calls_of_sim_and_returns_their_exceptions() {
    let body = r#"
calls = [rpc("n2", {"type": "unknown"}), rpc("n2", {"type": "unknown"}, timeout=1), sleep(5)]
refused, late, slept = await asyncio.gather(*calls, return_exceptions=True)
assert refused["code"] == 10 and isinstance(late, TimeoutError) and slept is None
"#;
    assert_passes(IMPORT, body);
}

#[test]
fn waiting_tasks_leave_the_workers_free() {
    let body = r#"
event = asyncio.Event()
tasks = [asyncio.create_task(event.wait()) for _ in range(1000)]
assert (await rpc(node.id, {"type": "unknown"}))["code"] == 10
event.set()
assert all(await asyncio.gather(*tasks))
"#;
    assert_passes(IMPORT, body);
}

/// A node may have 5,000 tasks and 10,000 timers, so one that leaked in each round would end the loop.
#[test]
#[ignore = "slow: ./dev test --all runs it"]
fn finished_tasks_and_cancelled_timers_do_not_add_up() {
    let body = r"
for _ in range(10_100):
    task = asyncio.create_task(sleep(100_000))
    await sleep(1)
    task.cancel()
await sleep(1)
assert not asyncio.all_tasks()
";
    assert_passes(IMPORT, body);
}

#[test]
fn the_end_of_main_spares_the_tasks_of_handlers() {
    let top_level = "import asyncio\n@node.start\ndef begin():\n    global task\n    task = asyncio.create_task(asyncio.sleep(0.05, 7))";
    let source = program(top_level, "assert await task == 7 and started > 0");
    assert_passes_in(
        &(source
            + "asyncio.run(asyncio.sleep(0.01))\n@node.start\ndef later():\n    global started\n    started = now()\n"),
        "go",
    );
}

const TICKER: &str = r#"
import asyncio
from sim import node
ticks = 0
@node.view
def view():
    return ticks
async def main():
    global ticks
    while True:
        await asyncio.create_task(asyncio.sleep(0.01))
        ticks += 1
asyncio.run(main())
"#;

#[test]
fn a_crash_ends_all_tasks() {
    let body = r#"
cluster(nodes=1)
await sleep(105)
before = view("n1")
fault.kill("n1")
fault.restart("n1")
await sleep(35)
works((before, view("n1")) == (10, 3), (before, view("n1")))
"#;
    assert_passes_with(TICKER, body);
}
