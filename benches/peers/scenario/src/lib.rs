//! The benchmark that every simulator runs: 25 nodes in a grid flood the values that a client sends. The
//! parameters, node logic and report are shared, so that only the simulators differ.
//!
//! A message is the decimal digits of a value, so it has the same bytes in every simulator.

mod address;
mod node;
mod run;

pub use address::{PORT, address, index_of};
pub use node::{Node, SharedNode};
pub use run::Run;

/// The number of nodes along one side of the grid.
pub const SIDE: usize = 5;

/// Nodes have the indices `0..NODES`, row by row. The client has the index `NODES`.
pub const NODES: usize = SIDE * SIDE;

/// The number of undirected links in the grid.
pub const LINKS: usize = 2 * SIDE * (SIDE - 1);

/// The simulated latency of every message, including the client's.
pub const HOP_MS: u64 = 100;

/// The simulated time between two values. Value `i` is sent at `i` times this, to node `i % NODES`.
pub const INTERVAL_MS: u64 = 10;

/// The client sends 100 values per second for 20 simulated seconds.
pub const VALUES: u32 = 2_000;

/// The run continues for this long after the last value was sent.
pub const SETTLE_MS: u64 = 10_000;

/// The duration of the whole run.
pub const SIMULATED_MS: u64 = (VALUES as u64 - 1) * INTERVAL_MS + SETTLE_MS;

/// The number of messages between nodes, which does not depend on the order of delivery.
///
/// A node forwards each value once, to all neighbours except the sender. So every link is used in both
/// directions, minus one message for each of the `NODES - 1` nodes that got the value from a neighbour. That
/// is `2 * 40 - 24 = 56` messages per value.
pub const MESSAGES: u64 = VALUES as u64 * (2 * LINKS as u64 - (NODES as u64 - 1));

/// The time until a value reaches the farthest node, if every hop takes exactly [`HOP_MS`]. It needs one hop
/// from the client to a corner, and eight to the opposite corner.
pub const FLOOD_MS: u64 = HOP_MS * (1 + 2 * (SIDE as u64 - 1));
