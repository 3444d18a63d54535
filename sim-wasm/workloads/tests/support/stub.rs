//! A node that responds to any workload with placeholders that match the schema, or misbehaves in one chosen
//! way.

use engine::{Context, Effect, Input, Process};
use std::collections::BTreeMap;
use std::sync::Arc;
use trace::{Payload, ProcessId, Time, Value};
use workloads::{FieldType, Rpc, RpcField, WORKLOADS};

#[derive(Debug, Clone)]
pub enum StubBehaviour {
    Responds,
    RespondsAfter(Time),
    /// Delays the given number of first responses, and sends the others immediately.
    DelaysFirst(u64, Time),
    IsSilent,
    /// Ignores the given number of first requests, and then responds with this error code.
    IsSilentThenFails(u64, i64),
    /// Responds with this error code.
    Fails(i64),
    /// Responds with this JSON to everything except the setup request.
    RespondsWith(&'static str),
}

#[derive(Debug, Clone)]
pub struct StubNode {
    rpcs: &'static [Rpc],
    behaviour: StubBehaviour,
    request_count: u64,
    delayed: BTreeMap<u64, (ProcessId, Value)>,
}

impl StubNode {
    pub fn new(workload: &str, behaviour: StubBehaviour) -> Self {
        let info = WORKLOADS.iter().find(|info| info.name == workload).expect("the workload exists");
        Self { rpcs: info.rpcs, behaviour, request_count: 0, delayed: BTreeMap::new() }
    }

    fn valid_response(&self, request: &Value) -> Value {
        let name = request.get("type").and_then(Value::as_text).expect("a request has a type");
        let rpc = self.rpcs.iter().find(|rpc| rpc.name == name).expect("every request has a schema");
        let fields = rpc.response.iter().map(|field| (field.name.to_owned(), placeholder(field, request)));
        let head = [("type".to_owned(), Value::Text(format!("{name}_ok")))];
        Value::map(head.into_iter().chain(fields))
    }
}

/// Returns the request's field of the same name, or else an empty value of the right type.
fn placeholder(field: &RpcField, request: &Value) -> Value {
    let empty = match field.field_type {
        FieldType::Any => Value::Null,
        FieldType::Int => Value::Int(0),
        FieldType::Text => Value::text(""),
        FieldType::List => Value::List(Vec::new()),
        FieldType::Map | FieldType::MapOfLists => Value::Map(Vec::new()),
    };
    request.get(field.name).cloned().unwrap_or(empty)
}

fn respond(to: ProcessId, request: &Value, response: Value, context: &mut Context<'_>) {
    let Value::Map(mut pairs) = response else { panic!("a response is a map") };
    pairs.push(("in_reply_to".to_owned(), request.get("msg_id").expect("a request has an id").clone()));
    context.effects.push(Effect::Send { to, payload: Arc::new(Payload::Body(Value::Map(pairs))) });
}

fn error(code: i64) -> Value {
    Value::map([("type", Value::text("error")), ("code", Value::Int(code))])
}

impl Process for StubNode {
    fn handle(&mut self, input: Input<'_>, context: &mut Context<'_>) {
        let delivery = match input {
            Input::Message(delivery) => delivery,
            Input::Timer { token } => {
                let (from, request) =
                    self.delayed.remove(&token).expect("every timer belongs to a delayed request");
                return respond(from, &request, self.valid_response(&request), context);
            }
            _ => return,
        };
        let Payload::Body(request) = &**delivery.payload else { return };
        let from = delivery.from;
        self.request_count += 1;
        let is_setup = request.get("type").and_then(Value::as_text) == Some("topology");
        match self.behaviour {
            StubBehaviour::RespondsWith(text) if !is_setup => {
                respond(from, request, Value::from_json(text).unwrap(), context);
            }
            StubBehaviour::IsSilent => {}
            StubBehaviour::IsSilentThenFails(first, _) if self.request_count <= first => {}
            StubBehaviour::Fails(code) | StubBehaviour::IsSilentThenFails(_, code) => {
                respond(from, request, error(code), context);
            }
            StubBehaviour::RespondsAfter(after) => self.respond_after(from, request, after, context),
            StubBehaviour::DelaysFirst(first, after) if self.request_count <= first => {
                self.respond_after(from, request, after, context);
            }
            StubBehaviour::Responds | StubBehaviour::DelaysFirst(..) | StubBehaviour::RespondsWith(_) => {
                respond(from, request, self.valid_response(request), context);
            }
        }
    }

    fn on_crash(&mut self) {
        self.delayed.clear();
    }

    fn fork(&self) -> Option<Box<dyn Process>> {
        Some(Box::new(self.clone()))
    }
}

impl StubNode {
    fn respond_after(&mut self, from: ProcessId, request: &Value, after: Time, context: &mut Context<'_>) {
        self.delayed.insert(self.request_count, (from, request.clone()));
        context.effects.push(Effect::SetTimer { token: self.request_count, after });
    }
}
