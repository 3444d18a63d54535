//! Keeps copies of the nodes' variables in another interpreter, for invariants and for the debugger's conditions.
//!
//! After a step, `reader` writes the named variables as a `snapshot`, without running any of the node's code. Most steps
//! give the same bytes as before. Otherwise `patch` finds the difference, and `patch.py` applies it over there.

mod patch;
mod reader;
mod snapshot;

pub use snapshot::{SnapshotTag, SnapshotValue};

use crate::node::ScriptProcess;
use engine::{Process, World};
use monty_types::MontyObject;
use reader::{SNAPSHOT_BYTES_MAX, SnapshotReader};
use rustc_hash::FxBuildHasher;
use std::collections::BTreeSet;
use trace::{ProcessId, Value};

/// Defines `_sim_patched(old, patch)`.
pub const PATCH_SOURCE: &str = include_str!("patch.py");

/// The variables and fields to copy.
pub type MirroredNames = indexmap::IndexSet<String, FxBuildHasher>;

/// The fields of an enum's member.
pub const MEMBER_FIELDS: [&str; 2] = ["name", "value"];

/// The last two snapshots of one node. They are empty at first.
#[derive(Debug, Clone, Default)]
pub struct NodeMirror {
    latest: Vec<u8>,
    previous: Vec<u8>,
    /// The snapshots of `(value, name)` for all members of enums that have been copied as a plain text or number.
    members: BTreeSet<Vec<u8>>,
}

impl NodeMirror {
    /// Reads a running node, and returns a patch if it has changed. The copy also gets the `extra` fields. Fails with a
    /// message if the variables are too large.
    pub fn update(
        &mut self,
        world: &mut World,
        node: ProcessId,
        names: &MirroredNames,
        extra: &[(&str, Value)],
    ) -> Result<Option<MontyObject>, String> {
        std::mem::swap(&mut self.latest, &mut self.previous);
        self.latest.clear();
        SnapshotReader::read_node(world, node, names, extra, &mut self.latest, &mut self.members);
        if self.latest.len() > SNAPSHOT_BYTES_MAX {
            let name = world.directory().name(node);
            return Err(format!("the variables of {name} are larger than {} MB", SNAPSHOT_BYTES_MAX >> 20));
        }
        let latest = self.latest().expect("a node is at least an empty object");
        Ok((self.latest != self.previous).then(|| patch::between(self.previous(), latest)))
    }

    /// A program that has ended itself loses its variables just before its node goes down.
    pub fn can_read(world: &mut World, node: ProcessId) -> bool {
        let has_state = world.inspect(node, |process, context| match as_script(process) {
            Some(script) => script.peek().is_some(),
            None => process.view(context).is_some(),
        });
        has_state == Some(true)
    }

    pub fn members(&self) -> impl Iterator<Item = SnapshotValue<'_>> {
        self.members.iter().filter_map(|bytes| SnapshotValue::first_of(bytes))
    }

    pub fn latest(&self) -> Option<SnapshotValue<'_>> {
        SnapshotValue::first_of(&self.latest)
    }

    pub fn previous(&self) -> Option<SnapshotValue<'_>> {
        SnapshotValue::first_of(&self.previous)
    }
}

fn as_script(process: &mut dyn Process) -> Option<&mut ScriptProcess> {
    process.as_any()?.downcast_mut()
}
