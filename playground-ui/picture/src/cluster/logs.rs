//! Chooses the picture of the data. Nodes that have a log and draw nothing get a picture of their logs.
//! A crashed node keeps its last log there, greyed out.

use super::{ClusterIndex, LogCell, ProcessPicture};
use crate::DowntimeReason;
use trace::{Trace, Value};

impl ClusterIndex {
    #[must_use]
    pub fn has_picture(&self) -> bool {
        !self.pictures.is_empty() || self.looks.has_logs
    }

    /// Equal versions have equal pictures.
    #[must_use]
    pub fn picture_version(&self, events: usize) -> usize {
        if self.pictures.is_empty() {
            return events;
        }
        // A pause or a crash changes the row of its process, even if no part changes.
        let outages: usize = self.downtimes.values().map(|series| series.until(events).len()).sum();
        self.pictures.version(events).wrapping_mul(1_009).wrapping_add(outages)
    }

    /// Returns the picture after this number of events.
    #[must_use]
    pub fn picture(&self, trace: &Trace, events: usize) -> Option<Value> {
        if !self.pictures.is_empty() || !self.looks.has_logs {
            return self.pictures.data(trace, events);
        }
        let state = self.state(trace, events);
        // The state has no look for a crashed node, but the table still has its last one.
        let last_log = |node: &ProcessPicture| self.looks.after(node.id, events)?.log.as_deref();
        let logs = Vec::from_iter(state.nodes().filter_map(|node| Some((node, last_log(node)?))));
        let by_node = |field: &dyn Fn(&ProcessPicture, &[LogCell]) -> Value| {
            Value::map(logs.iter().map(|(node, cells)| (&node.name, field(node, cells))))
        };
        Some(Value::map([
            ("kind", Value::text("logs")),
            ("title", Value::text("The terms in each log")),
            (
                "rows",
                by_node(&|node, cells| Value::List(cells.iter().map(|cell| entry(node, cell)).collect())),
            ),
            ("first", by_node(&|_, cells| Value::Int(cells.first().map_or(1, |cell| cell.index as i64)))),
            (
                "notes",
                by_node(&|node, _| node.status.map_or(Value::Null, |reason| Value::text(reason.word()))),
            ),
            ("note", Value::text("Dashed entries aren't committed yet.")),
        ]))
    }
}

fn entry(node: &ProcessPicture, cell: &LogCell) -> Value {
    let term = cell.term.map_or(Value::Null, Value::Int);
    let tone = Value::text(if cell.is_committed { "solid" } else { "dashed" });
    let is_down = Value::Bool(node.status.is_some_and(|reason| reason != DowntimeReason::Paused));
    Value::map([("label", term.clone()), ("color", term), ("tone", tone), ("down", is_down)])
}
