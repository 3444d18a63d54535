//! `raft`: leader election and log replication, with the names of Figure 2 in Ongaro and Ousterhout, "In Search
//! of an Understandable Consensus Algorithm". It has no snapshots and no membership changes.
//!
//! | message between nodes | response |
//! | --- | --- |
//! | `request_vote {term, candidate, last_log_index, last_log_term}` | `request_vote_response {term, granted}` |
//! | `append_entries {term, leader, prev_log_index, prev_log_term, entries, leader_commit}` | `append_entries_response {term, success, match}` |
//!
//! Missing log fields count as 0, so the module also works beside nodes that only hold elections.
//!
//! The journal has two kinds of records: `{term, vote}`, and `{after, entries}`, which replaces all entries
//! after an index.

mod clients;
mod election;
mod log;
mod replication;

use crate::kit::bodies::{int, names, natural, reject_unknown, text_or_null};
use crate::kit::{DurableProcess, DurableProtocol, Fields, Message, NodeContext, Save};
use crate::services::KvStateMachine;
use crate::{Module, ModuleRole};
use clients::PendingCommand;
use log::RaftLog;
use replication::FollowerProgress;
use std::collections::{BTreeMap, BTreeSet};
use trace::{FieldChange, ProcessId, Value, count};

pub const MODULE: Module = Module {
    name: "raft",
    description: "Raft, with its term, vote and log on disk. The leader serves `read`, `write` and `cas` like \
           `lin-kv`, through the log. `execute {command}` → `execute_ok {result}` wraps such a request. \
           `propose {command}` → `propose_ok {index, term}` doesn't wait for the commit. Other nodes respond with \
           error 11 (temporarily unavailable) and name the `leader`. All nodes serve `leader {}` → \
           `leader_ok {leader, term}`. The view has `leader`, `store` and the fields of `check.raft`.",
    role: ModuleRole::Node,
    settings: &[
        count("heartbeat_ms", 50, (1, 60_000), "The time between two heartbeats of the leader."),
        count(
            "election_timeout_ms",
            150,
            (1, 60_000),
            "The shortest election timeout. The longest is twice as long.",
        ),
    ],
    factory: |settings| {
        Box::new(DurableProcess::new(RaftNode {
            heartbeat_ms: settings.count("heartbeat_ms"),
            election_timeout_ms: settings.count("election_timeout_ms"),
            ..RaftNode::default()
        }))
    },
};

/// This is the heartbeat timer on a leader, and the election timer on all other nodes.
const TIMER: u64 = 0;

#[derive(Debug, Clone, Copy, Default, PartialEq, Eq)]
enum RaftRole {
    #[default]
    Follower,
    Candidate,
    Leader,
}

#[derive(Debug, Clone, Default)]
struct RaftNode {
    heartbeat_ms: u64,
    election_timeout_ms: u64,

    // Durable state, which only `apply` changes.
    current_term: usize,
    voted_for: Option<String>,
    log: RaftLog,

    role: RaftRole,
    leader_id: Option<ProcessId>,
    votes: BTreeSet<ProcessId>,
    timeout_ms: u64,
    deadline_ms: u64,
    commit_index: usize,
    last_applied: usize,
    followers: BTreeMap<ProcessId, FollowerProgress>,
    store: KvStateMachine,
    pending: Vec<PendingCommand>,
}

impl RaftNode {
    fn leader_name(&self, context: &NodeContext<'_, '_>) -> Value {
        text_or_null(self.leader_id.map(|leader| context.name(leader)))
    }

    fn view_without_log(&self, context: &NodeContext<'_, '_>) -> Fields {
        let timer =
            |ms: u64| if self.role == RaftRole::Leader { Value::Null } else { Value::Int(ms.cast_signed()) };
        let role = match self.role {
            RaftRole::Follower => "follower",
            RaftRole::Candidate => "candidate",
            RaftRole::Leader => "leader",
        };
        vec![
            ("role", Value::text(role)),
            ("term", int(self.current_term)),
            ("vote", text_or_null(self.voted_for.as_deref())),
            ("commit", int(self.commit_index)),
            ("applied", int(self.last_applied)),
            ("last_index", int(self.log.last_index())),
            ("leader", self.leader_name(context)),
            ("votes", names(&self.votes, context)),
            ("deadline", timer(self.deadline_ms)),
            ("timeout", timer(self.timeout_ms)),
            ("store", self.store.view()),
        ]
    }
}

impl DurableProtocol for RaftNode {
    fn apply(&mut self, record: &Value, _context: &NodeContext<'_, '_>) {
        if let Some(Value::List(entries)) = record.get("entries") {
            self.log.replace_after(natural(record, "after"), entries);
        } else {
            if natural(record, "term") > self.current_term {
                self.enter_term(natural(record, "term"));
            }
            self.voted_for = record.get("vote").and_then(Value::as_text).map(str::to_owned);
        }
    }

    fn on_start(&mut self, context: &mut NodeContext<'_, '_>) {
        self.reset_timer(context);
    }

    fn on_message(&mut self, message: &Message<'_>, context: &mut NodeContext<'_, '_>) -> Option<Save> {
        let handler = match message.kind {
            "request_vote" => Self::on_request_vote,
            "request_vote_response" => Self::on_vote_response,
            "append_entries" => Self::on_append_entries,
            "append_entries_response" => Self::on_append_response,
            "read" | "write" | "cas" | "execute" | "propose" => return self.on_command(message, context),
            "leader" => {
                let fields = [("leader", self.leader_name(context)), ("term", int(self.current_term))];
                context.reply(message, "leader_ok", fields);
                return None;
            }
            _ => {
                reject_unknown(message, "read, write, cas, execute, propose and leader", context);
                return None;
            }
        };
        self.observe_term(natural(message.body, "term"), context).or_else(|| handler(self, message, context))
    }

    fn on_timer(&mut self, _token: u64, context: &mut NodeContext<'_, '_>) -> Option<Save> {
        if self.role != RaftRole::Leader {
            return Some(self.start_election(context));
        }
        self.replicate(context);
        None
    }

    fn on_saved(&mut self, _record: &Value, context: &mut NodeContext<'_, '_>) -> Option<Save> {
        // A leader has saved a new entry. Any other node has saved the vote for itself.
        if self.role != RaftRole::Leader {
            return self.become_candidate(context);
        }
        self.advance_commit(context);
        self.replicate(context);
        None
    }

    fn view(&self, context: &NodeContext<'_, '_>) -> Fields {
        let mut fields = self.view_without_log(context);
        fields.push(("log", Value::List(self.log.entries_after(0).to_vec())));
        fields
    }

    fn view_changes(
        &mut self,
        fields: &[String],
        context: &NodeContext<'_, '_>,
    ) -> Option<Vec<(String, FieldChange)>> {
        let is_watched = |name: &str| fields.is_empty() || fields.iter().any(|field| field == name);
        let log = is_watched("log").then(|| ("log".to_owned(), self.log.take_change()));
        let others = self.view_without_log(context).into_iter().filter(|(name, _)| is_watched(name));
        Some(others.map(|(name, value)| (name.to_owned(), FieldChange::Whole(value))).chain(log).collect())
    }
}
