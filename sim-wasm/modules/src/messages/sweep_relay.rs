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
use crate::kit::{Fields, Message, NodeContext, Protocol, ProtocolProcess, ReplyTo, RpcTable};
use crate::{Module, ModuleRole};
use trace::Value;

/// The module.
pub const MODULE: Module = Module {
    name: "sweep-relay",
    description: "Forwards requests. `relay {to, ask}` sends `ask` to the node `to` → `relay_ok {answer}`. Every 500 ms it \
           ends the calls that are older than 2,000 ms, with error 0 (timeout). It also responds to `price \
           {article}`.",
    role: ModuleRole::Node,
    settings: &[],
    factory: |_| Box::new(ProtocolProcess(SweepRelay { calls: RpcTable::default() })),
};

/// A call that has been open for so long is given up.
const AGE_MS_MAX: u64 = 2_000;

/// How often it looks, and the timer for it.
const SWEEP_INTERVAL_MS: u64 = 500;
const SWEEP_TIMER: u64 = 1;

/// The price of an article at n3 is so much more than at n2.
const PRICE_STEP: i64 = 10_000;

#[derive(Debug, Clone)]
struct SweepRelay {
    calls: RpcTable<RelayedCall>,
}

#[derive(Debug, Clone)]
struct RelayedCall {
    sent_ms: u64,
    client: ReplyTo,
}

impl SweepRelay {
    fn relay(&mut self, message: &Message<'_>, context: &mut NodeContext<'_, '_>) {
        if let Some((to, request)) = relaying::parse_request(message, context) {
            let call = RelayedCall { sent_ms: context.now_ms(), client: ReplyTo::new(message) };
            self.calls.send(to, request, call, context);
        }
    }

    /// Behind the first call that is young enough all are younger still.
    fn expire_oldest(&mut self, now_ms: u64) -> Option<ReplyTo> {
        let (msg_id, call) = self.calls.oldest()?;
        if now_ms - call.sent_ms < AGE_MS_MAX {
            return None;
        }
        self.calls.abandon(msg_id).map(|call| call.client)
    }
}

impl Protocol for SweepRelay {
    fn restarted(&self) -> Self {
        Self { calls: RpcTable::default() }
    }

    fn on_start(&mut self, context: &mut NodeContext<'_, '_>) {
        context.set_timer(SWEEP_TIMER, SWEEP_INTERVAL_MS);
    }

    fn on_message(&mut self, message: &Message<'_>, context: &mut NodeContext<'_, '_>) {
        match message.kind {
            _ if message.in_reply_to().is_some() => {
                if let Some(call) = self.calls.complete(message, context) {
                    relaying::reply(call.client, message, context);
                }
            }
            "relay" => self.relay(message, context),
            "price" => relaying::reply_price(message, PRICE_STEP, context),
            other => context.reply_error(message, 10, format!("a relay knows no {other}")),
        }
    }

    fn on_timer(&mut self, _token: u64, context: &mut NodeContext<'_, '_>) {
        while let Some(client) = self.expire_oldest(context.now_ms()) {
            relaying::reply_timeout(client, context);
        }
        context.set_timer(SWEEP_TIMER, SWEEP_INTERVAL_MS);
    }

    fn view(&self, _context: &NodeContext<'_, '_>) -> Option<Value> {
        Some(Value::map([("open", self.calls.count())]))
    }

    fn variables(&self) -> Fields {
        vec![("open_calls", self.calls.count())]
    }
}
