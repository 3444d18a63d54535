//! Answers "Why?" from the log of `flow`. An answer is a trail of lines, back in time.
//!
//! - `values` follows a value, with one move at a time from `sources`, `containers`, `messages` and `files`.
//! - `control` finds the conditions that let a line run, and `obstacles` those that kept it from running.
//! - `failures` finds the lines behind a failed check, and `losses` those that had its value.
//! - `hops` describes each line for the page.
//!
//! Architecture Invariant: a trail ends where the log has no proof of the next move.

mod containers;
mod control;
mod failures;
mod files;
mod hops;
mod losses;
mod messages;
mod obstacles;
mod sources;
mod values;

use crate::run::record::flow::heap::{EntryKey, name_key};
use crate::run::record::flow::run::{FlowHandler, ReadingId, RunFlow};
use worker_api::debug::LineVisit;
use worker_api::why::{HandlerPoint, HopRole, TrailEnd, ValueRoot, WhyAnswer, WhyQuestion, WhyTopic};

/// A longer trail would be hard to read, and its last line can be asked again.
const HOPS_MAX: usize = 14;
const DETAIL_CHARS: usize = 60;
/// The name of a message that a line has sent.
const BODY: &str = "body";

struct WhyTrail {
    subject: String,
    stops: Vec<TrailStop>,
    end: TrailEnd,
    /// For a failure, the index of the stop at which the debugger opens.
    opening: Option<usize>,
}

struct TrailStop {
    role: HopRole,
    reading: ReadingId,
    detail: String,
}

/// A part of a reading's value, at the time of that reading.
#[derive(Clone)]
struct ValueCursor {
    reading: ReadingId,
    path: Vec<EntryKey>,
}

impl WhyTrail {
    const fn new(end: TrailEnd) -> Self {
        Self { subject: String::new(), stops: Vec::new(), end, opening: None }
    }
}

impl TrailStop {
    const fn new(role: HopRole, reading: ReadingId) -> Self {
        Self { role, reading, detail: String::new() }
    }
}

impl ValueCursor {
    fn new(reading: ReadingId, path: &[EntryKey]) -> Self {
        Self { reading, path: path.to_vec() }
    }

    fn under(reading: ReadingId, key: EntryKey, path: &[EntryKey]) -> Self {
        Self { reading, path: [&[key], path].concat() }
    }
}

impl RunFlow {
    #[must_use]
    pub fn answer(&self, question: &WhyQuestion) -> WhyAnswer {
        let is_cut = self.cut_at.is_some_and(|cut| cut <= question.event);
        // A failure can have earlier events, which are still worth a look.
        let has_trail = !is_cut || matches!(question.topic, WhyTopic::Failure { .. });
        let found = if has_trail { self.trail(question) } else { None };
        let trail = found.unwrap_or(WhyTrail::new(TrailEnd::Unknown));
        let end = if is_cut { TrailEnd::TooLong } else { trail.end };
        let landing = match question.topic {
            WhyTopic::Value { .. } => values::landing(&trail),
            WhyTopic::Ran | WhyTopic::NotRan(_) => control::first_decision(&trail.stops),
            WhyTopic::Condition(index) => Some(index),
            WhyTopic::Failure { .. } => trail.opening,
        };
        let is_failure = matches!(question.topic, WhyTopic::Failure { .. });
        let messages = if is_failure { self.sent_bodies(&trail.stops) } else { Vec::new() };
        let hops = trail.stops.into_iter().map(|stop| self.hop(stop, question.event)).collect();
        WhyAnswer { subject: trail.subject, hops, messages, landing: landing.unwrap_or(0), end }
    }

    fn trail(&self, question: &WhyQuestion) -> Option<WhyTrail> {
        let handler = self.handler_of_event(question.event);
        let now = handler.and_then(|handler| self.reading_at(handler, &question.point));
        match &question.topic {
            WhyTopic::Failure { events, value } => self.failure_trail(events, value.as_ref(), question.event),
            WhyTopic::Ran | WhyTopic::Condition(_) => Some(self.control_trail(now?)),
            WhyTopic::NotRan(line) => self.obstacle_trail(line, handler?.process, now?),
            WhyTopic::Value { root, path } => {
                let path: Vec<EntryKey> = path.iter().map(|key| key.as_str().into()).collect();
                match root {
                    ValueRoot::Input => self.input_trail(now?, &path),
                    ValueRoot::Sent(nth) => self.sent_trail(handler?, *nth, &path),
                    ValueRoot::Variable(name) => self.variable_trail(handler?, &question.point, name, &path),
                }
            }
        }
    }

    fn variable_trail(
        &self,
        handler: &FlowHandler,
        point: &HandlerPoint,
        name: &str,
        path: &[EntryKey],
    ) -> Option<WhyTrail> {
        let now = self.reading_at(handler, point)?;
        let (prefix, variable) = name.split_at(name.rfind('.').map_or(0, |dot| dot + 1));
        let key = name_key(variable);
        let scope = if !prefix.is_empty() {
            self.heap.part(handler.globals, &[name_key(prefix)], now)?
        } else if *point == HandlerPoint::End {
            handler.globals
        } else {
            let mut scopes = self.scopes(self.statement(now).frame);
            scopes.find(|scope| self.heap.last_write(*scope, &key, now).is_some())?
        };
        self.entry_trail(name, scope, key, path, now)
    }

    fn reading_at(&self, handler: &FlowHandler, point: &HandlerPoint) -> Option<ReadingId> {
        let (place, visit) = match point {
            HandlerPoint::End => return handler.readings.end.checked_sub(1).map(ReadingId),
            HandlerPoint::Reading(reading) => {
                return handler.readings.contains(reading).then_some(ReadingId(*reading));
            }
            HandlerPoint::Before(place, visit) | HandlerPoint::After(place, visit) => (place, *visit),
        };
        let LineVisit { is_resumed, nth } = visit;
        let statement = self.statement(self.visits(handler, place, is_resumed).nth(nth as usize)?);
        if matches!(point, HandlerPoint::Before(..)) && !is_resumed {
            return Some(statement.first);
        }
        self.readings_until(statement.last).find(|reading| handler.readings.contains(&reading.0))
    }
}
