//! `detour-tree`: tree broadcast that bypasses crashed nodes.
//!
//! A tree has one path between any two nodes, so a crash cuts off a whole branch. But the network still
//! connects all nodes. If a neighbour does not acknowledge a value within 150 ms, the sender suspects it. The
//! sender then sends the value to the suspect's other neighbours, and bypasses those too if they time out.
//!
//! ```text
//!       p                 a sends 17 to D, and gets no response for 150 ms.
//!       |                 Then a sends to p, b and c:   gossip 17, around [D]
//!       D   (crashed)     Later values go directly to p, b and c.
//!     / | \
//!    a  b  c              If b times out too, a sends to b's children:   gossip 17, around [D, b]
//! ```
//!
//! `around` lists the nodes that were already bypassed, so that p, b and c don't repeat that work. The list
//! may be out of date, so a receiver probes D, and suspects it only after a timeout of its own. Otherwise two
//! nodes could renew each other's suspicion forever.
//!
//! A node probes a suspect every second. It also probes the suspect's neighbours, because it now sends to
//! them. When the suspect responds with its values, the node sends the rest in `missed`. The receiver does
//! not forward these, because all other nodes have them.
//!
//! Guarantees:
//!
//! - A value reaches every live node if its origin stays alive. Each newly detected crash on the path adds
//!   one timeout.
//! - Apart from probes, the cost is that of `stubborn-tree`.
//! - A node that recovers has all missed values within a second plus a round trip.
//!
//! One gap remains: a node may acknowledge a value and then crash while it waits for an unresponsive
//! neighbour. That neighbour's branch never gets the value. Hop-by-hop repair can't fix this, but
//! anti-entropy as in `digest-sync` can.
//!
//! | from | message | response |
//! | --- | --- | --- |
//! | node | `gossip {message, around}` | `gossip_ok {message}` |
//! | node | `probe {}` | `probe_ok {messages}`, with all values of the node |
//! | node | `missed {messages}` | none |
//!
//! The timeouts are the simplest detector in the sense of Chandra and Toueg, Unreliable Failure Detectors for
//! Reliable Distributed Systems (1996). Leitão, Pereira and Rodrigues, Epidemic Broadcast Trees (2007),
//! repair a tree with lazy links instead: see `eager-lazy`.

use super::overlay::{Overlay, OverlayKind, tree_neighbours};
use super::values::BroadcastValues;
use crate::kit::{Fields, Message, NodeContext, Protocol, ProtocolProcess, list};
use crate::{Module, ModuleRole};
use std::collections::{BTreeMap, BTreeSet};
use trace::{ProcessId, Value};

pub const MODULE: Module = Module {
    name: "detour-tree",
    description: "The tree of `tree-cast` with failure handling. If a neighbour does not acknowledge a value within 150 \
           ms, it treats the neighbour as crashed and sends to the nodes behind it instead. It checks every second \
           whether the neighbour is back.",
    role: ModuleRole::Node,
    settings: &[],
    factory: |_| Box::new(ProtocolProcess::new(DetourTree::default())),
};

/// A round trip takes 100 ms in the task.
const ACK_TIMEOUT_MS: u64 = 150;
const PROBE_INTERVAL_MS: u64 = 1_000;

/// A request that waits for its response.
#[derive(Debug, Clone)]
enum DetourRequest {
    /// Delivers the value at `index`.
    Gossip { to: ProcessId, index: usize, bypassed: Vec<ProcessId> },
    /// Checks whether a node is alive. `is_first` is false if the previous probe timed out.
    Probe { to: ProcessId, is_first: bool },
}

#[derive(Debug, Clone, Default)]
struct DetourTree {
    values: BroadcastValues,
    /// The indices of the values that were forwarded. The other values arrived only in `missed`.
    forwarded: BTreeSet<usize>,
    /// These nodes get only probes.
    suspected: BTreeSet<ProcessId>,
    being_probed: BTreeSet<ProcessId>,
    /// The requests by message ID, which is also the token of their timeout. The timer for a suspect's next
    /// probe uses the node's ID, which is below all message IDs.
    pending: BTreeMap<u64, DetourRequest>,
    last_msg_id: u64,
}

impl DetourTree {
    // ---- requests -------------------------------------------------------------------------------

    /// Sends a request that times out after [`ACK_TIMEOUT_MS`].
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

    /// Stores a value, and forwards it unless it was forwarded before.
    fn store_and_forward(
        &mut self,
        value: &Value,
        sender: ProcessId,
        bypassed: &[ProcessId],
        context: &mut NodeContext<'_, '_>,
    ) {
        let index = self.values.insert(value).or_else(|| self.values.index_of(value));
        let index = index.expect("the value was just inserted or was already stored");
        if self.forwarded.insert(index) {
            let targets = Overlay::new(OverlayKind::Tree).neighbours_except(sender, context);
            for node in targets.into_iter().filter(|node| !bypassed.contains(node)) {
                self.send_value(node, index, Vec::new(), context);
            }
        }
    }

    /// Sends a value to a node, or to the nodes behind it if it is suspected.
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

    /// Sends a value to the other neighbours of a suspect. The recursion ends because `bypassed` grows with
    /// each call and its nodes are skipped.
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

    // ---- failure detection ----------------------------------------------------------------------

    /// Probes a node unless a probe is already in progress.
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

    /// Schedules the next probe. The first timeout also starts probes of the suspect's neighbours, because
    /// this node now sends to them.
    fn on_probe_timeout(&mut self, node: ProcessId, is_first: bool, context: &mut NodeContext<'_, '_>) {
        context.set_timer(node.0.into(), PROBE_INTERVAL_MS - ACK_TIMEOUT_MS);
        if is_first {
            self.suspected.insert(node);
            tree_neighbours(node, context).into_iter().for_each(|other| self.start_probing(other, context));
        }
    }

    /// Clears any suspicion, and sends a former suspect the values that it missed.
    fn on_probe_response(
        &mut self,
        node: ProcessId,
        peer_values: &[Value],
        context: &mut NodeContext<'_, '_>,
    ) {
        self.being_probed.remove(&node);
        if self.suspected.remove(&node) {
            context.send(node, "missed", [("messages", self.values.without(peer_values))]);
        }
    }
}

impl Protocol for DetourTree {
    fn on_start(&mut self, context: &mut NodeContext<'_, '_>) {
        // IDs include the incarnation, so that responses to requests from before a crash never match.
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
            // Don't mark these as forwarded. If one arrives later in `gossip`, its sender relies on this node
            // to forward it.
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
