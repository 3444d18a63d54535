//! Small nodes that each show one idea in a live demo. Their views are made for the badges of the cluster view,
//! and they send nothing while there is nothing to do. Each has a Python twin in `tracks/demos`.

mod counts;
mod crdt_replica;
mod hash_ring;
mod lease_lock;
mod logical_clocks;
mod quorum_register;
mod saved_request;

use crate::Module;

pub const MODULES: &[Module] = &[
    crdt_replica::MODULE,
    quorum_register::MODULE,
    hash_ring::MODULE,
    logical_clocks::MODULE,
    lease_lock::MODULE,
];
