//! Shared code of `rpc-relay`, `sweep-relay` and `scatter-gather`, which relay client requests and quote
//! prices. A price encodes its node and article, so checks can detect a mismatched response.

use crate::kit::error_codes::{MALFORMED, OUTCOME_UNKNOWN};
use crate::kit::{Message, NodeContext, ReplyTo};
use trace::{ProcessId, Value};

pub(super) struct RelayOrder<'a> {
    pub to: ProcessId,
    pub request: &'a Value,
}

/// Returns the destination and body in `relay {to, ask}`. If either is invalid, responds with error 12
/// (malformed).
pub(super) fn parse_request<'a>(
    message: &Message<'a>,
    context: &mut NodeContext<'_, '_>,
) -> Option<RelayOrder<'a>> {
    let to = message.text("to").and_then(|name| context.lookup(name));
    let request = message.get("ask").filter(|request| request.get("type").is_some());
    if to.is_none() || request.is_none() {
        context.reply_error(
            message,
            MALFORMED,
            r#"a relay says whom to ask what: {"to": "n2", "ask": {"type": "price", ...}}"#,
        );
    }
    Some(RelayOrder { to: to?, request: request? })
}

/// Sends the client the whole response, even if it is an error.
pub(super) fn reply(client: ReplyTo, response: &Message<'_>, context: &mut NodeContext<'_, '_>) {
    client.reply("relay_ok", [("answer", response.body.clone())], context);
}

pub(super) fn reply_timeout(client: ReplyTo, context: &mut NodeContext<'_, '_>) {
    client.reply_error(OUTCOME_UNKNOWN, "no answer has come in time", context);
}

/// Returns the price at this node. For example, with a step of 1,000, article 7 costs 3,007 at n3.
pub(super) fn price(article: i64, price_step: i64, context: &NodeContext<'_, '_>) -> Value {
    let number = context.my_name().trim_start_matches('n').parse().unwrap_or(0_i64);
    Value::Int(number.saturating_mul(price_step).saturating_add(article))
}

/// Responds to `price {article}` immediately.
pub(super) fn reply_price(message: &Message<'_>, price_step: i64, context: &mut NodeContext<'_, '_>) {
    match message.int("article") {
        Some(article) => {
            let price = price(article, price_step, context);
            context.reply(message, "price_ok", [("price", price)]);
        }
        None => context.reply_error(message, MALFORMED, r#"a price is that of an article: {"article": 7}"#),
    }
}
