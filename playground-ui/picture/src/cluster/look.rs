//! Reads how a node should look from the fields of its view.

use super::views::TextNeeds;
use crate::data::text_width;
use trace::{Time, Value};

/// These fields have a shape of their own, so they never become badges.
const DRAWN_FIELDS: [&str; 8] =
    ["role", "deadline", "timeout", "votes", "log", "highlight", "neighbours", "picture"];
const BADGES_MAX: usize = 3;
/// A badge of this length fits inside a node.
const INNER_CHARS_MAX: usize = 6;
const LOG_CELLS_MAX: usize = 8;

#[derive(Debug, Clone, PartialEq, Eq, Default)]
pub struct NodeLook {
    pub role: Option<String>,
    pub badges: Vec<Badge>,
    pub timer: Option<TimerRing>,
    pub votes: usize,
    /// The last entries of the log, or `None` if the node has no log.
    pub log: Option<Vec<LogCell>>,
    /// The number of the badge `queue`, which is also drawn as a queue.
    pub queue: Option<usize>,
    /// The reason why the node stands out, which may be empty.
    pub highlight: Option<String>,
    pub neighbours: Vec<String>,
}

#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Badge {
    pub name: String,
    pub value: String,
    /// The value of an integer, or the size of a collection.
    pub number: Option<i64>,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct TimerRing {
    pub set_at: Time,
    pub length: Time,
    /// The deadline by the node's own clock. The ring starts again when it changes.
    deadline: Time,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct LogCell {
    /// Entries are counted from 1.
    pub index: usize,
    pub term: Option<i64>,
    pub is_committed: bool,
}

impl Badge {
    #[must_use]
    pub fn is_collection(&self) -> bool {
        self.number.is_some_and(|number| number.to_string() != self.value)
    }
}

impl TimerRing {
    /// Returns the share of the timer that is left, from 1 down to 0.
    #[must_use]
    pub fn remaining(&self, now: Time) -> f64 {
        (self.length - (now - self.set_at)).0 as f64 / self.length.0.max(1) as f64
    }

    fn read(view: &Value, at: Time, previous: Option<Self>) -> Option<Self> {
        let deadline = milliseconds(view.get("deadline")?)?;
        let length = view.get("timeout").and_then(milliseconds).unwrap_or(deadline - at);
        previous.filter(|timer| timer.deadline == deadline).or(Some(Self { set_at: at, length, deadline }))
    }
}

impl NodeLook {
    /// If `badges` is empty, the first fields of the view become badges.
    pub(super) fn read(view: &Value, badges: &[String], at: Time, previous: Option<&Self>) -> Self {
        let role = view.get("role").and_then(Value::as_text);
        let votes = view.get("votes").filter(|_| role != Some("follower")).and_then(Value::badge_number);
        let neighbours = items(view, "neighbours").unwrap_or_default();
        let badges = read_badges(view, badges);
        let queue = badges.iter().find(|badge| badge.name == "queue").and_then(|badge| badge.number);
        Self {
            role: role.map(str::to_owned),
            badges,
            timer: TimerRing::read(view, at, previous.and_then(|look| look.timer)),
            votes: votes.and_then(|votes| usize::try_from(votes).ok()).unwrap_or(0),
            log: read_log(view),
            queue: queue.and_then(|length| length.try_into().ok()),
            highlight: match view.get("highlight") {
                Some(Value::Bool(true)) => Some(String::new()),
                Some(Value::Text(text)) if !text.is_empty() => Some(text.clone()),
                _ => None,
            },
            neighbours: neighbours.iter().filter_map(Value::as_text).map(str::to_owned).collect(),
        }
    }

    #[must_use]
    pub fn leads(&self) -> bool {
        self.is_elected() || self.role.as_deref() == Some("coordinator")
    }

    pub(super) fn is_elected(&self) -> bool {
        matches!(self.role.as_deref(), Some("leader" | "primary"))
    }

    /// Returns the badge inside the node, and the badges under it.
    #[must_use]
    pub fn split_badges(&self) -> (Option<&Badge>, &[Badge]) {
        match self.badges.split_first() {
            Some((first, rest))
                if first.name != "queue" && first.name.len() + first.value.len() <= INNER_CHARS_MAX =>
            {
                (Some(first), rest)
            }
            _ => (None, &self.badges),
        }
    }

    pub(super) fn needs(&self) -> TextNeeds {
        let (inner, outer) = self.split_badges();
        let shapes = usize::from(self.log.is_some()) + usize::from(self.queue.is_some());
        let widths =
            outer.iter().map(|badge| text_width(&badge.name, 1.0) + 0.25 + text_width(&badge.value, 1.0));
        let role_width = self.role.as_ref().map_or(0.0, |role| text_width(role, 1.0));
        TextNeeds {
            rows: usize::from(self.role.is_some()) + shapes + outer.len(),
            // Whole steps keep the nodes from creeping while a number grows.
            width_em: widths.fold(role_width, f64::max).ceil(),
            has_inner_badge: inner.is_some(),
        }
    }
}

fn read_badges(view: &Value, chosen: &[String]) -> Vec<Badge> {
    let Value::Map(fields) = view else { return Vec::new() };
    let all = fields.iter().map(|(name, _)| name).filter(|_| chosen.is_empty());
    // The terms of a log's entries mean little without the node's own term.
    let is_implied = |name: &&String| *name == "term" && view.get("log").is_some();
    let implied = fields.iter().map(|(name, _)| name).filter(is_implied);
    let others =
        chosen.iter().chain(all).filter(|name| !DRAWN_FIELDS.contains(&name.as_str()) && !is_implied(name));
    let badge = |name: &String| {
        let value = view.get(name).filter(|value| **value != Value::Null)?;
        Some(Badge { name: name.clone(), value: value.badge_text(), number: value.badge_number() })
    };
    let count_max = if chosen.is_empty() { BADGES_MAX } else { usize::MAX };
    implied.chain(others).filter_map(badge).filter(|badge| !badge.value.is_empty()).take(count_max).collect()
}

fn read_log(view: &Value) -> Option<Vec<LogCell>> {
    let entries = items(view, "log")?;
    let commit = view.get("commit").or_else(|| view.get("commit_index")).and_then(Value::as_int);
    let compacted = view.get("snapshot_index").and_then(Value::as_int);
    let compacted =
        compacted.and_then(|count| i32::try_from(count).ok()).map_or(0, |count| count.max(0) as usize);
    let cell = |(position, entry): (usize, &Value)| {
        let term = match entry {
            Value::List(parts) => parts.first(),
            Value::Map(_) => entry.get("term"),
            _ => Some(entry),
        };
        let position = compacted + position;
        let is_committed = commit.is_none_or(|commit| (position as i64) < commit);
        LogCell { index: position + 1, term: term.and_then(Value::as_int), is_committed }
    };
    Some(entries.iter().enumerate().skip(entries.len().saturating_sub(LOG_CELLS_MAX)).map(cell).collect())
}

fn items<'a>(view: &'a Value, field: &str) -> Option<&'a [Value]> {
    match view.get(field)? {
        Value::List(items) => Some(items),
        _ => None,
    }
}

fn milliseconds(value: &Value) -> Option<Time> {
    match value {
        Value::Int(ms) => u64::try_from(*ms).ok().map(Time::from_ms),
        Value::Float(ms) => Some(Time((ms * 1_000.0) as u64)),
        _ => None,
    }
}
