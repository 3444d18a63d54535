//! `retrier`: retries a request until its outcome is known or its deadline passes.
//!
//! - It sends an attempt every 200 ms, each with its own message ID. It accepts a response to any attempt,
//!   because a round trip can take longer than 200 ms.
//! - A success completes the request. Error 11 (busy) is ignored, and the next attempt follows as usual.
//! - Any other error would repeat, so it ends the retries. If another attempt is still pending, that attempt
//!   may have succeeded and caused the error. The client then gets error 0 (outcome unknown), as it does at
//!   the deadline.
//!
//! Every request ends by its deadline, and a definite response is always correct. A request may be executed
//! several times unless the store prevents it, as `store` does with versions. See Birrell and Nelson,
//! Implementing Remote Procedure Calls (1984), and the "maybe" error of MIT 6.5840's key-value lab.
//!
//! | request | response |
//! | --- | --- |
//! | `errand {ask, deadline}` | the response of the service `store` to `ask`, or error 0 |
//!
//! The view is `{"open": number of pending attempts}`. A crash loses all pending requests.

use crate::kit::error_codes::{MALFORMED, NOT_SUPPORTED, OUTCOME_UNKNOWN, UNAVAILABLE};
use crate::kit::{Fields, Message, NodeContext, Protocol, ProtocolProcess, ReplyTo, RpcTable};
use crate::{Module, ModuleRole};
use std::collections::BTreeMap;
use trace::{ProcessId, Value};

pub const MODULE: Module = Module {
    name: "retrier",
    description: "Sends requests to the service `store` and retries them. `errand {ask, deadline}` sends `ask` every 200 \
           ms until the outcome is known, and returns the response of the store. If the outcome is still unknown \
           after `deadline` ms, it returns error 0 (outcome unknown).",
    role: ModuleRole::Node,
    settings: &[],
    factory: |_| Box::new(ProtocolProcess::new(Retrier::default())),
};

const RETRY_INTERVAL_MS: u64 = 200;

#[derive(Debug, Clone, Default)]
struct Retrier {
    last_id: u64,
    /// The requests by ID, which is also the token of their retry timer.
    requests: BTreeMap<u64, RetriedRequest>,
    /// The state of each attempt is the ID of its request.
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

    /// Sends the next attempt, or gives up if the deadline has passed.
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
        if is_error && message.int("code") == Some(UNAVAILABLE) {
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
    fn on_message(&mut self, message: &Message<'_>, context: &mut NodeContext<'_, '_>) {
        match message.kind {
            _ if message.in_reply_to().is_some() => self.on_response(message, context),
            "errand" => self.start_request(message, context),
            other => {
                context.reply_error(message, NOT_SUPPORTED, format!("it runs errands, and knows no {other}"))
            }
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
