//! A backend that stands for the outside world, where a repeated charge is charged twice. It counts side
//! effects, so that checks can see what proxies, retries and consumers really caused.

use crate::errors;
use crate::service_time::{ServerCores, ServiceTime};
use crate::workload::{body, int, type_of};
use engine::{Context, Effect, Input, Process};
use std::collections::BTreeMap;
use std::sync::Arc;
use trace::{Payload, ProcessId, Value};

/// A process that handles these requests:
///
/// - `effect {id}` returns `effect_ok {count}`: how often this ID has taken effect, including this time.
/// - An HTTP-style `request` returns status 200. A POST has an effect under its `idempotency-key`, or else
///   under its `request-id`.
/// - `ledger` immediately returns `ledger_ok {effects}`, with the count of each ID.
///
/// An effect happens when its service time has passed. Effects survive a crash, but requests in progress
/// don't.
#[derive(Debug, Clone)]
pub struct EffectLedger {
    service_time: ServiceTime,
    cores: ServerCores,
    fails_every: u64,
    effects: BTreeMap<String, u64>,
    /// The sender and body of each unfinished request, by the token of the timer that finishes it.
    in_progress: BTreeMap<u64, (ProcessId, Value)>,
    accepted_count: u64,
    finished_count: u64,
}

impl EffectLedger {
    /// `slowness` describes the cores (see [`ServerCores::new`]). Every `fails_every`-th request has no
    /// effect and returns error 11 (temporarily unavailable) or status 503. With 0, no request fails.
    #[must_use]
    pub fn new(service_time: ServiceTime, slowness: &[u64], fails_every: u64) -> Self {
        Self {
            service_time,
            cores: ServerCores::new(slowness),
            fails_every,
            effects: BTreeMap::new(),
            in_progress: BTreeMap::new(),
            accepted_count: 0,
            finished_count: 0,
        }
    }

    /// Returns how often each ID has taken effect.
    #[must_use]
    pub const fn effects(&self) -> &BTreeMap<String, u64> {
        &self.effects
    }

    fn effects_value(&self) -> Value {
        Value::Map(self.effects.iter().map(|(id, count)| (id.clone(), int(*count))).collect())
    }

    fn accept(&mut self, from: ProcessId, request: &Value, context: &mut Context<'_>) {
        match type_of(request) {
            "ledger" => {
                respond(from, request, body("ledger_ok", [("effects", self.effects_value())]), context)
            }
            "effect" | "request" => {
                let work = self.service_time.sample(&mut context.rng());
                let finishes_at = self.cores.enqueue(context.now, work);
                self.accepted_count += 1;
                self.in_progress.insert(self.accepted_count, (from, request.clone()));
                context.effects.push(Effect::SetTimer {
                    token: self.accepted_count,
                    after: finishes_at.since(context.now),
                });
            }
            _ => respond(from, request, error(10, "a ledger knows effect, request and ledger"), context),
        }
    }

    fn finish(&mut self, token: u64, context: &mut Context<'_>) {
        let Some((from, request)) = self.in_progress.remove(&token) else { return };
        self.finished_count += 1;
        let fails = self.fails_every > 0 && self.finished_count.is_multiple_of(self.fails_every);
        let response = match type_of(&request) {
            "effect" => self.handle_effect(&request, fails),
            _ => self.handle_http(&request, fails),
        };
        respond(from, &request, response, context);
    }

    fn handle_effect(&mut self, request: &Value, fails: bool) -> Value {
        match request.get("id").and_then(Value::as_text) {
            _ if fails => error(TEMPORARILY_UNAVAILABLE, "as every so many times"),
            None => error(MALFORMED_REQUEST, "an effect needs an id, which is text"),
            Some(id) => body("effect_ok", [("count", int(self.record_effect(id)))]),
        }
    }

    fn handle_http(&mut self, request: &Value, fails: bool) -> Value {
        if fails {
            return http_response(503, "as every so many times");
        }
        let is_post = request.get("method").and_then(Value::as_text) == Some("POST");
        let header = |name: &str| request.get("headers")?.get(name)?.as_text();
        match header("idempotency-key").or_else(|| header("request-id")).filter(|_| is_post) {
            Some(id) => {
                let count = self.record_effect(id);
                http_response(200, &format!("{id} done {count} times"))
            }
            None if is_post => http_response(400, "a POST needs an idempotency-key or a request-id"),
            None => http_response(200, request.get("path").and_then(Value::as_text).unwrap_or_default()),
        }
    }

    fn record_effect(&mut self, id: &str) -> u64 {
        let count = self.effects.entry(id.to_owned()).or_insert(0);
        *count += 1;
        *count
    }
}

const TEMPORARILY_UNAVAILABLE: i64 = 11;
const MALFORMED_REQUEST: i64 = 12;

fn error(code: i64, text: &str) -> Value {
    debug_assert!(errors::is_definite(code), "a ledger returns only definite errors");
    body("error", [("code", Value::Int(code)), ("text", Value::text(text))])
}

fn http_response(status: i64, text: &str) -> Value {
    let (status, headers) = (Value::Int(status), Value::Map(Vec::new()));
    body("request_ok", [("status", status), ("headers", headers), ("text", Value::text(text))])
}

fn respond(to: ProcessId, request: &Value, response: Value, context: &mut Context<'_>) {
    let Value::Map(mut pairs) = response else { return };
    pairs.extend(request.get("msg_id").map(|id| ("in_reply_to".to_owned(), id.clone())));
    context.effects.push(Effect::Send { to, payload: Arc::new(Payload::Body(Value::Map(pairs))) });
}

impl Process for EffectLedger {
    fn handle(&mut self, input: Input<'_>, context: &mut Context<'_>) {
        match input {
            Input::Message(delivery) => {
                if let Payload::Body(request) = &**delivery.payload {
                    self.accept(delivery.from, request, context);
                }
            }
            Input::Timer { token } => self.finish(token, context),
            _ => {}
        }
    }

    fn on_crash(&mut self) {
        self.in_progress.clear();
        self.cores.clear();
    }

    fn fork(&self) -> Option<Box<dyn Process>> {
        Some(Box::new(self.clone()))
    }

    fn view(&mut self, _context: &mut Context<'_>) -> Option<Value> {
        Some(self.effects_value())
    }
}
