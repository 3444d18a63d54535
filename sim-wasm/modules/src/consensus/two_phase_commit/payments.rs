//! The payments that a node knows. Each gets a number, which is also the token of its timer.

use crate::kit::bodies::field;
use crate::kit::{Item, Message, NodeContext, Tone};
use std::collections::BTreeMap;
use trace::Value;

/// What a payment does at one participant.
#[derive(Debug, Clone)]
pub struct AccountChange {
    pub account: String,
    pub delta: i64,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum CommitDecision {
    Commit,
    Abort,
}

impl CommitDecision {
    pub fn read(body: &Value) -> Option<Self> {
        let word = body.get("decision")?.as_text()?;
        [Self::Commit, Self::Abort].into_iter().find(|decision| decision.word() == word)
    }

    pub const fn word(self) -> &'static str {
        match self {
            Self::Commit => "commit",
            Self::Abort => "abort",
        }
    }

    pub fn item(self) -> Item {
        let color = if self == Self::Commit { "green" } else { "orange" };
        Item::new(self.word()).with("color", color).tone(Tone::Solid)
    }

    pub fn fields(self, txn: &Value) -> [(&'static str, Value); 2] {
        [("txn", txn.clone()), ("decision", Value::text(self.word()))]
    }
}

#[derive(Debug, Clone)]
pub struct Payment<S> {
    pub number: u64,
    pub txn: Value,
    pub decision: Option<CommitDecision>,
    /// The part that differs between the coordinator and a participant.
    pub state: S,
}

#[derive(Debug, Clone, Default)]
pub struct PaymentTable<S> {
    numbers: BTreeMap<String, usize>,
    payments: Vec<Payment<S>>,
    last_changed: usize,
}

impl<S: Default> PaymentTable<S> {
    /// Finds the payment that a message or record names.
    pub fn find(&mut self, body: &Value) -> Option<&mut Payment<S>> {
        self.payments.get_mut(*self.numbers.get(&field(body, "txn").to_json())?)
    }

    /// Like [`Self::find`], but adds an unknown payment, and makes the view show it.
    pub fn change(&mut self, body: &Value) -> &mut Payment<S> {
        let txn = field(body, "txn");
        let count = self.payments.len();
        self.last_changed = *self.numbers.entry(txn.to_json()).or_insert(count);
        if self.last_changed == count {
            self.payments.push(Payment { number: count as u64, txn, decision: None, state: S::default() });
        }
        &mut self.payments[self.last_changed]
    }

    pub fn numbered(&mut self, number: u64) -> Option<&mut Payment<S>> {
        self.payments.get_mut(usize::try_from(number).ok()?)
    }

    pub const fn numbers(&self) -> std::ops::Range<u64> {
        0..self.payments.len() as u64
    }

    pub fn last_changed(&self) -> Option<&Payment<S>> {
        self.payments.get(self.last_changed)
    }

    pub fn respond_to_inquiry(&mut self, inquiry: &Message<'_>, context: &mut NodeContext<'_, '_>) {
        let decision = self.find(inquiry.body).and_then(|payment| payment.decision);
        let word = Value::text(decision.map_or("unknown", CommitDecision::word));
        context.reply(inquiry, "inquire_ok", [("txn", field(inquiry.body, "txn")), ("decision", word)]);
    }
}
