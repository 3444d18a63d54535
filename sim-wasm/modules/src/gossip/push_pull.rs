//! `push-pull`: anti-entropy. Every 200 ms, each node exchanges values with one random peer, even if nothing
//! has changed. This one mechanism repairs the effects of crashes, partitions and lost messages.
//!
//! ```text
//! n7 has 3 5                            n2 has 5 8
//!   --- offer [3, 5] ----------------->             n2 learns 3   (push)
//!   <----------------------- rest [8] -             n7 learns 8   (pull)
//! ```
//!
//! Push is fast while few nodes have a value, and pull is fast when most have it. Together they reach n nodes
//! in log3 n + O(ln ln n) rounds, or about five for 64 nodes. See Karp, Schindelhauer, Shenker and Vöcking,
//! Randomized Rumor Spreading (2000). The protocol is from Demers and others, Epidemic Algorithms for
//! Replicated Database Maintenance (1987, section 1.3).
//!
//! Every value eventually reaches all nodes, unless its origin crashes before passing it on. A round always
//! costs two messages per node, and each offer lists all values. For large states, see `digest-sync`.
//!
//! The first round starts at a random time, so that nodes that start together don't stay synchronised.

use super::values::BroadcastValues;
use crate::kit::{Fields, Message, NodeContext, Protocol, ProtocolProcess};
use crate::{Module, ModuleRole};

pub const MODULE: Module = Module {
    name: "push-pull",
    description: "Push-pull gossip. Every 200 ms it sends all its values to one random node. That node keeps the new ones \
           and responds with the values that the sender lacks.",
    role: ModuleRole::Node,
    settings: &[],
    factory: |_| Box::new(ProtocolProcess::new(PushPull::default())),
};

const ROUND_MS: u64 = 200;
const ROUND_TIMER: u64 = 0;

#[derive(Debug, Clone, Default)]
struct PushPull {
    values: BroadcastValues,
}

impl PushPull {
    fn insert_all(&mut self, message: &Message<'_>) {
        for value in message.list("messages") {
            self.values.insert(value);
        }
    }
}

impl Protocol for PushPull {
    fn on_start(&mut self, context: &mut NodeContext<'_, '_>) {
        context.set_random_timer(ROUND_TIMER, ROUND_MS);
    }

    fn on_timer(&mut self, _token: u64, context: &mut NodeContext<'_, '_>) {
        context.set_timer(ROUND_TIMER, ROUND_MS);
        let peers = context.peers();
        // The peer may be down. No retry is needed, because the next round picks a peer again.
        for peer in context.sample(peers, 1) {
            context.send(peer, "offer", [("messages", self.values.to_list())]);
        }
    }

    fn on_message(&mut self, message: &Message<'_>, context: &mut NodeContext<'_, '_>) {
        match message.kind {
            "offer" => {
                let missing = self.values.without(message.list("messages"));
                context.reply(message, "rest", [("messages", missing)]);
                self.insert_all(message);
            }
            "rest" => self.insert_all(message),
            _ => {
                self.values.handle_client_request(message, context);
            }
        }
    }

    fn variables(&self) -> Fields {
        vec![("messages", self.values.to_list())]
    }
}
