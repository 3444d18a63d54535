//! What a scenario lays down for its nodes.

/// What a scenario lays down for its nodes.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct NodeRules {
    /// Names of `sim` that may not be imported; fields of `node` (`node.ids`) that are not there; and
    /// what else has a dot (`node.accept`, `crypto.seal`), which may not be called.
    pub withheld: Vec<String>,
    /// Whether an exception that leaves a step stops the process, as it stops one without a
    /// supervisor.
    pub crash_on_error: bool,
    /// Steps of a node that may wait at once, 1 to [`NodeRules::WORKERS_MAX`].
    pub workers: usize,
}

impl NodeRules {
    /// The most steps of a node that may wait at once. Each costs some memory from the start.
    pub const WORKERS_MAX: usize = 512;
}

impl Default for NodeRules {
    fn default() -> Self {
        Self { withheld: Vec::new(), crash_on_error: false, workers: 64 }
    }
}
