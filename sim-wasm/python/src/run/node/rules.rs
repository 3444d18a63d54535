//! The settings that a scenario's `cluster(...)` call applies to its nodes.

#[derive(Debug, Clone, PartialEq, Eq)]
pub struct NodeRules {
    /// The API names that the task forbids. A plain name can't be imported, a field (`node.ids`) is absent,
    /// and a method (`crypto.seal`) raises when called.
    pub withheld: Vec<String>,
    /// Whether an uncaught exception in a handler crashes the process, as it would without a supervisor.
    pub crash_on_error: bool,
    /// The number of handlers that may wait concurrently, from 1 to [`NodeRules::WORKERS_MAX`].
    pub workers: usize,
}

impl NodeRules {
    /// Each worker takes memory from the start, even while it is idle.
    pub const WORKERS_MAX: usize = 512;
}

impl Default for NodeRules {
    fn default() -> Self {
        Self { withheld: Vec::new(), crash_on_error: false, workers: 64 }
    }
}
