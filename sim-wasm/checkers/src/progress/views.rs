//! Extracts one field from the recorded views of nodes. An observation is valid until the node's next
//! observation or its crash.

use crate::evidence::{Evidence, Record};
use crate::intern::Interner;
use crate::verdict::{Location, MalformedEvidence};
use settings::{Setting, Settings, flag, word, words};
use std::collections::BTreeMap;
use trace::{EventId, EventKind, Phase, Time, Value};

pub(crate) const FIELD: Setting = word(
    "field",
    "",
    "The field of each view to judge. Use dots for nested fields: `log.length`, `log.0.term`. If it is empty, the check \
           judges the whole view.",
);

pub(crate) const NODES: Setting =
    words("nodes", "The nodes to judge. If the list is empty, the check judges all nodes.");

pub(crate) const UNORDERED: Setting = flag(
    "unordered",
    false,
    "Whether two lists are equal if they have the same elements in a different order.",
);

/// The value of a node's field in one record.
#[derive(Debug, Clone, Copy)]
pub(crate) struct FieldObservation<'a> {
    /// The index of the record among all records.
    pub index: usize,
    pub record: &'a Record,
    /// `None` if the record marks a crash.
    pub value: Option<&'a Value>,
}

/// The latest observation of each live node, by name.
#[derive(Debug, Clone, Default)]
pub(crate) struct LiveNodes<'a>(BTreeMap<&'a str, (&'a Value, &'a Record)>);

/// Looks up a dotted path such as `log.0.term`. The empty path is the whole view.
pub(crate) fn value_at_path<'a>(view: &'a Value, path: &str) -> Option<&'a Value> {
    if path.is_empty() {
        return Some(view);
    }
    path.split('.').try_fold(view, |inner, segment| match inner {
        Value::List(items) => segment.parse::<usize>().ok().and_then(|index| items.get(index)),
        _ => inner.get(segment),
    })
}

/// Returns all observations of a field in order, and skips records without the field.
///
/// # Errors
/// Fails if a node in `nodes` has no record, or if there are records but none has the field.
pub(crate) fn observe_field<'a>(
    records: &'a [Record],
    field: &str,
    nodes: &[&str],
) -> Result<Vec<FieldObservation<'a>>, MalformedEvidence> {
    if let Some(unknown_node) = nodes.iter().find(|node| records.iter().all(|record| record.node != **node)) {
        return Err(MalformedEvidence::new(format!(
            "`nodes` contains {unknown_node}, but there is no record of {unknown_node}"
        )));
    }
    let is_selected = |record: &&Record| nodes.is_empty() || nodes.contains(&record.node.as_str());
    let observe = |(index, record): (usize, &'a Record)| match &record.value {
        Value::Null => Some(FieldObservation { index, record, value: None }),
        view => {
            value_at_path(view, field).map(|value| FieldObservation { index, record, value: Some(value) })
        }
    };
    let all = records.iter().enumerate();
    let observations: Vec<FieldObservation> =
        all.filter(|(_, record)| is_selected(record)).filter_map(observe).collect();
    let first = records.iter().filter(is_selected).find(|record| record.value != Value::Null);
    match first {
        Some(first) if observations.iter().all(|observation| observation.value.is_none()) => {
            Err(MalformedEvidence::at(
                first.location,
                format!(
                    "no record has the field `{field}`; the first one, from {}, is {}",
                    first.node, first.value
                ),
            ))
        }
        _ => Ok(observations),
    }
}

impl<'a> LiveNodes<'a> {
    pub(crate) fn update(&mut self, observation: &FieldObservation<'a>) {
        let node = observation.record.node.as_str();
        match observation.value {
            Some(value) => self.0.insert(node, (value, observation.record)),
            None => self.0.remove(node),
        };
    }

    /// Returns the state after applying all observations.
    pub(crate) fn after(observations: &[FieldObservation<'a>]) -> Self {
        let mut live = Self::default();
        observations.iter().for_each(|observation| live.update(observation));
        live
    }

    /// Returns the name, value and record of each node, sorted by name.
    pub(crate) fn iter(&self) -> impl Iterator<Item = LiveValue<'a>> {
        self.0.iter().map(|(node, (value, record))| LiveValue { node, value, record })
    }

    pub(crate) fn len(&self) -> usize {
        self.0.len()
    }
}

/// Compares values, optionally ignoring the order of a top-level list.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) struct Equality {
    is_unordered: bool,
}

pub(crate) struct LiveValue<'a> {
    pub node: &'a str,
    pub value: &'a Value,
    pub record: &'a Record,
}

impl Equality {
    pub(crate) fn from_settings(settings: &Settings) -> Self {
        Self { is_unordered: settings.flag(UNORDERED.name) }
    }

    pub(crate) fn are_equal(self, left: &Value, right: &Value) -> bool {
        match (left, right) {
            (Value::List(left), Value::List(right)) if self.is_unordered => {
                left == right || left.len() == right.len() && have_the_same_elements(left, right)
            }
            _ => left == right,
        }
    }

    /// Returns two nodes with different values, if there are any.
    pub(crate) fn differing_pair<'a>(self, live: &LiveNodes<'a>) -> Option<[LiveValue<'a>; 2]> {
        let mut all = live.iter();
        let first = all.next()?;
        let other = all.find(|other| !self.are_equal(first.value, other.value))?;
        Some([first, other])
    }
}

fn have_the_same_elements(left: &[Value], right: &[Value]) -> bool {
    let mut interner = Interner::default();
    let mut sorted = |items: &[Value]| {
        let mut ids: Vec<u32> = items.iter().map(|item| interner.intern(item)).collect();
        ids.sort_unstable();
        ids
    };
    sorted(left) == sorted(right)
}

#[derive(Clone, Copy)]
pub(crate) struct HealEvent {
    pub at: Time,
    pub location: Location,
    /// The index in the trace.
    pub index: usize,
}

/// Returns the last `heal` phase.
pub(crate) fn last_heal(evidence: &Evidence) -> Option<HealEvent> {
    let events = &evidence.trace.events;
    let index = events.iter().rposition(|event| event.kind == EventKind::Phase(Phase::Heal))?;
    let location = evidence.location(EventId(u32::try_from(index).unwrap_or(u32::MAX)));
    Some(HealEvent { at: events[index].at, location, index })
}

/// Returns the time of the last event or record.
pub(crate) fn end_time(evidence: &Evidence) -> Time {
    let event = evidence.trace.events.last().map(|event| event.at);
    event.max(evidence.records.last().map(|record| record.at)).unwrap_or_default()
}

/// Returns a text such as "`role`", or "view" for the empty path.
pub(crate) fn describe_field(field: &str) -> String {
    if field.is_empty() { "view".to_owned() } else { format!("`{field}`") }
}

/// Returns a text such as "n1's `role`".
pub(crate) fn describe_node_field(node: &str, field: &str) -> String {
    format!("{node}'s {}", describe_field(field))
}

#[cfg(test)]
mod tests {
    use super::*;

    fn json(text: &str) -> Value {
        Value::from_json(text).unwrap()
    }

    #[test]
    fn a_dotted_path_indexes_maps_and_lists() {
        let view = json(r#"{"term": 2, "log": [{"term": 1}, {"term": 7}], "0": "zero"}"#);
        let table = [("term", "2"), ("log.1.term", "7"), ("log.0", r#"{"term": 1}"#), ("0", "\"zero\"")];
        for (path, expected) in table {
            assert_eq!(value_at_path(&view, path), Some(&json(expected)), "{path}");
        }
        assert_eq!(value_at_path(&view, ""), Some(&view));
        for path in ["votes", "log.2", "log.x", "term.x", ".", "log.-1"] {
            assert_eq!(value_at_path(&view, path), None, "{path}");
        }
    }

    #[test]
    fn list_order_is_ignored_only_if_unordered_is_set() {
        let are_equal = |is_unordered, a, b| Equality { is_unordered }.are_equal(&json(a), &json(b));
        assert!(are_equal(true, "[1, 2, 2]", "[2, 1, 2]") && !are_equal(false, "[1, 2]", "[2, 1]"));
        assert!(
            !are_equal(true, "[1, 2, 2]", "[2, 1]")
                && !are_equal(true, "[0]", "0")
                && are_equal(true, "[]", "[]")
        );
        assert!(!are_equal(true, "[7, 8]", "[0, 1]") && !are_equal(true, "[[0, 1]]", "[[1, 0]]"));
    }
}
