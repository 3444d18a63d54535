//! Reads how a node should look from the fields of its view.

use super::guesses;
use crate::data::printable;
use crate::numeral::is_number;
use trace::{Look, LookRule, NodeRank, Time, Value, fill_all};

/// These fields have a shape of their own, so they never become badges.
const DRAWN_FIELDS: [&str; 8] =
    ["role", "deadline", "timeout", "votes", "log", "highlight", "neighbours", "picture"];
/// The text of a large collection only gives its size.
const SUMMARY_ENDS: [&str; 4] = [" item", " items", " key", " keys"];
const BADGES_MAX: usize = 3;
const LOG_CELLS_MAX: usize = 8;

#[derive(Debug, Clone, PartialEq, Eq, Default)]
pub struct NodeLook {
    /// The colour and the label that the view, a rule or the node's term gives it.
    pub own: Look,
    /// Its rules or its term say what its colour means, so its name and its badge give it none.
    pub has_color_rule: bool,
    /// Rules that give some nodes a label leave the others empty on purpose, unless they `show` fields.
    pub shows_badge: bool,
    pub role: Option<String>,
    /// The word from a rule, which replaces the role on the arena. It may be empty.
    pub word: Option<String>,
    pub rank: Option<NodeRank>,
    pub badges: Vec<Badge>,
    pub timer: Option<TimerRing>,
    /// The votes that a candidate has.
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
    /// The author has named this badge among several, so it is written beside the node unless it is inside.
    pub is_listed: bool,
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

/// Returns names for `badges` of which a node shows only the first, and its menu all.
#[must_use]
pub fn first_badge_only(names: &[String]) -> Vec<String> {
    let others = names.iter().skip(1).map(|name| format!("({name})"));
    names.iter().take(1).cloned().chain(others).collect()
}

/// Returns the name inside parentheses, which keep a badge in the node's menu.
fn menu_name(name: &str) -> Option<&str> {
    name.strip_prefix('(')?.strip_suffix(')')
}

/// Returns the badges that a node shows together. A single one is only the node's value, so it doesn't count.
pub(super) fn listed_names(chosen: &[String]) -> Vec<&str> {
    let names = Vec::from_iter(chosen.iter().map(String::as_str).filter(|name| menu_name(name).is_none()));
    if names.len() > 1 { names } else { Vec::new() }
}

impl Badge {
    fn short_name(&self) -> String {
        self.name.rsplit('.').next().unwrap_or_default().replace('_', " ")
    }

    pub(super) fn line(&self) -> String {
        printable(&format!("{} {}", self.short_name(), self.value))
    }

    pub(super) fn is_collection(&self) -> bool {
        self.number.is_some_and(|number| number.to_string() != self.value)
    }

    /// Returns the ways to write the badge, the longest first. A number or a flag would mean nothing without its name.
    pub(super) fn texts(&self) -> Vec<String> {
        let name = self.short_name();
        let is_collection = self.is_collection();
        let texts = match (self.value.as_str(), self.number) {
            ("true", _) => vec![name],
            ("false", _) => Vec::new(),
            (_, Some(0)) if is_collection => Vec::new(),
            (value, Some(count)) if is_collection => {
                let size = match name.strip_suffix('s') {
                    // The spelling doesn't tell the singular of "entries", "batches" or "caches".
                    Some(stem)
                        if count == 1
                            && ["ie", "he", "xe", "sse", "s"].iter().any(|end| stem.ends_with(end)) =>
                    {
                        format!("1 in {name}")
                    }
                    Some(singular) if count == 1 => format!("1 {singular}"),
                    Some(_) => format!("{count} {name}"),
                    None => format!("{count} in {name}"),
                };
                let is_summary = SUMMARY_ENDS.iter().any(|end| value.ends_with(end));
                if is_summary { vec![size] } else { vec![format!("{name} {value}"), value.to_owned(), size] }
            }
            (value, _) if is_number(value) => vec![format!("{name} {value}")],
            (value, _) => vec![format!("{name} {value}"), value.to_owned()],
        };
        texts.iter().map(|text| printable(text)).collect()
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
    /// The `show` of a rule replaces `badges`. If both are empty, the first fields of the view become badges.
    pub(super) fn read(
        view: &Value,
        badges: &[String],
        rules: &[LookRule],
        at: Time,
        previous: Option<&Self>,
    ) -> Self {
        let rank = LookRule::rank_of(rules, view).or_else(|| guesses::rank(view));
        let votes =
            view.get("votes").filter(|_| rank == Some(NodeRank::Candidate)).and_then(Value::badge_number);
        let stated = Look::by_rules(rules, view);
        let shown = stated.as_ref().map(|look| &look.show[..]).filter(|names| !names.is_empty());
        let has_rules = rules.iter().any(LookRule::gives_look);
        let has_colors = shown.is_none() && rules.iter().any(LookRule::has_color);
        let shows_badge = !has_rules || shown.is_some();
        let neighbours = items(view, "neighbours").unwrap_or_default();
        let badges = read_badges(view, shown.unwrap_or(badges));
        let queue = badges.iter().find(|badge| badge.name == "queue").and_then(|badge| badge.number);
        let first = badges.first().map(|badge| badge.name.as_str());
        let guessed = if has_rules { None } else { guesses::node_look(view, first) };
        Self {
            has_color_rule: has_colors || guessed.is_some(),
            own: read_own(view, stated.or(guessed).unwrap_or_default(), rank),
            shows_badge,
            role: view.get("role").and_then(Value::as_text).map(printable),
            word: LookRule::word_of(rules, view).as_deref().map(printable),
            rank,
            badges,
            timer: TimerRing::read(view, at, previous.and_then(|look| look.timer)),
            votes: votes.and_then(|votes| usize::try_from(votes).ok()).unwrap_or(0),
            log: read_log(view),
            queue: queue.and_then(|length| length.try_into().ok()),
            highlight: match view.get("highlight") {
                Some(Value::Bool(true)) => Some(String::new()),
                Some(Value::Text(text)) if !text.is_empty() => Some(printable(text)),
                _ => None,
            },
            neighbours: neighbours.iter().filter_map(Value::as_text).map(str::to_owned).collect(),
        }
    }

    #[must_use]
    pub fn leads(&self) -> bool {
        self.is_elected() || self.rank == Some(NodeRank::Coordinator)
    }

    pub(super) fn is_elected(&self) -> bool {
        self.rank == Some(NodeRank::Leader)
    }

    pub(super) fn is_drawn_like(&self, other: &Self) -> bool {
        (&self.own, &self.role, &self.highlight) == (&other.own, &other.role, &other.highlight)
            && (&self.word, self.rank) == (&other.word, other.rank)
            && self.badges.first() == other.badges.first()
            && self.listed_badges().eq(other.listed_badges())
    }

    pub(super) fn listed_badges(&self) -> impl Iterator<Item = &Badge> {
        self.badges.iter().filter(|badge| badge.is_listed)
    }
}

/// The view's own `color` and `label` come first.
fn read_own(view: &Value, look: Look, rank: Option<NodeRank>) -> Look {
    Look {
        color: fill_all("{color}", view).unwrap_or(look.color),
        label: printable(&fill_all("{label}", view).unwrap_or(look.label)),
        is_pale: look.is_pale || rank == Some(NodeRank::Follower),
        ..Look::default()
    }
}

fn read_badges(view: &Value, chosen: &[String]) -> Vec<Badge> {
    let Value::Map(fields) = view else { return Vec::new() };
    let names = || fields.iter().map(|(name, _)| name.as_str());
    let all = names().filter(|_| chosen.is_empty());
    let listed = listed_names(chosen);
    let is_implied = |name: &&str| guesses::implied_field(view) == Some(*name);
    let named = chosen.iter().map(|name| menu_name(name).unwrap_or(name));
    let others = named.chain(all).filter(|name| !DRAWN_FIELDS.contains(name) && !is_implied(name));
    let badge = |name: &str| {
        let value = view.get(name).filter(|value| **value != Value::Null)?;
        Some(Badge {
            name: name.to_owned(),
            value: value.badge_text(),
            number: value.badge_number(),
            is_listed: listed.contains(&name),
        })
    };
    let count_max = if chosen.is_empty() { BADGES_MAX } else { usize::MAX };
    let badges = names().filter(is_implied).chain(others).filter_map(badge);
    badges.filter(|badge| !badge.value.is_empty()).take(count_max).collect()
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
