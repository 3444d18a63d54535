//! Copies the leader's log to the followers, and commits entries (sections 5.3 and 5.4.2 of the Raft paper).

use super::{RaftNode, RaftRole, TIMER};
use crate::kit::bodies::{int, natural};
use crate::kit::{Message, NodeContext, Save, list};
use trace::{ProcessId, Value};

const ENTRIES_PER_MESSAGE_MAX: usize = 10;

/// `next_index` is always above `match_index`.
#[derive(Debug, Clone, Copy)]
pub struct FollowerProgress {
    pub next_index: usize,
    pub match_index: usize,
}

fn entries_record(after: usize, entries: Vec<Value>) -> Value {
    Value::map([("after", int(after)), ("entries", Value::List(entries))])
}

impl RaftNode {
    pub(super) fn append_command(&self, command: Value) -> Save {
        let entry = Value::map([("term", int(self.current_term)), ("command", command)]);
        Save::ThenContinue(entries_record(self.log.last_index(), vec![entry]))
    }

    /// Sends each follower the entries that it lacks. This also serves as the heartbeat.
    pub(super) fn replicate(&self, context: &mut NodeContext<'_, '_>) {
        for (peer, progress) in &self.followers {
            self.send_entries(*peer, progress.next_index, context);
        }
        context.set_timer(TIMER, self.heartbeat_ms);
    }

    fn send_entries(&self, peer: ProcessId, next_index: usize, context: &mut NodeContext<'_, '_>) {
        let prev_index = next_index - 1;
        let entries = self.log.entries_after(prev_index).iter().take(ENTRIES_PER_MESSAGE_MAX);
        let fields = [
            ("term", int(self.current_term)),
            ("leader", self.leader_name(context)),
            ("prev_log_index", int(prev_index)),
            ("prev_log_term", int(self.log.term_at(prev_index).unwrap_or(0))),
            ("entries", list(entries.cloned())),
            ("leader_commit", int(self.commit_index)),
        ];
        context.send(peer, "append_entries", fields);
    }

    pub(super) fn on_append_entries(
        &mut self,
        message: &Message<'_>,
        context: &mut NodeContext<'_, '_>,
    ) -> Option<Save> {
        let (prev_index, entries) = (natural(message.body, "prev_log_index"), message.list("entries"));
        let is_current = self.has_current_term(message);
        let is_success =
            is_current && self.log.term_at(prev_index) == Some(natural(message.body, "prev_log_term"));
        let confirmed = if is_success { prev_index + entries.len() } else { 0 };
        if is_current {
            (self.role, self.leader_id) = (RaftRole::Follower, Some(message.from));
            self.reset_timer(context);
        }
        if is_success {
            // Only a conflict removes entries. A late request must not shorten the log.
            let known = self.log.count_matching(prev_index, entries);
            if known < entries.len() {
                return Some(Save::ThenRepeat(entries_record(prev_index + known, entries[known..].to_vec())));
            }
            self.commit_up_to(natural(message.body, "leader_commit").min(confirmed), context);
        }
        let fields = [
            ("term", int(self.current_term)),
            ("success", Value::Bool(is_success)),
            ("match", int(confirmed)),
        ];
        context.reply(message, "append_entries_response", fields);
        None
    }

    pub(super) fn on_append_response(
        &mut self,
        message: &Message<'_>,
        context: &mut NodeContext<'_, '_>,
    ) -> Option<Save> {
        if self.role != RaftRole::Leader || !self.has_current_term(message) {
            return None;
        }
        let (progress, last_index) = (self.followers.get_mut(&message.from)?, self.log.last_index());
        let next_index = if message.get("success") == Some(&Value::Bool(true)) {
            progress.match_index = progress.match_index.max(natural(message.body, "match").min(last_index));
            progress.match_index + 1
        } else {
            (progress.next_index - 1).max(progress.match_index + 1)
        };
        let has_moved = std::mem::replace(&mut progress.next_index, next_index) != next_index;
        self.advance_commit(context);
        if has_moved && next_index <= last_index {
            self.send_entries(message.from, next_index, context);
        }
        None
    }

    pub(super) fn advance_commit(&mut self, context: &mut NodeContext<'_, '_>) {
        let mut stored: Vec<usize> = self.followers.values().map(|progress| progress.match_index).collect();
        stored.push(self.log.last_index());
        stored.sort_unstable();
        let on_majority = stored[(stored.len() - 1) / 2];
        // An entry of an earlier term can still be replaced, even if a majority has it (Figure 8).
        if self.log.term_at(on_majority) == Some(self.current_term) {
            self.commit_up_to(on_majority, context);
        }
    }
}
