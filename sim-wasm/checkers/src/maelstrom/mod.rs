//! Checks for Maelstrom's workloads, with the same result fields and arithmetic. They also detect some
//! violations that Maelstrom's checkers miss, and each check's description lists those.

mod counter;
mod echo;
mod independent;
mod kafka;
mod lin_kv;
mod set_full;
mod stats;
mod txn;
mod unique_ids;
mod values;

use crate::check::{Check, Family};

pub const FAMILY: Family = Family {
    name: "Maelstrom's workloads",
    description: "If every operation has a `key`, the checks of sets and counters judge each key on its own. Their results are \
           then those of `lin_kv`.",
    checks: CHECKS,
};

pub const CHECKS: &[Check] = &[
    echo::ECHO,
    unique_ids::UNIQUE_IDS,
    set_full::BROADCAST,
    set_full::G_SET,
    counter::G_COUNTER,
    counter::PN_COUNTER,
    lin_kv::LIN_KV,
    txn::TXN_LIST_APPEND,
    txn::TXN_RW_REGISTER,
    kafka::KAFKA,
    stats::STATS,
];
