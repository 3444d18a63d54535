//! A test harness that runs a cluster of modules through a schedule of requests and faults. It records the
//! responses, the views and the messages between nodes.

use super::json;
use engine::{
    Director, DirectorInput, Engine, FaultRate, Latency, Limits, LinkScope, Links, Probability, Random,
    StopReason, World,
};
use modules::{ModuleRole, module};
use std::sync::Arc;
use trace::{EventKind, MessageId, Payload, ProcessId, ProcessKind, Time, Trace, Value};

/// An entry of a test's schedule. Nodes are identified by index, so 0 is n1.
#[derive(Debug, Clone)]
pub enum ClusterAction {
    Request(usize, Value),
    /// The client sends a line that need not be JSON.
    RawLine(usize, String),
    /// Sets the probability of loss between nodes, as numerator and denominator.
    SetLoss(u32, u32),
    /// Sets the probability of duplication between nodes, as numerator and denominator.
    SetDuplication(u32, u32),
    /// Cuts the link from the first node to the second, in that direction only.
    Cut(usize, usize),
    Heal,
    Kill(usize),
    Restart(usize),
    Pause(usize),
    Resume(usize),
    RecordViews,
}

pub fn request(node: usize, body: &str) -> ClusterAction {
    ClusterAction::Request(node, json(body))
}

pub fn broadcast(node: usize, value: i64) -> ClusterAction {
    request(node, &format!(r#"{{"type": "broadcast", "message": {value}}}"#))
}

pub fn read_all(nodes: usize, at_ms: u64) -> Vec<(u64, ClusterAction)> {
    (0..nodes).map(|node| (at_ms, request(node, r#"{"type": "read"}"#))).collect()
}

/// Sends the same request to every node at time 0.
pub fn request_all(nodes: usize, body: &str) -> Vec<(u64, ClusterAction)> {
    (0..nodes).map(|node| (0, request(node, body))).collect()
}

#[derive(Debug, Clone)]
pub struct NodeMessage {
    pub at_ms: u64,
    pub from: usize,
    pub to: usize,
    pub body: Value,
    /// This is 0 if the message was lost, and above 1 if it was duplicated.
    pub deliveries: usize,
    message: MessageId,
}

impl NodeMessage {
    pub fn kind(&self) -> &str {
        self.body.get("type").and_then(Value::as_text).unwrap_or_default()
    }

    pub fn list_len(&self, field: &str) -> usize {
        match self.body.get(field) {
            Some(Value::List(values)) => values.len(),
            _ => 0,
        }
    }
}

#[derive(Debug, Default)]
pub struct ClusterRun {
    /// The responses to the client, each with the index of its sender.
    pub responses: Vec<(usize, Value)>,
    /// The views of all nodes, for each [`ClusterAction::RecordViews`].
    pub views: Vec<Vec<Option<Value>>>,
    /// The messages between nodes, in the order in which they were sent.
    pub sent: Vec<NodeMessage>,
}

impl ClusterRun {
    /// Returns the result of the last read at each node.
    pub fn values_read(&self, nodes: usize) -> Vec<Vec<Value>> {
        (0..nodes).map(|node| self.last_read(node)).collect()
    }

    fn last_read(&self, node: usize) -> Vec<Value> {
        let list = |(from, response): &(usize, Value)| match response.get("messages") {
            Some(Value::List(values)) if *from == node => Some(values.clone()),
            _ => None,
        };
        self.responses.iter().rev().find_map(list).unwrap_or_else(|| panic!("node {node} was not read"))
    }

    /// Returns whether the last read at each node returned exactly `values`, in any order. `values` must be
    /// sorted.
    pub fn all_have(&self, nodes: usize, values: &[i64]) -> bool {
        self.values_read(nodes).iter().all(|values_read| sorted(values_read) == values)
    }

    pub fn responses_of_type(&self, kind: &str) -> Vec<&Value> {
        let has_type = |body: &&Value| body.get("type") == Some(&Value::text(kind));
        self.responses.iter().map(|(_, body)| body).filter(has_type).collect()
    }

    pub fn of_type(&self, kind: &str) -> Vec<&NodeMessage> {
        self.sent.iter().filter(|sent| sent.kind() == kind).collect()
    }

    /// Returns the messages that were sent at time `ms` or later.
    pub fn since(&self, ms: u64) -> Vec<&NodeMessage> {
        self.sent.iter().filter(|sent| sent.at_ms >= ms).collect()
    }
}

fn sorted(values: &[Value]) -> Vec<i64> {
    let mut numbers: Vec<i64> = values.iter().filter_map(Value::as_int).collect();
    numbers.sort_unstable();
    numbers
}

/// Runs the modules in `programs` as n1, n2 and so on. Each action has its time in ms, and the run ends
/// `settle_ms` after the last.
pub fn run_cluster(
    programs: &[&str],
    seed: u64,
    latency_ms: u64,
    actions: &[(u64, ClusterAction)],
    settle_ms: u64,
) -> ClusterRun {
    run_with_services(&[], programs, seed, latency_ms, actions, settle_ms)
}

/// The name, module and options of a service.
pub type ServiceSpec<'a> = (&'a str, &'a str, &'a [(String, Value)]);

/// Works like [`run_cluster`], and adds services. Their indices follow those of the nodes.
pub fn run_with_services(
    services: &[ServiceSpec<'_>],
    programs: &[&str],
    seed: u64,
    latency_ms: u64,
    actions: &[(u64, ClusterAction)],
    settle_ms: u64,
) -> ClusterRun {
    let mut world = World::new(Box::new(Random { seed }), Limits::default());
    world.set_latency(Latency::Constant(Time::from_ms(latency_ms)));
    let nodes = programs.iter().enumerate().map(|(index, program)| {
        let node_module =
            module(ModuleRole::Node, program).unwrap_or_else(|| panic!("there is no {program}"));
        let process = node_module.create_process(&[]).unwrap();
        world.join(&format!("n{}", index + 1), ProcessKind::Node, Some(process)).unwrap()
    });
    let mut nodes: Vec<ProcessId> = nodes.collect();
    for (name, program, options) in services {
        let process = module(ModuleRole::Service, program).unwrap().create_process(options).unwrap();
        nodes.push(world.join(name, ProcessKind::Service, Some(process)).unwrap());
    }
    let client = world.join("c1", ProcessKind::Client, None).unwrap();
    let mut actions = actions.to_vec();
    actions.sort_by_key(|(at_ms, _)| *at_ms);
    let director =
        ClusterDirector { nodes: nodes.clone(), client, actions, settle_ms, run: ClusterRun::default() };
    let mut engine = Engine::new(world, director);
    assert_eq!(engine.run(), StopReason::Done);
    let Engine { world, director, .. } = engine;
    let mut run = director.run;
    let recorder = world.into_record();
    assert!(recorder.diagnostics.is_empty(), "{:?}", recorder.diagnostics);
    run.sent = messages_between(&nodes, &recorder.trace);
    run
}

fn messages_between(nodes: &[ProcessId], trace: &Trace) -> Vec<NodeMessage> {
    let index_of = |process: &ProcessId| nodes.iter().position(|node| node == process);
    let mut messages: Vec<NodeMessage> = Vec::new();
    for event in &trace.events {
        match &event.kind {
            EventKind::Send { message, from, to, payload } => {
                let Some(from) = index_of(from) else {
                    continue;
                };
                let Some(to) = index_of(to) else {
                    continue;
                };
                let Payload::Body(body) = &**payload else {
                    continue;
                };
                let at_ms = event.at.as_ms();
                let body = body.clone();
                messages.push(NodeMessage { at_ms, from, to, body, deliveries: 0, message: *message });
            }
            EventKind::Deliver { message, .. } => {
                messages
                    .iter_mut()
                    .filter(|sent| sent.message == *message)
                    .for_each(|sent| sent.deliveries += 1);
            }
            _ => {}
        }
    }
    messages
}

struct ClusterDirector {
    nodes: Vec<ProcessId>,
    client: ProcessId,
    actions: Vec<(u64, ClusterAction)>,
    settle_ms: u64,
    run: ClusterRun,
}

impl ClusterDirector {
    fn action(&mut self, action: ClusterAction, world: &mut World) {
        let node = |index: usize| self.nodes[index];
        let chance = |(numerator, denominator)| {
            Some(FaultRate { probability: Probability { numerator, denominator }, scope: LinkScope::Nodes })
        };
        match action {
            ClusterAction::Request(index, body) => {
                world.send(self.client, node(index), Arc::new(Payload::Body(body)));
            }
            ClusterAction::RawLine(index, line) => {
                world.send(self.client, node(index), Arc::new(Payload::Text(line)));
            }
            ClusterAction::SetLoss(numerator, of) => world.set_loss(chance((numerator, of))),
            ClusterAction::SetDuplication(numerator, of) => world.set_duplication(chance((numerator, of))),
            ClusterAction::Cut(from, to) => {
                world.cut(Links::from([(node(from), node(to))]));
            }
            ClusterAction::Heal => world.heal_network(),
            ClusterAction::Kill(index) => world.kill(node(index)),
            ClusterAction::Restart(index) => world.restart(node(index)),
            ClusterAction::Pause(index) => world.pause(node(index)),
            ClusterAction::Resume(index) => world.resume(node(index)),
            ClusterAction::RecordViews => {
                let views = self.nodes.iter().map(|node| world.view(*node)).collect();
                self.run.views.push(views);
            }
        }
    }
}

impl Director for ClusterDirector {
    fn handle(&mut self, input: DirectorInput<'_>, world: &mut World) -> bool {
        match input {
            DirectorInput::Start => {
                for (token, (at_ms, _)) in (0..).zip(&self.actions) {
                    world.schedule_wakeup(Time::from_ms(*at_ms), token);
                }
                let last_ms = self.actions.last().map_or(0, |(at_ms, _)| *at_ms);
                world.schedule_wakeup(Time::from_ms(last_ms + self.settle_ms), self.actions.len() as u64);
            }
            DirectorInput::Time { token } => match self.actions.get(token as usize) {
                Some((_, action)) => self.action(action.clone(), world),
                None => return false,
            },
            DirectorInput::Message { from, payload, .. } => {
                let Payload::Body(body) = &**payload else { panic!("expected a JSON body") };
                let index = self
                    .nodes
                    .iter()
                    .position(|node| *node == from)
                    .expect("only nodes and services respond");
                self.run.responses.push((index, body.clone()));
            }
            DirectorInput::Stream { .. } => {}
        }
        true
    }
}
