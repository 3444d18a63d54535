//! Checks of the internal invariants of protocols: Raft, Paxos, quorums, locks, membership and atomic commit.
//!
//! They all read [`crate::Evidence::records`], which holds views of nodes or facts that a scenario recorded.
//! The field names are configurable.

mod agreement;
mod atomic_commit;
mod ballot;
mod fencing;
mod fields;
mod leases;
mod membership;
mod mutual_exclusion;
mod paxos;
mod promises;
mod quorum;
mod raft;

use crate::check::{Check, Family};

pub const FAMILY: Family = Family { name: "Inside protocols", description: "", checks: CHECKS };

pub const CHECKS: &[Check] = &{
    let [all_properties, election, vote, term, matching, append_only, completeness, state_machine, commit] =
        raft::CHECKS;
    [
        all_properties,
        election,
        vote,
        term,
        matching,
        append_only,
        completeness,
        state_machine,
        commit,
        paxos::CHECK,
        promises::CHECK,
        agreement::CHECK,
        atomic_commit::CHECK,
        quorum::CHECK,
        membership::CHECK,
        mutual_exclusion::CHECK,
        leases::CHECK,
        fencing::CHECK,
    ]
};
