//! The views of processes over time. Each change is stored as a difference, so that a long replicated log
//! isn't copied whenever it grows.

use crate::{EventId, ProcessId, Time, Value};
use serde::{Deserialize, Serialize};
use std::collections::BTreeMap;

/// The view of a process at one time, stored as the difference from its previous view.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct ViewSnapshot {
    /// The event that the process had just handled, or the last event before its crash.
    pub event: EventId,
    pub at: Time,
    pub process: ProcessId,
    pub change: ViewChange,
}

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub enum ViewChange {
    /// The process crashed, or its view function failed.
    Removed,
    Whole(Value),
    /// The view is a map, and these fields changed.
    Fields(Vec<(String, FieldChange)>),
}

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub enum FieldChange {
    Removed,
    Whole(Value),
    /// The field is a list that keeps its first `prefix_len` items, followed by `suffix`.
    Spliced {
        prefix_len: usize,
        suffix: Vec<Value>,
    },
}

impl ViewChange {
    /// Estimates the memory use in bytes.
    #[must_use]
    pub fn footprint(&self) -> usize {
        let field_footprint = |field: &FieldChange| match field {
            FieldChange::Removed => 0,
            FieldChange::Whole(value) => value.footprint(),
            FieldChange::Spliced { suffix, .. } => suffix.iter().map(Value::footprint).sum(),
        };
        match self {
            Self::Removed => 0,
            Self::Whole(view) => view.footprint(),
            Self::Fields(fields) => {
                fields.iter().map(|(name, field)| name.len() + field_footprint(field)).sum()
            }
        }
    }
}

/// The views of all processes at one moment.
#[derive(Debug, Clone, Default)]
pub struct CurrentViews(BTreeMap<ProcessId, Value>);

impl CurrentViews {
    #[must_use]
    pub fn get(&self, process: ProcessId) -> Option<&Value> {
        self.0.get(&process)
    }

    /// Applies the next change. Snapshots must be applied in order.
    pub fn apply(&mut self, snapshot: &ViewSnapshot) {
        match &snapshot.change {
            ViewChange::Removed => drop(self.0.remove(&snapshot.process)),
            ViewChange::Whole(view) => drop(self.0.insert(snapshot.process, view.clone())),
            ViewChange::Fields(fields) => {
                if let Some(Value::Map(pairs)) = self.0.get_mut(&snapshot.process) {
                    fields.iter().for_each(|(name, field)| apply_field_change(pairs, name, field));
                }
            }
        }
    }
}

fn apply_field_change(pairs: &mut Vec<(String, Value)>, name: &str, field: &FieldChange) {
    let index = pairs.iter().position(|(existing, _)| existing == name);
    match (field, index) {
        (FieldChange::Removed, Some(index)) => drop(pairs.remove(index)),
        (FieldChange::Removed, None) => {}
        (FieldChange::Whole(value), Some(index)) => pairs[index].1 = value.clone(),
        (FieldChange::Whole(value), None) => pairs.push((name.to_owned(), value.clone())),
        (FieldChange::Spliced { prefix_len, suffix }, Some(index)) => {
            if let Value::List(items) = &mut pairs[index].1 {
                items.truncate(*prefix_len);
                items.extend_from_slice(suffix);
            }
        }
        // A splice is only recorded for an existing list.
        (FieldChange::Spliced { .. }, None) => {}
    }
}
