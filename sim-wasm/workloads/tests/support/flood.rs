//! The broadcast node of Maelstrom's tutorial. It forwards each new value to its neighbours, without
//! acknowledgements.

use engine::{Context, Effect, Input, Process};
use std::sync::Arc;
use trace::{Payload, ProcessId, Value};

/// Decides whether a node also forwards a value to the neighbour that sent it.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Forwarding {
    ToAll,
    SkipSender,
}

#[derive(Debug, Clone)]
pub struct TutorialNode {
    forwarding: Forwarding,
    neighbours: Vec<ProcessId>,
    messages: Vec<Value>,
    /// The workload's values are small integers, so they serve as indices here.
    known: Vec<bool>,
}

impl TutorialNode {
    pub const fn new(forwarding: Forwarding) -> Self {
        Self { forwarding, neighbours: Vec::new(), messages: Vec::new(), known: Vec::new() }
    }

    fn topology(&mut self, topology: &Value, context: &Context<'_>) {
        let own_neighbours =
            topology.get(context.directory.name(context.me)).expect("the topology names every node");
        let Value::List(names) = own_neighbours else { panic!("neighbours are a list") };
        let id = |name: &Value| context.directory.id(name.as_text().unwrap()).unwrap();
        self.neighbours = names.iter().map(id).collect();
    }

    fn broadcast(&mut self, from: ProcessId, message: &Value, context: &mut Context<'_>) {
        let number = message.as_int().unwrap() as usize;
        if self.known.len() <= number {
            self.known.resize(number + 1, false);
        }
        if std::mem::replace(&mut self.known[number], true) {
            return;
        }
        self.messages.push(message.clone());
        let body = Value::map([("type", Value::text("broadcast")), ("message", message.clone())]);
        let payload = Arc::new(Payload::Body(body));
        for to in &self.neighbours {
            if self.forwarding == Forwarding::ToAll || *to != from {
                context.effects.push(Effect::Send { to: *to, payload: Arc::clone(&payload) });
            }
        }
    }
}

impl Process for TutorialNode {
    fn handle(&mut self, input: Input<'_>, context: &mut Context<'_>) {
        let Input::Message(delivery) = input else { return };
        let Payload::Body(body) = &**delivery.payload else { return };
        let request = body.get("type").and_then(Value::as_text).unwrap();
        let mut response = Vec::new();
        match request {
            "topology" => self.topology(body.get("topology").unwrap(), context),
            "broadcast" => self.broadcast(delivery.from, body.get("message").unwrap(), context),
            "read" => response.push(("messages".to_owned(), Value::List(self.messages.clone()))),
            _ => panic!("{request} is not a request of this workload"),
        }
        // Messages from neighbours have no `msg_id` and need no response.
        let Some(id) = body.get("msg_id") else { return };
        response.insert(0, ("type".to_owned(), Value::Text(format!("{request}_ok"))));
        response.push(("in_reply_to".to_owned(), id.clone()));
        let payload = Arc::new(Payload::Body(Value::Map(response)));
        context.effects.push(Effect::Send { to: delivery.from, payload });
    }

    fn on_crash(&mut self) {
        *self = Self::new(self.forwarding);
    }

    fn fork(&self) -> Option<Box<dyn Process>> {
        Some(Box::new(self.clone()))
    }
}
