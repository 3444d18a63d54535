//! Tests connections between two nodes that run `transfers.py`: slow links, resets and exits.

use crate::director_api::support::assert_passes_with;

/// Runs `setup`, lets n1 connect to n2, and runs `body`.
fn assert_passes_over(setup: &str, body: &str) {
    let scenario = format!(
        r#"
cluster(nodes=2, latency=constant(20))
{setup}
c = client()
c.send("n1", dict(type="connect"))
await sleep(100)
async def write(name: str, times: int, **options) -> int:
    return (await c.rpc(name, dict(type="write", times=times, **options), timeout=9000))["accepted"]
{body}"#
    );
    assert_passes_with(include_str!("transfers.py"), &scenario);
}

#[test]
fn a_large_transfer_keeps_large_segments_and_uses_the_bandwidth() {
    let cases = [
        ("", 100, 110),
        ("net.link('n1', 'n2', bandwidth=100)", 3_020, 3_030),
        ("net.link('n1', 'n2', bandwidth=100, queue_bytes=10)", 3_020, 3_030),
        ("net.uplink('n1', 100)", 3_020, 3_030),
        ("net.uplink('n1', 400); net.link('n1', 'n2', bandwidth=100)", 3_020, 3_150),
    ];
    for (setup, ms_min, ms_max) in cases {
        let body = format!(
            r#"
await write("n1", 300_000)
await sleep(2000)
segments = trace.segments()
works(view("n2")["read"] == 300_000 and len(segments) < 500, len(segments))
works({ms_min} <= segments[-1]["at"] - 100 <= {ms_max}, segments[-1]["at"])
"#
        );
        assert_passes_over(setup, &body);
    }
}

#[test]
fn a_byte_waits_only_for_the_send_buffer() {
    assert_passes_over(
        "net.link('n1', 'n2', bandwidth=100, send_buffer=4096)",
        r#"
await write("n1", 100_000)
await write("n1", 1)
written_at = now()
await sleep(1000)
delay = trace.segments()[-1]["at"] - written_at
works(view("n2")["read"] == 100_001 and 45 < delay < 76, delay)
"#,
    );
}

#[test]
fn a_reset_reaches_both_ends_and_frees_the_link() {
    assert_passes_over(
        "net.link('n1', 'n2', bandwidth=100)",
        r#"
await write("n1", 60_000)
works([net.reset("c1", "n1"), net.reset("n2", "n1"), net.reset("n1", "n2")] == [0, 1, 0], "one connection")
await sleep(1)
works(view("n1")["closed"] == view("n2")["closed"] == "reset", "both ends")
works(trace.connections()[0]["reset_at"] == 100, "in the trace")
c.send("n1", {"type": "connect"})
await sleep(50)
await write("n1", 1)
await sleep(21)
works(view("n2")["read"] == 1, view("n2"))
"#,
    );
}

#[test]
fn each_direction_follows_the_current_rules_of_its_own_link() {
    assert_passes_over(
        "net.link('n1', 'n2', send_buffer=10); net.link('n2', 'n1', send_buffer=20)",
        r#"
accepted = [await write("n1", 50), await write("n2", 50)]
net.link("n2", "n1", send_buffer=30)
accepted += [await write("n1", 50), await write("n2", 50)]
works(accepted == [10, 20, 10, 30], accepted)
"#,
    );
}

#[test]
fn segments_are_listed_in_written_order_despite_retransmissions() {
    assert_passes_over(
        "net.link('n1', 'n2', chunk=(1, 3))",
        r#"
net.loss(1, 4)
await write("n1", 9, text="abcdefg")
await write("n2", 1, text="back")
await sleep(7000)
times = [segment["at"] for segment in trace.segments("n1")]
works(times != sorted(times), "a segment was retransmitted")
works(b"".join([segment["data"] for segment in trace.segments("n1")]) == b"abcdefg" * 9, "forth")
works(b"".join([segment["data"] for segment in trace.segments(dest="n1")]) == b"back", "back")
"#,
    );
}

#[test]
fn bytes_written_before_an_exit_arrive_unless_the_connection_breaks() {
    let cases = [
        ("", "(True, 'end', 0)"),
        ("net.loss(1, 4)", "(True, 'end', 0)"),
        ("fault.restart('n1')", "(True, 'end', 0)"),
        ("fault.pause('n2'); await sleep(500); fault.resume('n2')", "(True, 'end', 0)"),
        ("await write('n2', 1)", "(False, 'reset', 0)"),
        ("fault.restart('n1'); fault.power_cut(['n1'])", "(False, None, 1)"),
    ];
    for (action, expected) in cases {
        let body = format!(
            r#"
await write("n1", 20_000, exit=True)
{action}
await sleep(9000)
result = view("n2")["read"] == 20_000, view("n2")["closed"], streams.open("n2")
works(result == {expected} and streams.open("n1") == 0, result)
"#
        );
        assert_passes_over("net.link('n1', 'n2', bandwidth=100, receive_buffer=8000)", &body);
    }
}

#[test]
fn a_client_that_ends_its_connection_stops_waiting_for_room() {
    assert_passes_over(
        "",
        r#"
net.link("c1", "n2", send_buffer=1, receive_buffer=1)
fault.pause("n2")
conn = await c.connect("n2")
while conn.write("x"):
    pass
waiting = start(conn.writable(timeout=100))
await sleep(10)
conn.end()
try:
    await waiting
except ConnectionError as error:
    works("was ended" in str(error), error)
"#,
    );
}
