//! How a page wants the processes of a run to be shown. None of this is in the trace. Processes go by their names, so a
//! page can describe them before they exist.

use trace::{ProcessId, Trace};

#[derive(Debug, Clone, PartialEq, Eq, Default)]
pub struct ClusterCast {
    /// These processes take no seat, and their messages are neither drawn nor waited for.
    pub hidden: Vec<String>,
    /// Pairs of a name and a role, such as "server".
    pub roles: Vec<(String, String)>,
    /// Pairs of a name and a program, such as "module raft".
    pub programs: Vec<(String, String)>,
    /// The processes that this text names are highlighted.
    pub named: String,
    /// The picture of the data draws the nodes itself, so it gets all the room at first.
    pub is_picture_alone: bool,
}

impl ClusterCast {
    pub(super) fn hides(&self, trace: &Trace, process: ProcessId) -> bool {
        trace.processes.get(process.index()).is_some_and(|info| self.hidden.contains(&info.name))
    }
}

pub(super) fn entry_of(pairs: &[(String, String)], name: &str) -> Option<String> {
    pairs.iter().find(|pair| pair.0 == name).map(|pair| pair.1.clone())
}
