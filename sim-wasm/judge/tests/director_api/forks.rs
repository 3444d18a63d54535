//! Tests forks and snapshots of a run that has a Python scenario and Python nodes.

use crate::director_api::support::{NODE, spec};
use engine::{Engine, Limits, Random, StopReason, World};
use python::{
    NodeProgram, NodeRules, ProgramProvider, ProvidedProgram, Scenarios, ScriptDirector, ScriptNodes,
};
use std::sync::Arc;
use trace::{Digest, Trace, Value};

#[derive(Clone)]
struct SingleProgram(Arc<ScriptNodes>);

impl ProgramProvider for SingleProgram {
    fn node(&mut self, _: &str, rules: &NodeRules, _: Option<&str>) -> ProvidedProgram {
        Ok(Box::new(self.0.node(rules)?))
    }

    fn service(&mut self, name: &str, _: &[(String, Value)]) -> ProvidedProgram {
        let service = modules::module(modules::ModuleRole::Service, name).expect("the service exists");
        Ok(service.create_process(&[]).expect("the service needs no options"))
    }

    fn fork(&self) -> Option<Box<dyn ProgramProvider>> {
        Some(Box::new(self.clone()))
    }
}

/// This scenario covers the state that a fork must copy: requests, random numbers, a crash point, a trigger
/// and a workload.
const SCENARIO: &str = r#"
nodes = cluster(nodes=3, latency=exponential(10), clients=exponential(3))
service("lin-kv")
net.loss(1, 5)
net.flap("halves", on=40, off=60)
fault.crash("n2", after="disk.append", nth=2)
clock.drift("n3", 500)
async def load(name):
    c = client()
    for i in range(5):
        kind = random.choice(["relay", "put", "echo", "nap"])
        await c.call(name, {"type": kind, "to": random.choice(nodes), "file": "wal", "text": "x", "ms": 7, "echo": i}, timeout=100)
async def inject_fault():
    await wait_for(delivered="relay", nth=2, timeout=300)
    net.isolate(random.choice(nodes))
    c = client()
    await c.call("lin-kv", {"type": "write", "key": 1, "value": random.random() > 0.5})
w = workload.echo(clients=2, nodes=["n1"], rate=50, until=300)
await gather(*[load(name) for name in nodes], inject_fault(), w.run())
await heal(200)
await w.finish()
works(len(w.ops()) > 5 and all(op["ended"] is not None for op in w.ops()), f"{len(w.ops())}")
works(view("n1") is not None, f"{view('n1')}")
"#;

/// With this end, a node has waiting tasks, timers of the event loop and a waiting top level.
const TASKS: &str = "
import asyncio
async def main():
    while True:
        _, slow = await asyncio.wait([asyncio.create_task(sleep(ms)) for ms in [30, 90]], timeout=0.05)
        print(slow.pop().cancel())
asyncio.run(main())
";

fn engine(seed: u64) -> Engine<ScriptDirector> {
    let source = format!("{NODE}{}", if seed == 3 { TASKS } else { "" });
    let nodes = ScriptNodes::new(NodeProgram::single(&source).unwrap());
    let scenarios = Scenarios::parse(&spec(SCENARIO).scenarios, &[]).unwrap();
    let director = ScriptDirector::new(scenarios, "play", Box::new(SingleProgram(Arc::new(nodes))));
    Engine::new(World::new(Box::new(Random { seed }), Limits::default()), director)
}

fn digest(engine: &Engine<ScriptDirector>) -> Digest {
    let recorder = engine.world.recorder();
    let events = recorder.log.iter().cloned().collect();
    Digest::of(&Trace { processes: recorder.processes.clone(), events })
}

#[test]
fn a_fork_continues_exactly_like_the_original() {
    for seed in 1..=3 {
        let mut reference = engine(seed);
        assert_eq!(reference.run(), StopReason::Done, "{:#?}", reference.world.recorder().diagnostics);
        let event_count = reference.world.recorder().log.len() as u64;
        assert!(event_count > 150, "{event_count} events");
        for eighths in 1..8 {
            let mut original = engine(seed);
            original.run_to(event_count * eighths / 8);
            let mut copy = original.fork().expect("scenario and nodes can be copied");
            copy.run();
            assert_eq!(digest(&copy), digest(&reference), "seed {seed}, from {eighths}/8 on");
            assert_eq!(copy.director.outcomes(), reference.director.outcomes());
            // Running the fork must not affect the original.
            original.run();
            assert_eq!(digest(&original), digest(&reference), "seed {seed}, copied at {eighths}/8");
        }
    }
}
