//! Parses the views of nodes into the Raft state of figure 2 of the paper. Views may omit some fields.

use super::super::fields::{
    Incarnations, field, has_field, live_records, missing_field, read_int, read_list, require_field,
    type_error,
};
use super::logs::{LogId, LogTrie, describe_missing_term, term_of};
use crate::evidence::{Evidence, Record, as_list_delta};
use crate::values::unquoted;
use crate::verdict::MalformedEvidence;
use std::collections::BTreeMap;
use trace::{Settings, Value};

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
    /// The previous log of each node: its entries, and its prefixes from shortest to longest.
    last_logs: BTreeMap<&'a str, (&'a [Value], Vec<LogId>)>,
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
        let (term, commit, applied) =
            (number(RaftField::Term)?, number(RaftField::Commit)?, number(RaftField::Applied)?);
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
        // A delta holds only the new entries, so there is no full log to compare the next record with.
        let entries = if delta.is_some() { Some(&[][..]) } else { read_list(record, name)? };
        let Some(entries) = entries else { return Ok(None) };
        let (last, mut path) = self.last_logs.remove(record.node.as_str()).unwrap_or((&[], Vec::new()));
        let (unchanged, new) = delta.unwrap_or_else(|| {
            let unchanged = last.iter().zip(entries).take_while(|(old, new)| old == new).count();
            (unchanged, &entries[unchanged..])
        });
        path.truncate(unchanged);
        for (index, entry) in (self.views.index(path.len() + 1)..).zip(new) {
            let term = term_of(entry, self.settings.word("entry_term")).ok_or_else(|| {
                let message = describe_missing_term(entry, self.settings.word("entry_term"), index);
                MalformedEvidence::at(record.location, format!("the log of {} {message}", record.node))
            })?;
            let parent = path.last().copied().unwrap_or(LogId::EMPTY);
            path.push(self.views.logs.append(parent, (term, entry), record));
        }
        let log = path.last().copied().unwrap_or(LogId::EMPTY);
        self.last_logs.insert(&record.node, (entries, path));
        Ok(Some(log))
    }
}
