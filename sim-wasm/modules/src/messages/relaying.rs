//! What `rpc-relay`, `sweep-relay` and `scatter-gather` share: they pass on what customers want to know of other nodes,
//! and say themselves what an article costs. A price tells whose it is, so that an answer to another question shows.

use crate::kit::{Message, NodeContext, ReplyTo};
use trace::{ProcessId, Value};

/// Nobody knows: the question may be lost, or the answer, or both are merely slow.
const OUTCOME_UNKNOWN: i64 = 0;

/// Whom a customer's `relay {to, ask}` wants to ask what; others are refused.
pub(super) fn parse_request<'a>(
    message: &Message<'a>,
    context: &mut NodeContext<'_, '_>,
) -> Option<(ProcessId, &'a Value)> {
    let to = message.text("to").and_then(|name| context.lookup(name));
    let request = message.get("ask").filter(|request| request.get("type").is_some());
    if to.is_none() || request.is_none() {
        context.reply_error(
            message,
            12,
            r#"a relay says whom to ask what: {"to": "n2", "ask": {"type": "price", ...}}"#,
        );
    }
    to.zip(request)
}

/// The answer has come: the customer is told all of it, a refusal, too.
pub(super) fn reply(client: ReplyTo, response: &Message<'_>, context: &mut NodeContext<'_, '_>) {
    client.reply("relay_ok", [("answer", response.body.clone())], context);
}

/// No answer has come in time.
pub(super) fn reply_timeout(client: ReplyTo, context: &mut NodeContext<'_, '_>) {
    client.reply_error(OUTCOME_UNKNOWN, "no answer has come in time", context);
}

/// What an article costs at this node: at n3, where nodes are 1,000 apart, article 7 costs 3,007.
pub(super) fn price(article: i64, price_step: i64, context: &NodeContext<'_, '_>) -> Value {
    let number = context.name(context.me()).trim_start_matches('n').parse().unwrap_or(0_i64);
    Value::Int(number.saturating_mul(price_step).saturating_add(article))
}

/// Answers `price {article}` at once, or refuses what names no article.
pub(super) fn reply_price(message: &Message<'_>, price_step: i64, context: &mut NodeContext<'_, '_>) {
    match message.int("article") {
        Some(article) => {
            let price = price(article, price_step, context);
            context.reply(message, "price_ok", [("price", price)]);
        }
        None => context.reply_error(message, 12, r#"a price is that of an article: {"article": 7}"#),
    }
}
