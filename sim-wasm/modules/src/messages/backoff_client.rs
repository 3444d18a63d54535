//! `backoff-client`: retries with exponential backoff and full jitter. Growing delays relieve an overloaded
//! server. Jitter keeps clients that failed together from retrying together and overloading it again.
//!
//! An attempt times out after 100 ms. The client then waits for a random time between 0 and a limit. The
//! limit starts at 100 ms for each request, and doubles with each failure up to 2,000 ms. See Metcalfe and
//! Boggs, Ethernet (1976), and Brooker, Exponential Backoff And Jitter (2015).
//!
//! After an outage, 60 clients send 3 requests per 50 ms on average, and each gets a response. Backoff does
//! not limit the total number of retries: see `retry-budget`. The server may process a request more than
//! once.
//!
//! For each `price {}`, the node sends `work {}` to the service `queue-server`. It then responds with
//! `price_ok {}`, or forwards the server's `error`.

use crate::kit::error_codes::NOT_SUPPORTED;
use crate::kit::{Fields, Message, NodeContext, Protocol, ProtocolProcess, ReplyTo, RpcTable};
use crate::{Module, ModuleRole};
use rand::Rng;
use std::collections::BTreeMap;
use trace::Value;

pub const MODULE: Module = Module {
    name: "backoff-client",
    description: "Exponential backoff with full jitter. `price {}` → `price_ok {}`, after the service `queue-server` has \
           responded. After each failed attempt it waits for a random time between 0 and a limit. The limit starts \
           at 100 ms and doubles up to 2,000 ms.",
    role: ModuleRole::Node,
    settings: &[],
    factory: |_| Box::new(ProtocolProcess::new(BackoffClient::default())),
};

const ATTEMPT_TIMEOUT_MS: u64 = 100;
const BACKOFF_MS_INITIAL: u64 = 100;
const BACKOFF_MS_MAX: u64 = 2_000;

/// Returns the longest delay before the next attempt. `failures` must be at least 1.
fn backoff_limit_ms(failures: u32) -> u64 {
    // Five doublings exceed the maximum, and capping the shift prevents an overflow.
    BACKOFF_MS_MAX.min(BACKOFF_MS_INITIAL << (failures - 1).min(5))
}

#[derive(Debug, Clone, Default)]
struct BackoffClient {
    last_id: u64,
    /// The requests by ID, which is also the token of their backoff timer.
    requests: BTreeMap<u64, BackoffRequest>,
    attempts: RpcTable<u64>,
}

#[derive(Debug, Clone)]
struct BackoffRequest {
    reply_to: ReplyTo,
    failures: u32,
}

impl BackoffClient {
    fn send_attempt(&mut self, id: u64, context: &mut NodeContext<'_, '_>) {
        let Some(server) = context.lookup("queue-server") else { return };
        let work = Value::map([("type", Value::text("work"))]);
        self.attempts.send_with_timeout(ATTEMPT_TIMEOUT_MS, server, &work, id, context);
    }

    fn back_off(&mut self, id: u64, context: &mut NodeContext<'_, '_>) {
        let Some(request) = self.requests.get_mut(&id) else { return };
        request.failures = request.failures.saturating_add(1);
        let wait_ms = context.rng().gen_range(0..=backoff_limit_ms(request.failures));
        context.set_timer(id, wait_ms);
    }

    fn on_response(&mut self, message: &Message<'_>, context: &mut NodeContext<'_, '_>) {
        let Some(id) = self.attempts.complete(message, context) else { return };
        let Some(request) = self.requests.remove(&id) else { return };
        match message.kind {
            "work_ok" => request.reply_to.reply("price_ok", [], context),
            _ => request.reply_to.forward(message, context),
        }
    }
}

impl Protocol for BackoffClient {
    fn on_message(&mut self, message: &Message<'_>, context: &mut NodeContext<'_, '_>) {
        match message.kind {
            _ if message.in_reply_to().is_some() => self.on_response(message, context),
            "price" => {
                self.last_id += 1;
                self.requests
                    .insert(self.last_id, BackoffRequest { reply_to: ReplyTo::new(message), failures: 0 });
                self.send_attempt(self.last_id, context);
            }
            other => context.reply_error(
                message,
                NOT_SUPPORTED,
                format!("it asks for prices, and knows no {other}"),
            ),
        }
    }

    fn on_timer(&mut self, token: u64, context: &mut NodeContext<'_, '_>) {
        match self.attempts.expire(token) {
            Some(id) => self.back_off(id, context),
            None => self.send_attempt(token, context),
        }
    }

    fn variables(&self) -> Fields {
        let failures = self.requests.values().map(|request| Value::Int(i64::from(request.failures)));
        vec![("tries_in_vain", Value::List(failures.collect()))]
    }
}
