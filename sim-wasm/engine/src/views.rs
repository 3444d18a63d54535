//! Views that are written down as they change: what checks of a protocol's inside go by. A look every so
//! many milliseconds would miss a leader who came and went between two of them.
//!
//! What stays the same is kept once: of a view only the fields that changed are written down, and of a list that grew
//! only what is new. A log of a thousand entries would otherwise fill the memory with copies of itself.

use crate::world::World;
use std::collections::BTreeMap;
use std::sync::Arc;
use trace::{EventId, ProcessId, Time, Value};

/// How a view changed at some moment.
#[derive(Debug, Clone, PartialEq)]
pub struct ViewSnapshot {
    /// The event that the process had just handled, or the last one before its death.
    pub event: EventId,
    /// When.
    pub at: Time,
    /// Whose view it is.
    pub process: ProcessId,
    /// What is different from before.
    pub change: Change,
}

/// How a view differs from the one before.
#[derive(Debug, Clone, PartialEq)]
pub enum Change {
    /// There is none any more: the process is dead, or its view failed.
    Gone,
    /// It is this now.
    Whole(Value),
    /// Some fields of the map that it is are different.
    Fields(Vec<(String, Field)>),
}

/// How a field of a view differs from before.
#[derive(Debug, Clone, PartialEq)]
pub enum Field {
    /// It is not there any more.
    Gone,
    /// It is this now.
    Whole(Value),
    /// It is a list whose first items stayed, with others behind them.
    Grown {
        /// How many stayed.
        kept: usize,
        /// What follows them now.
        more: Vec<Value>,
    },
}

/// What a process shows when it is looked at.
#[derive(Debug, Clone, PartialEq)]
pub enum ViewUpdate {
    /// Its view; `None` when it has none.
    Whole(Option<Value>),
    /// What is different from the last look: all of the view at the first.
    Fields(Vec<(String, Field)>),
}

/// The views of all processes at one moment.
#[derive(Debug, Clone, Default)]
pub struct Shown(BTreeMap<ProcessId, Value>);

impl Shown {
    /// The view of a process; `None` when it has none.
    #[must_use]
    pub fn of(&self, process: ProcessId) -> Option<&Value> {
        self.0.get(&process)
    }

    /// Goes on to the next moment at which something changed.
    pub fn take(&mut self, snapshot: &ViewSnapshot) {
        match &snapshot.change {
            Change::Gone => drop(self.0.remove(&snapshot.process)),
            Change::Whole(view) => drop(self.0.insert(snapshot.process, view.clone())),
            Change::Fields(fields) => {
                if let Some(Value::Map(pairs)) = self.0.get_mut(&snapshot.process) {
                    fields.iter().for_each(|(name, field)| take_field(pairs, name, field));
                }
            }
        }
    }
}

fn take_field(pairs: &mut Vec<(String, Value)>, name: &str, field: &Field) {
    let place = pairs.iter().position(|(known, _)| known == name);
    match (field, place) {
        (Field::Gone, Some(place)) => drop(pairs.remove(place)),
        (Field::Gone, None) => {}
        (Field::Whole(value), Some(place)) => pairs[place].1 = value.clone(),
        (Field::Whole(value), None) => pairs.push((name.to_owned(), value.clone())),
        (Field::Grown { kept, more }, Some(place)) => {
            if let Value::List(items) = &mut pairs[place].1 {
                items.truncate(*kept);
                items.extend_from_slice(more);
            }
        }
        // Only of a list that is there.
        (Field::Grown { .. }, None) => {}
    }
}

// ---- what is different -------------------------------------------------------------------------------

/// How many items two lists have in common from their beginning.
fn common(one: &[Value], other: &[Value]) -> usize {
    one.iter().zip(other).take_while(|(one, other)| one == other).count()
}

/// What is different about a field; `None` when nothing is.
fn field_change(old: Option<&Value>, new: Field) -> Option<Field> {
    match (old, new) {
        (None, Field::Gone) => None,
        (None, Field::Grown { more, .. }) => Some(Field::Whole(Value::List(more))),
        (Some(Value::List(old)), Field::Whole(Value::List(new))) => {
            let kept = common(old, &new);
            let is_same = kept == old.len() && kept == new.len();
            (!is_same).then(|| Field::Grown { kept, more: new[kept..].to_vec() })
        }
        (Some(Value::List(old)), Field::Grown { kept, more }) => {
            let kept = kept.min(old.len());
            let same = common(&old[kept..], &more);
            let is_same = kept + same == old.len() && same == more.len();
            (!is_same).then(|| Field::Grown { kept: kept + same, more: more[same..].to_vec() })
        }
        (Some(_), Field::Grown { more, .. }) => Some(Field::Whole(Value::List(more))),
        (Some(old), Field::Whole(new)) if *old == new => None,
        (_, new) => Some(new),
    }
}

fn fields_change(old: &Value, new: Vec<(String, Field)>) -> Option<Change> {
    let changed = new.into_iter().filter_map(|(name, field)| {
        let change = field_change(old.get(&name), field)?;
        Some((name, change))
    });
    let changed: Vec<_> = changed.collect();
    (!changed.is_empty()).then_some(Change::Fields(changed))
}

/// What is different about a view; `None` when nothing is.
fn change(old: Option<&Value>, update: ViewUpdate) -> Option<Change> {
    match (old, update) {
        (None, ViewUpdate::Whole(None)) => None,
        (Some(_), ViewUpdate::Whole(None)) => Some(Change::Gone),
        (Some(old @ Value::Map(before)), ViewUpdate::Whole(Some(Value::Map(now)))) => {
            let is_there = |name: &String| now.iter().any(|(known, _)| known == name);
            let gone = before.iter().map(|(name, _)| name).filter(|name| !is_there(name));
            let gone: Vec<_> = gone.map(|name| (name.clone(), Field::Gone)).collect();
            let now = now.into_iter().map(|(name, value)| (name, Field::Whole(value)));
            fields_change(old, gone.into_iter().chain(now).collect())
        }
        (Some(old), ViewUpdate::Whole(Some(new))) => (*old != new).then_some(Change::Whole(new)),
        (Some(old @ Value::Map(_)), ViewUpdate::Fields(fields)) => fields_change(old, fields),
        (_, ViewUpdate::Fields(fields)) => {
            let all = fields.into_iter().filter_map(|(name, field)| match field {
                Field::Gone => None,
                Field::Whole(value) => Some((name, value)),
                Field::Grown { more, .. } => Some((name, Value::List(more))),
            });
            Some(Change::Whole(Value::Map(all.collect())))
        }
        (None, ViewUpdate::Whole(Some(new))) => Some(Change::Whole(new)),
    }
}

impl Change {
    /// About how many bytes it takes to keep this.
    fn footprint(&self) -> usize {
        let of_field = |field: &Field| match field {
            Field::Gone => 0,
            Field::Whole(value) => value.footprint(),
            Field::Grown { more, .. } => more.iter().map(Value::footprint).sum(),
        };
        match self {
            Self::Gone => 0,
            Self::Whole(view) => view.footprint(),
            Self::Fields(fields) => fields.iter().map(|(name, field)| name.len() + of_field(field)).sum(),
        }
    }
}

// ---- looking -----------------------------------------------------------------------------------------

/// The views of those who are looked at.
#[derive(Debug, Clone, Default)]
pub(crate) struct Views {
    /// Whether anybody may be; and if only some, who.
    watched: Option<Vec<ProcessId>>,
    /// The fields that are kept; all when none is named.
    fields: Vec<String>,
    /// In order of time.
    snapshots: Vec<Arc<ViewSnapshot>>,
    shown: Shown,
    /// Bytes that this takes.
    pub(crate) bytes: usize,
}

impl Views {
    /// Whether anybody is looked at: hardly ever.
    pub(crate) const fn are_kept(&self) -> bool {
        self.watched.is_some()
    }

    fn watches(&self, process: ProcessId) -> bool {
        self.watched.as_ref().is_some_and(|some| some.is_empty() || some.contains(&process))
    }

    /// Keeps what has changed.
    fn note(&mut self, (event, at, process): (EventId, Time, ProcessId), mut update: ViewUpdate) {
        if let (ViewUpdate::Whole(Some(Value::Map(pairs))), false) = (&mut update, self.fields.is_empty()) {
            pairs.retain(|(name, _)| self.fields.contains(name));
        }
        if let Some(change) = change(self.shown.of(process), update) {
            let snapshot = ViewSnapshot { event, at, process, change };
            self.bytes += snapshot.change.footprint();
            self.shown.take(&snapshot);
            self.snapshots.push(Arc::new(snapshot));
        }
    }
}

/// Adds to a choice of some things, in which none means all.
fn choose_more<T: Clone + PartialEq>(chosen: &mut Vec<T>, more: &[T]) {
    if more.is_empty() {
        chosen.clear();
    } else if !chosen.is_empty() {
        let new: Vec<T> = more.iter().filter(|one| !chosen.contains(one)).cloned().collect();
        chosen.extend(new);
    }
}

impl World {
    /// From now on, writes down these fields of the views of these processes (all fields and everybody, when none is
    /// named) whenever they have changed: after each thing that they handled, and when they die.
    pub fn keep_views(&mut self, of: &[ProcessId], fields: &[String]) {
        match &mut self.views.watched {
            None => (self.views.watched, self.views.fields) = (Some(of.to_vec()), fields.to_vec()),
            Some(known) => {
                choose_more(known, of);
                choose_more(&mut self.views.fields, fields);
            }
        }
        let event = self.recorder.last();
        self.everybody().into_iter().for_each(|process| self.note_view(process, event));
    }

    /// Watches whoever took a process's place, if that one was watched.
    pub fn watch_instead(&mut self, old: ProcessId, new: ProcessId) {
        if let Some(known) = &mut self.views.watched
            && known.contains(&old)
        {
            known.push(new);
        }
    }

    /// What was written down of views, in order of time.
    pub fn views(&self) -> impl Iterator<Item = &ViewSnapshot> {
        self.views.snapshots.iter().map(|snapshot| &**snapshot)
    }

    /// Looks at whole views once more: a program that tells only what has changed may have overlooked something.
    pub fn compare_views(&mut self) {
        let event = self.recorder.last();
        for process in self.everybody() {
            if self.views.watches(process) {
                let update = ViewUpdate::Whole(self.view(process));
                self.views.note((event, self.now, process), update);
            }
        }
    }

    /// Writes down what changed in a process's view, if it is watched.
    pub(crate) fn note_view(&mut self, process: ProcessId, event: EventId) {
        if self.views.watches(process) {
            let fields = std::mem::take(&mut self.views.fields);
            let update = self.inspect(process, |program, context| program.view_update(&fields, context));
            self.views.fields = fields;
            self.views.note((event, self.now, process), update.unwrap_or(ViewUpdate::Whole(None)));
        }
    }

    fn everybody(&self) -> Vec<ProcessId> {
        (0..self.processes.len()).filter_map(|index| u32::try_from(index).ok()).map(ProcessId).collect()
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn json(text: &str) -> Value {
        Value::from_json(text).unwrap()
    }

    /// The changes from view to view, and what they come to.
    fn changes(views: &[&str]) -> Vec<Change> {
        let mut all = Views::default();
        for view in views {
            let update = ViewUpdate::Whole((!view.is_empty()).then(|| json(view)));
            let shown = update.clone();
            all.note((EventId(0), Time::ZERO, ProcessId(0)), update);
            assert_eq!(ViewUpdate::Whole(all.shown.of(ProcessId(0)).cloned()), shown);
        }
        all.snapshots.iter().map(|snapshot| snapshot.change.clone()).collect()
    }

    #[test]
    fn only_what_changed_is_kept() {
        let grown = |kept, more: &str| {
            let Value::List(more) = json(more) else { panic!("a list") };
            Change::Fields(vec![("log".to_owned(), Field::Grown { kept, more })])
        };
        let views = [
            r#"{"log": []}"#,
            r#"{"log": [1, 2]}"#,
            r#"{"log": [1, 2]}"#,
            r#"{"log": [1, 3, 4]}"#,
            r#"{"log": [1]}"#,
        ];
        let whole = Change::Whole(json(views[0]));
        assert_eq!(changes(&views), [whole, grown(0, "[1, 2]"), grown(1, "[3, 4]"), grown(1, "[]")]);
        let fields = changes(&["", r#"{"a": 1, "b": 2}"#, r#"{"b": 2, "c": [3]}"#, "", "5", "5", "6"]);
        let second = vec![("a".to_owned(), Field::Gone), ("c".to_owned(), Field::Whole(json("[3]")))];
        assert_eq!(fields[1..3], [Change::Fields(second), Change::Gone]);
        assert_eq!(fields[3..], [Change::Whole(json("5")), Change::Whole(json("6"))]);
    }

    #[test]
    fn what_a_program_tells_as_changed_is_compared_again() {
        let mut all = Views::default();
        let field = |kept, more: &[i64]| {
            let more = more.iter().map(|number| Value::Int(*number)).collect();
            ViewUpdate::Fields(vec![("log".to_owned(), Field::Grown { kept, more })])
        };
        for update in [field(0, &[1, 2, 3]), field(0, &[1, 2, 3]), field(0, &[1, 2, 7]), field(3, &[8])] {
            all.note((EventId(0), Time::ZERO, ProcessId(0)), update);
        }
        assert_eq!(all.shown.of(ProcessId(0)), Some(&json(r#"{"log": [1, 2, 7, 8]}"#)));
        assert_eq!(all.snapshots.len(), 3);
    }
}
