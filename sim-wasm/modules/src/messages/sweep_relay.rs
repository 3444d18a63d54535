//! `sweep-relay`: expires all pending calls with one periodic timer.
//!
//! Calls without a response must expire, or their table grows without limit. `rpc-relay` sets and cancels a
//! timer for every call. This node instead sweeps the table every 500 ms, and expires the calls that are
//! 2,000 ms old, oldest first. Cassandra's RequestCallbacks does the same. For the cost of timers, see
//! Varghese and Lauck, Hashed and Hierarchical Timing Wheels (1987).
//!
//! Each call has one outcome: its response, forwarded immediately, or error 0 (outcome unknown) after 2,000 to 2,500
//! ms. Ages use the monotonic clock, so jumps of the wall clock have no effect. After a timeout, the other
//! node may still have received the request.
//!
//! | request | response |
//! | --- | --- |
//! | `relay {to, ask}` | `relay_ok {answer}` with the whole response body, or error 0 |
//! | `price {article}` | `price_ok {price}` |
//!
//! The view is `{"open": number of pending calls}`.

use super::relaying;
use crate::kit::error_codes::NOT_SUPPORTED;
use crate::kit::{Fields, Message, NodeContext, Protocol, ProtocolProcess, ReplyTo, RpcTable};
use crate::{Module, ModuleRole};
use trace::Value;

pub const MODULE: Module = Module {
    name: "sweep-relay",
    description: "Forwards requests. `relay {to, ask}` sends `ask` to the node `to` → `relay_ok {answer}`. Every 500 ms it \
           ends the calls that are older than 2,000 ms, with error 0 (outcome unknown). It also responds to `price \
           {article}`.",
    role: ModuleRole::Node,
    settings: &[],
    factory: |_| Box::new(ProtocolProcess::new(SweepRelay { calls: RpcTable::default() })),
};

/// A sweep expires the calls that are at least this old.
const AGE_MS_MAX: u64 = 2_000;

const SWEEP_INTERVAL_MS: u64 = 500;
const SWEEP_TIMER: u64 = 1;

/// The price of an article grows by this amount from each node to the next.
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
        if let Some(relaying::RelayOrder { to, request }) = relaying::parse_request(message, context) {
            let call = RelayedCall { sent_ms: context.now_ms(), client: ReplyTo::new(message) };
            self.calls.send(to, request, call, context);
        }
    }

    /// Ends the oldest call if it has expired. Otherwise no other call has expired either.
    fn expire_oldest(&mut self, now_ms: u64) -> Option<ReplyTo> {
        let (msg_id, call) = self.calls.oldest()?;
        if now_ms - call.sent_ms < AGE_MS_MAX {
            return None;
        }
        self.calls.abandon(msg_id).map(|call| call.client)
    }
}

impl Protocol for SweepRelay {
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
            other => context.reply_error(message, NOT_SUPPORTED, format!("a relay knows no {other}")),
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
