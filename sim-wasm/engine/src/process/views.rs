//! Records every change in the views of processes, for checks of a protocol's internal state. Periodic
//! sampling would miss a leader that was elected and deposed between two samples.
//!
//! Views are delta-encoded: only changed fields and the new suffixes of lists are stored. Otherwise a long
//! replicated log would be copied at every change.

use crate::world::World;
use std::sync::Arc;
use trace::{CurrentViews, EventId, FieldChange, ProcessId, Time, Value, ViewChange, ViewSnapshot};

/// The result of [`crate::Process::view_update`].
#[derive(Debug, Clone, PartialEq)]
pub enum ViewUpdate {
    /// The full view, or `None` if the process has none.
    Whole(Option<Value>),
    /// The changes since the previous update. The first update contains all fields.
    Fields(Vec<(String, FieldChange)>),
}

// ---- differences ---------------------------------------------------------------------------

fn common_prefix_len(one: &[Value], other: &[Value]) -> usize {
    one.iter().zip(other).take_while(|(one, other)| one == other).count()
}

/// Returns `None` if the field is unchanged.
fn diff_field(old: Option<&Value>, new: FieldChange) -> Option<FieldChange> {
    match (old, new) {
        (None, FieldChange::Removed) => None,
        (None, FieldChange::Spliced { suffix, .. }) => Some(FieldChange::Whole(Value::List(suffix))),
        (Some(Value::List(old)), FieldChange::Whole(Value::List(new))) => {
            let prefix_len = common_prefix_len(old, &new);
            let is_same = prefix_len == old.len() && prefix_len == new.len();
            (!is_same).then(|| FieldChange::Spliced { prefix_len, suffix: new[prefix_len..].to_vec() })
        }
        (Some(Value::List(old)), FieldChange::Spliced { prefix_len, suffix }) => {
            let prefix_len = prefix_len.min(old.len());
            let same = common_prefix_len(&old[prefix_len..], &suffix);
            let is_same = prefix_len + same == old.len() && same == suffix.len();
            (!is_same).then(|| FieldChange::Spliced {
                prefix_len: prefix_len + same,
                suffix: suffix[same..].to_vec(),
            })
        }
        (Some(_), FieldChange::Spliced { suffix, .. }) => Some(FieldChange::Whole(Value::List(suffix))),
        (Some(old), FieldChange::Whole(new)) if *old == new => None,
        (_, new) => Some(new),
    }
}

fn diff_fields(old: &Value, new: Vec<(String, FieldChange)>) -> Option<ViewChange> {
    let changed = new.into_iter().filter_map(|(name, field)| {
        let change = diff_field(old.get(&name), field)?;
        Some((name, change))
    });
    let changed: Vec<_> = changed.collect();
    (!changed.is_empty()).then_some(ViewChange::Fields(changed))
}

/// Returns `None` if the view is unchanged.
fn diff_view(old: Option<&Value>, update: ViewUpdate) -> Option<ViewChange> {
    match (old, update) {
        (None, ViewUpdate::Whole(None)) => None,
        (Some(_), ViewUpdate::Whole(None)) => Some(ViewChange::Removed),
        (Some(old @ Value::Map(before)), ViewUpdate::Whole(Some(Value::Map(now)))) => {
            let is_present = |name: &String| now.iter().any(|(existing, _)| existing == name);
            let removed = before.iter().map(|(name, _)| name).filter(|name| !is_present(name));
            let removed: Vec<_> = removed.map(|name| (name.clone(), FieldChange::Removed)).collect();
            let now = now.into_iter().map(|(name, value)| (name, FieldChange::Whole(value)));
            diff_fields(old, removed.into_iter().chain(now).collect())
        }
        (Some(old), ViewUpdate::Whole(Some(new))) => (*old != new).then_some(ViewChange::Whole(new)),
        (Some(old @ Value::Map(_)), ViewUpdate::Fields(fields)) => diff_fields(old, fields),
        (_, ViewUpdate::Fields(fields)) => {
            let all = fields.into_iter().filter_map(|(name, field)| match field {
                FieldChange::Removed => None,
                FieldChange::Whole(value) => Some((name, value)),
                FieldChange::Spliced { suffix, .. } => Some((name, Value::List(suffix))),
            });
            Some(ViewChange::Whole(Value::Map(all.collect())))
        }
        (None, ViewUpdate::Whole(Some(new))) => Some(ViewChange::Whole(new)),
    }
}

// ---- recording -----------------------------------------------------------------------------

#[derive(Debug, Clone, Default)]
pub(crate) struct ViewRecorder {
    /// `None` disables recording, and an empty list selects all processes.
    watched: Option<Vec<ProcessId>>,
    /// An empty list selects all fields.
    fields: Vec<String>,
    snapshots: Vec<Arc<ViewSnapshot>>,
    current: CurrentViews,
    /// The estimated memory use of `snapshots`.
    pub(crate) bytes: usize,
}

impl ViewRecorder {
    pub(crate) const fn is_enabled(&self) -> bool {
        self.watched.is_some()
    }

    fn is_watched(&self, process: ProcessId) -> bool {
        self.watched.as_ref().is_some_and(|selected| selected.is_empty() || selected.contains(&process))
    }

    fn record(&mut self, event: EventId, at: Time, process: ProcessId, mut update: ViewUpdate) {
        if let (ViewUpdate::Whole(Some(Value::Map(pairs))), false) = (&mut update, self.fields.is_empty()) {
            pairs.retain(|(name, _)| self.fields.contains(name));
        }
        if let Some(change) = diff_view(self.current.get(process), update) {
            let snapshot = ViewSnapshot { event, at, process, change };
            self.bytes += snapshot.change.footprint();
            self.current.apply(&snapshot);
            self.snapshots.push(Arc::new(snapshot));
        }
    }
}

/// Forms the union of two selections, where an empty list selects everything.
fn extend_selection<T: Clone + PartialEq>(selection: &mut Vec<T>, additions: &[T]) {
    if additions.is_empty() {
        selection.clear();
    } else if !selection.is_empty() {
        let new: Vec<T> = additions.iter().filter(|one| !selection.contains(one)).cloned().collect();
        selection.extend(new);
    }
}

impl World {
    /// Starts to record view changes after every handler and crash. An empty list selects all processes or
    /// all fields.
    pub fn record_views(&mut self, processes: &[ProcessId], fields: &[String]) {
        match &mut self.views.watched {
            None => (self.views.watched, self.views.fields) = (Some(processes.to_vec()), fields.to_vec()),
            Some(existing) => {
                extend_selection(existing, processes);
                extend_selection(&mut self.views.fields, fields);
            }
        }
        let event = self.recorder.last_event();
        self.process_ids().into_iter().for_each(|process| self.record_view(process, event));
    }

    /// Watches `new` if the process that it replaces was watched.
    pub fn watch_replacement(&mut self, old: ProcessId, new: ProcessId) {
        if let Some(existing) = &mut self.views.watched
            && existing.contains(&old)
        {
            existing.push(new);
        }
    }

    /// Returns the recorded changes in chronological order.
    pub fn views(&self) -> impl Iterator<Item = &ViewSnapshot> {
        self.views.snapshots.iter().map(|snapshot| &**snapshot)
    }

    /// Reads all watched views in full, because a program's incremental updates may have missed a change.
    pub fn refresh_views(&mut self) {
        let event = self.recorder.last_event();
        for process in self.process_ids() {
            if self.views.is_watched(process) {
                let update = ViewUpdate::Whole(self.view(process));
                self.views.record(event, self.now, process, update);
            }
        }
    }

    /// Records the change in a process's view, if the process is watched.
    pub(crate) fn record_view(&mut self, process: ProcessId, event: EventId) {
        if self.views.is_watched(process) {
            let fields = std::mem::take(&mut self.views.fields);
            let update = self.inspect(process, |program, context| program.view_update(&fields, context));
            self.views.fields = fields;
            self.views.record(event, self.now, process, update.unwrap_or(ViewUpdate::Whole(None)));
        }
    }

    fn process_ids(&self) -> Vec<ProcessId> {
        (0..self.processes.len()).filter_map(|index| u32::try_from(index).ok()).map(ProcessId).collect()
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn json(text: &str) -> Value {
        Value::from_json(text).unwrap()
    }

    /// Returns the changes between the views, and asserts that applying them reproduces each view.
    fn changes(views: &[&str]) -> Vec<ViewChange> {
        let mut recorder = ViewRecorder::default();
        for view in views {
            let update = ViewUpdate::Whole((!view.is_empty()).then(|| json(view)));
            let current = update.clone();
            recorder.record(EventId(0), Time::ZERO, ProcessId(0), update);
            assert_eq!(ViewUpdate::Whole(recorder.current.get(ProcessId(0)).cloned()), current);
        }
        recorder.snapshots.iter().map(|snapshot| snapshot.change.clone()).collect()
    }

    #[test]
    fn only_changes_are_recorded() {
        let spliced = |prefix_len, suffix: &str| {
            let Value::List(suffix) = json(suffix) else { panic!("a list") };
            ViewChange::Fields(vec![("log".to_owned(), FieldChange::Spliced { prefix_len, suffix })])
        };
        let views = [
            r#"{"log": []}"#,
            r#"{"log": [1, 2]}"#,
            r#"{"log": [1, 2]}"#,
            r#"{"log": [1, 3, 4]}"#,
            r#"{"log": [1]}"#,
        ];
        let whole = ViewChange::Whole(json(views[0]));
        assert_eq!(changes(&views), [whole, spliced(0, "[1, 2]"), spliced(1, "[3, 4]"), spliced(1, "[]")]);
        let fields = changes(&["", r#"{"a": 1, "b": 2}"#, r#"{"b": 2, "c": [3]}"#, "", "5", "5", "6"]);
        let second =
            vec![("a".to_owned(), FieldChange::Removed), ("c".to_owned(), FieldChange::Whole(json("[3]")))];
        assert_eq!(fields[1..3], [ViewChange::Fields(second), ViewChange::Removed]);
        assert_eq!(fields[3..], [ViewChange::Whole(json("5")), ViewChange::Whole(json("6"))]);
    }

    #[test]
    fn changes_reported_by_a_program_are_deduplicated() {
        let mut recorder = ViewRecorder::default();
        let field = |prefix_len, suffix: &[i64]| {
            let suffix = suffix.iter().map(|number| Value::Int(*number)).collect();
            ViewUpdate::Fields(vec![("log".to_owned(), FieldChange::Spliced { prefix_len, suffix })])
        };
        for update in [field(0, &[1, 2, 3]), field(0, &[1, 2, 3]), field(0, &[1, 2, 7]), field(3, &[8])] {
            recorder.record(EventId(0), Time::ZERO, ProcessId(0), update);
        }
        assert_eq!(recorder.current.get(ProcessId(0)), Some(&json(r#"{"log": [1, 2, 7, 8]}"#)));
        assert_eq!(recorder.snapshots.len(), 3);
    }
}
