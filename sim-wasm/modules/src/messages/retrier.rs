//! `retrier`: asks again until something is settled, and tells no more than it knows. Where messages are lost, one try is
//! not enough; and whoever tries again has to think of what the earlier tries may have done.
//!
//! - Attempts leave 200 ms apart, until the deadline of the errand. Each has a number of its own, and all are listened to
//!   until then: where the way there and back takes 250 ms, it is the first that is answered while the second is under way.
//! - A yes to any attempt settles the errand. Error 11, busy, does nothing: the next attempt leaves in its time.
//! - Any other no would be the same the next time, so nothing more is sent. But it speaks for its own attempt alone: if
//!   another is still unanswered, that one may have been done, and may even be what the no is about. Then it is told as
//!   error 0: nobody knows. So is silence until the deadline.
//!
//! What it promises: an end by the deadline, and that whoever is told yes or no is told what has happened. What it does
//! not: that a request is done once. It may be done by any number of its attempts, unless the store looks to that, here by
//! versions (Birrell and Nelson, Implementing Remote Procedure Calls, 1984; the "maybe" of 6.5840's
//! key-value lab).
//!
//! | message | answer |
//! | --- | --- |
//! | `errand {ask, deadline}` | what the service `store` says to `ask`, or an `error`: 0 when nobody knows |
//!
//! Its view is `{"open": how many attempts may still be answered}`. A crash forgets its errands.

use crate::kit::{Fields, Message, NodeContext, Protocol, ProtocolProcess, ReplyTo, RpcTable};
use crate::{Module, ModuleRole};
use std::collections::BTreeMap;
use trace::{ProcessId, Value};

/// The module.
pub const MODULE: Module = Module {
    name: "retrier",
    description: "Sends requests to the service `store` and retries them. `errand {ask, deadline}` sends `ask` every 200 \
           ms until the outcome is known, and returns the response of the store. If the outcome is still unknown \
           after `deadline` ms, it returns error 0 (timeout).",
    role: ModuleRole::Node,
    settings: &[],
    factory: |_| Box::new(ProtocolProcess(Retrier::default())),
};

const RETRY_INTERVAL_MS: u64 = 200;
/// The codes of an outcome that nobody knows, of a store that has done nothing for now, and of a request that is none.
const OUTCOME_UNKNOWN: i64 = 0;
const BUSY: i64 = 11;
const MALFORMED: i64 = 12;

#[derive(Debug, Clone, Default)]
struct Retrier {
    last_id: u64,
    /// By number, which is also that of the timer for the next attempt.
    requests: BTreeMap<u64, RetriedRequest>,
    /// The attempts that may still be answered, each with its errand.
    attempts: RpcTable<u64>,
}

#[derive(Debug, Clone)]
struct RetriedRequest {
    reply_to: ReplyTo,
    store: ProcessId,
    body: Value,
    deadline_ms: u64,
}

impl RetriedRequest {
    fn parse(message: &Message<'_>, context: &NodeContext<'_, '_>) -> Option<Self> {
        let body = message.get("ask").filter(|body| matches!(body, Value::Map(_)))?;
        let timeout_ms = u64::try_from(message.int("deadline")?).ok()?;
        Some(Self {
            reply_to: ReplyTo::new(message),
            store: context.lookup("store")?,
            body: body.clone(),
            deadline_ms: context.now_ms().saturating_add(timeout_ms),
        })
    }
}

impl Retrier {
    fn start_request(&mut self, message: &Message<'_>, context: &mut NodeContext<'_, '_>) {
        let Some(request) = RetriedRequest::parse(message, context) else {
            context.reply_error(
                message,
                MALFORMED,
                "an errand asks something of a store, with a deadline in ms",
            );
            return;
        };
        self.last_id += 1;
        self.requests.insert(self.last_id, request);
        self.attempt(self.last_id, context);
    }

    /// The next attempt, or the end.
    fn attempt(&mut self, id: u64, context: &mut NodeContext<'_, '_>) {
        let Some(request) = self.requests.get(&id) else { return };
        let remaining_ms = request.deadline_ms.saturating_sub(context.now_ms());
        if remaining_ms == 0 {
            self.give_up(id, context);
            return;
        }
        self.attempts.send_with_timeout(remaining_ms, request.store, &request.body, id, context);
        context.set_timer(id, RETRY_INTERVAL_MS.min(remaining_ms));
    }

    fn on_response(&mut self, message: &Message<'_>, context: &mut NodeContext<'_, '_>) {
        let Some(id) = self.attempts.complete(message, context) else { return };
        let is_error = message.kind == "error";
        if is_error && message.int("code") == Some(BUSY) {
            return;
        }
        if is_error && self.attempts.states().any(|request_id| *request_id == id) {
            self.give_up(id, context);
        } else if let Some(reply_to) = self.finish(id, context) {
            reply_to.forward(message, context);
        }
    }

    fn give_up(&mut self, id: u64, context: &mut NodeContext<'_, '_>) {
        if let Some(reply_to) = self.finish(id, context) {
            reply_to.reply_error(OUTCOME_UNKNOWN, "nobody knows whether this was done", context);
        }
    }

    fn finish(&mut self, id: u64, context: &mut NodeContext<'_, '_>) -> Option<ReplyTo> {
        let request = self.requests.remove(&id)?;
        self.attempts.abandon_if(|request_id| *request_id == id, context);
        context.cancel_timer(id);
        Some(request.reply_to)
    }
}

impl Protocol for Retrier {
    fn restarted(&self) -> Self {
        Self::default()
    }

    fn on_message(&mut self, message: &Message<'_>, context: &mut NodeContext<'_, '_>) {
        match message.kind {
            _ if message.in_reply_to().is_some() => self.on_response(message, context),
            "errand" => self.start_request(message, context),
            other => context.reply_error(message, 10, format!("it runs errands, and knows no {other}")),
        }
    }

    fn on_timer(&mut self, token: u64, context: &mut NodeContext<'_, '_>) {
        match self.attempts.expire(token) {
            Some(id) => self.give_up(id, context),
            None => self.attempt(token, context),
        }
    }

    fn view(&self, _context: &NodeContext<'_, '_>) -> Option<Value> {
        Some(Value::map([("open", self.attempts.count())]))
    }

    fn variables(&self) -> Fields {
        vec![("open", self.attempts.count())]
    }
}
