//! `numbered-ledger`: charges every purchase once, whichever fronts ask for it and whoever dies. In `ledger` the front
//! gives a purchase its name; if the front dies, so does the name, and a customer who goes to another front pays twice.
//! Here the name comes from whoever is there from beginning to end, the customer: she numbers what she buys. The last
//! node of the cluster keeps the [ledger](keeper), all others are [fronts](front).
//!
//! - The ledger decides a purchase once, yes or no, writes that down, and tells it to every copy when it is safe: who was
//!   told no must not be charged by a bank that has changed its mind. One record a customer is enough, that of her highest
//!   number: who sends 8 is done with 7 (Lee and others, Implementing Linearizability at Large Scale and Low Latency,
//!   2015).
//! - A front only goes on: it asks the ledger until that answers, less and less often, and after 10 s says that nobody
//!   knows (Saltzer, Reed and Clark, End-to-End Arguments in System Design, 1984: what lies between the ends need not
//!   remember).
//!
//! What it promises: no purchase is charged twice; all fronts tell the same about it, other than 0; whoever has a receipt
//! is charged for good. What it does not: to know an outcome while the ledger cannot be reached, or what became of a
//! number below the last. When a sync fails, the ledger trusts its disk no more, and is silent until it is restarted.
//!
//! | message | answer |
//! | --- | --- |
//! | `buy {customer, seq, amount}`, at a front | `buy_ok {receipt}`, or an `error`: 14 refused, 0 nobody knows |
//! | `charge {customer, seq, amount}`, at the ledger | the same |
//! | `statement {}`, at the ledger | `statement_ok {charges}`: a list of `{customer, seq, amount, receipt}` |

mod backend;
mod frontend;

use crate::kit::{Fields, Message, NodeContext, Protocol, ProtocolProcess};
use crate::{Module, ModuleRole};
use backend::NumberedBackend;
use frontend::NumberedFrontend;
use trace::Value;

/// The module.
pub const MODULE: Module = Module {
    name: "numbered-ledger",
    description: "Charges customers exactly once, by the number that each customer gives to a purchase. The last node \
           keeps the ledger, and all other nodes are front ends. `buy {customer, seq, amount}` at a front end, or \
           `charge` with the same fields at the ledger → `buy_ok {receipt}`. `statement {}` → `statement_ok \
           {charges}`.",
    role: ModuleRole::Node,
    settings: &[],
    factory: |_| Box::new(ProtocolProcess(NumberedLedgerNode::default())),
};

/// The code of an outcome that nobody knows.
const OUTCOME_UNKNOWN: i64 = 0;

/// What a purchase is called: by its customer, and the customer's number for it.
type PurchaseId = (String, i64);

/// What a customer wants.
#[derive(Debug, Clone)]
struct Purchase {
    id: PurchaseId,
    amount: i64,
}

impl Purchase {
    /// Reads one from a message, or from a line of the journal.
    fn parse(body: &Value) -> Option<Self> {
        let number = |field| body.get(field).and_then(Value::as_int);
        let customer = body.get("customer")?.as_text()?.to_owned();
        Some(Self { id: (customer, number("seq")?), amount: number("amount")? })
    }

    fn fields(&self) -> Fields {
        vec![
            ("customer", Value::text(&*self.id.0)),
            ("seq", Value::Int(self.id.1)),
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
    fn restarted(&self) -> Self {
        Self::default()
    }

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
                context.reply_error(message, 12, "it has a customer, a seq and an amount")
            }
            (other, _) => context.reply_error(message, 10, format!("a ledger knows no {other}")),
        }
    }

    fn on_timer(&mut self, token: u64, context: &mut NodeContext<'_, '_>) {
        // Fronts have no timers but those of their calls.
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
