//! `auditor`: approves or refuses sales after a delay. It does not track stock or past sales, so two requests
//! for the same purchase can get different decisions. The learner's node must handle that.
//!
//! The response to `audit {item, buyer}` is `audit_ok {item, buyer, approved}`. Each block of
//! `refuses_one_in` decisions has exactly one refusal at a random position, so no run avoids refusals by
//! luck. `approve_all {}` turns refusals off, and gets `approve_all_ok`.

use crate::kit::error_codes::{MALFORMED, NOT_SUPPORTED};
use crate::kit::{Fields, Message, NodeContext, Protocol, ProtocolProcess};
use crate::{Module, ModuleRole};
use rand::Rng;
use settings::{Settings, count};
use std::collections::BTreeMap;
use trace::{ProcessId, Value};

pub const MODULE: Module = Module {
    name: "auditor",
    description: "Approves or refuses purchases after a delay: `audit {item, buyer}` → `audit_ok {item, buyer, approved}`. \
           After `approve_all {}` it approves everything.",
    role: ModuleRole::Service,
    settings: &[
        count("after_ms", 40, 0..=60_000, "time until it responds, in ms"),
        count(
            "refuses_one_in",
            4,
            0..=1_000,
            "it refuses one of this many purchases; 0 means that it refuses none",
        ),
    ],
    factory: |settings| Box::new(ProtocolProcess::new(Auditor::new(settings))),
};

#[derive(Debug, Clone)]
struct Auditor {
    delay_ms: u64,
    refuses_one_in: u64,
    /// This counts down, and the auditor refuses when it equals `refusal_position`.
    remaining_in_block: u64,
    refusal_position: u64,
    /// The responses by timer token.
    pending: BTreeMap<u64, DelayedResponse>,
    last_token: u64,
}

#[derive(Debug, Clone)]
struct DelayedResponse {
    to: ProcessId,
    fields: Fields,
}

impl Auditor {
    fn new(settings: &Settings) -> Self {
        Self {
            delay_ms: settings.count("after_ms"),
            refuses_one_in: settings.count("refuses_one_in"),
            remaining_in_block: 0,
            refusal_position: 0,
            pending: BTreeMap::new(),
            last_token: 0,
        }
    }

    fn decide(&mut self, context: &mut NodeContext<'_, '_>) -> bool {
        if self.refuses_one_in == 0 {
            return true;
        }
        if self.remaining_in_block == 0 {
            self.remaining_in_block = self.refuses_one_in;
            self.refusal_position = context.rng().gen_range(1..=self.refuses_one_in);
        }
        self.remaining_in_block -= 1;
        self.remaining_in_block + 1 != self.refusal_position
    }

    fn audit(&mut self, message: &Message<'_>, context: &mut NodeContext<'_, '_>) {
        let item = message.text("item");
        let buyer = message.text("buyer");
        let (Some(item), Some(buyer)) = (item, buyer) else {
            context.reply_error(
                message,
                MALFORMED,
                r#"an audit names an item and a buyer: {"item": "lamp", "buyer": "c1"}"#,
            );
            return;
        };
        let approved = self.decide(context);
        let fields =
            [("item", Value::text(item)), ("buyer", Value::text(buyer)), ("approved", Value::Bool(approved))];
        let in_reply_to = message.get("msg_id").map(|id| ("in_reply_to", id.clone()));
        self.last_token += 1;
        self.pending.insert(
            self.last_token,
            DelayedResponse { to: message.from, fields: in_reply_to.into_iter().chain(fields).collect() },
        );
        context.set_timer(self.last_token, self.delay_ms);
    }
}

impl Protocol for Auditor {
    fn restarted(&self, _initial: &Self) -> Self {
        Self {
            remaining_in_block: 0,
            refusal_position: 0,
            pending: BTreeMap::new(),
            last_token: 0,
            ..self.clone()
        }
    }

    fn on_message(&mut self, message: &Message<'_>, context: &mut NodeContext<'_, '_>) {
        match message.kind {
            "audit" => self.audit(message, context),
            "approve_all" => {
                self.refuses_one_in = 0;
                context.reply(message, "approve_all_ok", []);
            }
            _ if message.in_reply_to().is_some() => {}
            other => context.reply_error(message, NOT_SUPPORTED, format!("it audits, and knows no {other}")),
        }
    }

    fn on_timer(&mut self, token: u64, context: &mut NodeContext<'_, '_>) {
        if let Some(DelayedResponse { to, fields }) = self.pending.remove(&token) {
            context.send(to, "audit_ok", fields);
        }
    }
}
