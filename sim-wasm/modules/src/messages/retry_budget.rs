//! `retry-budget`: one layer in a chain of services, with a shared limit on retries.
//!
//! If each of three layers makes three attempts, one request causes 27 calls to a server that is already
//! failing. This can prolong an outage after its cause is gone (Bronson and others, Metastable Failures in
//! Distributed Systems, 2021).
//!
//! So each node has a token bucket. A first attempt is free and earns a tenth of a token, and a retry costs
//! one token. The bucket starts full and holds ten tokens. Without a token the node returns the error
//! immediately, because waiting would build a queue. See gRPC's retry throttling (Eisen and Gribkoff, 2017)
//! and Site Reliability Engineering (2016, chapter 21).
//!
//! A layer that gets m requests in any interval makes at most 1.1 m + 10 calls. So n requests cause at most
//! 1.331 n + 33.1 calls below three layers. A request may be processed more than once, and not every failure
//! is retried.
//!
//! Each node forwards `work {id}` to the node that joined after it, and the last node forwards it to the
//! service `server`. A layer makes at most three attempts, without backoff. The last layer's timeout is 100
//! ms. Every other layer waits for three timeouts of the next layer, plus 50 ms. A final timeout results in
//! error 0 (outcome unknown).

use crate::kit::error_codes::{NOT_SUPPORTED, OUTCOME_UNKNOWN};
use crate::kit::{Fields, Message, NodeContext, Protocol, ProtocolProcess, ReplyTo, RpcTable};
use crate::{Module, ModuleRole};
use trace::{ProcessId, Value};

pub const MODULE: Module = Module {
    name: "retry-budget",
    description: "One layer of a chain of services. It forwards `work {id}` to the next node, and the last node forwards \
           it to the service `server`. It makes at most three attempts per request. Each retry costs one token of a \
           retry budget, and ten requests earn one token.",
    role: ModuleRole::Node,
    settings: &[],
    factory: |_| Box::new(ProtocolProcess::new(RetryLayer::default())),
};

const ATTEMPTS_MAX: u32 = 3;
const LAST_LAYER_TIMEOUT_MS: u64 = 100;
const TIMEOUT_MARGIN_MS: u64 = 50;

/// The balance of the token bucket, in tenths of a token.
#[derive(Debug, Clone, Copy)]
pub(super) struct RetryBudget(i64);

impl Default for RetryBudget {
    fn default() -> Self {
        Self(Self::MAX)
    }
}

impl RetryBudget {
    const TOKEN: i64 = 10;
    const MAX: i64 = 10 * Self::TOKEN;

    pub fn deposit(&mut self) {
        self.0 = Self::MAX.min(self.0 + 1);
    }

    /// Takes one token for a retry, or returns false if there is none.
    pub const fn try_withdraw(&mut self) -> bool {
        let has_token = self.0 >= Self::TOKEN;
        if has_token {
            self.0 -= Self::TOKEN;
        }
        has_token
    }
}

#[derive(Debug, Clone, Default)]
struct RetryLayer {
    budget: RetryBudget,
    attempts: RpcTable<ForwardedRequest>,
}

#[derive(Debug, Clone)]
struct ForwardedRequest {
    reply_to: ReplyTo,
    id: Value,
    attempts: u32,
}

impl RetryLayer {
    /// For a retry, the caller must already have taken a token from the budget.
    fn send_attempt(&mut self, request: ForwardedRequest, context: &mut NodeContext<'_, '_>) {
        let Some(NextLayer { process: downstream, timeout_ms }) = downstream(context) else {
            request.reply_to.reply_error(OUTCOME_UNKNOWN, "there is nobody below", context);
            return;
        };
        let work = Value::map([("type", Value::text("work")), ("id", request.id.clone())]);
        let request = ForwardedRequest { attempts: request.attempts + 1, ..request };
        self.attempts.send_with_timeout(timeout_ms, downstream, &work, request, context);
    }

    fn try_reserve_retry(&mut self, request: &ForwardedRequest) -> bool {
        request.attempts < ATTEMPTS_MAX && self.budget.try_withdraw()
    }

    fn on_response(&mut self, message: &Message<'_>, context: &mut NodeContext<'_, '_>) {
        let Some(request) = self.attempts.complete(message, context) else { return };
        if message.kind == "error" && self.try_reserve_retry(&request) {
            self.send_attempt(request, context);
        } else {
            request.reply_to.forward(message, context);
        }
    }
}

struct NextLayer {
    process: ProcessId,
    timeout_ms: u64,
}

/// Returns the next process in the chain, and the timeout in ms for a call to it.
fn downstream(context: &NodeContext<'_, '_>) -> Option<NextLayer> {
    let mut later_nodes = context.nodes().into_iter().skip_while(|node| *node != context.me()).skip(1);
    let Some(next) = later_nodes.next() else {
        return Some(NextLayer { process: context.lookup("server")?, timeout_ms: LAST_LAYER_TIMEOUT_MS });
    };
    let layers_below = 1 + later_nodes.count();
    let add_layer = |ms: u64, _| ms.saturating_mul(u64::from(ATTEMPTS_MAX)).saturating_add(TIMEOUT_MARGIN_MS);
    Some(NextLayer { process: next, timeout_ms: (0..layers_below).fold(LAST_LAYER_TIMEOUT_MS, add_layer) })
}

impl Protocol for RetryLayer {
    fn on_message(&mut self, message: &Message<'_>, context: &mut NodeContext<'_, '_>) {
        match message.kind {
            _ if message.in_reply_to().is_some() => self.on_response(message, context),
            "work" => {
                self.budget.deposit();
                let id = message.get("id").cloned().unwrap_or(Value::Null);
                self.send_attempt(
                    ForwardedRequest { reply_to: ReplyTo::new(message), id, attempts: 0 },
                    context,
                );
            }
            other => context.reply_error(
                message,
                NOT_SUPPORTED,
                format!("it passes on work, and knows no {other}"),
            ),
        }
    }

    fn on_timer(&mut self, token: u64, context: &mut NodeContext<'_, '_>) {
        let Some(request) = self.attempts.expire(token) else { return };
        if self.try_reserve_retry(&request) {
            self.send_attempt(request, context);
        } else {
            request.reply_to.reply_error(OUTCOME_UNKNOWN, "there was no answer in time", context);
        }
    }

    fn variables(&self) -> Fields {
        vec![("purse_tenths", Value::Int(self.budget.0)), ("under_way", self.attempts.count())]
    }
}
