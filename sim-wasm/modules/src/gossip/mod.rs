//! Reference nodes for the tasks of the gossip track.
//!
//! `values`, `overlay`, `fixed_point`, `probing` and `change_log` contain shared code. `measured_report` and
//! `lost_puts` analyse the history of a store.

mod batch_cast;
mod change_log;
mod detour_tree;
mod digest_sync;
mod eager_lazy;
mod fixed_point;
mod flood;
mod last_writer_store;
mod lost_puts;
mod measured_report;
mod measured_store;
mod member_list;
mod overlay;
mod probe_node;
mod probing;
mod push_gossip;
mod push_pull;
mod random_cast;
mod stubborn_flood;
mod stubborn_tree;
mod tree_cast;
mod two_phase_set;
mod values;
mod version_store;

use crate::Module;

/// The modules are listed in the order of their tasks.
pub const MODULES: &[Module] = &[
    flood::MODULE,
    stubborn_flood::MODULE,
    tree_cast::MODULE,
    stubborn_tree::MODULE,
    batch_cast::MODULE,
    random_cast::MODULE,
    push_gossip::MODULE,
    push_pull::MODULE,
    digest_sync::MODULE,
    detour_tree::MODULE,
    eager_lazy::MODULE,
    probe_node::MODULE,
    member_list::MODULE,
    two_phase_set::MODULE,
    last_writer_store::MODULE,
    version_store::MODULE,
    measured_store::MODULE,
];
