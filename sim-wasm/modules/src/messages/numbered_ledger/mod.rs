//! `numbered-ledger`: charges each purchase exactly once, even if the customer switches frontends.
//!
//! In `ledger`, the frontend creates the idempotency key. If it crashes, a customer who retries at another
//! frontend pays twice. Here the customer numbers the purchases. The last node acts as the [`backend`], and
//! each other node as a [`frontend`].
//!
//! - The backend decides each purchase once, logs the outcome, and returns it for every duplicate. It logs
//!   refusals too, so that a retry can't charge a refused purchase. It keeps only the latest outcome per
//!   customer, because a customer who sends 8 has finished 7. See Lee and others, Implementing
//!   Linearizability at Large Scale and Low Latency (2015).
//! - A frontend retries with backoff, and returns error 0 (outcome unknown) after 10 s. It needs no durable
//!   state (Saltzer, Reed and Clark, End-to-End Arguments in System Design, 1984).
//!
//! No purchase is charged twice, and a charge with a receipt is never lost. All frontends report the same
//! outcome or error 0. The outcome is unknown while the backend is unreachable, and for numbers below the
//! latest. After a failed sync, the backend stops responding until it restarts.
//!
//! | request | response |
//! | --- | --- |
//! | `buy {customer, seq, amount}`, to a frontend | `buy_ok {receipt}`, error 14 (refused) or error 0 |
//! | `charge {customer, seq, amount}`, to the backend | the same |
//! | `statement {}`, to the backend | `statement_ok {charges: [{customer, seq, amount, receipt}]}` |

mod backend;
mod frontend;

use crate::kit::error_codes::{MALFORMED, NOT_SUPPORTED};
use crate::kit::{Fields, Message, NodeContext, Protocol, ProtocolProcess};
use crate::{Module, ModuleRole};
use backend::NumberedBackend;
use frontend::NumberedFrontend;
use trace::Value;

pub const MODULE: Module = Module {
    name: "numbered-ledger",
    description: "Charges customers exactly once, by the number that each customer gives to a purchase. The last node \
           keeps the ledger, and all other nodes are front ends. `buy {customer, seq, amount}` at a front end, or \
           `charge` with the same fields at the ledger → `buy_ok {receipt}`. `statement {}` → `statement_ok \
           {charges}`.",
    role: ModuleRole::Node,
    settings: &[],
    factory: |_| Box::new(ProtocolProcess::new(NumberedLedgerNode::default())),
};

#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
struct PurchaseId {
    customer: String,
    seq: i64,
}

#[derive(Debug, Clone)]
struct Purchase {
    id: PurchaseId,
    amount: i64,
}

impl Purchase {
    /// Parses a message body or a journal entry.
    fn parse(body: &Value) -> Option<Self> {
        let number = |field| body.get(field).and_then(Value::as_int);
        let customer = body.get("customer")?.as_text()?.to_owned();
        Some(Self { id: PurchaseId { customer, seq: number("seq")? }, amount: number("amount")? })
    }

    fn fields(&self) -> Fields {
        vec![
            ("customer", Value::text(&*self.id.customer)),
            ("seq", Value::Int(self.id.seq)),
            ("amount", Value::Int(self.amount)),
        ]
    }
}

#[derive(Debug, Clone, Default)]
struct NumberedLedgerNode {
    frontend: NumberedFrontend,
    backend: NumberedBackend,
}

impl Protocol for NumberedLedgerNode {
    fn on_start(&mut self, context: &mut NodeContext<'_, '_>) {
        self.backend.start(context);
    }

    fn on_message(&mut self, message: &Message<'_>, context: &mut NodeContext<'_, '_>) {
        match (message.kind, Purchase::parse(message.body)) {
            _ if message.in_reply_to().is_some() => self.frontend.on_response(message, context),
            ("buy", Some(purchase)) => self.frontend.buy(purchase, message, context),
            ("charge", Some(purchase)) => self.backend.charge(purchase, message, context),
            ("statement", _) => self.backend.statement(message, context),
            ("buy" | "charge", None) => {
                context.reply_error(message, MALFORMED, "it has a customer, a seq and an amount")
            }
            (other, _) => context.reply_error(message, NOT_SUPPORTED, format!("a ledger knows no {other}")),
        }
    }

    fn on_timer(&mut self, token: u64, context: &mut NodeContext<'_, '_>) {
        // The frontend's only timers are call timeouts, so all other timers belong to the backend.
        if !self.frontend.on_timeout(token, context) {
            self.backend.on_bank_decision(token, context);
        }
    }

    fn on_synced(&mut self, token: u64, ok: bool, context: &mut NodeContext<'_, '_>) {
        self.backend.on_synced(token, ok, context);
    }

    fn variables(&self) -> Fields {
        self.frontend.variables().into_iter().chain(self.backend.variables()).collect()
    }
}
