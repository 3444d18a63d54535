//! Keeps the parts of a picture over time, and returns the whole picture at any event.

use super::chart::amount;
use super::chart_tops::ChartTops;
use super::fold::order_by;
use super::item::{field, list, pairs};
use super::merge::{flag_missing, is_same_picture, join, set};
use super::outages::{Outages, SourcePart};
use super::text::text_of;
use super::value_track::{TrackPoint, ValueTrack, add_series, add_stamps};
use crate::color::{COLORS, FirstValues};
use std::collections::BTreeMap;
use trace::{Event, EventId, EventKind, ProcessId, Time, Trace, Value};

#[derive(Debug, Clone, PartialEq, Default)]
pub struct PictureHistory {
    /// The source `None` is the task's function.
    sources: BTreeMap<Option<ProcessId>, Vec<PartChange>>,
    tracks: Vec<ValueTrack>,
    /// The first values of `color`. They keep their colours when other items come and go.
    colors: Vec<(EventId, Value)>,
    /// The number of changes ever added. Truncation doesn't reset it, so a version never stands for two pictures.
    changes: usize,
}

#[derive(Debug, Clone, PartialEq)]
struct PartChange {
    event: EventId,
    at: Time,
    number: usize,
    part: Option<Value>,
}

struct SourceChanges<'a> {
    source: Option<ProcessId>,
    changes: &'a [PartChange],
}

impl<'a> SourceChanges<'a> {
    /// Returns the last part that the source has given.
    fn last_part(&self) -> Option<SourcePart<'a>> {
        let change = self.changes.iter().rfind(|change| change.part.is_some())?;
        let is_outdated = self.changes.last()?.part.is_none();
        Some(SourcePart {
            source: self.source,
            data: change.part.as_ref()?,
            number: change.number,
            is_outdated,
        })
    }

    /// A process that is down keeps its last part. One that is up and gives no part has none, such as after a restart.
    fn shown_part(&self, outages: &Outages<'_>) -> Option<SourcePart<'a>> {
        let part = self.last_part()?;
        let Some(process) = self.source else { return Some(part) };
        if outages.is_down(process) {
            return Some(SourcePart { is_outdated: true, ..part });
        }
        (!part.is_outdated || outages.is_going_down(process, self.changes.last()?.at)).then_some(part)
    }
}

impl PictureHistory {
    /// Parts must come in the order of their events. `None` means that the source has crashed or has no picture.
    pub fn add(&mut self, event: EventId, at: Time, source: Option<ProcessId>, part: Option<Value>) {
        let part = part.filter(|part| *part != Value::Null);
        if self.sources.get(&source).and_then(|changes| changes.last()?.part.as_ref()) == part.as_ref() {
            return;
        }
        for picture in part.iter().flat_map(list) {
            self.note_colors(event, picture);
            for name in ["values", "stamps"] {
                for (key, value) in pairs(picture, name).unwrap_or(&[]) {
                    let track = self.track(name, field(picture, "title"), key, source);
                    let is_drawn =
                        if name == "values" { amount(value).is_some() } else { *value != Value::Null };
                    if is_drawn
                        && (track.is_in_gap() || track.points.last().is_none_or(|last| last.value != *value))
                    {
                        track.points.push(TrackPoint { event, at, value: value.clone() });
                    }
                }
            }
        }
        for track in self.tracks.iter_mut().filter(|track| track.field == "values" && track.source == source)
        {
            let mut pictures = part.iter().flat_map(list);
            let is_given =
                pictures.any(|picture| amount(field(field(picture, "values"), &track.name)).is_some());
            if !is_given && !track.is_in_gap() {
                track.gaps.push((event, at));
            }
        }
        self.changes += 1;
        self.sources.entry(source).or_default().push(PartChange { event, at, number: self.changes, part });
    }

    fn track(
        &mut self,
        field: &'static str,
        title: &Value,
        name: &str,
        source: Option<ProcessId>,
    ) -> &mut ValueTrack {
        let is_it =
            |track: &ValueTrack| track.name == name && track.belongs_to(field, title, source.is_some());
        let index = self.tracks.iter().position(is_it).unwrap_or(self.tracks.len());
        if index == self.tracks.len() {
            self.tracks.push(ValueTrack {
                field,
                title: title.clone(),
                name: name.to_owned(),
                source,
                points: Vec::new(),
                gaps: Vec::new(),
            });
        }
        &mut self.tracks[index]
    }

    fn note_colors(&mut self, event: EventId, value: &Value) {
        match value {
            _ if self.colors.len() == COLORS => {}
            Value::List(items) => items.iter().for_each(|item| self.note_colors(event, item)),
            Value::Map(pairs) => {
                let is_new = |color: &&Value| {
                    **color != Value::Null && self.colors.iter().all(|known| known.1 != **color)
                };
                let color = value.get("color").filter(is_new);
                self.colors.extend(color.map(|color| (event, color.clone())));
                pairs.iter().for_each(|(_, value)| self.note_colors(event, value));
            }
            _ => {}
        }
    }

    /// Returns the first event after this many that changes the picture.
    pub(crate) fn next_change(&self, events: usize) -> Option<EventId> {
        let next = |changes: &Vec<PartChange>| {
            changes
                .get(changes.partition_point(|change| change.event.index() < events))
                .map(|change| change.event)
        };
        self.sources.values().filter_map(next).min()
    }

    /// Returns the events that change the picture, in their order.
    pub(super) fn changed_at(&self) -> Vec<EventId> {
        let events = self.sources.values().flatten().map(|change| change.event);
        let mut events = super::sorted_by(events.collect(), &|event| event.index());
        events.dedup();
        events
    }

    /// Raises the tops to all amounts that the charts have had within this number of events.
    pub fn raise_tops(&self, tops: &mut ChartTops, events: usize) {
        for SourceChanges { changes, .. } in self.changes_until(events) {
            changes.iter().filter_map(|change| change.part.as_ref()).for_each(|part| tops.raise(part));
        }
    }

    pub(crate) fn first_colors(&self) -> FirstValues {
        let mut values = FirstValues::default();
        self.colors.iter().for_each(|(event, color)| values.note(event.index(), &text_of(color)));
        values
    }

    /// Forgets everything after this number of events.
    pub fn truncate(&mut self, events: usize) {
        self.sources.values_mut().for_each(|changes| changes.retain(|change| change.event.index() < events));
        self.sources.retain(|_, changes| !changes.is_empty());
        self.tracks.iter_mut().for_each(|track| track.points.truncate(track.until(events).len()));
        self.tracks.iter_mut().for_each(|track| track.gaps.retain(|(event, _)| event.index() < events));
        self.tracks.retain(|track| !track.points.is_empty());
        self.colors.retain(|(event, _)| event.index() < events);
    }

    #[must_use]
    pub fn is_empty(&self) -> bool {
        self.sources.is_empty()
    }

    /// Equal versions have equal parts. A line of `values` grows with the clock, so then every event is a new version.
    #[must_use]
    pub fn version(&self, events: usize) -> usize {
        let changes = self.changes_until(events);
        let latest =
            changes.iter().filter_map(|source| source.changes.last()).map(|change| change.number).max();
        let mut parts =
            changes.iter().filter_map(|source| source.changes.last()?.part.as_ref()).flat_map(list);
        let grows = parts.any(|picture| picture.get("values").is_some());
        latest.unwrap_or(0).wrapping_mul(1_000_003).wrapping_add(if grows { events } else { 0 })
    }

    /// Returns the changes of each source. The parts of processes replace the task's.
    fn changes_until(&self, events: usize) -> Vec<SourceChanges<'_>> {
        let mut all = Vec::new();
        for (source, changes) in &self.sources {
            let count = changes.partition_point(|change| change.event.index() < events);
            if count > 0 {
                all.push(SourceChanges { source: *source, changes: &changes[..count] });
            }
        }
        if let [SourceChanges { source: None, .. }, _, ..] = all.as_slice() {
            all.remove(0);
        }
        all
    }

    /// Where parts disagree, the running source that has changed last wins.
    fn joined(shown: &[SourcePart<'_>]) -> Vec<Value> {
        let mut pictures = Vec::<Value>::new();
        let mut parts = Vec::new();
        for SourcePart { data, number, is_outdated, .. } in shown {
            let rank = *number as f64 + if *is_outdated { 0.0 } else { 1e12 };
            let known = pictures.len();
            for part in list(data).iter().filter(|part| **part != Value::Null) {
                let index = pictures[..known].iter().position(|picture| is_same_picture(picture, part));
                parts.push((index.unwrap_or(pictures.len()), part, rank));
                match index {
                    Some(index) => join(&mut pictures[index], part, false),
                    None => pictures.push(part.clone()),
                }
            }
        }
        // The first pass has put everything in the order of the nodes. This one settles the disagreements.
        if shown.len() > 1 {
            for index in order_by(parts.len(), &|index| parts[index].2) {
                let (picture, part, _) = parts[index];
                join(&mut pictures[picture], part, true);
            }
        }
        pictures
    }

    /// Returns the picture after this number of events, as data that needs no history to be drawn.
    #[must_use]
    pub fn data(&self, trace: &Trace, events: usize) -> Option<Value> {
        let sources = self.changes_until(events);
        let lasts = sources.iter().filter_map(|source| source.changes.last());
        let latest = lasts.map(|change| change.event).max()?;
        let is_own = sources[0].source.is_some();
        // A task's function sees every crash itself.
        let outages = if is_own { Outages::after(trace, events) } else { Outages::none(trace) };
        let parts = Vec::from_iter(sources.iter().filter_map(|source| source.shown_part(&outages)));
        let mut pictures = Self::joined(&parts);
        let earlier = if is_setup(trace, latest) { Vec::new() } else { self.changes_until(latest.index()) };
        let before = Self::joined(&Vec::from_iter(earlier.iter().filter_map(SourceChanges::last_part)));
        let current = Vec::from_iter(parts.iter().copied().filter(|part| !part.is_outdated));
        let running = (current.len() < parts.len()).then(|| Self::joined(&current));
        let mut explained = String::new();
        let known_colors = self.colors.iter().filter(|(event, _)| event.index() < events);
        let colors: Vec<Value> = known_colors.map(|(_, color)| color.clone()).collect();
        for picture in &mut pictures {
            let find = |all: &'_ [Value]| all.iter().position(|other| is_same_picture(picture, other));
            let alive =
                running.as_ref().map(|running| find(running).map_or(&Value::Null, |index| &running[index]));
            if let Some(index) = find(&before).filter(|_| *field(picture, "changes") != Value::Bool(false)) {
                flag_missing(picture, &before[index], "changed");
            }
            if let Some(alive) = alive {
                flag_missing(picture, alive, "down");
            }
            let title = field(picture, "title").clone();
            let tracks = |name| {
                self.tracks.iter().filter(|track| track.belongs_to(name, &title, is_own)).collect::<Vec<_>>()
            };
            add_series(picture, alive, &tracks("values"), trace, events);
            add_stamps(picture, alive, &tracks("stamps"), trace, latest);
            if let Some(alive) = alive {
                outages.retract(picture, alive, &parts);
            }
            if alive == Some(&Value::Null) {
                outages.explain(picture, &parts, &mut explained);
            }
            outages.note_rows(picture, &parts);
            if !colors.is_empty() && picture.get("colors").is_none() {
                set(picture, "colors", Value::List(colors.clone()));
            }
        }
        if pictures.len() > 1 { Some(Value::List(pictures)) } else { pictures.pop() }
    }
}

/// Returns whether nothing but the start of the nodes has happened up to this event. They start one after the other, which
/// is no change that a viewer should look at.
fn is_setup(trace: &Trace, event: EventId) -> bool {
    let is_quiet = |event: &Event| event.at == Time::ZERO && !matches!(event.kind, EventKind::Invoke { .. });
    trace.events.get(..=event.index()).is_some_and(|events| events.iter().rev().all(is_quiet))
}
