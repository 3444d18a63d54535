//! `auditor`: somebody who must be asked before a sale, takes a while, and now and then says no. It knows nothing of
//! stocks and remembers no sale: whoever asks twice about the same purchase gets two verdicts, which may differ. That is
//! what makes it a good neighbour to learn with, since all the care is left to the one who asks.
//!
//! `audit {item, buyer}` is answered with `audit_ok {item, buyer, approved}` after a delay. Of every so many verdicts
//! in a row exactly one is a no, at a place that is drawn anew each time, so that a run cannot be lucky.
//! `approve_all {}` ends the noes, and is answered with `approve_all_ok`.

use crate::kit::{Fields, Message, NodeContext, Program, Runs};
use crate::{Module, Role};
use std::collections::BTreeMap;
use trace::{ProcessId, Settings, Value, count};

/// The module.
pub const MODULE: Module = Module {
    name: "auditor",
    description: "Approves or refuses purchases after a delay: `audit {item, buyer}` → `audit_ok {item, buyer, approved}`. \
           After `approve_all {}` it approves everything.",
    role: Role::Service,
    settings: &[
        count("after_ms", 40, (0, 60_000), "time until it responds, in ms"),
        count(
            "refuses_one_in",
            4,
            (0, 1_000),
            "it refuses one of this many purchases; 0 means that it refuses none",
        ),
    ],
    make: |settings| Box::new(Runs(Auditor::of(settings))),
};

#[derive(Debug, Clone)]
struct Auditor {
    after_ms: u64,
    refuses_one_in: usize,
    /// Verdicts left in this block, and which of them, counted from the end, is the no.
    left: usize,
    no_at: usize,
    /// Whom it owes which verdict, by timer.
    owed: BTreeMap<u64, Owed>,
    timers: u64,
}

#[derive(Debug, Clone)]
struct Owed {
    to: ProcessId,
    fields: Fields,
}

impl Auditor {
    fn of(settings: &Settings) -> Self {
        let one_in = usize::try_from(settings.count("refuses_one_in")).expect("it is at most 1,000");
        Self {
            after_ms: settings.count("after_ms"),
            refuses_one_in: one_in,
            left: 0,
            no_at: 0,
            owed: BTreeMap::new(),
            timers: 0,
        }
    }

    fn approves(&mut self, context: &mut NodeContext<'_, '_>) -> bool {
        if self.refuses_one_in == 0 {
            return true;
        }
        if self.left == 0 {
            self.left = self.refuses_one_in;
            self.no_at = context.draw(self.refuses_one_in) + 1;
        }
        self.left -= 1;
        self.left + 1 != self.no_at
    }

    fn audit(&mut self, message: &Message<'_>, context: &mut NodeContext<'_, '_>) {
        let (Some(item), Some(buyer)) = (message.text("item"), message.text("buyer")) else {
            context.refuse(
                message,
                12,
                r#"an audit names an item and a buyer: {"item": "lamp", "buyer": "c1"}"#,
            );
            return;
        };
        let approved = self.approves(context);
        let fields =
            [("item", Value::text(item)), ("buyer", Value::text(buyer)), ("approved", Value::Bool(approved))];
        let in_reply_to = message.get("msg_id").map(|id| ("in_reply_to", id.clone()));
        self.timers += 1;
        self.owed.insert(
            self.timers,
            Owed { to: message.from, fields: in_reply_to.into_iter().chain(fields).collect() },
        );
        context.after(self.timers, self.after_ms);
    }
}

impl Program for Auditor {
    fn fresh(&self) -> Self {
        Self { left: 0, no_at: 0, owed: BTreeMap::new(), timers: 0, ..self.clone() }
    }

    fn message(&mut self, message: &Message<'_>, context: &mut NodeContext<'_, '_>) {
        match message.kind {
            "audit" => self.audit(message, context),
            "approve_all" => {
                self.refuses_one_in = 0;
                context.reply(message, "approve_all_ok", []);
            }
            _ if message.in_reply_to().is_some() => {}
            other => context.refuse(message, 10, format!("it audits, and knows no {other}")),
        }
    }

    fn timer(&mut self, token: u64, context: &mut NodeContext<'_, '_>) {
        if let Some(Owed { to, fields }) = self.owed.remove(&token) {
            context.send(to, "audit_ok", fields);
        }
    }
}
