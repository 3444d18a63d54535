//! Tests connections from a scenario's clients to an echo server written in Rust.

use crate::director_api::support::spec;
use engine::{Context, Engine, Input, Limits, Notice, Process, Random, ReadResult, Socket, World};
use python::{NodeRules, ProgramProvider, ProvidedProgram, Scenarios, ScriptDirector};
use std::collections::{BTreeMap, BTreeSet};
use trace::{Event, EventKind, Outcome, StreamEvent, Value};

/// Echoes every byte, and ends its side of a connection after the peer does.
#[derive(Debug, Clone, Default)]
struct ByteEchoServer {
    pending: BTreeMap<Socket, Vec<u8>>,
    ended: BTreeSet<Socket>,
}

impl ByteEchoServer {
    fn echo(&mut self, socket: Socket, context: &mut Context<'_>) {
        while let Ok(read) = context.streams.read(socket, 1_000) {
            match read {
                ReadResult::Bytes(data) => self.pending.entry(socket).or_default().extend(data),
                ReadResult::WouldBlock => break,
                ReadResult::End => {
                    self.ended.insert(socket);
                    break;
                }
            }
        }
        let pending = self.pending.entry(socket).or_default();
        let written = context.streams.write(socket, pending).unwrap_or_default();
        pending.drain(..written);
        if pending.is_empty() && self.ended.contains(&socket) {
            // The connection may already be closed.
            let _ = context.streams.shutdown(socket);
        }
    }
}

impl Process for ByteEchoServer {
    fn handle(&mut self, input: Input<'_>, context: &mut Context<'_>) {
        if let Input::Stream { socket, notice: Notice::Accepted | Notice::Readable | Notice::Writable } =
            input
        {
            self.echo(socket, context);
        }
    }

    fn on_crash(&mut self) {
        *self = Self::default();
    }

    fn fork(&self) -> Option<Box<dyn Process>> {
        Some(Box::new(self.clone()))
    }

    fn accepts_connections(&self) -> bool {
        true
    }
}

struct ByteEchoProvider;

impl ProgramProvider for ByteEchoProvider {
    fn node(&mut self, _: &str, _: &NodeRules, _: Option<&str>) -> ProvidedProgram {
        Ok(Box::new(ByteEchoServer::default()))
    }

    fn service(&mut self, name: &str, _: &[(String, Value)]) -> ProvidedProgram {
        let service = modules::module(modules::ModuleRole::Service, name).expect("the service exists");
        Ok(service.create_process(&[]).expect("the service needs no options"))
    }

    fn fork(&self) -> Option<Box<dyn ProgramProvider>> {
        Some(Box::new(Self))
    }
}

fn assert_passes(body: &str) -> Vec<Event> {
    let scenarios = Scenarios::parse(&spec(body).scenarios, &[]).unwrap();
    let director = ScriptDirector::new(scenarios, "play", Box::new(ByteEchoProvider));
    let mut engine = Engine::new(World::new(Box::new(Random { seed: 1 }), Limits::default()), director);
    let stop_reason = engine.run();
    assert!(engine.director.is_done(), "{stop_reason:?} {:#?}", engine.world.recorder().diagnostics);
    assert_eq!(engine.director.outcomes()["works"], Outcome::Pass);
    engine.world.into_record().trace.events
}

#[test]
fn echoed_bytes_arrive_before_the_end_of_the_stream() {
    assert_passes(
        r#"
cluster(nodes=1, clients=constant(10))
c = client()
conn = await c.connect("n1")
works(now() == 20 and streams.open("n1") == 1 and streams.open("c1") == 1, f"connected at {now()}")
works(conn.write(b"hello ") == 6 and conn.write("world") == 5, "all taken")
got = b""
while len(got) < 11:
    got += await conn.read(4)
works(got == b"hello world", f"{got}")
conn.end()
works(await conn.read() == b"" and await conn.read() == b"", "the end")
await sleep(50)
works(streams.open("n1") == 0 and streams.open("c1") == 0, "nothing is left open")
connections = trace.connections()
works(len(connections) == 1 and connections[0]["src"] == "c1" and connections[0]["dest"] == "n1", f"{connections}")
works(connections[0]["bytes"] == {"n1": 11, "c1": 11} and connections[0]["ended"] == ["n1", "c1"], f"{connections}")
works(connections[0]["accepted_at"] == 10 and connections[0]["reset_at"] is None, f"{connections}")
"#,
    );
}

#[test]
fn a_link_limits_buffer_and_segment_sizes_and_applies_backpressure() {
    let events = assert_passes(
        r#"
cluster(nodes=1, clients=constant(10))
c = client()
net.link("c1", "n1", send_buffer=100, receive_buffer=50, chunk=(1, 7))
conn = await c.connect("n1")
# The 50 bytes that fit into the receive buffer leave the send buffer immediately.
taken = [conn.write(b"x" * 300) for _ in range(3)]
works(taken == [100, 50, 0], f"as much as fits: {taken}")
start = now()
await conn.writable()
works(now() > start, "it waited for room")
works(conn.write(b"y" * 10) > 0, "there is room")
works(await conn.writable() is None, "there still is")
got = await conn.read(1000)
works(set(got.decode()) == {"x"}, f"{got}")
try:
    fault.pause("n1")
    conn.write(b"z" * 1000)
    await conn.writable(timeout=50)
    works(False, "there was room")
except TimeoutError as error:
    works("no room" in str(error), str(error))
await heal(10)
"#,
    );
    let segment_size = |event: &Event| match &event.kind {
        EventKind::Stream { detail: StreamEvent::Arrive { data, to }, .. } if to.0 == 0 => Some(data.len()),
        _ => None,
    };
    let segment_sizes: BTreeSet<usize> = events.iter().filter_map(segment_size).collect();
    assert!(
        segment_sizes.len() > 3 && segment_sizes.iter().all(|bytes| (1..=7).contains(bytes)),
        "{segment_sizes:?}"
    );
}

#[test]
fn connections_break_are_refused_and_time_out() {
    assert_passes(
        r#"
cluster(nodes=2, clients=constant(10))
service("lin-kv")
c = client()
async def fails(call, kind, part):
    try:
        await call
        works(False, f"{part}: it did not raise")
    except ConnectionError as error:
        works(kind == "connection" and part in str(error), f"{error}")
    except TimeoutError as error:
        works(kind == "timeout" and part in str(error), f"{error}")
await fails(c.connect("lin-kv"), "connection", "refused")
conn = await c.connect("n1")
await fails(conn.read(10, timeout=30), "timeout", "no bytes")
fault.kill("n1")
await fails(conn.read(10), "connection", "reset")
await fails(c.connect("n1"), "connection", "refused")
fault.kill("n2", silent=True)
await fails(c.connect("n2", timeout=100), "timeout", "connection request timed out")
await heal(10)
conn = await c.connect("n1")
async def cut():
    await sleep(20)
    conn.reset()
await gather(fails(conn.read(10), "connection", "reset"), cut())
try:
    conn.write(b"x")
    works(False, "written")
except ConnectionError as error:
    works("reset" in str(error), str(error))
works(trace.connections()[0]["refused_at"] is not None, "the trace records the refusal")
"#,
    );
}
