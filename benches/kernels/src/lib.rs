//! The inner loops of the engine benchmark: nodes that only forward messages, and as a baseline a plain heap
//! with the same event times.
//!
//! The caller measures the time (`main.rs` natively, `time.mjs` in Node). So both measure the same code, and
//! the WebAssembly needs no imports.

use dary_heap::QuaternaryHeap;
use engine::{
    Context, Director, DirectorInput, Effect, Engine, Input, Latency, Limits, Process, Random, World,
};
use std::cmp::Reverse;
use std::hint::black_box;
use std::sync::Arc;
use trace::{Payload, ProcessId, ProcessKind, Time, Value};

const NODES: u32 = 16;
const HOP_LATENCY: Time = Time::from_ms(1);

/// Forwards every message to the next node.
#[derive(Clone)]
struct RingNode {
    next: ProcessId,
    initial_messages: u32,
    payload: Arc<Payload>,
}

impl Process for RingNode {
    fn handle(&mut self, input: Input<'_>, context: &mut Context<'_>) {
        let send = |payload: &Arc<Payload>| Effect::Send { to: self.next, payload: Arc::clone(payload) };
        match input {
            Input::Start => context.effects.extend((0..self.initial_messages).map(|_| send(&self.payload))),
            Input::Message(delivery) => context.effects.push(send(delivery.payload)),
            _ => {}
        }
    }

    fn on_crash(&mut self) {}

    fn fork(&self) -> Option<Box<dyn Process>> {
        Some(Box::new(self.clone()))
    }
}

struct RingBenchmark {
    pending: u32,
}

impl Director for RingBenchmark {
    fn handle(&mut self, input: DirectorInput<'_>, world: &mut World) -> bool {
        if matches!(input, DirectorInput::Start) {
            world.set_latency(Latency::Constant(HOP_LATENCY));
            for node in 0..NODES {
                let next = ProcessId((node + 1) % NODES);
                let payload = Arc::new(Payload::Body(Value::Null));
                let ring_node = RingNode { next, initial_messages: self.pending / NODES, payload };
                world.join(&format!("n{}", node + 1), ProcessKind::Node, Some(Box::new(ring_node)));
            }
        }
        true
    }
}

/// Runs the engine with `pending` messages in flight (a multiple of 16) for about `deliveries` deliveries.
/// Returns the actual number.
#[must_use]
pub fn engine(pending: u32, deliveries: u32) -> u64 {
    let limits = Limits { events_max: u64::MAX, time_max: Time(u64::MAX), ..Limits::default() };
    let mut world = World::new(Box::new(Random { seed: 1 }), limits);
    world.keep_events(false);
    let mut engine = Engine::new(world, RingBenchmark { pending });
    // Each message causes two events: its send and its delivery.
    engine.run_to(u64::from(deliveries) * 2);
    engine.world.recorder().statistics.delivered
}

/// Pops the earliest of `pending` entries and pushes it back as the latest, `deliveries` times. Returns the
/// number of iterations.
#[must_use]
pub fn bare_heap(pending: u32, deliveries: u32) -> u64 {
    let mut heap: QuaternaryHeap<Reverse<(Time, u32, u32)>> =
        (0..pending).map(|slot| Reverse((HOP_LATENCY, slot, slot))).collect();
    let mut sequence = pending;
    let mut done = 0;
    for _ in 0..deliveries {
        let Some(Reverse((at, _, slot))) = heap.pop() else { break };
        heap.push(black_box(Reverse((at + HOP_LATENCY, sequence, slot))));
        sequence = sequence.wrapping_add(1);
        done += 1;
    }
    done
}

/// The WebAssembly interface, which uses only plain numbers.
#[cfg(target_arch = "wasm32")]
#[allow(unsafe_code, reason = "`no_mangle` exports safe functions to JavaScript")]
mod exports {
    #[unsafe(no_mangle)]
    pub extern "C" fn engine(pending: u32, deliveries: u32) -> f64 {
        super::engine(pending, deliveries) as f64
    }

    #[unsafe(no_mangle)]
    pub extern "C" fn bare_heap(pending: u32, deliveries: u32) -> f64 {
        super::bare_heap(pending, deliveries) as f64
    }
}

#[cfg(test)]
mod tests {
    #[test]
    fn both_kernels_perform_the_requested_number_of_deliveries() {
        for pending in [16, 256] {
            let arrived = super::engine(pending, 10_000);
            assert!((9_000..=10_100).contains(&arrived), "{arrived}");
            assert_eq!(super::bare_heap(pending, 10_000), 10_000);
        }
    }
}
