//! Parses the views of nodes into the Raft state of figure 2 of the paper. Views may omit some fields.

use super::super::fields::{
    Incarnations, field, has_field, live_records, missing_field, read_int, read_list, require_field,
    type_error,
};
use super::logs::{LogId, LogTrie, describe_missing_term, term_of};
use crate::evidence::{Evidence, ListDelta, Record, as_list_delta};
use crate::values::unquoted;
use crate::verdict::MalformedEvidence;
use settings::Settings;
use std::collections::BTreeMap;
use trace::Value;

/// A field of a node's Raft state. A setting gives its name in the records.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum RaftField {
    Role,
    Term,
    Vote,
    Log,
    Commit,
    Applied,
}

impl RaftField {
    pub(super) const ALL: [Self; 6] =
        [Self::Role, Self::Term, Self::Vote, Self::Log, Self::Commit, Self::Applied];

    /// Fails if no record has this field.
    pub(super) fn require(self, evidence: &Evidence, settings: &Settings) -> Result<(), MalformedEvidence> {
        require_field(&live_records(evidence)?, settings, self.setting())
    }

    const fn setting(self) -> &'static str {
        match self {
            Self::Role => "role",
            Self::Term => "term",
            Self::Vote => "vote",
            Self::Log => "log",
            Self::Commit => "commit",
            Self::Applied => "applied",
        }
    }
}

/// The Raft state of one node in one record.
pub(super) struct RaftView<'a> {
    pub record: &'a Record,
    /// The number of earlier crashes of the node.
    pub incarnation: u32,
    pub is_leader: bool,
    pub term: Option<i64>,
    pub vote: Option<&'a Value>,
    pub log: Option<LogId>,
    /// The commit index.
    pub commit: Option<i64>,
    /// The prefix of the log up to the commit index.
    pub committed: LogId,
    /// The committed or the applied prefix of the log, whichever is longer.
    pub applied: LogId,
}

impl<'a> RaftView<'a> {
    pub(super) fn node(&self) -> &'a str {
        &self.record.node
    }

    /// Returns the current term if the node is leader.
    pub(super) fn leader_term(&self) -> Option<i64> {
        self.term.filter(|_| self.is_leader)
    }
}

/// All views, in chronological order.
pub(super) struct RaftViews<'a> {
    pub all: Vec<RaftView<'a>>,
    pub logs: LogTrie<'a>,
    /// The index of a log's first entry: 0 or 1.
    first_index: i64,
    /// Whether the commit index must survive a restart.
    pub is_durable: bool,
    /// The fields that were parsed.
    pub fields: Vec<RaftField>,
}

struct RaftViewParser<'a, 's> {
    settings: &'s Settings,
    views: RaftViews<'a>,
    last_logs: BTreeMap<&'a str, ShownLog<'a>>,
}

/// The log in a node's previous record.
#[derive(Default)]
struct ShownLog<'a> {
    /// The removed entries before the shown ones.
    snapshot: LogId,
    entries: Vec<&'a Value>,
    /// For each entry, the whole log up to it.
    prefixes: Vec<LogId>,
}

impl ShownLog<'_> {
    fn whole(&self) -> LogId {
        self.prefixes.last().copied().unwrap_or(self.snapshot)
    }
}

impl<'a> RaftViews<'a> {
    /// Parses the given fields. Each must occur in at least one record.
    pub(super) fn read(
        evidence: &'a Evidence,
        settings: &Settings,
        fields: &[RaftField],
    ) -> Result<Self, MalformedEvidence> {
        let records = live_records(evidence)?;
        fields.iter().try_for_each(|state_field| require_field(&records, settings, state_field.setting()))?;
        let views = RaftViews {
            all: Vec::new(),
            logs: LogTrie::default(),
            first_index: i64::from(settings.count("first") > 0),
            is_durable: settings.flag("durable"),
            fields: fields.to_vec(),
        };
        let mut parser = RaftViewParser { settings, views, last_logs: BTreeMap::new() };
        let mut incarnations = Incarnations::default();
        for record in &evidence.records {
            let incarnation = incarnations.update(record);
            if record.value != Value::Null {
                let view = parser.parse_view(record, incarnation)?;
                parser.views.all.push(view);
            }
        }
        Ok(parser.views)
    }

    /// Parses the required fields, and those optional fields that occur in a record.
    pub(super) fn read_available(
        evidence: &'a Evidence,
        settings: &Settings,
        required: &[RaftField],
        optional: &[RaftField],
    ) -> Result<Self, MalformedEvidence> {
        let records = live_records(evidence)?;
        let available =
            optional.iter().filter(|state_field| has_field(&records, settings, state_field.setting()));
        let fields: Vec<RaftField> = required.iter().chain(available).copied().collect();
        Self::read(evidence, settings, &fields)
    }

    /// Returns the index of the last entry of a prefix with this length.
    pub(super) fn index(&self, length: usize) -> i64 {
        i64::try_from(length).unwrap_or(i64::MAX) - 1 + self.first_index
    }

    /// Returns the number of entries up to and including `index`.
    fn length_up_to(&self, index: i64) -> usize {
        usize::try_from(index.saturating_sub(self.first_index).saturating_add(1)).unwrap_or(0)
    }

    /// Returns whether a commit index covers at least one entry.
    pub(super) fn covers_an_entry(&self, index: i64) -> bool {
        self.length_up_to(index) > 0
    }
}

impl<'a> RaftViewParser<'a, '_> {
    fn field_name(&self, state_field: RaftField) -> Option<&str> {
        self.views.fields.contains(&state_field).then(|| self.settings.word(state_field.setting()))
    }

    fn parse_view(
        &mut self,
        record: &'a Record,
        incarnation: u32,
    ) -> Result<RaftView<'a>, MalformedEvidence> {
        let log = self.parse_log(record)?;
        let number =
            |state_field| self.field_name(state_field).map_or(Ok(None), |name| read_int(record, name));
        let term = number(RaftField::Term)?;
        let commit = number(RaftField::Commit)?;
        let applied = number(RaftField::Applied)?;
        let prefix = |index: Option<i64>| {
            let length = index.map_or(0, |index| self.views.length_up_to(index));
            log.map_or(LogId::EMPTY, |log| self.views.logs.truncated(log, length))
        };
        let view = RaftView {
            record,
            incarnation,
            is_leader: self.is_leader(record)?,
            term,
            vote: self.field_name(RaftField::Vote).and_then(|name| field(record, name)),
            log,
            commit,
            committed: prefix(commit),
            applied: prefix(commit.max(applied)),
        };
        self.require_term(&view)?;
        Ok(view)
    }

    fn is_leader(&self, record: &Record) -> Result<bool, MalformedEvidence> {
        let Some(role) = self.field_name(RaftField::Role).and_then(|name| field(record, name)) else {
            return Ok(false);
        };
        match role {
            Value::Text(_) | Value::Bool(_) => Ok(unquoted(role) == self.settings.word("leader")),
            _ => Err(type_error(record, self.settings.word("role"), "a word")),
        }
    }

    fn require_term(&self, view: &RaftView<'_>) -> Result<(), MalformedEvidence> {
        let Some(name) = self.field_name(RaftField::Term).filter(|_| view.term.is_none()) else {
            return Ok(());
        };
        let context = match view.vote {
            _ if view.is_leader => "is leader",
            Some(_) => "has voted",
            None => return Ok(()),
        };
        Err(missing_field(view.record, name, context))
    }

    fn parse_log(&mut self, record: &'a Record) -> Result<Option<LogId>, MalformedEvidence> {
        let Some(name) = self.field_name(RaftField::Log) else { return Ok(None) };
        let delta = record.get(name).and_then(as_list_delta);
        let entries = match delta {
            Some(delta) => Some(delta.suffix),
            None => read_list(record, name)?,
        };
        let Some(entries) = entries else { return Ok(None) };
        let mut shown = self.last_logs.remove(record.node.as_str()).unwrap_or_default();
        let ListDelta { prefix_length: unchanged, suffix: new } = delta.unwrap_or_else(|| {
            let unchanged = shown.entries.iter().zip(entries).take_while(|(old, new)| *old == new).count();
            ListDelta { prefix_length: unchanged, suffix: &entries[unchanged..] }
        });
        let snapshot = self.parse_snapshot(record, shown.whole())?;
        shown.prefixes.truncate(if snapshot == shown.snapshot { unchanged } else { 0 });
        shown.snapshot = snapshot;
        shown.entries.truncate(unchanged);
        shown.entries.extend(new);
        while let Some(&entry) = shown.entries.get(shown.prefixes.len()) {
            let parent = shown.whole();
            let term = term_of(entry, self.settings.word("entry_term")).ok_or_else(|| {
                let index = self.views.index(self.views.logs.length(parent) + 1);
                let message = describe_missing_term(entry, self.settings.word("entry_term"), index);
                MalformedEvidence::at(record.location, format!("the log of {} {message}", record.node))
            })?;
            shown.prefixes.push(self.views.logs.append(parent, term, entry, record));
        }
        let log = shown.whole();
        self.last_logs.insert(&record.node, shown);
        Ok(Some(log))
    }

    /// Returns the entries that a snapshot has replaced. By log matching, its index and term identify them.
    fn parse_snapshot(&self, record: &Record, previous_log: LogId) -> Result<LogId, MalformedEvidence> {
        if !self.settings.flag("compacted") {
            return Ok(LogId::EMPTY);
        }
        let index = read_int(record, "snapshot_index")?.filter(|index| self.views.covers_an_entry(*index));
        let Some(index) = index else { return Ok(LogId::EMPTY) };
        let term = read_int(record, "snapshot_term")?;
        let term = term.ok_or_else(|| missing_field(record, "snapshot_term", "has a snapshot"))?;
        self.views.logs.find(previous_log, self.views.length_up_to(index), term).ok_or_else(|| {
            let message = format!(
                "the snapshot of {} ends at index {index} with term {term}, but no log had such an entry",
                record.node
            );
            MalformedEvidence::at(record.location, message)
        })
    }
}
