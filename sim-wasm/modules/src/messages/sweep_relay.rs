//! `sweep-relay`: calls whose answers never come, and one timer for all of them. An answer takes its own call out of the
//! table; for the others somebody has to look, or the table grows until memory is full. A timer for each call, as
//! `rpc-relay` has it, is set and taken back for every answer. This node looks every 500 ms instead, whether or not
//! anybody asks anything, and gives up every call that is 2,000 ms old by then, the oldest first (as Cassandra does with
//! its RequestCallbacks; Varghese and Lauck, Hashed and Hierarchical Timing Wheels, 1987, on what timers cost).
//!
//! It promises that each call has one outcome: its answer, told as soon as it comes, or code 0 between 2,000 and 2,500 ms
//! after it was asked. Age is measured with the time since its start, so that a wall clock that jumps changes nothing.
//! What it does not: to be punctual, or that the question was not heard when it says 0.
//!
//! | message | answer |
//! | --- | --- |
//! | `relay {to, ask}` | `relay_ok {answer}`: the whole body that came back, or an `error` with code 0 |
//! | `price {article}` | `price_ok {price}` |
//!
//! Its view is `{"open": calls}`.

use super::relaying;
use crate::kit::{Calls, Fields, Message, NodeContext, Program, ReplyTo, Runs};
use crate::{Module, Role};
use trace::Value;

/// The module.
pub const MODULE: Module = Module {
    name: "sweep-relay",
    description: "Forwards requests. `relay {to, ask}` sends `ask` to the node `to` → `relay_ok {answer}`. Every 500 ms it \
           ends the calls that are older than 2,000 ms, with error 0 (timeout). It also responds to `price \
           {article}`.",
    role: Role::Node,
    settings: &[],
    make: |_| Box::new(Runs(SweepRelay { calls: Calls::default() })),
};

/// A call that has been open for so long is given up.
const AGE_MS_MAX: u64 = 2_000;

/// How often it looks, and the timer for it.
const SWEEPS_EVERY_MS: u64 = 500;
const SWEEP: u64 = 1;

/// The price of an article at n3 is so much more than at n2.
const APART: i64 = 10_000;

#[derive(Debug, Clone)]
struct SweepRelay {
    calls: Calls<Open>,
}

#[derive(Debug, Clone)]
struct Open {
    sent_ms: u64,
    customer: ReplyTo,
}

impl SweepRelay {
    fn relay(&mut self, message: &Message<'_>, context: &mut NodeContext<'_, '_>) {
        if let Some((to, request)) = relaying::wish(message, context) {
            let open = Open { sent_ms: context.now_ms(), customer: ReplyTo::of(message) };
            self.calls.send(to, request, open, context);
        }
    }

    /// Behind the first call that is young enough all are younger still.
    fn give_up_oldest(&mut self, now_ms: u64) -> Option<ReplyTo> {
        let (msg_id, open) = self.calls.oldest()?;
        if now_ms - open.sent_ms < AGE_MS_MAX {
            return None;
        }
        self.calls.give_up(msg_id).map(|open| open.customer)
    }
}

impl Program for SweepRelay {
    fn fresh(&self) -> Self {
        Self { calls: Calls::default() }
    }

    fn start(&mut self, context: &mut NodeContext<'_, '_>) {
        context.after(SWEEP, SWEEPS_EVERY_MS);
    }

    fn message(&mut self, message: &Message<'_>, context: &mut NodeContext<'_, '_>) {
        match message.kind {
            _ if message.in_reply_to().is_some() => {
                if let Some(open) = self.calls.settle(message, context) {
                    relaying::reply(open.customer, message, context);
                }
            }
            "relay" => self.relay(message, context),
            "price" => relaying::reply_price(message, APART, context),
            other => context.refuse(message, 10, format!("a relay knows no {other}")),
        }
    }

    fn timer(&mut self, _token: u64, context: &mut NodeContext<'_, '_>) {
        while let Some(customer) = self.give_up_oldest(context.now_ms()) {
            relaying::reply_timeout(customer, context);
        }
        context.after(SWEEP, SWEEPS_EVERY_MS);
    }

    fn view(&self, _context: &NodeContext<'_, '_>) -> Option<Value> {
        Some(Value::map([("open", self.calls.count())]))
    }

    fn variables(&self) -> Fields {
        vec![("open_calls", self.calls.count())]
    }
}
