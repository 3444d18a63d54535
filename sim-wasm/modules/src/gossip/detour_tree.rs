//! `detour-tree`: the tree, when inner nodes die. In a tree there is one way from each node to each other, so whoever
//! falls out takes a branch along. But every node can reach every node; the tree only says who tells whom. So a neighbour
//! that does not confirm a value within 150 ms is held dead, and its work is done in its place: its other neighbours,
//! parent and children alike, are told, and if one of them is silent, too, it is gone around in the same way.
//!
//! ```text
//!       p                 a sends 17 to D, and hears nothing for 150 ms.
//!       |                 Then a tells p, b and c:   gossip 17, around [D]
//!       D   (dead)        Later values go to p, b and c at once.
//!     / | \
//!    a  b  c              If b is silent as well:    gossip 17, around [D, b], to the children of b
//! ```
//!
//! `around` says whose work is done already, so that p, b and c do not go around D in turn and tell everybody again. It
//! is a warning as well, but second-hand: it may be older than D's return. Whoever reads it asks D itself, and only
//! one's own silence from a node makes one hold it dead; else two could go on warning each other for ever. Whoever holds a
//! node dead asks its neighbours as well, who are its own to tell now, and asks the dead one each second. The answer
//! to a `probe` lists what is there; the rest is sent in a `missed`, which is passed on to nobody: everybody else has it.
//!
//! It promises that a value whose first keeper lives comes to every live node, after a timeout for each dead one in a row
//! that was not known to be dead, and later at once; that it costs what `stubborn-tree` does, probes apart; and that a
//! node which comes back has all it missed within a second and a round trip. One gap stays: a node that has confirmed a
//! value and dies while it waits for a silent neighbour leaves that neighbour's branch without it. Repair at each hop
//! cannot close it; comparing digests, as `digest-sync` does, can.
//!
//! | from | message | answer |
//! | --- | --- | --- |
//! | node | `gossip {message, around}` | `gossip_ok {message}` |
//! | node | `probe {}` | `probe_ok {messages}`: what is there |
//! | node | `missed {messages}` | none |
//!
//! Suspicions that may be wrong and are taken back: Chandra and Toueg, Unreliable Failure Detectors for Reliable
//! Distributed Systems (1996), of which the timeouts here are the plainest kind. What a failure does to a broadcast tree:
//! Leitão, Pereira and Rodrigues, Epidemic Broadcast Trees (2007), on fault tolerance and tree repair; there lazy links
//! do what the known shape of the tree does here, see `eager-lazy`.

use super::overlay::{Overlay, OverlayKind, tree_neighbours};
use super::values::BroadcastValues;
use crate::kit::{Fields, Message, NodeContext, Protocol, ProtocolProcess, list};
use crate::{Module, ModuleRole};
use std::collections::{BTreeMap, BTreeSet};
use trace::{ProcessId, Value};

/// The module.
pub const MODULE: Module = Module {
    name: "detour-tree",
    description: "The tree of `tree-cast` with failure handling. If a neighbour does not acknowledge a value within 150 \
           ms, it treats the neighbour as crashed and sends to the nodes behind it instead. It checks every second \
           whether the neighbour is back.",
    role: ModuleRole::Node,
    settings: &[],
    factory: |_| Box::new(ProtocolProcess(DetourTree::default())),
};

/// A confirmation is back after 100 ms in the task.
const ACK_TIMEOUT_MS: u64 = 150;
/// From one probe of a dead node to the next.
const PROBE_INTERVAL_MS: u64 = 1_000;

/// What a node waits for an answer to.
#[derive(Debug, Clone)]
enum DetourRequest {
    /// Whether this node has a value, by its place, after those were gone around.
    Gossip { to: ProcessId, index: usize, bypassed: Vec<ProcessId> },
    /// Whether it is there; `is_first` if it has not been silent to the one before.
    Probe { to: ProcessId, is_first: bool },
}

#[derive(Debug, Clone, Default)]
struct DetourTree {
    values: BroadcastValues,
    /// The places of those that came as news, and were passed on. Others were only brought as missed.
    forwarded: BTreeSet<usize>,
    /// Who is sent nothing but probes.
    suspected: BTreeSet<ProcessId>,
    /// Who is being asked whether it is there.
    being_probed: BTreeSet<ProcessId>,
    /// Questions without an answer, by number. Each has a timer of this name; the timer of a dead node's next probe has
    /// the number of that node, which is smaller than that of any question.
    pending: BTreeMap<u64, DetourRequest>,
    last_msg_id: u64,
}

impl DetourTree {
    // ---- questions ------------------------------------------------------------------------------

    /// Puts a question; silence counts after 150 ms.
    fn send_request(
        &mut self,
        kind: &str,
        mut fields: Fields,
        request: DetourRequest,
        context: &mut NodeContext<'_, '_>,
    ) {
        self.last_msg_id += 1;
        let (DetourRequest::Gossip { to, .. } | DetourRequest::Probe { to, .. }) = request;
        fields.push(("msg_id", Value::Int(self.last_msg_id.cast_signed())));
        context.send(to, kind, fields);
        context.set_timer(self.last_msg_id, ACK_TIMEOUT_MS);
        self.pending.insert(self.last_msg_id, request);
    }

    fn on_response(&mut self, message: &Message<'_>, context: &mut NodeContext<'_, '_>) {
        let Some(msg_id) = message.in_reply_to().map(i64::cast_unsigned) else { return };
        let Some(DetourRequest::Gossip { to, .. } | DetourRequest::Probe { to, .. }) =
            self.pending.get(&msg_id)
        else {
            return;
        };
        if *to != message.from {
            return;
        }
        context.cancel_timer(msg_id);
        if let Some(DetourRequest::Probe { to, .. }) = self.pending.remove(&msg_id) {
            self.on_probe_response(to, message.list("messages"), context);
        }
    }

    // ---- values ---------------------------------------------------------------------------------

    fn on_gossip(&mut self, message: &Message<'_>, context: &mut NodeContext<'_, '_>) {
        let Some(value) = message.get("message") else { return };
        context.reply(message, "gossip_ok", [("message", value.clone())]);
        let names = message.list("around").iter().filter_map(Value::as_text);
        let bypassed: Vec<ProcessId> = names.filter_map(|name| context.lookup(name)).collect();
        self.store_and_forward(value, message.from, &bypassed, context);
        bypassed.into_iter().for_each(|node| self.start_probing(node, context));
    }

    /// Keeps a value and passes it on, the first time that it comes as news.
    fn store_and_forward(
        &mut self,
        value: &Value,
        sender: ProcessId,
        bypassed: &[ProcessId],
        context: &mut NodeContext<'_, '_>,
    ) {
        let index = self.values.insert(value).or_else(|| self.values.index_of(value));
        let index = index.expect("a value that is not new is known");
        if self.forwarded.insert(index) {
            let targets = Overlay::new(OverlayKind::Tree).neighbours_except(sender, context);
            for node in targets.into_iter().filter(|node| !bypassed.contains(node)) {
                self.send_value(node, index, Vec::new(), context);
            }
        }
    }

    /// Sees to it that a value comes to a node, or to those behind it.
    fn send_value(
        &mut self,
        to: ProcessId,
        index: usize,
        bypassed: Vec<ProcessId>,
        context: &mut NodeContext<'_, '_>,
    ) {
        if self.suspected.contains(&to) {
            return self.bypass(to, index, bypassed, context);
        }
        let names = list(bypassed.iter().map(|node| Value::text(context.name(*node))));
        let fields = vec![("message", self.values.get(index).clone()), ("around", names)];
        self.send_request("gossip", fields, DetourRequest::Gossip { to, index, bypassed }, context);
    }

    /// Tells the neighbours of a dead node in its place, but for the one on this side. With each dead node in a row
    /// `around` grows, and nobody in it is told: this ends.
    fn bypass(
        &mut self,
        suspect: ProcessId,
        index: usize,
        mut bypassed: Vec<ProcessId>,
        context: &mut NodeContext<'_, '_>,
    ) {
        bypassed.push(suspect);
        for node in tree_neighbours(suspect, context) {
            if !bypassed.contains(&node) {
                self.send_value(node, index, bypassed.clone(), context);
            }
        }
    }

    // ---- who is there ---------------------------------------------------------------------------

    /// Asks a node whether it is there, unless it is being asked already.
    fn start_probing(&mut self, node: ProcessId, context: &mut NodeContext<'_, '_>) {
        if node != context.me() && self.being_probed.insert(node) {
            self.send_request(
                "probe",
                Vec::new(),
                DetourRequest::Probe { to: node, is_first: true },
                context,
            );
        }
    }

    /// A node was silent to a probe. At the first time its neighbours are asked, too: they are this one's to tell now.
    fn on_probe_timeout(&mut self, node: ProcessId, is_first: bool, context: &mut NodeContext<'_, '_>) {
        context.set_timer(node.0.into(), PROBE_INTERVAL_MS - ACK_TIMEOUT_MS);
        if is_first {
            self.suspected.insert(node);
            tree_neighbours(node, context).into_iter().for_each(|other| self.start_probing(other, context));
        }
    }

    /// A node has answered a probe. If it was held dead, it is brought what it has missed, and told by itself from now on.
    fn on_probe_response(
        &mut self,
        node: ProcessId,
        its_values: &[Value],
        context: &mut NodeContext<'_, '_>,
    ) {
        self.being_probed.remove(&node);
        if self.suspected.remove(&node) {
            context.send(node, "missed", [("messages", self.values.without(its_values))]);
        }
    }
}

impl Protocol for DetourTree {
    fn restarted(&self) -> Self {
        Self::default()
    }

    fn on_start(&mut self, context: &mut NodeContext<'_, '_>) {
        // So that no answer to a question of an earlier life is taken for one to a question of this.
        self.last_msg_id = u64::from(context.incarnation()) << 32;
    }

    fn on_message(&mut self, message: &Message<'_>, context: &mut NodeContext<'_, '_>) {
        match (message.kind, message.get("message")) {
            ("broadcast", Some(value)) => {
                context.reply(message, "broadcast_ok", []);
                self.store_and_forward(value, message.from, &[], context);
            }
            ("gossip", _) => self.on_gossip(message, context),
            ("gossip_ok" | "probe_ok", _) => self.on_response(message, context),
            ("probe", _) => context.reply(message, "probe_ok", [("messages", self.values.to_list())]),
            // If one of these still comes as news, somebody counts on its being passed on.
            ("missed", _) => message.list("messages").iter().for_each(|value| {
                self.values.insert(value);
            }),
            _ => {
                self.values.handle_client_request(message, context);
            }
        }
    }

    fn on_timer(&mut self, token: u64, context: &mut NodeContext<'_, '_>) {
        match self.pending.remove(&token) {
            Some(DetourRequest::Gossip { to, index, bypassed }) => {
                self.suspected.insert(to);
                self.bypass(to, index, bypassed, context);
                self.start_probing(to, context);
            }
            Some(DetourRequest::Probe { to, is_first }) => self.on_probe_timeout(to, is_first, context),
            None => {
                if let Ok(node_id) = u32::try_from(token) {
                    let probe = DetourRequest::Probe { to: ProcessId(node_id), is_first: false };
                    self.send_request("probe", Vec::new(), probe, context);
                }
            }
        }
    }

    fn variables(&self) -> Fields {
        let unacknowledged = self.pending.values().filter_map(|request| match request {
            DetourRequest::Gossip { index, .. } => Some(self.values.get(*index).clone()),
            DetourRequest::Probe { .. } => None,
        });
        vec![("messages", self.values.to_list()), ("unconfirmed", list(unacknowledged))]
    }
}
