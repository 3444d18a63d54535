//! Tests the connections of the node API through `judge::run`.

use crate::common::handler::{UPPERCASE_SERVER, assert_passes, assert_passes_in, error_and_line, program};

#[test]
fn a_connection_carries_bytes_both_ways_and_ends() {
    assert_passes(
        UPPERCASE_SERVER,
        r#"
conn = await connect("n2")
assert conn.peer == "n2"
assert conn.write("hello ") == 6 and conn.write(b"world") == 5
conn.end()
assert await read_all(conn, 3) == b"HELLO WORLD"
assert await conn.read() == b""
try:
    conn.write("more")
    assert False
except ConnectionError as error:
    assert "was ended" in str(error)
"#,
    );
}

#[test]
fn a_writer_blocks_until_the_send_buffer_has_room() {
    assert_passes(
        UPPERCASE_SERVER,
        r#"
conn = await connect("n2")
room = conn.write(b"x" * 1_000_000)
assert room == 65536, room
assert conn.write(b"y") == 0
await conn.writable()
assert conn.write(b"z") == 1
await write_all(conn, b"z" * 300_000)
conn.end()
received = await read_all(conn, 100_000)
assert received == b"X" * room + b"Z" * 300_001, len(received)
"#,
    );
    // `writable` also returns if the buffer was filled exactly and no write was cut short.
    assert_passes(
        UPPERCASE_SERVER,
        "conn = await connect(\"n2\")\nassert conn.write(b\"x\" * 65536) == 65536\nawait conn.writable()\n",
    );
}

#[test]
fn a_process_without_an_accept_handler_refuses_connections() {
    let go = r#"
for dest in ["n2", "c1", "n1"]:
    try:
        await connect(dest)
        assert False
    except ConnectionRefusedError as error:
        assert "refused" in str(error)
"#;
    assert_passes("", go);
    // The error is an `OSError`, but not one of the subclasses that a disk raises.
    assert_passes(
        "",
        "try:\n    await connect(\"n2\")\nexcept FileNotFoundError:\n    assert False\nexcept OSError:\n    pass\n",
    );
}

#[test]
fn a_node_may_connect_to_itself() {
    let server = UPPERCASE_SERVER.replace("    assert conn.peer == \"n1\"\n", "");
    assert_passes(
        &server,
        "conn = await connect(node.id)\nconn.write(\"me\")\nconn.end()\nassert await read_all(conn, 9) == b\"ME\"\n",
    );
}

#[test]
fn a_reset_raises_errors_at_the_peer() {
    assert_passes(
        "@node.accept\nasync def serve(conn):\n    assert await conn.read() == b\"x\"\n    conn.reset()\n    conn.reset()\n",
        r#"
conn = await connect("n2")
conn.write("x")
for again in range(2):
    try:
        await conn.read()
        assert False
    except ConnectionResetError as error:
        assert "reset" in str(error)
try:
    await conn.writable()
    assert False
except ConnectionError:
    pass
"#,
    );
}

#[test]
fn a_connection_breaks_when_the_peer_crashes() {
    let program = program(
        "conn = None\n@node.accept\nasync def serve(conn):\n    await conn.read()\n@node.on(\"prepare\")\nasync def prepare(msg):\n    global conn\n    conn = await connect(\"n2\")\n    reply(msg, {\"type\": \"prepare_ok\"})\n",
        "try:\n    await conn.read()\n    assert False\nexcept ConnectionError:\n    pass\n",
    );
    assert_passes_in(&program, "peer_crash");
}

#[test]
fn replay_locates_an_exception_that_depends_on_a_connection_read() {
    let go = "conn = await connect(\"n2\")\nconn.write(\"hello\")\nconn.end()\ngot = await read_all(conn, 2)\nawait sleep(1)\nraise ValueError(got)\n";
    let (message, line) = error_and_line(&program(UPPERCASE_SERVER, go), "go");
    assert_eq!((message.as_str(), line.as_str()), ("ValueError: b'HELLO'", "raise ValueError(got)"));
    let top_level =
        "@node.accept\nasync def serve(conn):\n    got = await conn.read()\n    raise KeyError(conn.peer)\n";
    let go = "conn = await connect(\"n2\")\nconn.write(\"hello\")\nawait sleep(100)\n";
    let (message, line) = error_and_line(&program(top_level, go), "go");
    assert_eq!((message.as_str(), line.as_str()), ("KeyError: n1", "raise KeyError(conn.peer)"));
}

#[test]
fn an_uncaught_refusal_is_reported_as_a_connection_error() {
    let (message, line) = error_and_line(&program("", "await connect(\"n2\")"), "go");
    assert!(message.starts_with("ConnectionError: the connection was refused"), "{message}");
    assert_eq!(line, "await connect(\"n2\")");
}

#[test]
fn closing_a_connection_fails_the_calls_that_wait_on_it() {
    for (close, wait) in [("reset", "read"), ("reset", "writable"), ("end", "writable")] {
        let go = format!(
            r#"
conn = await connect("n2")
while conn.write(b"x" * 65536):
    await sleep(5)
after(100, lambda: conn.{close}())
try:
    await conn.{wait}()
    assert False
except ConnectionError:
    pass
"#
        );
        assert_passes("@node.accept\ndef ignore(conn):\n    pass\n", &go);
    }
}
