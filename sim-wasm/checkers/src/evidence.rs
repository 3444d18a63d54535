//! What a check is given.

use crate::history::History;
use crate::verdict::Location;
use trace::{EventId, Time, Trace, Value};

/// Everything that may be judged of a run; a check says which of it it needs.
#[derive(Debug, Clone, PartialEq, Default)]
pub struct Evidence {
    /// What clients asked and were answered.
    pub history: History,
    /// What was known of nodes from time to time, in order of time: their views, or what a scenario wrote down.
    pub records: Vec<Record>,
    /// Everything that happened.
    pub trace: Trace,
    /// Where each event of the trace was read, when it was read from a file; empty when it was not.
    pub lines: Vec<Location>,
}

impl Evidence {
    /// The place of an event of the trace.
    #[must_use]
    pub fn location(&self, event: EventId) -> Location {
        self.lines.get(event.index()).copied().unwrap_or(Location(event.0))
    }
}

/// What was known at one moment.
#[derive(Debug, Clone, PartialEq)]
pub struct Record {
    /// Where it was known from.
    pub location: Location,
    /// When.
    pub at: Time,
    /// Of whom, or from whom.
    pub node: String,
    /// What: mostly a map.
    pub value: Value,
}

impl Record {
    /// A field of what is known.
    #[must_use]
    pub fn get(&self, field: &str) -> Option<&Value> {
        self.value.get(field)
    }
}

const PREFIX_LENGTH_FIELD: &str = "kept";
const SUFFIX_FIELD: &str = "more";

/// A list that grew, where a record of each whole list would take too much memory: the first `kept` items of what the
/// same node's record before had in this field, and `more` behind them. Raft's checks read logs in this form, too.
#[must_use]
pub fn list_delta(prefix_length: usize, suffix: Vec<Value>) -> Value {
    let prefix_length = i64::try_from(prefix_length).unwrap_or(i64::MAX);
    Value::map([(PREFIX_LENGTH_FIELD, Value::Int(prefix_length)), (SUFFIX_FIELD, Value::List(suffix))])
}

/// What [`list_delta`] was given; `None` of any other value.
pub(crate) fn as_list_delta(value: &Value) -> Option<(usize, &[Value])> {
    match (value.get(PREFIX_LENGTH_FIELD), value.get(SUFFIX_FIELD)) {
        (Some(Value::Int(prefix_length)), Some(Value::List(suffix))) => {
            Some((usize::try_from(*prefix_length).ok()?, suffix))
        }
        _ => None,
    }
}
