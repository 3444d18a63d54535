//! Keeps a picture true while processes are down or paused.
//!
//! The trace alone says which processes those are. A row takes the state of the process that it names, no matter who drew it.
//! The last part of a process that is down stays as grey items, but loses the words that would pass for the present.

use super::item::{field, list};
use super::merge::{is_same_picture, set};
use crate::{DowntimeReason, MomentKind};
use trace::{Event, EventKind, ProcessId, Time, Trace, Value, join_with_and};

/// A note counts the processes if it would have to name more.
const NAMES_MAX: usize = 4;

/// The share of one source in the pictures of a moment.
#[derive(Clone, Copy)]
pub struct SourcePart<'a> {
    pub source: Option<ProcessId>,
    /// A picture, or a list of pictures.
    pub data: &'a Value,
    /// A later part has a higher number.
    pub number: usize,
    /// Whether the source has gone down since.
    pub is_outdated: bool,
}

impl<'a> SourcePart<'a> {
    fn share_of(&self, picture: &Value) -> Option<&'a Value> {
        list(self.data).iter().find(|own| is_same_picture(picture, own))
    }
}

struct Outage {
    process: ProcessId,
    reason: DowntimeReason,
}

/// The processes that are down or paused after some event.
pub struct Outages<'a> {
    trace: &'a Trace,
    current: Vec<Outage>,
    later_events: &'a [Event],
}

impl<'a> Outages<'a> {
    pub const fn none(trace: &'a Trace) -> Self {
        Self { trace, current: Vec::new(), later_events: &[] }
    }

    pub fn after(trace: &'a Trace, events: usize) -> Self {
        let (past, later_events) = trace.events.split_at(events.min(trace.events.len()));
        let mut current = Vec::<Outage>::new();
        for event in past {
            let (process, reason) = match (&event.kind, MomentKind::of(event)) {
                (_, Some(MomentKind::Down(process, reason))) => (process, Some(reason)),
                (&EventKind::Start { process, .. }, _) | (_, Some(MomentKind::Resumed(process))) => {
                    (process, None)
                }
                _ => continue,
            };
            // A new process can take the name of one that has left, and with it the row.
            current.retain(|outage| name_of(trace, outage.process) != name_of(trace, process));
            current.extend(reason.map(|reason| Outage { process, reason }));
        }
        Self { trace, current, later_events }
    }

    pub fn is_down(&self, process: ProcessId) -> bool {
        self.current.iter().any(|outage| outage.process == process && outage.reason != DowntimeReason::Paused)
    }

    /// A frame is dated at the first event of its step, which can come just before the crash that it shows.
    pub fn is_going_down(&self, process: ProcessId, at: Time) -> bool {
        let mut instant = self.later_events.iter().take_while(|event| event.at == at);
        instant.any(|event| matches!(MomentKind::of(event), Some(MomentKind::Down(own, _)) if own == process))
    }

    /// Takes back what only outdated parts say in words. `current` is the picture of the other parts alone.
    pub fn retract(&self, picture: &mut Value, current: &Value, parts: &[SourcePart<'_>]) {
        let outdated = parts.iter().filter(|part| part.is_outdated);
        let shares = Vec::from_iter(outdated.filter_map(|part| part.share_of(picture)));
        if picture.get("note").is_some() {
            set(picture, "note", field(current, "note").clone());
        }
        for (process, info) in (0..).map(ProcessId).zip(&self.trace.processes) {
            let name = &info.name;
            let is_drawn = |share: &&Value| has_row(share, name) || field(share, "bars").get(name).is_some();
            if self.is_down(process) || !shares.iter().any(is_drawn) {
                continue;
            }
            set_entry(picture, "running", name, Value::Bool(true));
            if field(picture, "notes").get(name).is_some() {
                set_entry(picture, "notes", name, field(field(current, "notes"), name).clone());
            }
        }
    }

    /// Says whose picture this was, if it has only outdated parts. `explained` is the last such note, which isn't repeated.
    pub fn explain(&self, picture: &mut Value, parts: &[SourcePart<'_>], explained: &mut String) {
        let sources = parts.iter().filter(|part| part.share_of(picture).is_some());
        let names = Vec::from_iter(sources.filter_map(|part| name_of(self.trace, part.source?)));
        let (fact, subject) = match names[..] {
            [name] => (format!("{name} is down."), "it"),
            _ if names.len() <= NAMES_MAX => (format!("{} are down.", join_with_and(&names)), "they"),
            _ => (format!("{} processes are down.", names.len()), "they"),
        };
        if picture.as_text().is_some() {
            *picture = Value::Text(fact);
        } else if fact != *explained {
            set(picture, "note", Value::Text(format!("{fact} This is what {subject} last knew.")));
            set(picture, "is_outdated", Value::Bool(true));
            *explained = fact;
        }
    }

    /// The state replaces a note such as "leader", as it does in the cluster. A paused process keeps a note that another
    /// one gives it, such as "suspected", because that is how the others see the pause.
    pub fn note_rows(&self, picture: &mut Value, parts: &[SourcePart<'_>]) {
        for &Outage { process, reason } in &self.current {
            let Some(name) = name_of(self.trace, process).filter(|name| has_row(picture, name)) else {
                continue;
            };
            let others = parts.iter().filter(|part| !part.is_outdated && part.source != Some(process));
            let is_noted = others
                .filter_map(|part| part.share_of(picture))
                .any(|share| *field(field(share, "notes"), name) != Value::Null);
            let word = match reason {
                DowntimeReason::Paused if is_noted => continue,
                DowntimeReason::Killed => "down",
                _ => reason.word(),
            };
            set_entry(picture, "notes", name, Value::text(word));
        }
    }
}

fn name_of(trace: &Trace, process: ProcessId) -> Option<&str> {
    trace.processes.get(process.index()).map(|info| info.name.as_str())
}

/// A bar has room for a note only if its author has given it one.
fn has_row(picture: &Value, name: &str) -> bool {
    ["rows", "stamps", "notes"].iter().any(|rows| field(picture, rows).get(name).is_some())
}

fn set_entry(picture: &mut Value, name: &str, key: &str, value: Value) {
    let mut entries = match field(picture, name) {
        entries @ Value::Map(_) => entries.clone(),
        _ => Value::Map(Vec::new()),
    };
    set(&mut entries, key, value);
    set(picture, name, entries);
}
