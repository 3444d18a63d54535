//! Tests triggers. A scenario that waits for an event resumes before simulated time advances.

use crate::director_api::support::assert_passes;

#[test]
fn every_kind_of_trigger_fires_at_the_time_of_its_event() {
    let cases = [
        ("sent='note', src='n1'", "c.send('n1', {'type': 'notify', 'to': ['n2']})", 0),
        (
            "sent=True, type='note', dest='n2', nth=3",
            "c.send('n1', {'type': 'notify', 'to': ['n2'], 'n': 3})",
            0,
        ),
        ("delivered='note', dest='n2'", "c.send('n1', {'type': 'notify', 'to': ['n2']})", 10),
        ("delivered=True, src='n1', dest='n3'", "c.send('n1', {'type': 'notify', 'to': ['n2', 'n3']})", 10),
        (
            "disk='append', node='n1', file='wal'",
            "c.send('n1', {'type': 'put', 'file': 'wal', 'text': 'x'})",
            0,
        ),
        ("disk=True, nth=2", "c.send('n1', {'type': 'put', 'file': 'wal', 'text': 'x'})", 0),
        ("synced='wal'", "c.send('n1', {'type': 'put', 'file': 'wal', 'text': 'x'})", 1),
        ("synced=True, node='n1'", "c.send('n1', {'type': 'put', 'file': 'wal', 'text': 'x'})", 1),
        ("started='n2'", "fault.kill('n2'); fault.restart('n2')", 0),
        ("logged='am up', node='n2'", "fault.kill('n2'); fault.restart('n2')", 0),
    ];
    for (trigger, action, delay_ms) in cases {
        assert_passes(&format!(
            r#"
cluster(nodes=3, latency=constant(10))
c = client()
await sleep(5)
start = now()
async def wait():
    return await wait_for({trigger}, timeout=1000), now() - start
async def act():
    {action}
came, _ = await gather(wait(), act())
works(came == (True, {delay_ms}), f"{{came}}")
works(await wait_for({trigger}, timeout=30) is False, "once")
"#
        ));
    }
}

#[test]
fn a_trigger_counts_distinct_receivers_and_a_cut_drops_the_remaining_messages() {
    assert_passes(
        r#"
nodes = cluster(nodes=5, latency=uniform(5, 50))
c = client()
async def broadcast():
    await c.rpc("n1", {"type": "notify", "to": nodes[1:], "n": 3})
async def inject_fault():
    works(await wait_for(delivered="note", src="n1", nth=2, receivers=True, timeout=1000), "the trigger fired")
    fault.kill("n1")
    net.isolate("n1")
    reached = [n for n in nodes[1:] if view(n)["notes"]]
    works(len(reached) == 2, f"two were reached: {reached}")
await gather(broadcast(), inject_fault())
await sleep(100)
reached = [n for n in nodes[1:] if view(n)["notes"]]
works(len(reached) == 2, f"and no third: {reached}")
"#,
    );
}

#[test]
fn concurrent_triggers_have_independent_timeouts() {
    assert_passes(
        r#"
cluster(nodes=2, latency=constant(10))
c = client()
async def wait(kind, timeout):
    return await wait_for(delivered=kind, timeout=timeout), now()
async def notify():
    await sleep(100)
    await c.rpc("n1", {"type": "notify", "to": ["n2"]})
got = await gather(wait("note", 50), wait("note", 500), wait("never", 200), notify())
works(got[:3] == [(False, 50), (True, 110), (False, 200)], f"{got}")
"#,
    );
}
