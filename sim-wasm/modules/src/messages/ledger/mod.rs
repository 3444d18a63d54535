//! `ledger`: charges each purchase exactly once, despite lost, duplicated and reordered messages and crashes.
//! It combines retries with idempotency keys. Every node runs both parts, but the last node acts as the
//! [`backend`], and each other node as a [`frontend`].
//!
//! - A frontend creates one idempotency key per purchase, and sends it with every attempt. It retries every
//!   200 ms, and also accepts late responses. After 10 s it returns error 0 (outcome unknown).
//! - The backend waits 20 ms for the bank. It logs the charge, key and receipt in one line, and responds only
//!   after the sync. A known key gets its original receipt, or an error if the amount differs. After a crash,
//!   the backend recovers the keys from its journal.
//!
//! No purchase is charged twice, and a charge with a receipt is never lost unless the disk is wiped. Any
//! error except 0 means that nothing was charged. Purchases can't complete while the backend is unreachable,
//! and a frontend that crashes loses its pending purchases. The key is the call identifier of Birrell and
//! Nelson, Implementing Remote Procedure Calls (1984).
//!
//! | request | response |
//! | --- | --- |
//! | `buy {amount}`, to a frontend | `buy_ok {receipt}`, or an `error` |
//! | `charge {key, amount}`, to the backend | `charge_ok {receipt}`, or error 22 (key has another amount) |
//! | `statement {}`, to the backend | `statement_ok {charges}`, a list of `{key, amount, receipt}` |
//!
//! Six variants each have one [`LedgerBug`]. Without faults, they behave like the correct ledger.

mod backend;
mod frontend;

use crate::kit::error_codes::NOT_SUPPORTED;
use crate::kit::{Fields, Message, ModuleProcess, NodeContext, Protocol, ProtocolProcess};
use crate::{Module, ModuleRole};
use backend::KeyedBackend;
use frontend::KeyedFrontend;
use settings::Settings;

/// The correct ledger, without any bug.
pub const MODULE: Module = Module {
    name: "ledger",
    description: "Charges customers exactly once. The last node keeps the ledger, and all other nodes are front ends. At a \
           front end: `buy {amount}` → `buy_ok {receipt}`. At the ledger: `charge {key, amount}` → `charge_ok \
           {receipt}`, `statement {}` → `statement_ok {charges}`. Nobody is charged twice, and a charge with a \
           receipt is never lost.",
    role: ModuleRole::Node,
    settings: &[],
    factory: |_| new_process(None),
};

pub const NEW_KEY_PER_TRY: Module =
    buggy_variant("ledger-new-key-per-try", |_| new_process(Some(LedgerBug::NewKeyPerTry)));

pub const REPLIES_BY_SENDER: Module =
    buggy_variant("ledger-replies-by-sender", |_| new_process(Some(LedgerBug::RepliesBySender)));

pub const GIVES_UP: Module = buggy_variant("ledger-gives-up", |_| new_process(Some(LedgerBug::GivesUp)));

pub const FOUR_KEYS: Module = buggy_variant("ledger-four-keys", |_| new_process(Some(LedgerBug::FourKeys)));

pub const FORGETS_KEYS: Module =
    buggy_variant("ledger-forgets-keys", |_| new_process(Some(LedgerBug::ForgetsKeys)));

pub const ACKS_BEFORE_SYNC: Module =
    buggy_variant("ledger-acks-before-sync", |_| new_process(Some(LedgerBug::AcksBeforeSync)));

const fn buggy_variant(name: &'static str, factory: fn(&Settings) -> Box<dyn ModuleProcess>) -> Module {
    let description = "A `ledger` with one bug, which its name describes. The bug has no effect as long as there are no faults.";
    Module { name, description, factory, ..MODULE }
}

fn new_process(bug: Option<LedgerBug>) -> Box<dyn ModuleProcess> {
    Box::new(ProtocolProcess::new(LedgerNode::new(bug)))
}

/// A deliberate bug that only faults can expose.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
enum LedgerBug {
    /// The frontend creates a new idempotency key for each attempt.
    NewKeyPerTry,
    /// The frontend matches every response to the oldest pending purchase. This fails if responses are lost,
    /// late or duplicated.
    RepliesBySender,
    /// The frontend gives up after five attempts, which take only one second.
    GivesUp,
    /// The backend remembers only the last four keys.
    FourKeys,
    /// After a crash, the backend recovers its receipt counter but not its keys.
    ForgetsKeys,
    /// The backend responds before the sync has completed.
    AcksBeforeSync,
}

#[derive(Debug, Clone)]
struct LedgerNode {
    frontend: KeyedFrontend,
    backend: KeyedBackend,
}

impl LedgerNode {
    fn new(bug: Option<LedgerBug>) -> Self {
        Self { frontend: KeyedFrontend::new(bug), backend: KeyedBackend::new(bug) }
    }
}

/// This bit distinguishes the backend's timers from the frontend's.
const BACKEND_TOKEN_BIT: u64 = 1 << 63;

impl Protocol for LedgerNode {
    fn on_start(&mut self, context: &mut NodeContext<'_, '_>) {
        self.frontend.start(context);
        self.backend.start(context);
    }

    fn on_message(&mut self, message: &Message<'_>, context: &mut NodeContext<'_, '_>) {
        match message.kind {
            _ if message.in_reply_to().is_some() => self.frontend.on_response(message, context),
            "buy" => self.frontend.buy(message, context),
            "charge" => self.backend.charge(message, context),
            "statement" => KeyedBackend::statement(message, context),
            other => context.reply_error(message, NOT_SUPPORTED, format!("a ledger knows no {other}")),
        }
    }

    fn on_timer(&mut self, token: u64, context: &mut NodeContext<'_, '_>) {
        if token & BACKEND_TOKEN_BIT == 0 {
            self.frontend.attempt(token, context);
        } else {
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
