//! Tests the protocol checks against reference models that scan all pairs of records in short random runs.
//! Also tests them on malformed and mutated evidence.

mod comparison;
mod decisions;
mod locks;
mod malformed;
mod panics;
mod paxos;
mod quorums;
mod raft;
