//! Runs the broadcast benchmark in Netsplit's engine, once without and once with a trace.

use engine::{
    Context, Director, DirectorInput, Effect, Engine, Input, Latency, Limits, Process, Random, StopReason,
    World,
};
use scenario::{FLOOD_MS, HOP_MS, INTERVAL_MS, NODES, Run, SETTLE_MS, SharedNode, VALUES};
use std::sync::Arc;
use trace::{Payload, ProcessId, ProcessKind, Time, Value};

/// Receives and forwards the messages of one node.
struct Relay {
    node: SharedNode,
}

impl Process for Relay {
    fn handle(&mut self, input: Input<'_>, context: &mut Context<'_>) {
        let Input::Message(delivery) = input else { return };
        let Payload::Body(Value::Text(text)) = &**delivery.payload else { return };
        let mut node = self.node.lock().expect("one thread runs everything");
        node.receive(text.as_bytes(), delivery.from.index(), context.now.as_ms(), |to| {
            context.effects.push(Effect::Send { to: process_id(to), payload: Arc::clone(delivery.payload) });
        });
    }

    fn on_crash(&mut self) {}

    fn fork(&self) -> Option<Box<dyn Process>> {
        None
    }
}

/// A director that creates the grid and sends the values.
struct GridDirector<'a> {
    nodes: &'a [SharedNode],
}

impl Director for GridDirector<'_> {
    fn handle(&mut self, input: DirectorInput<'_>, world: &mut World) -> bool {
        match input {
            DirectorInput::Start => self.start(world),
            DirectorInput::Time { token } if token == u64::from(VALUES) => return false,
            DirectorInput::Time { token } => send(token, world),
            _ => {}
        }
        true
    }
}

impl GridDirector<'_> {
    fn start(&self, world: &mut World) {
        let hop = Latency::Constant(Time::from_ms(HOP_MS));
        world.set_latency(hop);
        world.set_client_latency(hop);
        for (index, node) in self.nodes.iter().enumerate() {
            let relay = Relay { node: Arc::clone(node) };
            world.join(&format!("n{}", index + 1), ProcessKind::Node, Some(Box::new(relay)));
        }
        world.join("c1", ProcessKind::Client, None);
        world.schedule_wakeup(Time::ZERO, 0);
    }
}

fn send(value: u64, world: &mut World) {
    let payload = Arc::new(Payload::Body(Value::text(value.to_string())));
    world.send(process_id(NODES), process_id(value as usize % NODES), payload);
    let is_last = value + 1 == u64::from(VALUES);
    world.schedule_wakeup(Time::from_ms(if is_last { SETTLE_MS } else { INTERVAL_MS }), value + 1);
}

fn process_id(index: usize) -> ProcessId {
    ProcessId(u32::try_from(index).expect("the grid is small"))
}

fn run(name: &str, keeps_events: bool) -> Run {
    let run = Run::measure(name, |nodes| {
        let mut world = World::new(Box::new(Random { seed: 1 }), Limits::default());
        world.keep_events(keeps_events);
        let stop_reason = Engine::new(world, GridDirector { nodes }).run();
        assert_eq!(stop_reason, StopReason::Done);
    });
    assert_eq!(run.slowest_ms(), FLOOD_MS, "every hop takes HOP_MS");
    run
}

pub fn print() {
    Run::print(&[run("ours, trace off", false), run("ours, trace on", true)]);
}
