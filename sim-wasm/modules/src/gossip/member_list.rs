//! `member-list`: who is alive, suspect or dead, as one belief of the whole cluster: SWIM (Das, Gupta and Motivala,
//! 2002). It probes as `probe-node` does, one node in 500 ms: see [`super::probing`]. What it learns rides along on
//! pings and their answers (section 4.1), so that news costs no messages of its own.
//!
//! A silent node is suspect, which is a question (section 4.2). The rumour reaches the accused, who refutes it. Only
//! who has not done so after 15 turns is dead. As rumours overtake each other, each claim names a *life* of the node
//! that it is about (SWIM: its incarnation number), and of two claims the greater wins:
//!
//! ```text
//! (0 alive) < (0 suspect) < (0 dead) < (1 alive) < (1 suspect) < ...
//! ```
//!
//! Only the node itself raises its life: to answer an accusation, and at each start by a million, which no life uses
//! up in answers. The number of starts stands on its disk, synced before it sends or answers anything. Hence a node
//! that comes back outbids whatever was said of it while it was dead.
//!
//! A piece of news is told 18 times by each node, at most 6 on a message, those told least first; then it is silent.
//! That is four or five times the doublings that sixteen nodes need, so losses do not matter (Demers and others,
//! 1987, section 1.4, on when to stop telling a rumour).
//!
//! It promises that a dead node comes to be dead to all, that an accused one which can be heard within 15 turns is
//! not, and silence in calm. It does not promise that all believe the same at the same moment, nor that two halves
//! of a cut cluster find each other again: each counts the other dead, and who is dead is probed no more.
//!
//! Its view is `{"members": {name: [state, life]}}`. An update is `{name, state, life}`, in a list `updates`.

use super::probing::{Membership, Prober};
use crate::kit::{Fields, Message, NodeContext, ProtocolProcess, list};
use crate::{Module, ModuleRole};
use std::collections::BTreeMap;
use trace::{ProcessId, Value};

/// The module.
pub const MODULE: Module = Module {
    name: "member-list",
    description: "SWIM. It pings one node every 500 ms, and its pings and responses carry news about which nodes are \
           alive, suspected or dead. A suspected node is declared dead after 15 rounds. A node can refute a \
           suspicion, or rejoin after a restart, with a higher incarnation number.",
    role: ModuleRole::Node,
    settings: &[],
    factory: |_| Box::new(ProtocolProcess(Prober::new(MemberList::default()))),
};

const PERIOD_MS: u64 = 500;
/// So long a suspect has to answer the accusation.
const SUSPICION_TIMEOUT_MS: u64 = 15 * PERIOD_MS;
/// Updates on a message at the most.
const UPDATES_PER_MESSAGE_MAX: usize = 6;
/// So often a node tells one piece of news.
const TRANSMISSIONS_MAX: u32 = 18;
/// A start raises the life by so much.
const INCARNATIONS_PER_START: i64 = 1_000_000;
/// Has a line for each start.
const STARTS_FILE: &str = "starts";

/// Within a life the greater wins.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum MemberState {
    Alive,
    Suspect,
    Dead,
}

impl MemberState {
    const ALL: [(&'static str, Self); 3] =
        [("alive", Self::Alive), ("suspect", Self::Suspect), ("dead", Self::Dead)];

    fn parse(text: &str) -> Option<Self> {
        Self::ALL.iter().find(|(name, _)| *name == text).map(|(_, state)| *state)
    }

    fn name(self) -> Value {
        Value::text(Self::ALL[self as usize].0)
    }
}

/// What is said of a node. The order of the fields is the order of claims.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
struct MemberStatus {
    incarnation: i64,
    state: MemberState,
}

impl MemberStatus {
    /// What everybody takes for true of everybody at first.
    const INITIAL: Self = Self { incarnation: 0, state: MemberState::Alive };

    fn parse(update: &Value) -> Option<Self> {
        Some(Self {
            incarnation: update.get("life")?.as_int()?,
            state: MemberState::parse(update.get("state")?.as_text()?)?,
        })
    }
}

#[derive(Debug, Clone, Default)]
struct MemberList {
    /// Of whom there was news: the claim, and since when it is believed.
    statuses: BTreeMap<ProcessId, (MemberStatus, u64)>,
    /// Whose news is still told, and how often it was.
    transmissions: BTreeMap<ProcessId, u32>,
}

impl MemberList {
    fn status(&self, node: ProcessId) -> MemberStatus {
        self.statuses.get(&node).map_or(MemberStatus::INITIAL, |(status, _)| *status)
    }

    /// Takes this for true from now on, and begins to tell it.
    fn set_status(&mut self, node: ProcessId, status: MemberStatus, context: &NodeContext<'_, '_>) {
        self.statuses.insert(node, (status, context.now_ms()));
        self.transmissions.insert(node, 0);
    }

    /// Believes what is greater than what it knows. If that is about itself, it answers.
    fn apply_update(&mut self, update: &Value, context: &NodeContext<'_, '_>) {
        let node = update.get("name").and_then(Value::as_text).and_then(|name| context.lookup(name));
        let (Some(node), Some(status)) = (node, MemberStatus::parse(update)) else { return };
        if status <= self.status(node) {
            // To tell again what is old would keep it going for ever.
            return;
        }
        let is_about_me = node == context.me();
        let refutation =
            MemberStatus { incarnation: status.incarnation.saturating_add(1), state: MemberState::Alive };
        self.set_status(node, if is_about_me { refutation } else { status }, context);
    }

    fn encode_update(&self, node: ProcessId, context: &NodeContext<'_, '_>) -> Value {
        let MemberStatus { incarnation, state } = self.status(node);
        Value::map([
            ("name", Value::text(context.name(node))),
            ("state", state.name()),
            ("life", Value::Int(incarnation)),
        ])
    }
}

impl Membership for MemberList {
    const PERIOD_MS: u64 = PERIOD_MS;

    fn restarted(&self) -> Self {
        Self::default()
    }

    /// Counts its starts before it takes part.
    fn on_start(&mut self, context: &mut NodeContext<'_, '_>) -> bool {
        let starts = context.read_lines(STARTS_FILE).map(|lines| lines.len());
        match starts.and_then(|starts| context.append_line(STARTS_FILE, "started").map(|()| starts)) {
            Ok(starts) => {
                let starts = i64::try_from(starts).expect("a disk is too small for so many lines");
                let status = MemberStatus {
                    incarnation: starts.saturating_mul(INCARNATIONS_PER_START),
                    state: MemberState::Alive,
                };
                self.statuses.insert(context.me(), (status, context.now_ms()));
                context.sync(STARTS_FILE, 0);
            }
            Err(error) => context.log(format!("it cannot begin a life that it may forget: {error:?}")),
        }
        false
    }

    /// What a failed sync covered is lost, so the start has to be counted again.
    fn on_synced(&mut self, ok: bool, context: &mut NodeContext<'_, '_>) -> bool {
        if !ok {
            return self.on_start(context);
        }
        if self.status(context.me()) > MemberStatus::INITIAL {
            self.transmissions.insert(context.me(), 0);
        }
        true
    }

    /// Whoever has been suspect for long enough is dead.
    fn on_period(&mut self, context: &NodeContext<'_, '_>) {
        let now_ms = context.now_ms();
        let has_expired = |(status, since_ms): &(MemberStatus, u64)| {
            status.state == MemberState::Suspect && now_ms - since_ms >= SUSPICION_TIMEOUT_MS
        };
        let expired: Vec<_> =
            self.statuses.iter().filter(|(_, entry)| has_expired(entry)).map(|(node, _)| *node).collect();
        for node in expired {
            self.set_status(node, MemberStatus { state: MemberState::Dead, ..self.status(node) }, context);
        }
    }

    fn should_probe(&self, node: ProcessId) -> bool {
        self.status(node).state != MemberState::Dead
    }

    fn can_relay_probe(&self, node: ProcessId) -> bool {
        self.status(node).state == MemberState::Alive
    }

    fn take_updates(&mut self, context: &NodeContext<'_, '_>) -> Fields {
        let mut selected: Vec<(u32, ProcessId)> =
            self.transmissions.iter().map(|(node, count)| (*count, *node)).collect();
        selected.sort_unstable();
        selected.truncate(UPDATES_PER_MESSAGE_MAX);
        for (count, node) in &selected {
            if count + 1 >= TRANSMISSIONS_MAX {
                self.transmissions.remove(node);
            } else {
                self.transmissions.insert(*node, count + 1);
            }
        }
        vec![("updates", list(selected.into_iter().map(|(_, node)| self.encode_update(node, context))))]
    }

    fn apply_updates(&mut self, message: &Message<'_>, context: &NodeContext<'_, '_>) {
        for update in message.list("updates") {
            self.apply_update(update, context);
        }
    }

    /// Word is no news: only its own refutation clears a suspect, or others would not believe it.
    fn on_probe_success(&mut self, _node: ProcessId) {}

    /// Suspects who is taken for alive, in the life in which it is known: the accused has the last word.
    fn on_probe_failure(&mut self, node: ProcessId, context: &NodeContext<'_, '_>) {
        let status = self.status(node);
        if status.state == MemberState::Alive {
            self.set_status(node, MemberStatus { state: MemberState::Suspect, ..status }, context);
        }
    }

    fn view(&self, context: &NodeContext<'_, '_>) -> Value {
        let member = |node: ProcessId| {
            let MemberStatus { incarnation, state } = self.status(node);
            (context.name(node), list([state.name(), Value::Int(incarnation)]))
        };
        Value::map([("members", Value::map(context.nodes().into_iter().map(member)))])
    }

    fn variables(&self) -> Fields {
        let count = |state| self.statuses.values().filter(|(status, _)| status.state == state).count();
        let count = |state| Value::Int(i64::try_from(count(state)).unwrap_or(i64::MAX));
        vec![("suspect_count", count(MemberState::Suspect)), ("dead_count", count(MemberState::Dead))]
    }
}
