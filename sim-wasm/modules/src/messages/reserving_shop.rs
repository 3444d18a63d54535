//! `reserving-shop`: a shop that may sell a piece only after an auditor has approved, which takes a while, in which
//! others want the same piece. If it looked at its shelf, asked, and then took the piece away, two buyers could both
//! have seen the last one. So it takes the piece off the shelf before it asks. Each such claim is settled once: a yes
//! uses it up; a no, or 500 ms of silence, puts one piece back on the shelf as it stands by then (Garcia-Molina and
//! Salem, Sagas, 1987: a step that was taken early has one that takes it back).
//!
//! It promises to sell no more than it had, and that what was granted and what is left make what there was as soon as no
//! claim is open. What it does not: to sell whenever it could. A buyer who comes while the last piece is claimed is
//! sent away, even if that claim comes to nothing later. And a verdict that comes after 500 ms counts no more. A
//! crash forgets shelf and claims.
//!
//! | message | answer |
//! | --- | --- |
//! | `take {item}` | `take_ok {item}`, or an `error`: 22 none left, 14 refused, 11 no verdict in time |
//! | `fill {stock}` | `fill_ok`: each item named in it has so many pieces now |
//! | `ping {}` | `pong`, at once |
//!
//! It asks the service or actor `auditor` with `audit {item, buyer}`, which answers `audit_ok {approved}`. Its view is
//! `{"stock": {item: pieces}}`.

use crate::kit::{Calls, Fields, Message, NodeContext, Program, ReplyTo, Runs};
use crate::{Module, Role};
use std::collections::BTreeMap;
use trace::Value;

/// The module.
pub const MODULE: Module = Module {
    name: "reserving-shop",
    description: "A shop that reserves an item before it asks the `auditor`. `fill {stock}` sets the stock. `take {item}` \
           → `take_ok {item}`, if the auditor approves. Otherwise it puts the item back and returns error 14 \
           (refused), or error 11 (temporarily unavailable) if the auditor does not respond within 500 ms.",
    role: Role::Node,
    settings: &[],
    make: |_| Box::new(Runs(ReservingShop::empty())),
};

/// So long the auditor may take.
const VERDICT_MS_MAX: u64 = 500;

/// Errors: nobody has said no, the answer is no, there is none.
const UNAVAILABLE: i64 = 11;
const REFUSED: i64 = 14;
const NONE_LEFT: i64 = 22;

#[derive(Debug, Clone)]
struct ReservingShop {
    stock: BTreeMap<String, i64>,
    claims: Calls<Claim>,
}

/// A piece that lies on no shelf, until it is known whose it is.
#[derive(Debug, Clone)]
struct Claim {
    item: String,
    buyer: ReplyTo,
}

impl ReservingShop {
    fn empty() -> Self {
        Self { stock: BTreeMap::new(), claims: Calls::default() }
    }

    fn fill(&mut self, message: &Message<'_>, context: &mut NodeContext<'_, '_>) {
        let quantity = |(item, quantity): &(String, Value)| Some((item.clone(), quantity.as_int()?));
        let stock: Option<Vec<_>> = match message.get("stock") {
            Some(Value::Map(pairs)) => pairs.iter().map(quantity).collect(),
            _ => None,
        };
        let Some(stock) = stock else {
            context.refuse(message, 12, r#"a stock has a number for each item: {"lamp": 5}"#);
            return;
        };
        self.stock.extend(stock);
        context.reply(message, "fill_ok", []);
    }

    fn take(&mut self, message: &Message<'_>, context: &mut NodeContext<'_, '_>) {
        let Some(item) = message.text("item") else {
            context.refuse(message, 12, r#"a take has an item: {"item": "lamp"}"#);
            return;
        };
        let Some(left) = self.stock.get_mut(item).filter(|left| **left > 0) else {
            context.refuse(message, NONE_LEFT, format!("no {item} left"));
            return;
        };
        let Some(auditor) = context.who("auditor") else {
            context.refuse(message, UNAVAILABLE, "there is no auditor");
            return;
        };
        *left -= 1;
        let audit = Value::map([
            ("type", Value::text("audit")),
            ("item", Value::text(item)),
            ("buyer", Value::text(context.name(message.from))),
        ]);
        let claim = Claim { item: item.to_owned(), buyer: ReplyTo::of(message) };
        self.claims.send_with_timeout(VERDICT_MS_MAX, auditor, &audit, claim, context);
    }

    fn verdict(&mut self, message: &Message<'_>, context: &mut NodeContext<'_, '_>) {
        let Some(claim) = self.claims.settle(message, context) else { return };
        if message.get("approved") == Some(&Value::Bool(true)) {
            claim.buyer.reply("take_ok", [("item", Value::Text(claim.item))], context);
        } else {
            self.give_back(claim, REFUSED, "the auditor refused", context);
        }
    }

    fn give_back(&mut self, claim: Claim, code: i64, text: &str, context: &mut NodeContext<'_, '_>) {
        *self.stock.entry(claim.item).or_default() += 1;
        claim.buyer.refuse(code, text, context);
    }

    fn shelf(&self) -> Value {
        Value::map(self.stock.iter().map(|(item, left)| (item.clone(), Value::Int(*left))))
    }
}

impl Program for ReservingShop {
    fn fresh(&self) -> Self {
        Self::empty()
    }

    fn message(&mut self, message: &Message<'_>, context: &mut NodeContext<'_, '_>) {
        match message.kind {
            _ if message.in_reply_to().is_some() => self.verdict(message, context),
            "take" => self.take(message, context),
            "fill" => self.fill(message, context),
            "ping" => context.reply(message, "pong", []),
            other => context.refuse(message, 10, format!("a shop knows no {other}")),
        }
    }

    fn timer(&mut self, token: u64, context: &mut NodeContext<'_, '_>) {
        if let Some(claim) = self.claims.expire(token) {
            self.give_back(claim, UNAVAILABLE, "the auditor did not answer", context);
        }
    }

    fn view(&self, _context: &NodeContext<'_, '_>) -> Option<Value> {
        Some(Value::map([("stock", self.shelf())]))
    }

    fn variables(&self) -> Fields {
        vec![("stock", self.shelf()), ("claims", self.claims.count())]
    }
}
