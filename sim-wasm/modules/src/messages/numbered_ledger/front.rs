//! A front: asks the ledger until it answers, for 10 s at most, and for each purchase only once at a time, however many
//! messages want it.

use super::{Name, Purchase, UNKNOWN};
use crate::kit::{Calls, Fields, Message, NodeContext, ReplyTo};
use std::collections::BTreeMap;
use trace::Value;

const RETRY_DURATION_MS: u64 = 10_000;
/// How long it waits for the first answer, and at most: an outage lasts, so it asks less and less often. A wait is longer
/// by a part that is drawn, up to as much again, so that fronts do not keep step.
const WAIT_MS_FIRST: u64 = 150;
const WAIT_MS_MAX: u64 = 1_000;

#[derive(Debug, Clone, Default)]
pub(super) struct Front {
    pending: BTreeMap<Name, Errand>,
    calls: Calls<Name>,
}

#[derive(Debug, Clone)]
struct Errand {
    purchase: Purchase,
    askers: Vec<ReplyTo>,
    end_ms: u64,
    wait_ms: u64,
}

impl Front {
    pub(super) fn buy(
        &mut self,
        purchase: Purchase,
        message: &Message<'_>,
        context: &mut NodeContext<'_, '_>,
    ) {
        let (name, reply_to) = (purchase.name.clone(), ReplyTo::of(message));
        if let Some(errand) = self.pending.get_mut(&name) {
            errand.askers.push(reply_to);
            return;
        }
        let end_ms = context.now_ms() + RETRY_DURATION_MS;
        let errand = Errand { purchase, askers: vec![reply_to], end_ms, wait_ms: WAIT_MS_FIRST };
        self.pending.insert(name.clone(), errand);
        self.attempt(&name, context);
    }

    /// Asks the ledger, or says that nobody knows when it has asked for long enough.
    fn attempt(&mut self, name: &Name, context: &mut NodeContext<'_, '_>) {
        let Some(errand) = self.pending.get_mut(name) else { return };
        let rest_ms = errand.end_ms.saturating_sub(context.now_ms());
        let ledger = context.nodes().last().copied().filter(|_| rest_ms > 0);
        let Some(ledger) = ledger else {
            for reply_to in self.end(name) {
                reply_to.refuse(UNKNOWN, "nobody knows whether this was charged", context);
            }
            return;
        };
        let charge = [("type", Value::text("charge"))].into_iter().chain(errand.purchase.fields());
        let wait_ms = errand.wait_ms + context.draw_ms(errand.wait_ms);
        errand.wait_ms = WAIT_MS_MAX.min(2 * errand.wait_ms);
        self.calls.send_with_timeout(
            wait_ms.min(rest_ms),
            ledger,
            &Value::map(charge),
            name.clone(),
            context,
        );
    }

    /// A timer has come; tells whether it was one of its calls'.
    pub(super) fn silent(&mut self, token: u64, context: &mut NodeContext<'_, '_>) -> bool {
        let Some(name) = self.calls.expire(token) else { return false };
        self.attempt(&name, context);
        true
    }

    pub(super) fn on_response(&mut self, message: &Message<'_>, context: &mut NodeContext<'_, '_>) {
        let Some(name) = self.calls.settle(message, context) else { return };
        for reply_to in self.end(&name) {
            reply_to.pass_on(message, context);
        }
    }

    fn end(&mut self, name: &Name) -> Vec<ReplyTo> {
        self.pending.remove(name).map(|errand| errand.askers).unwrap_or_default()
    }

    pub(super) fn variables(&self) -> Fields {
        let amounts = self.pending.values().map(|errand| Value::Int(errand.purchase.amount));
        vec![("asking", Value::List(amounts.collect()))]
    }
}
