//! `push-pull`: in every round of 200 ms each node compares notes with one other, drawn at random, whether or not
//! there is news. What one has missed is then a difference between two nodes, and goes away when it meets somebody.
//! A node that was dead, half a cluster behind a cut, a lost message: all are mended by the same few lines.
//!
//! ```text
//! n7 has 3 5                                        n2 has 5 8
//!   --- offer: I have 3 and 5 ---------------------->            n2 learns 3   (push)
//!   <------------------ rest: you lack 8 ------------            n7 learns 8   (pull)
//! ```
//!
//! Pushing is fast while few know, and slow at the end; pulling is the other way round. Both together reach n nodes
//! in log3 n + O(ln ln n) rounds (Karp, Schindelhauer, Shenker and Vöcking, Randomized Rumor Spreading, 2000): about
//! five for 64. In Demers and others (Epidemic Algorithms for Replicated Database Maintenance, 1987, section 1.3) it
//! is the push-pull form of anti-entropy.
//!
//! It promises that everybody comes to have everything, with certainty in the end and mostly within a few rounds, as
//! long as each piece of news outlives whoever had it first. It costs two messages a node a round, in calm and in
//! storm, and each offer names all there is: for large states see `digest-sync`.
//!
//! The first round begins at a random moment, so that nodes which start together do not tick together for ever.

use super::values::BroadcastValues;
use crate::kit::{Fields, Message, NodeContext, Protocol, ProtocolProcess};
use crate::{Module, ModuleRole};

/// The module.
pub const MODULE: Module = Module {
    name: "push-pull",
    description: "Push-pull gossip. Every 200 ms it sends all its values to one random node. That node keeps the new ones \
           and responds with the values that the sender lacks.",
    role: ModuleRole::Node,
    settings: &[],
    factory: |_| Box::new(ProtocolProcess(PushPull::default())),
};

/// From one round to the next.
const ROUND_MS: u64 = 200;
/// The only timer.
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
    fn restarted(&self) -> Self {
        Self::default()
    }

    fn on_start(&mut self, context: &mut NodeContext<'_, '_>) {
        context.set_random_timer(ROUND_TIMER, ROUND_MS);
    }

    fn on_timer(&mut self, _token: u64, context: &mut NodeContext<'_, '_>) {
        context.set_timer(ROUND_TIMER, ROUND_MS);
        let peers = context.peers();
        // Whoever is drawn may be dead. The next one will not be.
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
