//! Stores all observed logs in one trie. Logs share their common prefixes, so two prefixes are equal exactly
//! if their IDs are.

use crate::evidence::Record;
use crate::fast_map::FastMap;
use crate::intern::Interner;
use crate::values::unquoted;
use trace::Value;

/// Identifies a log, or a prefix of one, in the trie.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Default)]
pub(super) struct LogId(u32);

impl LogId {
    pub(super) const EMPTY: Self = Self(0);
}

/// A node of the trie: a non-empty log, stored as its parent and its last entry.
pub(super) struct LogPrefix<'a> {
    /// The log without its last entry.
    pub parent: LogId,
    pub length: usize,
    /// The term of the last entry.
    pub term: i64,
    /// The last entry.
    pub entry: &'a Value,
    /// The first record whose log had this prefix.
    pub first_record: &'a Record,
}

#[derive(Default)]
pub(super) struct LogTrie<'a> {
    /// The prefix with ID `n` is at index `n - 1`, because the empty log is not stored.
    prefixes: Vec<LogPrefix<'a>>,
    children: FastMap<(LogId, u32), LogId>,
    entries: Interner,
}

impl<'a> LogTrie<'a> {
    /// Returns the log that extends `parent` by one entry, and inserts it if it is new.
    pub(super) fn append(
        &mut self,
        parent: LogId,
        term: i64,
        entry: &'a Value,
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

    /// Returns `None` for the empty log.
    pub(super) fn get(&self, log: LogId) -> Option<&LogPrefix<'a>> {
        (log.0 as usize).checked_sub(1).and_then(|index| self.prefixes.get(index))
    }

    pub(super) fn length(&self, log: LogId) -> usize {
        self.get(log).map_or(0, |prefix| prefix.length)
    }

    /// Returns the first `length` entries of a log, or the whole log if it is shorter.
    pub(super) fn truncated(&self, log: LogId, length: usize) -> LogId {
        self.ancestors(log).find(|(_, prefix)| prefix.length <= length).map_or(LogId::EMPTY, |(log, _)| log)
    }

    /// Returns a log and its non-empty prefixes, longest first.
    pub(super) fn ancestors(&self, log: LogId) -> impl Iterator<Item = (LogId, &LogPrefix<'a>)> {
        let lookup = |log: LogId| self.get(log).map(|prefix| (log, prefix));
        std::iter::successors(lookup(log), move |(_, prefix)| lookup(prefix.parent))
    }

    /// Returns all prefixes in order of first appearance.
    pub(super) fn all(&self) -> impl Iterator<Item = (LogId, &LogPrefix<'a>)> {
        (1..).map(LogId).zip(&self.prefixes)
    }

    /// Returns a prefix with this length and last term. It prefers one of `log`.
    pub(super) fn find(&self, log: LogId, length: usize, term: i64) -> Option<LogId> {
        let mut candidates = self.ancestors(log).chain(self.all());
        candidates.find(|(_, prefix)| (prefix.length, prefix.term) == (length, term)).map(|(id, _)| id)
    }

    /// Returns the shortest prefix of `expected` that is not a prefix of `log`.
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

    /// Describes the entry of `log` at the last index of `prefix`, as in `had "x" there`.
    pub(super) fn describe_entry_at(&self, log: LogId, prefix: &LogPrefix<'_>) -> String {
        let truncated = self.truncated(log, prefix.length);
        match self.get(truncated).filter(|found| found.length == prefix.length) {
            Some(found) => format!("had {} there", found.entry),
            None => "ended before that index".to_owned(),
        }
    }
}

/// Returns the term of an entry: the named field of a map, or the first element of a list.
pub(super) fn term_of(entry: &Value, field: &str) -> Option<i64> {
    match entry {
        Value::Map(_) => entry.get(field).and_then(Value::as_int),
        Value::List(items) => items.first().and_then(Value::as_int),
        _ => None,
    }
}

pub(super) fn describe_missing_term(entry: &Value, field: &str, index: i64) -> String {
    format!(
        "has the entry {} at index {index}; an entry must be a map with a whole number as `{field}`, or a list that begins \
         with one",
        unquoted(entry)
    )
}
