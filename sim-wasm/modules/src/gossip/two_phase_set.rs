//! `two-phase-set`: a set of which every node has a copy, which can be changed at any of them at any time, cut off or not.
//!
//! What is taken out of a set leaves nothing behind that could be passed on: "I do not have 17" may mean that it was
//! removed, or that nobody has told me yet. So a removal is written down, too. Each node keeps two sets, all that was ever
//! added and all that was ever removed, and both only grow; what is in the set is the first without the second. Two
//! nodes merge by two unions. A union does not mind in which order states come, how old they are or how often, so late
//! and doubled messages do no harm, and nodes that have heard of the same changes hold the same.
//!
//! It promises that nodes which can reach each other agree in the end, that a confirmed change survives a crash of its
//! node (it is synced before the answer), and that a removal wins over every add, a later one included: what was removed
//! never comes back. It does not forget: what was removed is kept for good.
//!
//! | message | what it is |
//! | --- | --- |
//! | `add {element}`, `remove {element}` | a change by a client; `add_ok` or `remove_ok` once it is durable |
//! | `read` | `read_ok {value}`, what is in the set |
//! | `exchange {added, removed}` | a peer's two sets, once in every round of 200 ms; `exchange_ok {added, removed}` is this node's, as it was before |
//!
//! Shapiro, Preguiça, Baquero and Zawirski, "Conflict-free Replicated Data Types" (2011): the 2P-Set.

use super::change_log::{PendingChanges, read_change_log, run_round, start_rounds};
use crate::kit::{Fields, Message, NodeContext, Protocol, ProtocolProcess, list};
use crate::{Module, ModuleRole};
use std::collections::BTreeSet;
use trace::Value;

/// The module.
pub const MODULE: Module = Module {
    name: "two-phase-set",
    description: "Two-phase set (2P-set). It keeps all elements that were ever added and all that were ever removed, and \
           merges both sets with those of a random peer every 200 ms. A removed element can never be added again.",
    role: ModuleRole::Node,
    settings: &[],
    factory: |_| Box::new(ProtocolProcess(TwoPhaseSet::default())),
};

#[derive(Debug, Clone, Default)]
struct TwoPhaseSet {
    added: BTreeSet<i64>,
    removed: BTreeSet<i64>,
    pending: PendingChanges,
}

impl TwoPhaseSet {
    fn merge(&mut self, state: &Value) {
        self.added.extend(numbers(state.get("added")));
        self.removed.extend(numbers(state.get("removed")));
    }

    fn state(&self) -> Fields {
        vec![("added", to_list(&self.added)), ("removed", to_list(&self.removed))]
    }

    /// Writes a change down; it counts, and is confirmed, once it is durable.
    fn write(&mut self, message: &Message<'_>, context: &mut NodeContext<'_, '_>) {
        let Some(element) = message.int("element") else {
            return context.reply_error(message, 12, "an element is a whole number");
        };
        let (one, none) = (list([Value::Int(element)]), list([]));
        let (added, removed) = if message.kind == "add" { (one, none) } else { (none, one) };
        let change = Value::map([("added", added), ("removed", removed)]);
        self.pending.write(change, message, context);
    }
}

/// The whole numbers of a list.
fn numbers(value: Option<&Value>) -> impl Iterator<Item = i64> {
    let items = match value {
        Some(Value::List(items)) => items.as_slice(),
        _ => &[],
    };
    items.iter().filter_map(Value::as_int)
}

fn to_list<'a>(numbers: impl IntoIterator<Item = &'a i64>) -> Value {
    list(numbers.into_iter().copied().map(Value::Int))
}

impl Protocol for TwoPhaseSet {
    fn restarted(&self) -> Self {
        Self::default()
    }

    fn on_start(&mut self, context: &mut NodeContext<'_, '_>) {
        for change in read_change_log(context) {
            self.merge(&change);
        }
        start_rounds(context);
    }

    fn on_message(&mut self, message: &Message<'_>, context: &mut NodeContext<'_, '_>) {
        match message.kind {
            "add" | "remove" => self.write(message, context),
            "read" => {
                context.reply(message, "read_ok", [("value", to_list(self.added.difference(&self.removed)))])
            }
            "exchange" => {
                context.reply(message, "exchange_ok", self.state());
                self.merge(message.body);
            }
            "exchange_ok" => self.merge(message.body),
            _ => {}
        }
    }

    fn on_timer(&mut self, token: u64, context: &mut NodeContext<'_, '_>) {
        run_round(token, "exchange", || self.state(), context);
    }

    fn on_synced(&mut self, token: u64, ok: bool, context: &mut NodeContext<'_, '_>) {
        // What others have seen must not go away in a crash: only now may it be seen.
        if let Some(change) = self.pending.on_synced(token, ok) {
            self.merge(&change.delta);
            change.acknowledge(context);
        }
    }

    fn variables(&self) -> Fields {
        self.state()
    }
}
