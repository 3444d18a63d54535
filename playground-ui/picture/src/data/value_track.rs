//! Keeps the past of the entries of `values` and `stamps`, and turns it into the lines of a chart or the rows of a timeline.

use super::chart::{amount, thin};
use super::item::field;
use super::merge::{flag, join, set};
use trace::{DiskFault, Event, EventId, EventKind, FaultKind, ProcessId, Time, Trace, Value};

/// No timeline has room for more points in a row.
const STAMPS_MAX: usize = 60;

#[derive(Debug, Clone, PartialEq)]
pub struct TrackPoint {
    pub event: EventId,
    pub at: Time,
    pub value: Value,
}

/// The past of one entry of `values` or `stamps`.
#[derive(Debug, Clone, PartialEq)]
pub struct ValueTrack {
    pub field: &'static str,
    pub title: Value,
    pub name: String,
    pub source: Option<ProcessId>,
    pub points: Vec<TrackPoint>,
    /// The moments at which the source stopped giving the value, as it does in a crash.
    pub gaps: Vec<(EventId, Time)>,
}

impl ValueTrack {
    pub fn belongs_to(&self, field: &str, title: &Value, is_own: bool) -> bool {
        self.field == field && self.title == *title && self.source.is_some() == is_own
    }

    pub fn is_in_gap(&self) -> bool {
        self.gaps.last().is_some_and(|gap| self.points.last().is_none_or(|point| point.event < gap.0))
    }

    /// Returns the times of the gaps that lie between two of these points.
    fn inner_gaps(&self, points: &[TrackPoint]) -> Vec<Value> {
        let [first, .., last] = points else { return Vec::new() };
        let inner = self.gaps.iter().filter(|(event, _)| (first.event..last.event).contains(event));
        inner.map(|(_, at)| milliseconds(*at)).collect()
    }

    /// Like [`Self::until`], but forgets the points before the source has lost its disk, as it does in a demo's reset.
    fn since_reset(&self, trace: &Trace, events: usize) -> &[TrackPoint] {
        let is_reset = |event: &Event| {
            matches!(event.kind, EventKind::FaultStart { kind: FaultKind::Disk { process, detail: DiskFault::Erased }, .. }
                if Some(process) == self.source)
        };
        // A reset crashes the source, so a line without a gap needs no search.
        let first = self.gaps.first().map_or(events, |(event, _)| event.index());
        let found = trace.events.get(first..events).and_then(|later| later.iter().rposition(is_reset));
        let forgotten = found.map_or(0, |offset| self.until(first + offset).len());
        &self.until(events)[forgotten..]
    }

    pub fn until(&self, events: usize) -> &[TrackPoint] {
        &self.points[..self.points.partition_point(|point| point.event.index() < events)]
    }
}

fn milliseconds(time: Time) -> Value {
    if time.0.is_multiple_of(1000) {
        Value::Int(time.as_ms() as i64)
    } else {
        Value::Float(time.0 as f64 / 1000.0)
    }
}

/// Removes a dict from the picture, and returns it.
fn take(picture: &mut Value, name: &str) -> Option<Vec<(String, Value)>> {
    let Value::Map(fields) = picture else { return None };
    let index = fields.iter().position(|(key, value)| key == name && matches!(value, Value::Map(_)))?;
    if let Value::Map(entries) = fields.remove(index).1 { Some(entries) } else { None }
}

/// Turns `values` into `series`. A line reaches the present for as long as a running source gives its value.
pub fn add_series(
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
        let all = track.map_or(&[][..], |track| track.since_reset(trace, events));
        let is_running = alive.is_none_or(|alive| field(alive, "values").get(&name).is_some());
        let end = all
            .last()
            .filter(|last| is_running && last.at < now && amount(&value).is_some())
            .map(|last| (now, &last.value));
        let kept = thin(all.len(), &|index| amount(&all[index].value).unwrap_or(0.0))
            .into_iter()
            .map(|index| (all[index].at, &all[index].value));
        let point = |(at, value): (Time, &Value)| {
            Value::List(vec![milliseconds(at), value.get("value").unwrap_or(value).clone()])
        };
        let mut line = if matches!(value, Value::Map(_)) { value } else { Value::Map(Vec::new()) };
        set(&mut line, "points", Value::List(kept.chain(end).map(point).collect()));
        if let Some(gaps) = track.map(|track| track.inner_gaps(all)).filter(|gaps| !gaps.is_empty()) {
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
pub fn add_stamps(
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
    let mut rows = Vec::new();
    let mut arrows = Vec::new();
    let mut sends = Vec::<&Event>::new();
    for (name, _) in &stamps {
        let all = past(name);
        let is_down = alive.is_some_and(|alive| field(alive, "stamps").get(name).is_none());
        let mut points = Vec::new();
        for TrackPoint { event, at, value: stamp } in &all[all.len().saturating_sub(STAMPS_MAX)..] {
            points.push(stamp_point(stamp, *at, [*event == latest && all.len() > 1, is_down]));
            let message = messages(trace, *event, *at).find(|message| row_of(message.to) == Some(name));
            // A durable node can change its stamp twice for one message.
            let message =
                message.filter(|message| sends.last().is_none_or(|last| !std::ptr::eq(*last, message.send)));
            if let Some((from, send)) =
                message.and_then(|message| Some((row_of(message.from)?, message.send)))
            {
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

struct HandledMessage<'a> {
    from: ProcessId,
    to: ProcessId,
    send: &'a Event,
}

/// Returns the messages that were handled at this time, up to this event.
/// The latest comes first.
fn messages(trace: &Trace, event: EventId, at: Time) -> impl Iterator<Item = HandledMessage<'_>> {
    let before = &trace.events[..trace.events.len().min(event.index() + 1)];
    before.iter().rev().take_while(move |event| event.at >= at).take(64).filter_map(move |event| {
        let EventKind::Deliver { message: delivered, .. } = before_syncs(trace, event).kind else {
            return None;
        };
        before.iter().rev().find_map(|event| match event.kind {
            EventKind::Send { message, from, to, .. } if message == delivered => {
                Some(HandledMessage { from, to, send: event })
            }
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
fn departure(trace: &Trace, send: &Event, points: &[TrackPoint]) -> Time {
    let handler = send.cause.and_then(|cause| trace.events.get(cause.index()));
    let start = handler.map_or(send.at, |handler| before_syncs(trace, handler).at);
    points.iter().map(|point| point.at).rfind(|at| (start..=send.at).contains(at)).unwrap_or(send.at)
}
