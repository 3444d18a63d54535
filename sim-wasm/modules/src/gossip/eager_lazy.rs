//! `eager-lazy`: a tree that grows out of a flood, and heals itself. Where a value comes by two ways, one of them was not
//! needed, and the node that got it twice knows which: the later one. So it asks that neighbour to keep further values to
//! itself, and only to say that it has them. What is left of the flood after some values is a tree; the other links are
//! still there, for the day on which the tree breaks.
//!
//! Each link is used in one of two ways, and each end notes which. Over an **eager** one a value is sent at once, over a
//! **lazy** one its id is announced. All are eager at first.
//!
//! ```text
//! n1 --- n2     17 at n1: n2 and n3 both bring it to n4, n3 second:    n4 -- prune --> n3     n3 - n4 is lazy
//! |      |      18 at n1: n2 brings it to n4; n3 only says so:         n3 -- have 18 --> n4
//! n3 --- n4     n2 dies, 19 at n1: n3 says so, 200 ms go by:           n4 -- graft 19 --> n3  n3 - n4 is eager
//! ```
//!
//! An announcement goes straight across while the value takes the tree, so it is often there first, and is given 200 ms
//! before anybody is asked. Then those who announced the value are asked one after the other, 100 ms apart: the first may
//! be dead, too. A second copy from the neighbour that brought the first is the network's doing, and prunes nothing.
//!
//! It promises, once there is a tree, n - 1 deliveries of a value and two announcements for each link outside the tree;
//! and that a value goes around deaths and cuts as long as the links that are left join all nodes, without anybody
//! knowing who is dead. It does not promise anything to whoever was away or cut off from everybody: old values are
//! announced once, and not again, which is what `push-pull` and `digest-sync` are for. Neither does it look for short
//! ways: the tree is as the first copies made it, and as the repairs left it.
//!
//! | from | message | what it says |
//! | --- | --- | --- |
//! | node | `gossip {id, message}` | here is a value |
//! | node | `prune {}` | I had that already: let our link be lazy |
//! | node | `have {id}` | I have this one |
//! | node | `graft {id}` | I have waited in vain: send it, and let our link be eager |
//! | client | `broadcast {message}`, `read {}` | see [`super::values`]: a value that is known already is not spread anew |
//!
//! Leitão, Pereira and Rodrigues, Epidemic Broadcast Trees (2007): Plumtree, its sections on gossip and tree construction
//! and on fault tolerance and tree repair, without that on optimization, in which a shorter link takes another's place.

use super::overlay::{Overlay, OverlayKind};
use super::values::BroadcastValues;
use crate::kit::{Fields, Message, NodeContext, Protocol, ProtocolProcess, list};
use crate::{Module, ModuleRole};
use std::collections::{BTreeMap, BTreeSet, VecDeque};
use trace::{ProcessId, Value};

/// The module.
pub const MODULE: Module = Module {
    name: "eager-lazy",
    description: "Plumtree. It sends values along a spanning tree, which it learns from the first flood, and only IDs over all \
           other links. If a node learns of an ID but misses the value for 200 ms, it requests the value and adds \
           that link to the tree.",
    role: ModuleRole::Node,
    settings: &[],
    factory: |_| Box::new(ProtocolProcess(EagerLazy::new(Overlay::new(OverlayKind::Topology)))),
};

/// A value that is on its way over the tree is seldom behind its announcement by more than this.
const ANNOUNCEMENT_TIMEOUT_MS: u64 = 200;
/// A graft and its value take less; then it is the turn of the next who announced it.
const GRAFT_TIMEOUT_MS: u64 = 100;

/// A value that is here.
#[derive(Debug, Clone)]
struct ReceivedValue {
    /// Its place among the values.
    index: usize,
    /// Who brought it first; a client, perhaps.
    sender: ProcessId,
}

/// A value of which this node has been told that there is one.
#[derive(Debug, Clone)]
struct MissingValue {
    /// The name of the timer that looks for it.
    token: u64,
    /// Who has announced it and was not asked for it yet, in the order in which they did.
    announcers: VecDeque<ProcessId>,
}

#[derive(Debug, Clone)]
struct EagerLazy {
    overlay: Overlay,
    /// The neighbours that get announcements. All others get values.
    lazy: BTreeSet<ProcessId>,
    values: BroadcastValues,
    received: BTreeMap<String, ReceivedValue>,
    missing: BTreeMap<String, MissingValue>,
    /// The id that each timer looks for.
    timers: BTreeMap<u64, String>,
    /// How many ids this life has given.
    id_count: u64,
    last_token: u64,
}

impl EagerLazy {
    /// One that knows nothing yet.
    fn new(overlay: Overlay) -> Self {
        Self {
            overlay,
            lazy: BTreeSet::new(),
            values: BroadcastValues::default(),
            received: BTreeMap::new(),
            missing: BTreeMap::new(),
            timers: BTreeMap::new(),
            id_count: 0,
            last_token: 0,
        }
    }

    // ---- gossip and tree construction -----------------------------------------------------------

    /// An id that no other value has, not even one of a former life of this node.
    fn new_id(&mut self, context: &NodeContext<'_, '_>) -> String {
        self.id_count += 1;
        format!("{}-{}-{}", context.name(context.me()), context.incarnation(), self.id_count)
    }

    /// A neighbour sends a value: the first copy makes its link one of the tree, a second one takes its link out.
    fn on_gossip(&mut self, message: &Message<'_>, context: &mut NodeContext<'_, '_>) {
        let (Some(id), Some(value)) = (message.text("id"), message.get("message")) else { return };
        let first_sender = self.received.get(id).map(|received| received.sender);
        match first_sender {
            None => {
                self.lazy.remove(&message.from);
                // Somebody may have broadcast the same value under another id.
                let index = self.values.insert(value).or_else(|| self.values.index_of(value));
                let index = index.expect("a value that is not new is known");
                self.store_and_forward(id.to_owned(), ReceivedValue { index, sender: message.from }, context);
            }
            Some(sender) if sender == message.from => {}
            Some(_) => {
                self.lazy.insert(message.from);
                context.send(message.from, "prune", []);
            }
        }
    }

    /// Passes a new value on: the eager links get it, the lazy ones its id.
    fn store_and_forward(&mut self, id: String, received: ReceivedValue, context: &mut NodeContext<'_, '_>) {
        if let Some(missing) = self.missing.remove(&id) {
            self.timers.remove(&missing.token);
            context.cancel_timer(missing.token);
        }
        for neighbour in self.overlay.neighbours_except(received.sender, context) {
            if self.lazy.contains(&neighbour) {
                context.send(neighbour, "have", [("id", Value::text(&id))]);
            } else {
                self.send_value(&id, received.index, neighbour, context);
            }
        }
        self.received.insert(id, received);
    }

    fn send_value(&self, id: &str, index: usize, to: ProcessId, context: &mut NodeContext<'_, '_>) {
        let value = self.values.get(index).clone();
        context.send(to, "gossip", [("id", Value::text(id)), ("message", value)]);
    }

    // ---- tree repair ----------------------------------------------------------------------------

    /// A neighbour has a value, which most likely is on its way here: it is not asked for at once.
    fn on_have(&mut self, message: &Message<'_>, context: &mut NodeContext<'_, '_>) {
        let Some(id) = message.text("id").filter(|id| !self.received.contains_key(*id)) else { return };
        if !self.missing.contains_key(id) {
            self.last_token += 1;
            self.timers.insert(self.last_token, id.to_owned());
            context.set_timer(self.last_token, ANNOUNCEMENT_TIMEOUT_MS);
        }
        let new_entry = || MissingValue { token: self.last_token, announcers: VecDeque::new() };
        let missing = self.missing.entry(id.to_owned()).or_insert_with(new_entry);
        if !missing.announcers.contains(&message.from) {
            missing.announcers.push_back(message.from);
        }
    }

    /// A value is still missing: the next who announced it is asked. When all were, the next announcement begins anew.
    fn request_missing(&mut self, token: u64, context: &mut NodeContext<'_, '_>) {
        let Some(id) = self.timers.get(&token) else { return };
        let next_announcer = self.missing.get_mut(id).and_then(|missing| missing.announcers.pop_front());
        let Some(neighbour) = next_announcer else {
            self.missing.remove(id);
            self.timers.remove(&token);
            return;
        };
        self.lazy.remove(&neighbour);
        context.send(neighbour, "graft", [("id", Value::text(id))]);
        context.set_timer(token, GRAFT_TIMEOUT_MS);
    }

    /// A neighbour has waited in vain: its place in the tree is here now.
    fn on_graft(&mut self, message: &Message<'_>, context: &mut NodeContext<'_, '_>) {
        self.lazy.remove(&message.from);
        // A former life of this node may have announced it.
        let Some((id, received)) = message.text("id").and_then(|id| self.received.get_key_value(id)) else {
            return;
        };
        self.send_value(id, received.index, message.from, context);
    }
}

impl Protocol for EagerLazy {
    fn restarted(&self) -> Self {
        Self::new(self.overlay.restarted())
    }

    fn on_message(&mut self, message: &Message<'_>, context: &mut NodeContext<'_, '_>) {
        match message.kind {
            "gossip" => self.on_gossip(message, context),
            "prune" => {
                self.lazy.insert(message.from);
            }
            "have" => self.on_have(message, context),
            "graft" => self.on_graft(message, context),
            kind => {
                if kind == "topology" {
                    self.overlay.on_topology(message, context);
                }
                if let Some(index) = self.values.handle_client_request(message, context) {
                    let id = self.new_id(context);
                    self.store_and_forward(id, ReceivedValue { index, sender: message.from }, context);
                }
            }
        }
    }

    fn on_timer(&mut self, token: u64, context: &mut NodeContext<'_, '_>) {
        self.request_missing(token, context);
    }

    fn variables(&self) -> Fields {
        let missing = self.missing.keys().map(Value::text);
        vec![("messages", self.values.to_list()), ("announced", list(missing))]
    }
}
