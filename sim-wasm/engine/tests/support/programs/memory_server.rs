//! An in-memory server. On request it stores and replicates values, reads its clock or does CPU work. As an
//! interceptor, it alters messages.

use super::{IncomingRequest, log, peers, send_value};
use engine::{Context, Delivery, Effect, Input, Process};
use std::collections::BTreeMap;
use std::sync::Arc;
use trace::{Payload, ProcessId, Time, Value};

/// The start of a run in microseconds since 1970. Responses give clock readings relative to it.
const EPOCH: i64 = 1_704_067_200_000_000;

#[derive(Debug, Clone, Default)]
pub struct MemoryServer {
    values: Vec<Value>,
    initial_peers: Vec<ProcessId>,
    pending: BTreeMap<u64, IncomingRequest>,
    last_token: u64,
}

impl MemoryServer {
    fn on_message(&mut self, request: IncomingRequest, context: &mut Context<'_>) {
        let value = request.value.clone();
        match request.kind.as_str() {
            "put" | "replicate" => self.values.push(value),
            "broadcast" => self.replicate(&peers(context), value, context),
            "broadcast-to-initial-peers" => self.replicate(&self.initial_peers.clone(), value, context),
            "forward" => self.forward(value, context),
            "exit" => context.effects.push(Effect::Exit),
            "work" => return self.work(request, context),
            _ => {}
        }
        request.respond(self.response_fields(&request, context), context);
    }

    fn response_fields(
        &self,
        request: &IncomingRequest,
        context: &Context<'_>,
    ) -> Vec<(&'static str, Value)> {
        let clock = context.clock.0 as i64 - EPOCH;
        let uncertainty = context.uncertainty.0 as i64;
        match request.kind.as_str() {
            "read" => vec![("values", Value::List(self.values.clone()))],
            "clock" => vec![("clock", Value::Int(clock))],
            "interval" => vec![
                ("earliest", Value::Int(clock - uncertainty)),
                ("latest", Value::Int(clock + uncertainty)),
            ],
            _ => Vec::new(),
        }
    }

    fn replicate(&mut self, receivers: &[ProcessId], value: Value, context: &mut Context<'_>) {
        receivers.iter().for_each(|peer| send_value(*peer, "replicate", &value, context));
        self.values.push(value);
    }

    /// Stores a value and forwards it along the chain of nodes.
    fn forward(&mut self, value: Value, context: &mut Context<'_>) {
        let me = context.me;
        if let Some(next) = peers(context).into_iter().find(|node| *node > me) {
            send_value(next, "forward", &value, context);
        }
        self.values.push(value);
    }

    /// Computes for the requested number of milliseconds before it responds.
    fn work(&mut self, request: IncomingRequest, context: &mut Context<'_>) {
        let cost = Time::from_ms(request.value.as_int().unwrap_or(0).unsigned_abs());
        self.last_token += 1;
        self.pending.insert(self.last_token, request);
        context.effects.push(Effect::Work { token: self.last_token, cost });
    }

    /// Changes the value of an intercepted message and forwards it.
    fn falsify(delivery: Delivery<'_>, to: ProcessId, context: &mut Context<'_>) {
        let Some(intercepted) = IncomingRequest::parse(delivery.from, delivery.payload) else { return };
        let value = intercepted.value.as_int().map_or(Value::Null, |number| Value::Int(number + 100));
        let body = Value::map([("type", Value::text(intercepted.kind)), ("value", value)]);
        let payload = Arc::new(Payload::Body(body));
        context.effects.push(Effect::SendAs { from: delivery.from, to, payload });
    }
}

impl Process for MemoryServer {
    fn handle(&mut self, input: Input<'_>, context: &mut Context<'_>) {
        match input {
            Input::Start => self.initial_peers = peers(context),
            Input::Message(delivery) => {
                if let Some(request) = IncomingRequest::parse(delivery.from, delivery.payload) {
                    self.on_message(request, context);
                }
            }
            Input::Timer { token } => {
                if let Some(request) = self.pending.remove(&token) {
                    request.respond(Vec::new(), context);
                }
            }
            Input::Tapped { delivery, .. } => {
                if let Some(tapped) = IncomingRequest::parse(delivery.from, delivery.payload) {
                    log(format!("eavesdrops on {}", tapped.value), context);
                }
            }
            Input::Intercepted { delivery, to } => Self::falsify(delivery, to, context),
            _ => {}
        }
    }

    fn on_crash(&mut self) {
        *self = Self::default();
    }

    fn fork(&self) -> Option<Box<dyn Process>> {
        Some(Box::new(self.clone()))
    }
}
