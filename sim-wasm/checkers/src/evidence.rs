//! The input of a check: a history, records of node state, and a trace.

use crate::history::History;
use crate::verdict::Location;
use trace::{EventId, Time, Trace, Value};

/// All data of a run that checks can read. Each check declares which part it needs.
#[derive(Debug, Clone, PartialEq, Default)]
pub struct Evidence {
    /// The requests of clients and their responses.
    pub history: History,
    /// Views of nodes, or facts that a scenario recorded, in chronological order.
    pub records: Vec<Record>,
    pub trace: Trace,
    /// The line of each trace event if the trace was read from a file, and empty otherwise.
    pub lines: Vec<Location>,
}

impl Evidence {
    /// Returns the event's line if the trace was read from a file, and its ID otherwise.
    #[must_use]
    pub fn location(&self, event: EventId) -> Location {
        self.lines.get(event.index()).copied().unwrap_or(Location(event.0))
    }
}

/// An observation of a node's state at one point in time.
#[derive(Debug, Clone, PartialEq)]
pub struct Record {
    pub location: Location,
    pub at: Time,
    /// The name of the process that the record describes or comes from.
    pub node: String,
    /// The observed data, usually a map.
    pub value: Value,
}

impl Record {
    #[must_use]
    pub fn get(&self, field: &str) -> Option<&Value> {
        self.value.get(field)
    }
}

const PREFIX_LENGTH_FIELD: &str = "kept";
const SUFFIX_FIELD: &str = "more";

/// Encodes a list as a delta, for cases where recording each complete list would take too much memory.
///
/// The list consists of the first `prefix_length` items of this field in the node's previous record, followed
/// by `suffix`. The Raft checks also accept logs in this form.
#[must_use]
pub fn list_delta(prefix_length: usize, suffix: Vec<Value>) -> Value {
    let prefix_length = i64::try_from(prefix_length).unwrap_or(i64::MAX);
    Value::map([(PREFIX_LENGTH_FIELD, Value::Int(prefix_length)), (SUFFIX_FIELD, Value::List(suffix))])
}

#[derive(Clone, Copy)]
pub(crate) struct ListDelta<'a> {
    pub prefix_length: usize,
    pub suffix: &'a [Value],
}

/// Decodes a [`list_delta`]. Returns `None` for any other value.
pub(crate) fn as_list_delta(value: &Value) -> Option<ListDelta<'_>> {
    match (value.get(PREFIX_LENGTH_FIELD), value.get(SUFFIX_FIELD)) {
        (Some(Value::Int(prefix_length)), Some(Value::List(suffix))) => {
            Some(ListDelta { prefix_length: usize::try_from(*prefix_length).ok()?, suffix })
        }
        _ => None,
    }
}
