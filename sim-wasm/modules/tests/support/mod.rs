//! A test harness that sends requests to one process, one at a time, and collects the responses.

pub mod cluster;

use engine::{Director, DirectorInput, Engine, Limits, Process, Random, World};
use modules::{ModuleRole, module};
use std::sync::Arc;
use trace::{Payload, ProcessId, ProcessKind, Value};

#[derive(Debug, Clone)]
pub enum ScriptStep {
    /// The client with this index sends a request. The next step waits for the response.
    Request(usize, Value),
    /// The process crashes and restarts.
    Restart,
}

pub fn json(text: &str) -> Value {
    Value::from_json(text).unwrap_or_else(|error| panic!("{text}: {error}"))
}

pub fn request(client: usize, body: &str) -> ScriptStep {
    ScriptStep::Request(client, json(body))
}

/// The services of Maelstrom; the first three are stores.
pub const SERVICES: [&str; 4] = ["lin-kv", "seq-kv", "lww-kv", "lin-tso"];

/// Runs a script against the named service, and returns its responses in order.
pub fn run_service(name: &str, seed: u64, steps: &[ScriptStep]) -> Vec<Value> {
    let service = module(ModuleRole::Service, name).unwrap_or_else(|| panic!("there is no service {name}"));
    let program = service.create_process(&[]).unwrap();
    run_process(program, seed, steps)
}

/// Runs a script against the named node, and returns its last response.
pub fn last_response(name: &str, steps: &[ScriptStep]) -> Value {
    let node = module(ModuleRole::Node, name).unwrap().create_process(&[]).unwrap();
    run_process(node, 1, steps).pop().unwrap()
}

/// Runs a script against a process, and returns its responses in order.
pub fn run_process(program: Box<dyn Process>, seed: u64, steps: &[ScriptStep]) -> Vec<Value> {
    let mut world = World::new(Box::new(Random { seed }), Limits::default());
    let server = world.join("service", ProcessKind::Service, Some(program)).unwrap();
    let clients =
        (0..=CLIENT_INDEX_MAX).map(|n| world.join(&format!("c{n}"), ProcessKind::Client, None).unwrap());
    let clients = clients.collect();
    let director =
        SequentialClient { server, clients, steps: steps.to_vec(), next: 0, responses: Vec::new() };
    let mut engine = Engine::new(world, director);
    engine.run();
    engine.director.responses
}

const CLIENT_INDEX_MAX: usize = 3;

struct SequentialClient {
    server: ProcessId,
    clients: Vec<ProcessId>,
    steps: Vec<ScriptStep>,
    next: usize,
    responses: Vec<Value>,
}

impl Director for SequentialClient {
    fn handle(&mut self, input: DirectorInput<'_>, world: &mut World) -> bool {
        if let DirectorInput::Message { payload, .. } = input {
            let Payload::Body(body) = &**payload else { panic!("expected a JSON body, got {payload:?}") };
            self.responses.push(body.clone());
        }
        while let Some(step) = self.steps.get(self.next) {
            self.next += 1;
            match step {
                ScriptStep::Request(client, body) => {
                    let payload = Arc::new(Payload::Body(body.clone()));
                    world.send(self.clients[*client], self.server, payload);
                    return true;
                }
                ScriptStep::Restart => {
                    world.kill(self.server);
                    world.restart(self.server);
                }
            }
        }
        false
    }
}

pub fn number(body: &Value, field: &str) -> Option<i64> {
    body.get(field).and_then(Value::as_int)
}

pub fn error_code(response: &Value) -> Option<i64> {
    number(response, "code")
}

/// Returns the number in a read response, or 0 if the key does not exist.
pub fn number_read(response: &Value) -> i64 {
    match response.get("value") {
        Some(value) => value.as_int().unwrap_or_else(|| panic!("no number was read: {response}")),
        None => {
            assert_eq!(error_code(response), Some(20), "{response}");
            0
        }
    }
}
