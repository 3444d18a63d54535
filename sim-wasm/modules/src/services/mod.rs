//! The services of Maelstrom (<https://github.com/jepsen-io/maelstrom>, `doc/services.md`): nodes that a
//! cluster may lean on, each with one promise. They keep everything in memory: a service that is killed
//! has lost it all.
//!
//! Where Maelstrom is silent a request gets an answer here: error 10 for a type that a service does not
//! know, error 12 for a body that is no request.

mod key;
mod lin_kv;
mod lin_tso;
mod lww_kv;
mod rpc;
mod seq_kv;
mod store;

use crate::{Module, ModuleRole};
use lin_kv::LinKv;
use lin_tso::LinTso;
use lww_kv::LwwKv;
use rpc::ServiceProcess;
use seq_kv::SeqKv;

/// Every one of them.
pub const MODULES: &[Module] = &[
    Module {
        name: "lin-kv",
        description: "A linearizable key-value store: every request sees the latest write.",
        role: ModuleRole::Service,
        settings: &[],
        factory: |_| Box::new(ServiceProcess::<LinKv>::default()),
    },
    Module {
        name: "seq-kv",
        description: "A sequentially consistent key-value store: all clients see the same writes in the same order, \
               but some clients see them later.",
        role: ModuleRole::Service,
        settings: &[],
        factory: |_| Box::new(ServiceProcess::<SeqKv>::default()),
    },
    Module {
        name: "lww-kv",
        description: "An eventually consistent key-value store with two replicas. The last write to a key wins, so \
               one of two concurrent writes is lost.",
        role: ModuleRole::Service,
        settings: &[],
        factory: |_| Box::new(ServiceProcess::<LwwKv>::default()),
    },
    Module {
        name: "lin-tso",
        description: "A linearizable timestamp oracle: each request returns the next whole number, starting at 0.",
        role: ModuleRole::Service,
        settings: &[],
        factory: |_| Box::new(ServiceProcess::<LinTso>::default()),
    },
];
