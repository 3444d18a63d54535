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

use crate::kit::{Calls, Fields, Message, NodeContext, Program, ReplyTo, Runs};
use crate::{Module, Role};
use std::collections::BTreeMap;
use trace::{ProcessId, Value};

/// The module.
pub const MODULE: Module = Module {
    name: "retrier",
    description: "Sends requests to the service `store` and retries them. `errand {ask, deadline}` sends `ask` every 200 \
           ms until the outcome is known, and returns the response of the store. If the outcome is still unknown \
           after `deadline` ms, it returns error 0 (timeout).",
    role: Role::Node,
    settings: &[],
    make: |_| Box::new(Runs(Retrier::default())),
};

const ATTEMPT_MS: u64 = 200;
/// The codes of an outcome that nobody knows, of a store that has done nothing for now, and of a request that is none.
const UNKNOWN: i64 = 0;
const BUSY: i64 = 11;
const MALFORMED: i64 = 12;

#[derive(Debug, Clone, Default)]
struct Retrier {
    begun: u64,
    /// By number, which is also that of the timer for the next attempt.
    errands: BTreeMap<u64, Errand>,
    /// The attempts that may still be answered, each with its errand.
    attempts: Calls<u64>,
}

#[derive(Debug, Clone)]
struct Errand {
    reply_to: ReplyTo,
    store: ProcessId,
    body: Value,
    end_ms: u64,
}

impl Errand {
    fn read(message: &Message<'_>, context: &NodeContext<'_, '_>) -> Option<Self> {
        let body = message.get("ask").filter(|body| matches!(body, Value::Map(_)))?;
        let deadline_ms = u64::try_from(message.int("deadline")?).ok()?;
        Some(Self {
            reply_to: ReplyTo::of(message),
            store: context.who("store")?,
            body: body.clone(),
            end_ms: context.now_ms().saturating_add(deadline_ms),
        })
    }
}

impl Retrier {
    fn begin(&mut self, message: &Message<'_>, context: &mut NodeContext<'_, '_>) {
        let Some(errand) = Errand::read(message, context) else {
            context.refuse(message, MALFORMED, "an errand asks something of a store, with a deadline in ms");
            return;
        };
        self.begun += 1;
        self.errands.insert(self.begun, errand);
        self.attempt(self.begun, context);
    }

    /// The next attempt, or the end.
    fn attempt(&mut self, number: u64, context: &mut NodeContext<'_, '_>) {
        let Some(errand) = self.errands.get(&number) else { return };
        let rest_ms = errand.end_ms.saturating_sub(context.now_ms());
        if rest_ms == 0 {
            self.give_up(number, context);
            return;
        }
        self.attempts.send_with_timeout(rest_ms, errand.store, &errand.body, number, context);
        context.after(number, ATTEMPT_MS.min(rest_ms));
    }

    fn on_response(&mut self, message: &Message<'_>, context: &mut NodeContext<'_, '_>) {
        let Some(number) = self.attempts.settle(message, context) else { return };
        let is_no = message.kind == "error";
        if is_no && message.int("code") == Some(BUSY) {
            return;
        }
        if is_no && self.attempts.purposes().any(|about| *about == number) {
            self.give_up(number, context);
        } else if let Some(reply_to) = self.end(number, context) {
            reply_to.pass_on(message, context);
        }
    }

    fn give_up(&mut self, number: u64, context: &mut NodeContext<'_, '_>) {
        if let Some(reply_to) = self.end(number, context) {
            reply_to.refuse(UNKNOWN, "nobody knows whether this was done", context);
        }
    }

    fn end(&mut self, number: u64, context: &mut NodeContext<'_, '_>) -> Option<ReplyTo> {
        let errand = self.errands.remove(&number)?;
        self.attempts.give_up_all(|about| *about == number, context);
        context.cancel(number);
        Some(errand.reply_to)
    }
}

impl Program for Retrier {
    fn fresh(&self) -> Self {
        Self::default()
    }

    fn message(&mut self, message: &Message<'_>, context: &mut NodeContext<'_, '_>) {
        match message.kind {
            _ if message.in_reply_to().is_some() => self.on_response(message, context),
            "errand" => self.begin(message, context),
            other => context.refuse(message, 10, format!("it runs errands, and knows no {other}")),
        }
    }

    fn timer(&mut self, token: u64, context: &mut NodeContext<'_, '_>) {
        match self.attempts.expire(token) {
            Some(number) => self.give_up(number, context),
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
