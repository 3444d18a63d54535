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
    pub who: String,
    /// What: mostly a map.
    pub what: Value,
}

impl Record {
    /// A field of what is known.
    #[must_use]
    pub fn get(&self, field: &str) -> Option<&Value> {
        self.what.get(field)
    }
}

const KEPT: &str = "kept";
const MORE: &str = "more";

/// A list that grew, where a record of each whole list would take too much memory: the first `kept` items of what the
/// same node's record before had in this field, and `more` behind them. Raft's checks read logs in this form, too.
#[must_use]
pub fn grown(kept: usize, more: Vec<Value>) -> Value {
    let kept = i64::try_from(kept).unwrap_or(i64::MAX);
    Value::map([(KEPT, Value::Int(kept)), (MORE, Value::List(more))])
}

/// What [`grown`] was given; `None` of any other value.
pub(crate) fn as_grown(value: &Value) -> Option<(usize, &[Value])> {
    match (value.get(KEPT), value.get(MORE)) {
        (Some(Value::Int(kept)), Some(Value::List(more))) => Some((usize::try_from(*kept).ok()?, more)),
        _ => None,
    }
}
