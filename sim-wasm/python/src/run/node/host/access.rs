//! Decides whether a program may call a function. A task can withhold it, and a view can only read.

use super::NodeHost;
use crate::interpreter::host::PyError;
use monty_types::ExcType;

/// A view may not call these functions or the methods of `node`, because inspecting a node must not change the run.
const MUTATING_FUNCTIONS: &[&str] = &[
    "send",
    "emit",
    "rpc",
    "sleep",
    "work",
    "every",
    "after",
    "mailbox.put",
    "disk.append",
    "disk.write",
    "disk.truncate",
    "disk.rename",
    "disk.delete",
    "disk.sync",
    "connect",
    "conn.read",
    "conn.write",
    "conn.writable",
    "conn.end",
    "conn.reset",
    "crypto.random_bytes",
    "crypto.pbkdf2",
    "compress",
    "decompress",
];

/// `reply`, mailboxes and Python's own modules are built on these functions. So the host serves them even if
/// they are withheld, and only a source that names them is rejected.
const SHARED_FUNCTIONS: [&str; 3] = ["send", "now", "sleep"];

impl NodeHost<'_> {
    /// Fails unless the program may now call the function with this public name.
    pub(super) fn check_access(&self, name: &str) -> Result<(), PyError> {
        if !SHARED_FUNCTIONS.contains(&name) && self.state.is_withheld(name) {
            return Err(PyError {
                kind: ExcType::AttributeError,
                message: format!("`{name}` isn't available in this task"),
            });
        }
        if self.state.is_inspecting && (name.starts_with("node.") || MUTATING_FUNCTIONS.contains(&name)) {
            return Err(PyError {
                kind: ExcType::RuntimeError,
                message: format!("{name}: a view can only read state"),
            });
        }
        Ok(())
    }
}
