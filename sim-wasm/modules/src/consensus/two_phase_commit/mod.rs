//! `two-phase-commit`: payments that change accounts on several nodes, or on none. The first node is the
//! coordinator, and all others are participants.
//!
//! | message between nodes | response |
//! | --- | --- |
//! | `prepare {txn, account, delta}` | `vote {txn, vote}`, with "yes" or "no" |
//! | `decide {txn, decision}` | `ack {txn, decision}`, with "commit" or "abort" |
//! | `inquire {txn}` | `inquire_ok {txn, decision}`, which can also be "unknown" |

mod coordinator;
mod participant;
mod payments;

use crate::kit::{DurableProcess, DurableProtocol, Fields, Message, NodeContext, Picture, PictureData, Save};
use crate::{Module, ModuleRole};
use coordinator::CommitCoordinator;
use participant::CommitParticipant;
use settings::count;
use trace::{ProcessId, Value};

pub const MODULE: Module = Module {
    name: "two-phase-commit",
    description: "Two-phase commit, with votes and decisions on disk. The first node coordinates: \
           `pay {txn, changes}` → `pay_ok {txn, outcome}`, with changes such as \
           `{\"n2\": [\"a0\", -30], \"n3\": [\"a0\", 30]}`. The outcome is \"committed\" or \"aborted\". The other \
           nodes hold the accounts: `balances {}` → `balances_ok {balances}`. They vote no if an account is locked \
           or would fall below 0. The view has the fields of `check.atomic_commit` for the payment that changed last.",
    role: ModuleRole::Node,
    settings: &[
        count(
            "accounts",
            60,
            1..=1_000,
            "The number of accounts per participant: a0, a1, ... Each starts with 100.",
        ),
        count("retry_ms", 200, 1..=60_000, "A message without a response is repeated after this time."),
        count(
            "vote_timeout_ms",
            1_000,
            1..=60_000,
            "The coordinator aborts if a vote is missing for this long.",
        ),
        count("doubt_ms", 500, 1..=60_000, "A participant asks for the decision this long after its yes."),
    ],
    factory: |settings| {
        let coordinator = CommitCoordinator::new(settings);
        let participant = CommitParticipant::new(settings);
        Box::new(DurableProcess::new(TwoPhaseCommit { coordinator, participant }))
    },
};

fn coordinator_id(context: &NodeContext<'_, '_>) -> Option<ProcessId> {
    context.nodes().first().copied()
}

fn coordinates(context: &NodeContext<'_, '_>) -> bool {
    coordinator_id(context) == Some(context.me())
}

/// A node uses only one of the two roles. It learns which one when it starts.
#[derive(Debug, Clone)]
struct TwoPhaseCommit {
    coordinator: CommitCoordinator,
    participant: CommitParticipant,
}

impl DurableProtocol for TwoPhaseCommit {
    fn apply(&mut self, record: &Value, context: &NodeContext<'_, '_>) {
        if coordinates(context) {
            self.coordinator.apply(record, context)
        } else {
            self.participant.apply(record)
        }
    }

    fn on_start(&mut self, context: &mut NodeContext<'_, '_>) {
        if coordinates(context) {
            self.coordinator.on_start(context)
        } else {
            self.participant.on_start(context)
        }
    }

    fn on_message(&mut self, message: &Message<'_>, context: &mut NodeContext<'_, '_>) -> Option<Save> {
        if coordinates(context) {
            self.coordinator.on_message(message, context)
        } else {
            self.participant.on_message(message, context)
        }
    }

    fn on_timer(&mut self, token: u64, context: &mut NodeContext<'_, '_>) -> Option<Save> {
        if coordinates(context) {
            return self.coordinator.advance(token, context);
        }
        self.participant.inquire(token, context);
        None
    }

    fn on_saved(&mut self, record: &Value, context: &mut NodeContext<'_, '_>) -> Option<Save> {
        self.coordinator.on_saved(record, context)
    }

    fn view(&self, context: &NodeContext<'_, '_>) -> Fields {
        if coordinates(context) { self.coordinator.view() } else { self.participant.view() }
    }

    fn picture(&self, context: &NodeContext<'_, '_>) -> Option<Value> {
        let me = context.my_name();
        let table = Picture::new("table", "The latest payment")
            .with("columns", ["change", "vote", "decision", "balance"]);
        let part = if coordinates(context) {
            self.coordinator.draw(table, me)
        } else {
            self.participant.draw(table, me)
        };
        Some(part.into_value())
    }
}
