//! Converts watched views into records for checks. A run stores only the changes of each view. Complete
//! records would be far larger than the run, so a check gets only the fields that it may read.

use crate::interpreter::host::{HostResponse, HostResult, PyError};
use crate::run::arguments::Arguments;
use crate::run::director::host::DirectorHost;
use checkers::{Check, Location, Record, list_delta};
use engine::{CurrentViews, FieldChange, ViewChange, ViewSnapshot, World};
use settings::Setting;
use std::collections::BTreeSet;
use trace::Value;

/// Every check receives the fields that consist of at most this many values.
const SMALL_VALUES_MAX: usize = 32;

/// The total number of values in a check's records, which take about 200 MB.
const VALUES_MAX: usize = 4_000_000;

/// This setting names a log field, which records encode as a delta.
const LOG_SETTING: &str = "log";

impl DirectorHost<'_> {
    /// Implements `watch("n1", fields=["term"])`, which starts recording views.
    pub(crate) fn watch_views(&mut self, arguments: &Arguments<'_>) -> HostResult {
        let processes = arguments
            .rest()
            .into_iter()
            .map(|name| self.resolve_name(Some(name)).map_err(|error| arguments.value_error(error.message)));
        let processes = processes.collect::<Result<Vec<_>, _>>()?;
        let expected = "a list of the fields that checks read, such as [\"role\", \"term\"]";
        let fields = arguments.items("fields", expected)?.unwrap_or_default();
        let fields: Option<Vec<String>> =
            fields.iter().map(|name| name.as_str().map(str::to_owned)).collect();
        self.world
            .record_views(&processes, &fields.ok_or_else(|| arguments.expected_error("fields", expected))?);
        self.state.records_views = true;
        Ok(HostResponse::none())
    }

    /// Implements `invariants("lib/rules.py", ["one_leader"])`.
    pub(crate) fn check_invariants(&mut self, arguments: &Arguments<'_>) -> HostResult {
        if self.world.recorder().log.iter().any(|event| matches!(event.kind, trace::EventKind::Start { .. }))
        {
            return Err(arguments.value_error("a process has already started, so call it earlier"));
        }
        let expected = "a list of the names of invariants";
        let names = arguments.items("names", expected)?.unwrap_or_default();
        let names: Option<Vec<String>> = names.iter().map(|name| name.as_str().map(str::to_owned)).collect();
        let names = names.ok_or_else(|| arguments.expected_error("names", expected))?;
        let attached = self.provider.attach_invariants(self.world, arguments.text("file")?, &names);
        attached.map_err(|message| arguments.value_error(message))?;
        Ok(HostResponse::none())
    }

    /// Returns the recorded views, reduced to the fields that the check may read.
    pub(crate) fn view_records(
        &mut self,
        check: &Check,
        options: &[(String, Value)],
        arguments: &Arguments<'_>,
    ) -> Result<Vec<Record>, PyError> {
        if !self.state.records_views {
            return Err(arguments.value_error("no views were recorded: call watch() after cluster(...)"));
        }
        self.world.refresh_views();
        records(self.world, &FieldSelection::of(check, options)).ok_or_else(|| {
            arguments.value_error(
                "the views are too large to check as a whole: let `field` name a smaller part of them",
            )
        })
    }
}

/// An overestimate of the fields that a check reads.
struct FieldSelection {
    /// All strings in the check's settings, which include the field names. `None` means that it reads whole
    /// views.
    strings: Option<Vec<String>>,
    /// The field that holds a Raft log.
    log: Option<String>,
}

impl FieldSelection {
    fn of(check: &Check, options: &[(String, Value)]) -> Self {
        let value = |setting: &Setting| {
            let option = options.iter().find(|(name, _)| name == setting.name);
            option.map_or_else(|| setting.value_type.default(), |(_, value)| value.clone())
        };
        let mut strings = Vec::new();
        check.settings.iter().for_each(|setting| collect_strings(&value(setting), &mut strings));
        let reads_all = check
            .settings
            .iter()
            .any(|setting| setting.name == "field" && value(setting).as_text().is_some_and(str::is_empty));
        let log = check.settings.iter().find(|setting| setting.name == LOG_SETTING);
        let log = log.and_then(|setting| value(setting).as_text().map(str::to_owned));
        Self { strings: (!reads_all).then_some(strings), log }
    }

    /// Returns whether any setting mentions the field, possibly as part of a path.
    fn includes(&self, field: &str) -> bool {
        self.strings.as_ref().is_none_or(|strings| strings.iter().any(|string| string.contains(field)))
    }
}

fn collect_strings(value: &Value, strings: &mut Vec<String>) {
    match value {
        Value::Text(text) => strings.push(text.clone()),
        Value::List(items) => items.iter().for_each(|item| collect_strings(item, strings)),
        Value::Map(pairs) => pairs.iter().for_each(|(key, value)| {
            strings.push(key.clone());
            collect_strings(value, strings);
        }),
        _ => {}
    }
}

/// Returns one record per view change, or `None` if they exceed [`VALUES_MAX`].
fn records(world: &World, selection: &FieldSelection) -> Option<Vec<Record>> {
    let mut views = CurrentViews::default();
    let mut seen_processes = BTreeSet::new();
    let mut remaining = VALUES_MAX;
    let record = |snapshot: &ViewSnapshot| {
        views.apply(snapshot);
        // The first record has all fields, so that an error about a missing field can list them.
        let is_first = seen_processes.insert(snapshot.process);
        let view = match views.get(snapshot.process) {
            None => Value::Null,
            Some(Value::Map(pairs)) => {
                let fields = pairs.iter().filter_map(|(name, value)| {
                    let field = select_field(name, value, snapshot, selection, is_first)?;
                    Some((name.clone(), field))
                });
                Value::Map(fields.collect())
            }
            Some(other) => other.clone(),
        };
        remaining = remaining.checked_sub(view.count())?;
        let process = world.directory().name(snapshot.process).to_owned();
        Some(Record { location: Location(snapshot.event.0), at: snapshot.at, node: process, value: view })
    };
    world.views().map(record).collect()
}

/// Returns the field's value for a record, or `None` if the check doesn't need it.
fn select_field(
    name: &str,
    value: &Value,
    snapshot: &ViewSnapshot,
    selection: &FieldSelection,
    is_first: bool,
) -> Option<Value> {
    match value {
        Value::List(items) if selection.log.as_deref() == Some(name) => {
            Some(match change_of(name, snapshot) {
                Some(FieldChange::Spliced { prefix_len, suffix }) => list_delta(*prefix_len, suffix.clone()),
                Some(_) => list_delta(0, items.clone()),
                None if matches!(snapshot.change, ViewChange::Whole(_)) => list_delta(0, items.clone()),
                None => list_delta(items.len(), Vec::new()),
            })
        }
        _ => {
            let mut remaining = SMALL_VALUES_MAX;
            (is_first || selection.includes(name) || is_small(value, &mut remaining)).then(|| value.clone())
        }
    }
}

fn change_of<'a>(name: &str, snapshot: &'a ViewSnapshot) -> Option<&'a FieldChange> {
    let ViewChange::Fields(fields) = &snapshot.change else { return None };
    fields.iter().find(|(known, _)| known == name).map(|(_, field)| field)
}

/// Returns whether the value has at most `remaining` parts, without visiting more than that.
fn is_small(value: &Value, remaining: &mut usize) -> bool {
    let Some(rest) = remaining.checked_sub(1) else { return false };
    *remaining = rest;
    match value {
        Value::List(items) => items.iter().all(|item| is_small(item, remaining)),
        Value::Map(pairs) => pairs.iter().all(|(_, value)| is_small(value, remaining)),
        Value::Text(text) => text.len() <= 1_000,
        _ => true,
    }
}
