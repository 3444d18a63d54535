//! The parts of a `lin-kv` node that don't depend on its Raft library.

pub mod journal;
pub mod kv;
pub mod protocol;

pub const TICK_MS: u64 = 20;
pub const HEARTBEAT_MS: u64 = 100;
/// An election timeout is between this and twice this.
pub const ELECTION_MS: u64 = 400;
