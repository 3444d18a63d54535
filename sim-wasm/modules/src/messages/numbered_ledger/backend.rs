//! The numbered ledger's backend: it logs one outcome per purchase, and responds only when that outcome is
//! durable.

use super::{Purchase, PurchaseId};
use crate::kit::error_codes::{OUTCOME_UNKNOWN, REFUSED, UNAVAILABLE};
use crate::kit::{Fields, Message, NodeContext, ReplyTo};
use engine::DiskError;
use rand::Rng;
use std::collections::BTreeMap;
use trace::Value;

const JOURNAL_FILE: &str = "journal";
const BANK_DELAY_MS: u64 = 20;
const REFUSES_ONE_IN: u64 = 6;

#[derive(Debug, Clone, Default)]
pub(super) struct NumberedBackend {
    is_disk_healthy: bool,
    /// The highest decided sequence number of each customer, with its outcome.
    latest: BTreeMap<String, (i64, ChargeOutcome)>,
    in_progress: BTreeMap<PurchaseId, PendingDecision>,
    /// Maps timer and sync tokens to purchases.
    purchase_ids: BTreeMap<u64, PurchaseId>,
    last_token: u64,
    last_receipt: i64,
}

/// The receipt, or `None` if the bank refused the purchase.
type ChargeOutcome = Option<i64>;

#[derive(Debug, Clone)]
struct PendingDecision {
    amount: i64,
    /// The outcome that was logged but is not durable yet.
    outcome: ChargeOutcome,
    waiters: Vec<ReplyTo>,
}

impl NumberedBackend {
    /// Recovers from the journal. It needs no sync, because data that survived a crash is durable.
    pub(super) fn start(&mut self, context: &mut NodeContext<'_, '_>) {
        self.is_disk_healthy = self.read_journal(context).is_ok();
    }

    fn read_journal(&mut self, context: &mut NodeContext<'_, '_>) -> Result<(), DiskError> {
        context.truncate_torn_line(JOURNAL_FILE)?;
        for line in context.read_lines(JOURNAL_FILE)? {
            let Some(DecisionLine { id, outcome }) = parse_line(&line) else { continue };
            self.last_receipt = self.last_receipt.max(outcome.unwrap_or_default());
            self.remember(id, outcome);
        }
        Ok(())
    }

    fn remember(&mut self, PurchaseId { customer, seq }: PurchaseId, outcome: ChargeOutcome) {
        let last = self.latest.entry(customer).or_insert((seq, outcome));
        if seq > last.0 {
            *last = (seq, outcome);
        }
    }

    // ---- charging -------------------------------------------------------------------------------

    pub(super) fn charge(
        &mut self,
        purchase: Purchase,
        message: &Message<'_>,
        context: &mut NodeContext<'_, '_>,
    ) {
        if !self.is_disk_healthy {
            return;
        }
        let PurchaseId { customer, seq } = &purchase.id;
        match self.latest.get(customer) {
            Some((last, outcome)) if seq == last => reply_outcome(ReplyTo::new(message), *outcome, context),
            // The customer has moved on to a later purchase, but a frontend may still be retrying this one.
            Some((last, _)) if seq < last => {
                context.reply_error(message, OUTCOME_UNKNOWN, "this purchase is over")
            }
            _ => match self.in_progress.get_mut(&purchase.id) {
                Some(in_progress) => in_progress.waiters.push(ReplyTo::new(message)),
                None => self.request_approval(purchase, ReplyTo::new(message), context),
            },
        }
    }

    fn request_approval(&mut self, purchase: Purchase, reply_to: ReplyTo, context: &mut NodeContext<'_, '_>) {
        self.last_token += 1;
        self.purchase_ids.insert(self.last_token, purchase.id.clone());
        let in_progress = PendingDecision { amount: purchase.amount, outcome: None, waiters: vec![reply_to] };
        self.in_progress.insert(purchase.id, in_progress);
        context.set_timer(self.last_token, BANK_DELAY_MS);
    }

    /// Logs the bank's approval or refusal, and starts a sync.
    pub(super) fn on_bank_decision(&mut self, token: u64, context: &mut NodeContext<'_, '_>) {
        let Some(id) = self.purchase_ids.get(&token) else { return };
        let Some(in_progress) = self.in_progress.get_mut(id) else { return };
        let is_approved = context.rng().gen_range(0..REFUSES_ONE_IN) > 0;
        in_progress.outcome = is_approved.then_some(self.last_receipt + 1);
        let purchase = Purchase { id: id.clone(), amount: in_progress.amount };
        let receipt = in_progress.outcome.map_or(Value::Null, Value::Int);
        let line = Value::map(purchase.fields().into_iter().chain([("receipt", receipt)]));
        if context.append_line(JOURNAL_FILE, &line.to_json()).is_err() {
            // The disk is full. Drop the decision, so that the frontend retries the charge.
            self.in_progress.remove(&purchase.id);
            self.purchase_ids.remove(&token);
            return;
        }
        self.last_receipt += i64::from(is_approved);
        context.sync(JOURNAL_FILE, token);
    }

    /// Responds to all waiting requests once their outcome is durable.
    pub(super) fn on_synced(&mut self, token: u64, ok: bool, context: &mut NodeContext<'_, '_>) {
        self.is_disk_healthy &= ok;
        let Some(id) = self.purchase_ids.remove(&token).filter(|_| self.is_disk_healthy) else { return };
        let Some(PendingDecision { outcome, waiters, .. }) = self.in_progress.remove(&id) else { return };
        self.remember(id, outcome);
        for reply_to in waiters {
            reply_outcome(reply_to, outcome, context);
        }
    }

    // ---- inspection ----- -----------------------------------------------------------------------

    pub(super) fn statement(&self, message: &Message<'_>, context: &mut NodeContext<'_, '_>) {
        let Some(lines) = context.read_lines(JOURNAL_FILE).ok().filter(|_| self.is_disk_healthy) else {
            context.reply_error(message, UNAVAILABLE, "the journal cannot be read now");
            return;
        };
        let is_charge = |line: &&String| parse_line(line).is_some_and(|line| line.outcome.is_some());
        let charges = lines.iter().filter(is_charge).filter_map(|line| Value::from_json(line).ok());
        context.reply(message, "statement_ok", [("charges", Value::List(charges.collect()))]);
    }

    pub(super) fn variables(&self) -> Fields {
        let latest = self.latest.iter().map(|(customer, (seq, _))| (&**customer, Value::Int(*seq)));
        let in_progress = self.in_progress.values().map(|in_progress| Value::Int(in_progress.amount));
        vec![("latest", Value::map(latest)), ("under_way", Value::List(in_progress.collect()))]
    }
}

struct DecisionLine {
    id: PurchaseId,
    outcome: ChargeOutcome,
}

/// Returns `None` for an invalid line, such as one that a crash corrupted.
fn parse_line(line: &str) -> Option<DecisionLine> {
    let line = Value::from_json(line).ok()?;
    let id = Purchase::parse(&line)?.id;
    Some(DecisionLine { id, outcome: line.get("receipt")?.as_int() })
}

fn reply_outcome(reply_to: ReplyTo, outcome: ChargeOutcome, context: &mut NodeContext<'_, '_>) {
    match outcome {
        Some(receipt) => reply_to.reply("buy_ok", [("receipt", Value::Int(receipt))], context),
        None => reply_to.reply_error(REFUSED, "the bank refuses", context),
    }
}
