//! `ledger`: charges every customer exactly once while messages are lost, come twice and overtake each other, and while
//! whoever keeps the books dies in the middle of writing them. Nobody can make a message arrive exactly once; what can be
//! done is to ask until there is an answer, and to see to it that asking twice does nothing twice. That takes two sides,
//! and every node runs both: the last node of the cluster keeps the [`ledger`](keeper), all others are [`frontends`](front).
//!
//! - A front makes one key for each purchase, and puts it into every attempt (Birrell and Nelson, Implementing Remote
//!   Procedure Calls, 1984, on simple calls: a call identifier, and a callee that knows it again). It waits 200 ms for an
//!   answer to an attempt, takes a late one as well, and goes on for 10 s. Then it says that nobody knows.
//! - The ledger asks the bank for 20 ms, writes the charge, its key and its receipt in one line, and tells nobody before
//!   that line is safe on disk. A key that it has met gets the receipt of its one charge; with another amount it is
//!   refused. After a crash it reads in its journal which keys those are.
//!
//! What it promises: no purchase is charged twice; whoever has a receipt is charged for good, under that receipt; an error
//! other than 0 means that nothing was charged; whoever is told 0 was told so after 10 s. What it does not: that a purchase
//! is charged while the ledger cannot be reached, or that anything is left of a disk that somebody has wiped. A front that
//! dies forgets the purchases it was busy with.
//!
//! | message | answer |
//! | --- | --- |
//! | `buy {amount}`, at a front | `buy_ok {receipt}`, or an `error`: 0 when nobody knows |
//! | `charge {key, amount}`, at the ledger | `charge_ok {receipt}`, or an `error`: 22 for a key of another amount |
//! | `statement {}`, at the ledger | `statement_ok {charges}`: a list of `{key, amount, receipt}` |
//!
//! Six twins have a [`LedgerBug`] each: a thing that was left out, or done in the wrong order, by somebody who tried the program
//! out in calm weather. There they do what the sound one does, message by message.

mod backend;
mod frontend;

use crate::kit::{Fields, Message, NodeContext, Protocol, ProtocolProcess};
use crate::{Module, ModuleRole};
use backend::KeyedBackend;
use engine::Process;
use frontend::KeyedFrontend;
use trace::Settings;

/// The sound one.
pub const MODULE: Module = Module {
    name: "ledger",
    description: "Charges customers exactly once. The last node keeps the ledger, and all other nodes are front ends. At a \
           front end: `buy {amount}` → `buy_ok {receipt}`. At the ledger: `charge {key, amount}` → `charge_ok \
           {receipt}`, `statement {}` → `statement_ok {charges}`. Nobody is charged twice, and a charge with a \
           receipt is never lost.",
    role: ModuleRole::Node,
    settings: &[],
    factory: |_| node(None),
};

/// Its twin with [`LedgerBug::NewKeyPerTry`].
pub const NEW_KEY_PER_TRY: Module =
    buggy_variant("ledger-new-key-per-try", |_| node(Some(LedgerBug::NewKeyPerTry)));

/// Its twin with [`LedgerBug::RepliesBySender`].
pub const REPLIES_BY_SENDER: Module =
    buggy_variant("ledger-replies-by-sender", |_| node(Some(LedgerBug::RepliesBySender)));

/// Its twin with [`LedgerBug::GivesUp`].
pub const GIVES_UP: Module = buggy_variant("ledger-gives-up", |_| node(Some(LedgerBug::GivesUp)));

/// Its twin with [`LedgerBug::FourKeys`].
pub const FOUR_KEYS: Module = buggy_variant("ledger-four-keys", |_| node(Some(LedgerBug::FourKeys)));

/// Its twin with [`LedgerBug::ForgetsKeys`].
pub const FORGETS_KEYS: Module = buggy_variant("ledger-forgets-keys", |_| node(Some(LedgerBug::ForgetsKeys)));

/// Its twin with [`LedgerBug::AcksBeforeSync`].
pub const ACKS_BEFORE_SYNC: Module =
    buggy_variant("ledger-acks-before-sync", |_| node(Some(LedgerBug::AcksBeforeSync)));

const fn buggy_variant(name: &'static str, factory: fn(&Settings) -> Box<dyn Process>) -> Module {
    let description = "A `ledger` with one bug, which its name describes. The bug has no effect as long as there are no faults.";
    Module { name, description, factory, ..MODULE }
}

fn node(bug: Option<LedgerBug>) -> Box<dyn Process> {
    Box::new(ProtocolProcess(LedgerNode::new(bug)))
}

/// What is wrong with a ledger, and why somebody thought it right.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
enum LedgerBug {
    /// A front makes a key for each attempt: each message is something new, is it not?
    NewKeyPerTry,
    /// A front takes what comes from the ledger for the answer to the purchase that has waited longest: answers come in
    /// the order of the questions, as long as none is lost, late or doubled.
    RepliesBySender,
    /// A front makes five attempts and then says that nobody knows: a second is long enough for anybody.
    GivesUp,
    /// The ledger knows its last four keys: who would ask about an older one?
    FourKeys,
    /// The ledger counts its receipts on where they ended, and begins its keys anew in each life.
    ForgetsKeys,
    /// The ledger answers when the line is written, and syncs meanwhile: so customers wait less.
    AcksBeforeSync,
}

/// A node of the cluster.
#[derive(Debug, Clone)]
struct LedgerNode {
    bug: Option<LedgerBug>,
    frontend: KeyedFrontend,
    backend: KeyedBackend,
}

impl LedgerNode {
    fn new(bug: Option<LedgerBug>) -> Self {
        Self { bug, frontend: KeyedFrontend::new(bug), backend: KeyedBackend::new(bug) }
    }
}

/// Timers of the keeper have this bit, those of the front have not.
const BACKEND_TOKEN_BIT: u64 = 1 << 63;

impl Protocol for LedgerNode {
    fn restarted(&self) -> Self {
        Self::new(self.bug)
    }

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
            other => context.reply_error(message, 10, format!("a ledger knows no {other}")),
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
