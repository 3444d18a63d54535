//! All logs that were ever seen, as one tree of prefixes: a log is the prefix that ends with its last entry, and two
//! logs that begin alike share what they have in common. So "equal up to there" is "the same prefix".

use super::super::fields::unquoted;
use crate::evidence::Record;
use crate::intern::Interner;
use indexmap::IndexMap;
use rustc_hash::FxBuildHasher;
use trace::Value;

/// A log, or the beginning of one.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub(super) struct LogId(u32);

impl LogId {
    /// The log without entries.
    pub(super) const EMPTY: Self = Self(0);
}

/// A beginning of a log, told by its last entry.
pub(super) struct LogPrefix<'a> {
    /// The log without its last entry.
    pub parent: LogId,
    /// How many entries it has.
    pub length: usize,
    /// The last one's term.
    pub term: i64,
    /// The last one.
    pub entry: &'a Value,
    /// Where it was seen first.
    pub first_record: &'a Record,
}

/// The tree.
#[derive(Default)]
pub(super) struct LogTrie<'a> {
    /// Prefix `n` is at `n - 1`: the empty log is none.
    prefixes: Vec<LogPrefix<'a>>,
    children: IndexMap<(LogId, u32), LogId, FxBuildHasher>,
    entries: Interner,
}

impl<'a> LogTrie<'a> {
    /// A log with one entry more.
    pub(super) fn append(
        &mut self,
        parent: LogId,
        (term, entry): (i64, &'a Value),
        first_record: &'a Record,
    ) -> LogId {
        let entry_id = self.entries.intern(entry);
        let next = u32::try_from(self.prefixes.len() + 1).expect("a run has fewer entries than 2^32");
        let log = *self.children.entry((parent, entry_id)).or_insert(LogId(next));
        if log == LogId(next) {
            let length = self.length(parent) + 1;
            self.prefixes.push(LogPrefix { parent, length, term, entry, first_record });
        }
        log
    }

    /// A prefix, unless it is empty.
    pub(super) fn get(&self, log: LogId) -> Option<&LogPrefix<'a>> {
        (log.0 as usize).checked_sub(1).and_then(|index| self.prefixes.get(index))
    }

    /// How many entries a log has.
    pub(super) fn length(&self, log: LogId) -> usize {
        self.get(log).map_or(0, |prefix| prefix.length)
    }

    /// The first `length` entries of a log, or all of them if it has no more.
    pub(super) fn truncated(&self, log: LogId, length: usize) -> LogId {
        self.ancestors(log).find(|(_, prefix)| prefix.length <= length).map_or(LogId::EMPTY, |(log, _)| log)
    }

    /// A log and its prefixes, from the longest down, without the empty one.
    pub(super) fn ancestors(&self, log: LogId) -> impl Iterator<Item = (LogId, &LogPrefix<'a>)> {
        let lookup = |log: LogId| self.get(log).map(|prefix| (log, prefix));
        std::iter::successors(lookup(log), move |(_, prefix)| lookup(prefix.parent))
    }

    /// All prefixes, in the order in which they were first seen.
    pub(super) fn all(&self) -> impl Iterator<Item = (LogId, &LogPrefix<'a>)> {
        (1..).map(LogId).zip(&self.prefixes)
    }

    /// The shortest prefix of `expected` that `log` does not have: where they part.
    pub(super) fn first_divergence(&self, expected: LogId, log: LogId) -> Option<&LogPrefix<'a>> {
        let mut actual = self.truncated(log, self.length(expected));
        let mut divergence = None;
        for (id, prefix) in self.ancestors(expected) {
            if id == actual {
                break;
            }
            if self.length(actual) == prefix.length {
                actual = self.get(actual).map_or(LogId::EMPTY, |prefix| prefix.parent);
            }
            divergence = Some(prefix);
        }
        divergence
    }

    /// What a log has where `prefix` ends, in words: `had "x" there`, or that it ended before.
    pub(super) fn describe_entry_at(&self, log: LogId, prefix: &LogPrefix<'_>) -> String {
        let truncated = self.truncated(log, prefix.length);
        match self.get(truncated).filter(|found| found.length == prefix.length) {
            Some(found) => format!("had {} there", found.entry),
            None => "ended before that index".to_owned(),
        }
    }
}

/// The term of an entry: of a map its field, of a list its first.
pub(super) fn term_of(entry: &Value, field: &str) -> Option<i64> {
    match entry {
        Value::Map(_) => entry.get(field).and_then(Value::as_int),
        Value::List(items) => items.first().and_then(Value::as_int),
        _ => None,
    }
}

/// What is wrong with an entry that has no term.
pub(super) fn describe_missing_term(entry: &Value, field: &str, index: i64) -> String {
    format!(
        "has the entry {} at index {index}; an entry must be a map with a whole number as `{field}`, or a list that begins \
         with one",
        unquoted(entry)
    )
}
