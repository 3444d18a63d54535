//! `reserving-shop`: a shop that needs an auditor's approval for each sale. If it checked the stock and then
//! waited, two buyers could both get the last item. So it reserves the item before it calls the auditor.
//!
//! An approval completes the sale. A refusal, or a timeout after 500 ms, adds one item back to the current
//! stock. This is a compensating action (Garcia-Molina and Salem, Sagas, 1987).
//!
//! The shop never oversells. When no reservation is pending, sold and remaining items add up to the initial
//! stock. But it rejects a buyer while the last item is reserved, even if that reservation is released later.
//! It ignores late approvals, and a crash loses the stock and all reservations.
//!
//! | request | response |
//! | --- | --- |
//! | `take {item}` | `take_ok {item}`, or error 22 (out of stock), 14 (refused) or 11 (audit timed out) |
//! | `fill {stock}` | `fill_ok`; sets the quantity of each listed item |
//! | `ping {}` | `pong`, immediately |
//!
//! The shop sends `audit {item, buyer}` to the service or actor `auditor`, which responds with `audit_ok
//! {approved}`. The view is `{"stock": {item: quantity}}`.

use crate::kit::error_codes::{MALFORMED, NOT_SUPPORTED, PRECONDITION_FAILED, REFUSED, UNAVAILABLE};
use crate::kit::{Fields, Message, NodeContext, Protocol, ProtocolProcess, ReplyTo, RpcTable};
use crate::{Module, ModuleRole};
use std::collections::BTreeMap;
use trace::Value;

pub const MODULE: Module = Module {
    name: "reserving-shop",
    description: "A shop that reserves an item before it asks the `auditor`. `fill {stock}` sets the stock. `take {item}` \
           → `take_ok {item}`, if the auditor approves. Otherwise it puts the item back and returns error 14 \
           (refused), or error 11 (temporarily unavailable) if the auditor does not respond within 500 ms.",
    role: ModuleRole::Node,
    settings: &[],
    factory: |_| Box::new(ProtocolProcess::new(ReservingShop::default())),
};

const AUDIT_TIMEOUT_MS: u64 = 500;

const OUT_OF_STOCK: i64 = PRECONDITION_FAILED;

#[derive(Debug, Clone, Default)]
struct ReservingShop {
    stock: BTreeMap<String, i64>,
    reservations: RpcTable<Reservation>,
}

/// An item that was removed from the stock while its audit is pending.
#[derive(Debug, Clone)]
struct Reservation {
    item: String,
    buyer: ReplyTo,
}

impl ReservingShop {
    fn fill(&mut self, message: &Message<'_>, context: &mut NodeContext<'_, '_>) {
        let quantity = |(item, quantity): &(String, Value)| Some((item.clone(), quantity.as_int()?));
        let stock: Option<Vec<_>> = match message.get("stock") {
            Some(Value::Map(pairs)) => pairs.iter().map(quantity).collect(),
            _ => None,
        };
        let Some(stock) = stock else {
            context.reply_error(message, MALFORMED, r#"a stock has a number for each item: {"lamp": 5}"#);
            return;
        };
        self.stock.extend(stock);
        context.reply(message, "fill_ok", []);
    }

    fn take(&mut self, message: &Message<'_>, context: &mut NodeContext<'_, '_>) {
        let Some(item) = message.text("item") else {
            context.reply_error(message, MALFORMED, r#"a take has an item: {"item": "lamp"}"#);
            return;
        };
        let Some(available) = self.stock.get_mut(item).filter(|available| **available > 0) else {
            context.reply_error(message, OUT_OF_STOCK, format!("no {item} left"));
            return;
        };
        let Some(auditor) = context.lookup("auditor") else {
            context.reply_error(message, UNAVAILABLE, "there is no auditor");
            return;
        };
        *available -= 1;
        let audit = Value::map([
            ("type", Value::text("audit")),
            ("item", Value::text(item)),
            ("buyer", Value::text(context.name(message.from))),
        ]);
        let reservation = Reservation { item: item.to_owned(), buyer: ReplyTo::new(message) };
        self.reservations.send_with_timeout(AUDIT_TIMEOUT_MS, auditor, &audit, reservation, context);
    }

    fn on_audit_response(&mut self, message: &Message<'_>, context: &mut NodeContext<'_, '_>) {
        let Some(reservation) = self.reservations.complete(message, context) else { return };
        if message.get("approved") == Some(&Value::Bool(true)) {
            reservation.buyer.reply("take_ok", [("item", Value::Text(reservation.item))], context);
        } else {
            self.release(reservation, REFUSED, "the auditor refused", context);
        }
    }

    fn release(
        &mut self,
        reservation: Reservation,
        code: i64,
        text: &str,
        context: &mut NodeContext<'_, '_>,
    ) {
        *self.stock.entry(reservation.item).or_default() += 1;
        reservation.buyer.reply_error(code, text, context);
    }

    fn stock_value(&self) -> Value {
        Value::map(self.stock.iter().map(|(item, available)| (item.clone(), Value::Int(*available))))
    }
}

impl Protocol for ReservingShop {
    fn on_message(&mut self, message: &Message<'_>, context: &mut NodeContext<'_, '_>) {
        match message.kind {
            _ if message.in_reply_to().is_some() => self.on_audit_response(message, context),
            "take" => self.take(message, context),
            "fill" => self.fill(message, context),
            "ping" => context.reply(message, "pong", []),
            other => context.reply_error(message, NOT_SUPPORTED, format!("a shop knows no {other}")),
        }
    }

    fn on_timer(&mut self, token: u64, context: &mut NodeContext<'_, '_>) {
        if let Some(reservation) = self.reservations.expire(token) {
            self.release(reservation, UNAVAILABLE, "the auditor did not answer", context);
        }
    }

    fn view(&self, _context: &NodeContext<'_, '_>) -> Option<Value> {
        Some(Value::map([("stock", self.stock_value())]))
    }

    fn variables(&self) -> Fields {
        vec![("stock", self.stock_value()), ("claims", self.reservations.count())]
    }
}
