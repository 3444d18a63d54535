//! Tests the protocol checks against reference models that scan all pairs of records in short random runs.
//! Also tests them on malformed and mutated evidence.

mod comparison;
mod decisions;
#[path = "../support/golden.rs"]
mod golden;
mod locks;
mod malformed;
mod panics;
mod paxos;
mod quorums;
mod raft;
#[path = "../support/verdict.rs"]
mod verdict;
