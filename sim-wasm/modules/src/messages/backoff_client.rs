//! `backoff-client`: asks a server until it answers, and waits between its tries for longer and longer, for a time that is
//! drawn. Longer waits spare a server that is in trouble. The draw is for its return: all who were silenced at the same
//! moment, and wait by the same rule, would come back at the same moment and bury it again.
//!
//! A try is given up after 100 ms. After `n` tries in vain it waits for anything between 0 and a limit, which is 100 ms at
//! first, doubles with each try, and is never more than 2,000 (Metcalfe and Boggs, Ethernet, 1976, where the
//! interval doubles with each collision; full jitter in Brooker, Exponential Backoff And Jitter, 2015). The next call
//! begins at 100 again: an answer says that the trouble is over.
//!
//! What it promises: sixty of them that lost a server together ask it 3 times in 50 ms on average when it is back, and
//! each is answered. What it does not: that fewer requests are made in the long run (that takes a budget, see
//! `retry-budget`), nor that the server works on a request once.
//!
//! `price {}` is answered with `price_ok {}` when the service `queue-server` has answered a `work {}`, or with its `error`.

use crate::kit::{Fields, Message, NodeContext, Protocol, ProtocolProcess, ReplyTo, RpcTable};
use crate::{Module, ModuleRole};
use std::collections::BTreeMap;
use trace::Value;

/// The module.
pub const MODULE: Module = Module {
    name: "backoff-client",
    description: "Exponential backoff with full jitter. `price {}` → `price_ok {}`, after the service `queue-server` has \
           responded. After each failed attempt it waits for a random time between 0 and a limit. The limit starts \
           at 100 ms and doubles up to 2,000 ms.",
    role: ModuleRole::Node,
    settings: &[],
    factory: |_| Box::new(ProtocolProcess(BackoffClient::default())),
};

const ATTEMPT_TIMEOUT_MS: u64 = 100;
const BACKOFF_MS_INITIAL: u64 = 100;
const BACKOFF_MS_MAX: u64 = 2_000;

/// How long a wait may be after so many tries in vain, 1 or more.
fn backoff_limit_ms(failures: u32) -> u64 {
    // After five doublings the limit is above its maximum, and it stays there.
    BACKOFF_MS_MAX.min(BACKOFF_MS_INITIAL << (failures - 1).min(5))
}

#[derive(Debug, Clone, Default)]
struct BackoffClient {
    last_id: u64,
    /// By number, which is also that of the timer of its wait.
    requests: BTreeMap<u64, BackoffRequest>,
    attempts: RpcTable<u64>,
}

#[derive(Debug, Clone)]
struct BackoffRequest {
    reply_to: ReplyTo,
    /// How many tries it has had in vain.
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
        let wait_ms = context.draw_ms(backoff_limit_ms(request.failures));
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
    fn restarted(&self) -> Self {
        Self::default()
    }

    fn on_message(&mut self, message: &Message<'_>, context: &mut NodeContext<'_, '_>) {
        match message.kind {
            _ if message.in_reply_to().is_some() => self.on_response(message, context),
            "price" => {
                self.last_id += 1;
                self.requests
                    .insert(self.last_id, BackoffRequest { reply_to: ReplyTo::new(message), failures: 0 });
                self.send_attempt(self.last_id, context);
            }
            other => context.reply_error(message, 10, format!("it asks for prices, and knows no {other}")),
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
