//! Puts the requests of clients into the log, runs committed entries, and responds. Reads go through the log
//! too, because a leader can't know by itself whether it has been replaced.

use super::{RaftNode, RaftRole};
use crate::kit::bodies::{field, int, natural};
use crate::kit::error_codes::{REFUSED, UNAVAILABLE};
use crate::kit::{Message, NodeContext, ReplyTo, Save};
use trace::Value;

/// A client that waits for the entry with this index and term.
#[derive(Debug, Clone)]
pub struct PendingCommand {
    index: usize,
    term: usize,
    client: ReplyTo,
    is_execute: bool,
}

impl PendingCommand {
    /// `entry` was committed at this command's index.
    fn respond(self, entry: &Value, result: &Value, context: &mut NodeContext<'_, '_>) {
        if natural(entry, "term") != self.term {
            self.client.reply_error(REFUSED, "another leader replaced this entry", context);
        } else if self.is_execute {
            self.client.reply("execute_ok", [("result", result.clone())], context);
        } else if let Some(response) = Message::parse(context.me(), result) {
            self.client.forward(&response, context);
        }
    }
}

fn command_of(request: &Message<'_>) -> Value {
    match (request.kind, request.body) {
        ("read" | "write" | "cas", Value::Map(fields)) => {
            Value::Map(fields.iter().filter(|(name, _)| name != "msg_id").cloned().collect())
        }
        _ => field(request.body, "command"),
    }
}

impl RaftNode {
    pub(super) fn on_command(
        &mut self,
        request: &Message<'_>,
        context: &mut NodeContext<'_, '_>,
    ) -> Option<Save> {
        if self.role != RaftRole::Leader {
            let text = Value::text("this node isn't the leader");
            let fields =
                [("code", Value::Int(UNAVAILABLE)), ("text", text), ("leader", self.leader_name(context))];
            context.reply(request, "error", fields);
            return None;
        }
        let (index, term) = (self.log.last_index() + 1, self.current_term);
        if request.kind == "propose" {
            context.reply(request, "propose_ok", [("index", int(index)), ("term", int(term))]);
        } else {
            let (client, is_execute) = (ReplyTo::new(request), request.kind == "execute");
            self.pending.push(PendingCommand { index, term, client, is_execute });
        }
        Some(self.append_command(command_of(request)))
    }

    pub(super) fn commit_up_to(&mut self, index: usize, context: &mut NodeContext<'_, '_>) {
        self.commit_index = self.commit_index.max(index);
        while self.last_applied < self.commit_index
            && let Some(entry) = self.log.entry(self.last_applied + 1)
        {
            self.last_applied += 1;
            let result = self.store.execute(context.me(), &field(entry, "command"));
            for command in self.pending.extract_if(.., |command| command.index == self.last_applied) {
                command.respond(entry, &result, context);
            }
        }
    }
}
