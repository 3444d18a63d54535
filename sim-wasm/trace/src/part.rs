//! The parts of a run that can be left out, such as faults, requests and nodes.

use serde::{Deserialize, Serialize};

/// Selects the parts of a scenario that take place.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub enum PartSelection {
    All,
    /// The seed turns some kinds of faults off, because one fault often hides the effect of another. This is
    /// known as swarm testing.
    SomeFaults,
    Only(Vec<RunPart>),
}

/// Something that can be left out of a run. Everything is counted from 1, including what is left out.
#[derive(Debug, Clone, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub enum RunPart {
    /// The scenario calls a function such as `fault.kill`.
    Fault {
        function: String,
        nth: u32,
    },
    /// A client of the scenario sends a request.
    Request {
        client: String,
        nth: u32,
    },
    /// A workload starts an operation.
    Operation {
        load: u16,
        nth: u32,
    },
    Node {
        name: String,
    },
    /// A random fault of the network hits a message.
    MessageFault {
        message: LinkCopy,
        kind: MessageFault,
    },
    /// A message has this random latency instead of the median.
    Delay {
        message: LinkCopy,
        chosen: u64,
    },
}

/// A copy of the `nth` message on a link.
#[derive(Debug, Clone, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub struct LinkCopy {
    pub from: String,
    pub to: String,
    pub nth: u64,
    pub copy: u8,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub enum MessageFault {
    Loss,
    Duplication,
    Corruption,
    Falsification,
    Reordering,
}
