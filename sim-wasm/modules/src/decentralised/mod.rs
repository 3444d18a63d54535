//! Systems without a leader, whose nodes and keys have positions on a ring: Chord's routing, and a store in the
//! style of Dynamo.

mod chord;
mod entries;
mod hints;
mod merkle;
mod picture;
mod request;
mod store;

use crate::kit::{DurableProcess, ProtocolProcess};
use crate::{Module, ModuleRole};
use chord::ChordNode;
use store::RingStore;

pub const MODULES: &[Module] = &[
    Module {
        name: "chord",
        description: "A Chord node on a ring of 65,536 positions. `join {via}` joins the ring of that node, or starts \
               a ring if the node names itself. `configure {successors, fingers}` sets its tables directly. \
               `lookup {target}` → `{owner, path}` finds the first node at or after a position. It stabilizes \
               every 100 ms, and `neighbours {}` → `{predecessor, successors}` shows the result.",
        role: ModuleRole::Node,
        settings: &[],
        factory: |_| Box::new(ProtocolProcess::new(ChordNode::default())),
    },
    Module {
        name: "ring-store",
        description: "A durable store without a leader, with N = 3, R = 2, W = 2 and read repair. \
               `put {key, value, context}` → `{id}` overwrites the values whose IDs are in `context`. \
               `get {key}` → `{values}` returns all siblings by ID. `repair {peer}` → `{leaves}` compares \
               Merkle trees of all keys with a peer and swaps the differences. It is meant for clusters of up to \
               three nodes, in which every node has every key.",
        role: ModuleRole::Node,
        settings: &[],
        factory: |_| Box::new(DurableProcess::new(RingStore::new(false))),
    },
    Module {
        name: "ring-store-sloppy",
        description: "Like `ring-store`, with a sloppy quorum for writes. If a primary has sent no heartbeat for \
               300 ms, the next live node on the ring keeps its copy as a hint, and hands it off later. \
               `hints {}` → `{hints}` lists the primary and key of each hint.",
        role: ModuleRole::Node,
        settings: &[],
        factory: |_| Box::new(DurableProcess::new(RingStore::new(true))),
    },
];

/// Returns the position of a node or key: the first two bytes of its SHA-256 hash.
fn position(name: &str) -> u16 {
    let [high, low, ..] = crypto::sha256(name.as_bytes());
    u16::from_be_bytes([high, low])
}
