//! `scatter-gather`: sends one request to many nodes in parallel, so that their latencies don't add up.
//!
//! A round has one slot per node. So responses may arrive in any order, and a duplicate never counts twice.
//! The round ends once, when it has enough responses or at its deadline, and abandons its remaining calls. An
//! empty slot does not prove that a node has crashed: it may be slow, or a message was lost.
//!
//! Cooper, Replicated Distributed Programs (1985), calls this a collator. Dean and Barroso, The Tail at Scale
//! (2013), explain the benefit of not waiting for the slowest node.
//!
//! | request | response |
//! | --- | --- |
//! | `compare {shops, article, need, deadline}` | `compare_ok {answers}`: a response or `null` per shop |
//! | `price {article}` | `price_ok {price}` |
//!
//! The view is `{"open": number of pending calls}`.

use super::relaying;
use crate::kit::error_codes::{MALFORMED, NOT_SUPPORTED};
use crate::kit::{Fields, Message, NodeContext, Protocol, ProtocolProcess, ReplyTo, RpcTable, list};
use crate::{Module, ModuleRole};
use std::collections::BTreeMap;
use trace::{ProcessId, Value};

pub const MODULE: Module = Module {
    name: "scatter-gather",
    description: "Sends a request to several nodes at once. `compare {shops, article, need, deadline}` → `compare_ok \
           {answers}`, as soon as `need` different shops have responded, or after `deadline` ms. It also responds \
           to `price {article}`.",
    role: ModuleRole::Node,
    settings: &[],
    factory: |_| Box::new(ProtocolProcess::new(ScatterGather::default())),
};

/// The price of an article grows by this amount from each node to the next.
const PRICE_STEP: i64 = 1_000;

#[derive(Debug, Clone, Default)]
struct ScatterGather {
    /// The state of each call is the ID of its round and the index of its slot.
    calls: RpcTable<(u64, usize)>,
    /// The unfinished rounds by ID, which is also the token of their deadline timer.
    rounds: BTreeMap<u64, GatherRound>,
    last_id: u64,
}

#[derive(Debug, Clone)]
struct GatherRound {
    client: ReplyTo,
    quorum: usize,
    msg_ids: Vec<i64>,
    slots: Vec<Option<Value>>,
}

impl GatherRound {
    fn has_quorum(&self) -> bool {
        self.slots.iter().flatten().count() >= self.quorum
    }
}

struct CompareRequest {
    shops: Vec<ProcessId>,
    request: Value,
    quorum: usize,
    deadline_ms: u64,
}

impl CompareRequest {
    fn parse(message: &Message<'_>, context: &NodeContext<'_, '_>) -> Option<Self> {
        let shops = message.list("shops").iter().map(|shop| context.lookup(shop.as_text()?));
        let article = Value::Int(message.int("article")?);
        Some(Self {
            shops: shops.collect::<Option<_>>()?,
            request: Value::map([("type", Value::text("price")), ("article", article)]),
            quorum: usize::try_from(message.int("need")?).ok()?,
            deadline_ms: u64::try_from(message.int("deadline")?).ok()?,
        })
    }
}

impl ScatterGather {
    fn compare(&mut self, message: &Message<'_>, context: &mut NodeContext<'_, '_>) {
        let Some(comparison) = CompareRequest::parse(message, context) else {
            context.reply_error(
                message,
                MALFORMED,
                "a comparison has shops that exist, an article, a need and a deadline in ms",
            );
            return;
        };
        self.last_id += 1;
        let round_id = self.last_id;
        let send = |(slot, shop): (usize, &ProcessId)| {
            self.calls.send(*shop, &comparison.request, (round_id, slot), context)
        };
        let msg_ids = comparison.shops.iter().enumerate().map(send).collect();
        let slots = vec![None; comparison.shops.len()];
        let round = GatherRound { client: ReplyTo::new(message), quorum: comparison.quorum, msg_ids, slots };
        self.rounds.insert(round_id, round);
        context.set_timer(round_id, comparison.deadline_ms);
    }

    fn on_response(&mut self, message: &Message<'_>, context: &mut NodeContext<'_, '_>) {
        let Some((round_id, slot)) = self.calls.complete(message, context) else { return };
        let Some(round) = self.rounds.get_mut(&round_id) else { return };
        round.slots[slot] = Some(message.body.clone());
        if round.has_quorum() {
            self.finish(round_id, context);
        }
    }

    /// Responds to the client, and abandons the remaining calls of the round.
    fn finish(&mut self, round_id: u64, context: &mut NodeContext<'_, '_>) {
        let Some(round) = self.rounds.remove(&round_id) else { return };
        context.cancel_timer(round_id);
        for msg_id in round.msg_ids {
            self.calls.abandon(msg_id);
        }
        let responses = list(round.slots.into_iter().map(|slot| slot.unwrap_or(Value::Null)));
        round.client.reply("compare_ok", [("answers", responses)], context);
    }
}

impl Protocol for ScatterGather {
    fn on_message(&mut self, message: &Message<'_>, context: &mut NodeContext<'_, '_>) {
        match message.kind {
            _ if message.in_reply_to().is_some() => self.on_response(message, context),
            "compare" => self.compare(message, context),
            "price" => relaying::reply_price(message, PRICE_STEP, context),
            other => context.reply_error(
                message,
                NOT_SUPPORTED,
                format!("it compares prices, and knows no {other}"),
            ),
        }
    }

    fn on_timer(&mut self, token: u64, context: &mut NodeContext<'_, '_>) {
        self.finish(token, context);
    }

    fn view(&self, _context: &NodeContext<'_, '_>) -> Option<Value> {
        Some(Value::map([("open", self.calls.count())]))
    }

    fn variables(&self) -> Fields {
        vec![("open_calls", self.calls.count())]
    }
}
