//! `rpc-relay`: remote procedure calls with one timeout per call. Each request has a unique message ID, which
//! its response repeats. The node ignores late responses, duplicates, and responses to requests from before a
//! crash. See Birrell and Nelson, Implementing Remote Procedure Calls (1984), on simple calls.
//!
//! A client gets either the response to its own request or error 0 (outcome unknown), never both. Calls don't block
//! each other. After a timeout, the other node may still have received the request.
//!
//! | request | response |
//! | --- | --- |
//! | `relay {to, ask, timeout}` | `relay_ok {answer}` with the whole response body, or error 0 |
//! | `price {article, after}` | `price_ok {price}` after `after` ms; error 20 (not found) from article 100 |
//!
//! The view is `{"open": number of pending calls}`.

use super::relaying;
use crate::kit::error_codes::{MALFORMED, NOT_FOUND, NOT_SUPPORTED};
use crate::kit::{Fields, Message, NodeContext, Protocol, ProtocolProcess, ReplyTo, RpcTable};
use crate::{Module, ModuleRole};
use std::collections::BTreeMap;
use trace::Value;

pub const MODULE: Module = Module {
    name: "rpc-relay",
    description: "Forwards requests. `relay {to, ask, timeout}` sends `ask` to the node `to` → `relay_ok {answer}`, or \
           error 0 (outcome unknown) after `timeout` ms. It responds to `price {article, after}` after `after` ms.",
    role: ModuleRole::Node,
    settings: &[],
    factory: |_| Box::new(ProtocolProcess::new(RpcRelay::default())),
};

/// This is also the price step between nodes, so that all prices are different.
const ARTICLE_COUNT: i64 = 100;

/// This bit distinguishes the timers of price lookups from the timeouts of calls.
const LOOKUP_TIMER_BIT: u64 = 1 << 63;

#[derive(Debug, Clone, Default)]
struct RpcRelay {
    calls: RpcTable<ReplyTo>,
    /// The client and article of each lookup, by timer token.
    pending_lookups: BTreeMap<u64, (ReplyTo, i64)>,
    lookup_count: u64,
}

impl RpcRelay {
    fn relay(&mut self, message: &Message<'_>, context: &mut NodeContext<'_, '_>) {
        let Some(timeout_ms) = message.int("timeout").and_then(|ms| u64::try_from(ms).ok()) else {
            context.reply_error(message, MALFORMED, r#"a relay has a timeout in ms: {"timeout": 500}"#);
            return;
        };
        if let Some(relaying::RelayOrder { to, request }) = relaying::parse_request(message, context) {
            self.calls.send_with_timeout(timeout_ms, to, request, ReplyTo::new(message), context);
        }
    }

    fn price(&mut self, message: &Message<'_>, context: &mut NodeContext<'_, '_>) {
        let after_ms = message.int("after").and_then(|ms| u64::try_from(ms).ok());
        let article = message.int("article");
        let (Some(article), Some(after_ms)) = (article, after_ms) else {
            context.reply_error(
                message,
                MALFORMED,
                r#"a price is looked up for some ms: {"article": 7, "after": 0}"#,
            );
            return;
        };
        self.lookup_count += 1;
        let token = LOOKUP_TIMER_BIT | self.lookup_count;
        self.pending_lookups.insert(token, (ReplyTo::new(message), article));
        context.set_timer(token, after_ms);
    }

    fn finish_lookup(&mut self, token: u64, context: &mut NodeContext<'_, '_>) {
        let Some((reply_to, article)) = self.pending_lookups.remove(&token) else { return };
        if article < ARTICLE_COUNT {
            let price = relaying::price(article, ARTICLE_COUNT, context);
            reply_to.reply("price_ok", [("price", price)], context);
        } else {
            reply_to.reply_error(NOT_FOUND, format!("no article {article}"), context);
        }
    }
}

impl Protocol for RpcRelay {
    fn on_message(&mut self, message: &Message<'_>, context: &mut NodeContext<'_, '_>) {
        match message.kind {
            _ if message.in_reply_to().is_some() => {
                if let Some(client) = self.calls.complete(message, context) {
                    relaying::reply(client, message, context);
                }
            }
            "relay" => self.relay(message, context),
            "price" => self.price(message, context),
            other => context.reply_error(message, NOT_SUPPORTED, format!("a relay knows no {other}")),
        }
    }

    fn on_timer(&mut self, token: u64, context: &mut NodeContext<'_, '_>) {
        if token & LOOKUP_TIMER_BIT != 0 {
            self.finish_lookup(token, context);
        } else if let Some(client) = self.calls.expire(token) {
            relaying::reply_timeout(client, context);
        }
    }

    fn view(&self, _context: &NodeContext<'_, '_>) -> Option<Value> {
        Some(Value::map([("open", self.calls.count())]))
    }

    fn variables(&self) -> Fields {
        vec![("open_calls", self.calls.count())]
    }
}
