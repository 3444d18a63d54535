//! The questions of a program that have no answer yet: a table from the number of each to what it was asked for.
//!
//! An answer names its question's number and nothing else about it, so that all which is to be done with it has to
//! lie here. Whoever takes an entry out has ended the call: a late answer, a copy of it, or a timer that comes after it
//! finds nothing, and so does an answer from anybody but whoever was asked. A number holds the life that asked and a
//! count, so that an answer to a former life finds nothing, too (Birrell and Nelson, Implementing Remote Procedure
//! Calls, 1984, on simple calls).

use super::{Message, NodeContext};
use std::collections::BTreeMap;
use trace::{ProcessId, Value};

/// So many questions a life may ask before its numbers would run into those of the next. Those of the first life begin
/// here, so that lower tokens are free for a program's other timers.
const IDS_PER_INCARNATION: i64 = 1 << 32;

/// Open calls, each with whom it went to and what it was asked for.
#[derive(Debug, Clone)]
pub struct RpcTable<T> {
    pending: BTreeMap<i64, (ProcessId, T)>,
    sent_count: i64,
}

impl<T> Default for RpcTable<T> {
    fn default() -> Self {
        Self { pending: BTreeMap::new(), sent_count: 0 }
    }
}

impl<T> RpcTable<T> {
    /// Asks: sends a copy of this body with a number of its own, which is returned.
    pub fn send(
        &mut self,
        to: ProcessId,
        request: &Value,
        state: T,
        context: &mut NodeContext<'_, '_>,
    ) -> i64 {
        self.sent_count += 1;
        let msg_id = i64::from(context.incarnation()) * IDS_PER_INCARNATION + self.sent_count;
        self.pending.insert(msg_id, (to, state));
        let pairs = match request {
            Value::Map(pairs) => pairs.clone(),
            _ => Vec::new(),
        };
        context
            .send_body(to, Value::map(pairs.into_iter().chain([("msg_id".to_owned(), Value::Int(msg_id))])));
        msg_id
    }

    /// Asks, and has a timer come after so many ms, whose token is the number: [`Self::expire`] ends the call then.
    pub fn send_with_timeout(
        &mut self,
        timeout_ms: u64,
        to: ProcessId,
        request: &Value,
        state: T,
        context: &mut NodeContext<'_, '_>,
    ) {
        let msg_id = self.send(to, request, state, context);
        context.set_timer(msg_id.unsigned_abs(), timeout_ms);
    }

    /// Ends the call that this answers, and says what it was for; `None` when nobody waits for it.
    pub fn complete(&mut self, message: &Message<'_>, context: &mut NodeContext<'_, '_>) -> Option<T> {
        let msg_id = message.in_reply_to()?;
        self.pending.get(&msg_id).filter(|(to, _)| *to == message.from)?;
        context.cancel_timer(msg_id.unsigned_abs());
        self.abandon(msg_id)
    }

    /// Ends the call whose timer has come, and says what it was for; `None` when it is another timer.
    pub fn expire(&mut self, token: u64) -> Option<T> {
        self.abandon(i64::try_from(token).ok()?)
    }

    /// Ends the call of this number without an answer, and says what it was for.
    pub fn abandon(&mut self, msg_id: i64) -> Option<T> {
        self.pending.remove(&msg_id).map(|(_, state)| state)
    }

    /// Ends all calls that were asked for such a thing, without an answer.
    pub fn abandon_if(&mut self, should_abandon: impl Fn(&T) -> bool, context: &mut NodeContext<'_, '_>) {
        self.pending.retain(|msg_id, (_, state)| {
            let is_abandoned = should_abandon(state);
            if is_abandoned {
                context.cancel_timer(msg_id.unsigned_abs());
            }
            !is_abandoned
        });
    }

    /// The call that was asked first of those that are open.
    pub fn oldest(&self) -> Option<(i64, &T)> {
        self.pending.first_key_value().map(|(msg_id, (_, state))| (*msg_id, state))
    }

    /// What the open calls were asked for, the oldest first.
    pub fn states(&self) -> impl Iterator<Item = &T> {
        self.pending.values().map(|(_, state)| state)
    }

    /// How many are open.
    pub fn count(&self) -> Value {
        Value::Int(i64::try_from(self.pending.len()).unwrap_or(i64::MAX))
    }
}
