//! The modules of challenges. Each is a short Python program in the folder `python`, apart from `raft-kv`.

/// Says where a module can stand in the stack of a process.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum StackRole {
    /// It wraps the modules after it.
    Wrapper,
    /// It chooses a process of the next tier. A process has one router or one store.
    Router,
    Store,
}

#[derive(Debug, PartialEq, Eq)]
pub struct ChallengeModule {
    pub name: &'static str,
    /// All of these must be given.
    pub options: &'static [&'static str],
    /// The arena writes this under a process with the module.
    pub word: &'static str,
    /// It is empty for the module in Rust.
    pub source: &'static str,
    pub(super) role: StackRole,
}

pub(super) const RAFT: &str = "raft";
pub(super) const DEFAULT_ROUTER: &str = "round_robin";
pub const PROTOCOL: &str = include_str!("python/protocol.py");

macro_rules! module {
    ($role:ident, $name:literal, $word:literal $(, $option:literal)*) => {
        ChallengeModule {
            name: $name,
            options: &[$($option),*],
            word: $word,
            source: include_str!(concat!("python/", $name, ".py")),
            role: StackRole::$role,
        }
    };
}

/// A request passes through the modules of a process in this order.
pub(super) static MODULES: &[ChallengeModule] = &[
    module!(Wrapper, "queue_limit", "limit", "length"),
    module!(Wrapper, "drop_expired", "deadline", "after_ms"),
    module!(Wrapper, "compute", "", "ms"),
    module!(Wrapper, "local_keys", "own keys"),
    module!(Wrapper, "expiring_cache", "cache", "ttl_ms"),
    module!(Wrapper, "cleared_cache", "cache"),
    module!(Wrapper, "memory_queue", "in memory"),
    module!(Wrapper, "disk_queue", "on disk"),
    module!(Wrapper, "confirm_first", ""),
    module!(Wrapper, "batch", "batches", "ms"),
    module!(Wrapper, "split_hot_key", "splits"),
    module!(Wrapper, "stored_keys", "sends keys"),
    module!(Wrapper, "orders_once", ""),
    module!(Wrapper, "retry", "retries", "attempts"),
    module!(Wrapper, "backoff", "retries", "attempts", "pause_ms"),
    module!(Wrapper, "retry_budget", "retries", "percent"),
    module!(Wrapper, "until_done", "retries", "pause_ms"),
    module!(Wrapper, "hedge", "hedges", "after_ms"),
    module!(Wrapper, "timeout", "", "ms"),
    module!(Wrapper, "ask_others", ""),
    module!(Wrapper, "async_copy", "", "every_ms"),
    module!(Wrapper, "sync_copy", ""),
    module!(Wrapper, "all_seats", "", "count"),
    module!(Wrapper, "own_seats", "", "count"),
    module!(Router, "round_robin", ""),
    module!(Router, "health_checks", "pings", "silence_ms"),
    module!(Router, "fewest_waiting", "counts"),
    module!(Router, "first_only", ""),
    module!(Router, "failover", "failover", "silence_ms"),
    module!(Router, "read_replicas", ""),
    module!(Router, "shard_by_key", ""),
    module!(Router, "split_keys", ""),
    module!(Router, "nearest", ""),
    module!(Store, "database", ""),
    ChallengeModule { name: RAFT, options: &[], word: "", source: "", role: StackRole::Store },
];

#[must_use]
pub fn module_named(name: &str) -> Option<&'static ChallengeModule> {
    MODULES.iter().find(|module| module.name == name)
}
