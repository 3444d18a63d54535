//! Keeps copies of the nodes' variables in another interpreter, for invariants and for the debugger's conditions.
//!
//! After a step, a [`NodeMirror`] takes a snapshot of the named variables. Most steps give the same bytes as before.
//! Otherwise `patch` finds the difference, and `copies.py` applies it in a [`MirrorInterpreter`].
//!
//! Architecture Invariant: a copy answers as the node's own value would, or it raises an exception.

mod edits;
mod interpreter;
mod patch;

pub use edits::copy_edits;
pub use interpreter::{MirrorInterpreter, MirrorReader};

use crate::interpreter::snapshot::WantedNames;
use crate::run::node::ScriptProcess;
use engine::{Process, World};
use trace::{ProcessId, Snapshot, SnapshotValue, SnapshotWriter, Value};

/// The last two snapshots of one node.
#[derive(Debug, Clone, Default)]
pub struct NodeMirror {
    latest: Option<Snapshot>,
    previous: Option<Snapshot>,
}

impl NodeMirror {
    /// Reads a running node, and returns whether it has changed. The copy also gets the `extra` fields. A program that
    /// isn't Python has the fields of its view in place of variables. Fails with a message if the variables are too large.
    pub fn update(
        &mut self,
        world: &mut World,
        node: ProcessId,
        names: &WantedNames,
        extra: &[(&str, Value)],
    ) -> Result<bool, String> {
        let mut writer = self.previous.take().map(SnapshotWriter::reusing).unwrap_or_default();
        let open = writer.open_node();
        for (name, value) in extra {
            writer.text(name);
            writer.json(value);
        }
        let is_taken = |name: &str| extra.iter().any(|(taken, _)| *taken == name);
        let read = world.inspect(node, |process, context| {
            if let Some(script) = as_script(process).and_then(ScriptProcess::peek) {
                script.write_named(&mut writer, names, is_taken);
            } else if let Some(Value::Map(view)) = process.view(context) {
                for (name, value) in view.iter().filter(|(name, _)| names.contains(name) && !is_taken(name)) {
                    writer.text(name);
                    writer.json(value);
                }
            }
        });
        assert!(read.is_some(), "the node is running");
        writer.close(open);
        if writer.byte_count() > Snapshot::VARIABLE_BYTES_MAX {
            let name = world.directory().name(node);
            return Err(format!(
                "the variables of {name} are larger than {} MB",
                Snapshot::VARIABLE_BYTES_MAX >> 20
            ));
        }
        self.previous = self.latest.replace(writer.finish());
        Ok(self.latest != self.previous)
    }

    /// A program that has ended itself loses its variables just before its node goes down.
    pub fn can_read(world: &mut World, node: ProcessId) -> bool {
        let has_state = world.inspect(node, |process, context| match as_script(process) {
            Some(script) => script.peek().is_some(),
            None => process.view(context).is_some(),
        });
        has_state == Some(true)
    }

    pub fn latest(&self) -> Option<SnapshotValue<'_>> {
        self.latest.as_ref().map(Snapshot::root)
    }

    pub fn previous(&self) -> Option<SnapshotValue<'_>> {
        self.previous.as_ref().map(Snapshot::root)
    }
}

fn as_script(process: &mut dyn Process) -> Option<&mut ScriptProcess> {
    process.as_any()?.downcast_mut()
}
