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

use crate::kit::{Calls, Fields, Message, NodeContext, Program, ReplyTo, Runs};
use crate::{Module, Role};
use std::collections::BTreeMap;
use trace::Value;

/// The module.
pub const MODULE: Module = Module {
    name: "backoff-client",
    description: "Exponential backoff with full jitter. `price {}` → `price_ok {}`, after the service `queue-server` has \
           responded. After each failed attempt it waits for a random time between 0 and a limit. The limit starts \
           at 100 ms and doubles up to 2,000 ms.",
    role: Role::Node,
    settings: &[],
    make: |_| Box::new(Runs(BackoffClient::default())),
};

const TRY_MS: u64 = 100;
const LIMIT_MS_FIRST: u64 = 100;
const LIMIT_MS_MAX: u64 = 2_000;

/// How long a wait may be after so many tries in vain, 1 or more.
fn limit_ms(tries: u32) -> u64 {
    // After five doublings the limit is above its maximum, and it stays there.
    LIMIT_MS_MAX.min(LIMIT_MS_FIRST << (tries - 1).min(5))
}

#[derive(Debug, Clone, Default)]
struct BackoffClient {
    begun: u64,
    /// By number, which is also that of the timer of its wait.
    requests: BTreeMap<u64, BackoffRequest>,
    tries: Calls<u64>,
}

#[derive(Debug, Clone)]
struct BackoffRequest {
    reply_to: ReplyTo,
    /// How many tries it has had in vain.
    in_vain: u32,
}

impl BackoffClient {
    fn send_attempt(&mut self, number: u64, context: &mut NodeContext<'_, '_>) {
        let Some(server) = context.who("queue-server") else { return };
        let work = Value::map([("type", Value::text("work"))]);
        self.tries.send_with_timeout(TRY_MS, server, &work, number, context);
    }

    fn wait(&mut self, number: u64, context: &mut NodeContext<'_, '_>) {
        let Some(request) = self.requests.get_mut(&number) else { return };
        request.in_vain = request.in_vain.saturating_add(1);
        let wait_ms = context.draw_ms(limit_ms(request.in_vain));
        context.after(number, wait_ms);
    }

    fn on_response(&mut self, message: &Message<'_>, context: &mut NodeContext<'_, '_>) {
        let Some(number) = self.tries.settle(message, context) else { return };
        let Some(request) = self.requests.remove(&number) else { return };
        match message.kind {
            "work_ok" => request.reply_to.reply("price_ok", [], context),
            _ => request.reply_to.pass_on(message, context),
        }
    }
}

impl Program for BackoffClient {
    fn fresh(&self) -> Self {
        Self::default()
    }

    fn message(&mut self, message: &Message<'_>, context: &mut NodeContext<'_, '_>) {
        match message.kind {
            _ if message.in_reply_to().is_some() => self.on_response(message, context),
            "price" => {
                self.begun += 1;
                self.requests
                    .insert(self.begun, BackoffRequest { reply_to: ReplyTo::of(message), in_vain: 0 });
                self.send_attempt(self.begun, context);
            }
            other => context.refuse(message, 10, format!("it asks for prices, and knows no {other}")),
        }
    }

    fn timer(&mut self, token: u64, context: &mut NodeContext<'_, '_>) {
        match self.tries.expire(token) {
            Some(number) => self.wait(number, context),
            None => self.send_attempt(token, context),
        }
    }

    fn variables(&self) -> Fields {
        let in_vain = self.requests.values().map(|request| Value::Int(i64::from(request.in_vain)));
        vec![("tries_in_vain", Value::List(in_vain.collect()))]
    }
}
