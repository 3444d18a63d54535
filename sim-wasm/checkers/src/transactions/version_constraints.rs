//! A constraint on the order of two versions of a register, and the sources that such constraints come from.

use super::versions::VersionId;

#[derive(Clone, Copy, PartialEq)]
pub struct VersionConstraint {
    pub key: u32,
    pub earlier: VersionId,
    pub later: VersionId,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum VersionOrderSource {
    /// The store's own order: the setting `versions`.
    Declared,
    /// The setting `transaction_order`.
    TransactionOrder,
    /// The setting `wfr_keys`: a transaction read the earlier version and then wrote the later one.
    WritesFollowReads,
    /// A transaction read the later version, and another key from the writer of the earlier one.
    AtomicReads,
    /// The setting `sequential_keys`: one process observed the versions in this order.
    Sequential,
    /// The setting `linearizable_keys`: the versions were observed in this order in real time.
    Linearizable,
}

impl VersionOrderSource {
    /// Returns the phrase that follows "according to" in explanations.
    #[must_use]
    pub const fn description(self) -> &'static str {
        match self {
            Self::Declared => "the store's order of versions",
            Self::TransactionOrder => "the given order of transactions",
            Self::WritesFollowReads => "what the writers had read before",
            Self::AtomicReads => "a transaction that read from both writers",
            Self::Sequential => "the order in which a process saw them",
            Self::Linearizable => "their order in real time",
        }
    }
}
