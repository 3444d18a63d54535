//! Sequential consistency: there is a total order of all operations that preserves the order of each process.

use super::checker::{OrderConstraint, check_history};
use super::models;
use crate::check::{Check, EvidenceKind};
use crate::evidence::Evidence;
use crate::verdict::{Finding, MalformedEvidence};
use settings::Settings;

pub(super) const CHECK: Check = Check {
    name: "sequential",
    needs: EvidenceKind::History,
    settings: models::SETTINGS,
    description: "The history is **sequentially consistent**: one order of all operations explains every response, as if one client \
         had called them one after the other. The operations of each process stay in the order in which it called them. Real \
         time doesn't matter: a process may read old values, but all processes see the same order. An operation with an \
         unknown outcome may take effect at any place after the earlier operations of its process, or never. The check judges \
         all keys together, because keys that are sequentially consistent on their own may not be so together.\n\n\
         Source: Lamport, \"How to Make a Multiprocessor Computer That Correctly Executes Multiprocess Programs\" (IEEE \
         Transactions on Computers 1979). The search is that of `linearizable`.",
    is_measurement: false,
    run,
};

fn run(evidence: &Evidence, settings: &Settings) -> Result<Finding, MalformedEvidence> {
    check_history(&evidence.history, settings, OrderConstraint::ProcessOrder)
}
