//! Keeps the parts of a picture over time, and returns the whole picture at any event.

use super::chart::{amount, thin};
use super::fold::order_by;
use super::item::{COLORS, field, list, pairs};
use super::merge::{flag, flag_missing, is_same_picture, join, set};
use std::collections::BTreeMap;
use trace::{Event, EventId, EventKind, ProcessId, Time, Trace, Value};

/// No timeline has room for more points in a row.
const STAMPS_MAX: usize = 60;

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
    number: usize,
    part: Option<Value>,
}

/// The past of one entry of `values` or `stamps`.
#[derive(Debug, Clone, PartialEq)]
struct ValueTrack {
    field: &'static str,
    title: Value,
    name: String,
    source: Option<ProcessId>,
    points: Vec<(EventId, Time, Value)>,
    /// The moments at which the source stopped giving the value, as it does in a crash.
    gaps: Vec<(EventId, Time)>,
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
                        && (track.is_in_gap() || track.points.last().is_none_or(|last| last.2 != *value))
                    {
                        track.points.push((event, at, value.clone()));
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
        self.sources.entry(source).or_default().push(PartChange { event, number: self.changes, part });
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

    /// Equal versions have equal data. A line of `values` grows with the clock, so then every event is a new version.
    #[must_use]
    pub fn version(&self, events: usize) -> usize {
        let changes = self.changes_until(events);
        let latest =
            changes.iter().filter_map(|(_, changes)| changes.last()).map(|change| change.number).max();
        let mut parts =
            changes.iter().filter_map(|(_, changes)| changes.last()?.part.as_ref()).flat_map(list);
        let grows = parts.any(|picture| picture.get("values").is_some());
        latest.unwrap_or(0).wrapping_mul(1_000_003).wrapping_add(if grows { events } else { 0 })
    }

    /// Returns the changes of each source. The parts of processes replace the task's.
    fn changes_until(&self, events: usize) -> Vec<(bool, &[PartChange])> {
        let mut all = Vec::new();
        for (source, changes) in &self.sources {
            let count = changes.partition_point(|change| change.event.index() < events);
            if count > 0 {
                all.push((source.is_some(), &changes[..count]));
            }
        }
        if let [(false, _), _, ..] = all.as_slice() {
            all.remove(0);
        }
        all
    }

    /// Where parts disagree, the running source that has changed last wins.
    fn joined(sources: &[(bool, &[PartChange])], has_crashed_ones: bool) -> Vec<Value> {
        let (mut pictures, mut parts) = (Vec::<Value>::new(), Vec::new());
        for (_, changes) in sources {
            let is_running = changes.last().is_some_and(|change| change.part.is_some());
            let change = changes.iter().rfind(|change| change.part.is_some());
            let Some(change) = change.filter(|_| is_running || has_crashed_ones) else { continue };
            let rank = change.number as f64 + if is_running { 1e12 } else { 0.0 };
            let known = pictures.len();
            for part in change.part.iter().flat_map(list).filter(|part| **part != Value::Null) {
                let index = pictures[..known].iter().position(|picture| is_same_picture(picture, part));
                parts.push((index.unwrap_or(pictures.len()), part, rank));
                match index {
                    Some(index) => join(&mut pictures[index], part, false),
                    None => pictures.push(part.clone()),
                }
            }
        }
        // The first pass has put everything in the order of the nodes. This one settles the disagreements.
        if sources.len() > 1 {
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
        let lasts = || sources.iter().filter_map(|(_, changes)| changes.last());
        let latest = lasts().map(|change| change.event).max()?;
        let (is_own, _) = sources[0];
        let mut pictures = Self::joined(&sources, true);
        let earlier = if is_setup(trace, latest) { Vec::new() } else { self.changes_until(latest.index()) };
        let before = Self::joined(&earlier, true);
        let running = lasts().any(|change| change.part.is_none()).then(|| Self::joined(&sources, false));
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
                note_crashes(picture, alive, trace);
            }
            if !colors.is_empty() && picture.get("colors").is_none() {
                set(picture, "colors", Value::List(colors.clone()));
            }
        }
        if pictures.len() > 1 { Some(Value::List(pictures)) } else { pictures.pop() }
    }
}

impl ValueTrack {
    fn belongs_to(&self, field: &str, title: &Value, is_own: bool) -> bool {
        self.field == field && self.title == *title && self.source.is_some() == is_own
    }

    fn is_in_gap(&self) -> bool {
        self.gaps.last().is_some_and(|gap| self.points.last().is_none_or(|point| point.0 < gap.0))
    }

    /// Returns the times of the gaps that lie between two of the points up to this number of events.
    fn inner_gaps(&self, events: usize) -> Vec<Value> {
        let [first, .., last] = self.until(events) else { return Vec::new() };
        let inner = self.gaps.iter().filter(|(event, _)| (first.0..last.0).contains(event));
        inner.map(|(_, at)| milliseconds(*at)).collect()
    }

    fn until(&self, events: usize) -> &[(EventId, Time, Value)] {
        &self.points[..self.points.partition_point(|point| point.0.index() < events)]
    }
}

/// Returns whether nothing but the start of the nodes has happened up to this event. They start one after the other, which
/// is no change that a viewer should look at.
fn is_setup(trace: &Trace, event: EventId) -> bool {
    let is_quiet = |event: &Event| event.at == Time::ZERO && !matches!(event.kind, EventKind::Invoke { .. });
    trace.events.get(..=event.index()).is_some_and(|events| events.iter().rev().all(is_quiet))
}

fn milliseconds(time: Time) -> Value {
    if time.0.is_multiple_of(1000) {
        Value::Int(time.as_ms() as i64)
    } else {
        Value::Float(time.0 as f64 / 1000.0)
    }
}

/// The row of a crashed node says so, in place of a note such as "leader" that is no longer true.
fn note_crashes(picture: &mut Value, alive: &Value, trace: &Trace) {
    let has_row = |data: &Value, name: &str| {
        ["rows", "stamps"].iter().any(|rows| field(data, rows).get(name).is_some())
    };
    for name in trace.processes.iter().map(|process| &process.name) {
        if has_row(picture, name) && !has_row(alive, name) {
            join(picture, &Value::map([("notes", Value::map([(name, Value::text("down"))]))]), true);
        }
    }
}

/// Removes a dict from the picture, and returns it.
fn take(picture: &mut Value, name: &str) -> Option<Vec<(String, Value)>> {
    let Value::Map(fields) = picture else { return None };
    let index = fields.iter().position(|(key, value)| key == name && matches!(value, Value::Map(_)))?;
    if let Value::Map(entries) = fields.remove(index).1 { Some(entries) } else { None }
}

/// Turns `values` into `series`. A line reaches the present for as long as a running source gives its value.
fn add_series(
    picture: &mut Value,
    alive: Option<&Value>,
    tracks: &[&ValueTrack],
    trace: &Trace,
    events: usize,
) {
    let Some(values) = take(picture, "values") else { return };
    let now = trace.events[..events.min(trace.events.len())].last().map_or(Time::ZERO, |event| event.at);
    let mut series = Vec::new();
    for (name, value) in values {
        let track = tracks.iter().find(|track| track.name == name);
        let all = track.map_or(&[][..], |track| track.until(events));
        let is_running = alive.is_none_or(|alive| field(alive, "values").get(&name).is_some());
        let end = all
            .last()
            .filter(|last| is_running && last.1 < now && amount(&value).is_some())
            .map(|last| (now, &last.2));
        let kept = thin(all.len(), &|index| amount(&all[index].2).unwrap_or(0.0))
            .into_iter()
            .map(|index| (all[index].1, &all[index].2));
        let point = |(at, value): (Time, &Value)| {
            Value::List(vec![milliseconds(at), value.get("value").unwrap_or(value).clone()])
        };
        let mut line = if matches!(value, Value::Map(_)) { value } else { Value::Map(Vec::new()) };
        set(&mut line, "points", Value::List(kept.chain(end).map(point).collect()));
        if let Some(gaps) = track.map(|track| track.inner_gaps(events)).filter(|gaps| !gaps.is_empty()) {
            set(&mut line, "gaps", Value::List(gaps));
        }
        if !is_running {
            flag(&mut line, "down");
        }
        series.push((name, line));
    }
    let added = [("series", Value::Map(series)), ("x_unit", Value::text("ms")), ("steps", Value::Bool(true))];
    join(picture, &Value::map(added), false);
}

/// Turns `stamps` into `rows` and `arrows`.
fn add_stamps(
    picture: &mut Value,
    alive: Option<&Value>,
    tracks: &[&ValueTrack],
    trace: &Trace,
    latest: EventId,
) {
    let Some(stamps) = take(picture, "stamps") else { return };
    let row_of = |process: ProcessId| {
        let name = &trace.processes.get(process.index())?.name;
        let by_source = || tracks.iter().find(|track| track.source == Some(process)).map(|track| &track.name);
        Some(name).filter(|name| stamps.iter().any(|stamp| stamp.0 == **name)).or_else(by_source)
    };
    let past = |name: &String| {
        let track = tracks.iter().find(|track| track.name == *name);
        track.map_or(&[][..], |track| track.until(latest.index() + 1))
    };
    let (mut rows, mut arrows, mut sends) = (Vec::new(), Vec::new(), Vec::<&Event>::new());
    for (name, _) in &stamps {
        let all = past(name);
        let is_down = alive.is_some_and(|alive| field(alive, "stamps").get(name).is_none());
        let mut points = Vec::new();
        for (event, at, stamp) in &all[all.len().saturating_sub(STAMPS_MAX)..] {
            points.push(stamp_point(stamp, *at, [*event == latest && all.len() > 1, is_down]));
            let message = messages(trace, *event, *at).find(|(_, to, _)| row_of(*to) == Some(name));
            // A durable node can change its stamp twice for one message.
            let message =
                message.filter(|(_, _, send)| sends.last().is_none_or(|last| !std::ptr::eq(*last, *send)));
            if let Some((from, send)) = message.and_then(|(from, _, send)| Some((row_of(from)?, send))) {
                let end = |row: &String, at| Value::List(vec![Value::text(row), milliseconds(at)]);
                sends.push(send);
                let start = end(from, departure(trace, send, past(from)));
                arrows.push(Value::map([("from", start), ("to", end(name, *at))]));
            }
        }
        rows.push((name.clone(), Value::List(points)));
    }
    join(picture, &Value::map([("rows", Value::Map(rows)), ("arrows", Value::List(arrows))]), false);
}

fn stamp_point(stamp: &Value, at: Time, flags: [bool; 2]) -> Value {
    let mut point =
        if stamp.get("label").is_some() { stamp.clone() } else { Value::map([("label", stamp.clone())]) };
    set(&mut point, "at", milliseconds(at));
    for (name, _) in ["changed", "down"].into_iter().zip(flags).filter(|(_, is_so)| *is_so) {
        flag(&mut point, name);
    }
    point
}

/// Returns the sender, the receiver and the `Send` of the messages that were handled at this time, up to this event.
/// The latest comes first.
fn messages(trace: &Trace, event: EventId, at: Time) -> impl Iterator<Item = (ProcessId, ProcessId, &Event)> {
    let before = &trace.events[..trace.events.len().min(event.index() + 1)];
    before.iter().rev().take_while(move |event| event.at >= at).take(64).filter_map(move |event| {
        let EventKind::Deliver { message: delivered, .. } = before_syncs(trace, event).kind else {
            return None;
        };
        before.iter().rev().find_map(|event| match event.kind {
            EventKind::Send { message, from, to, .. } if message == delivered => Some((from, to, event)),
            _ => None,
        })
    })
}

/// A durable node acts when its sync has finished. This returns the event that made it start the sync.
fn before_syncs<'a>(trace: &'a Trace, event: &'a Event) -> &'a Event {
    let cause = |event: &&Event| match event.kind {
        EventKind::Synced { .. } | EventKind::Disk { .. } => trace.events.get(event.cause?.index()),
        _ => None,
    };
    std::iter::successors(Some(event), cause).take(8).last().unwrap_or(event)
}

/// An arrow starts at the point that the sender got while it handled the same input, if there is one.
fn departure(trace: &Trace, send: &Event, points: &[(EventId, Time, Value)]) -> Time {
    let handler = send.cause.and_then(|cause| trace.events.get(cause.index()));
    let start = handler.map_or(send.at, |handler| before_syncs(trace, handler).at);
    points.iter().map(|point| point.1).rfind(|at| (start..=send.at).contains(at)).unwrap_or(send.at)
}
