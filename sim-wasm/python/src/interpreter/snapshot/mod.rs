//! Copies a node's variables into a [`trace::Snapshot`]. Reading runs none of the node's code, and changes nothing.
//!
//! `reader` copies values in place, and `classes` tells it what a class does. `exported` copies a value that the
//! interpreter has passed to the host. `data` turns a snapshot into plain data for another interpreter.

mod classes;
mod data;
mod exported;
mod reader;

pub use data::{ObjectForm, scalar_node, to_plain_data};
pub use exported::snapshot_of;
pub use reader::SnapshotReader;

use rustc_hash::FxBuildHasher;

/// The variables and fields that a file of invariants or a condition reads.
pub type WantedNames = indexmap::IndexSet<String, FxBuildHasher>;

#[must_use]
pub fn is_constant(name: &str) -> bool {
    name.contains(char::is_uppercase) && !name.contains(char::is_lowercase)
}
