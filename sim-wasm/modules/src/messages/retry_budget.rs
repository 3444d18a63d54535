//! `retry-budget`: a layer in a chain of services, which asks again when a call fails, but for all its requests together
//! not more often than it can pay for. A lost message is worth a retry. A server that answers nobody is not; and where each
//! of three layers tries three times, a request becomes 27 calls just when the server can do none. That keeps an outage
//! alive long after its cause is gone (Bronson and others, Metastable Failures in Distributed Systems, 2021).
//!
//! So a node has one purse for all retries. The first try of a request is free, and earns a tenth of a token; a retry
//! costs one; ten tokens are saved at most, and a life begins with ten (gRPC's retry throttling, by Eisen and Gribkoff,
//! 2017; Site Reliability Engineering, 2016, chapter 21). Without a token the error goes up at once: to wait for one
//! would make a queue.
//!
//! What it promises: who is asked m times, in any stretch of time, asks the next one 1.1 m + 10 times at most, so the
//! server below three layers is called at most 1.331 n + 33.1 times for n requests. What it does not: that a request is
//! worked on once, nor that there is a retry for each failure while many fail.
//!
//! `work {id}` is passed down, from each node to the one that joined after it, and from the last to the service `server`;
//! the answer is passed up. A layer makes three tries at most, with no pause between. It waits 100 ms for each when it is
//! the lowest; the others wait for three tries of the layer below and 50 ms more. Silence is told as error 0.

use crate::kit::{Fields, Message, NodeContext, Protocol, ProtocolProcess, ReplyTo, RpcTable};
use crate::{Module, ModuleRole};
use trace::{ProcessId, Value};

/// The module.
pub const MODULE: Module = Module {
    name: "retry-budget",
    description: "One layer of a chain of services. It forwards `work {id}` to the next node, and the last node forwards \
           it to the service `server`. It makes at most three attempts per request. Each retry costs one token of a \
           retry budget, and ten requests earn one token.",
    role: ModuleRole::Node,
    settings: &[],
    factory: |_| Box::new(ProtocolProcess(RetryLayer::new())),
};

const ATTEMPTS_MAX: u32 = 3;
/// How long the lowest layer waits for an answer, and how much longer than all tries of the one below the others do.
const LAST_LAYER_TIMEOUT_MS: u64 = 100;
const TIMEOUT_MARGIN_MS: u64 = 50;

/// What can be spent on retries, in tenths of a token, so that ten tenths are one.
#[derive(Debug, Clone, Copy)]
struct RetryBudget(i64);

impl RetryBudget {
    const TOKEN: i64 = 10;
    const MAX: i64 = 10 * Self::TOKEN;

    fn deposit(&mut self) {
        self.0 = Self::MAX.min(self.0 + 1);
    }

    /// Pays for a retry; says whether there was a token to pay with.
    const fn try_withdraw(&mut self) -> bool {
        let has_token = self.0 >= Self::TOKEN;
        if has_token {
            self.0 -= Self::TOKEN;
        }
        has_token
    }
}

#[derive(Debug, Clone)]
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
    fn new() -> Self {
        Self { budget: RetryBudget(RetryBudget::MAX), attempts: RpcTable::default() }
    }

    /// One more try, which somebody has paid for.
    fn send_attempt(&mut self, request: ForwardedRequest, context: &mut NodeContext<'_, '_>) {
        let Some((downstream, timeout_ms)) = downstream(context) else {
            request.reply_to.reply_error(0, "there is nobody below", context);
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

/// Who is asked, and how long it takes at most.
fn downstream(context: &NodeContext<'_, '_>) -> Option<(ProcessId, u64)> {
    let mut later_nodes = context.nodes().into_iter().skip_while(|node| *node != context.me()).skip(1);
    let Some(next) = later_nodes.next() else {
        return Some((context.lookup("server")?, LAST_LAYER_TIMEOUT_MS));
    };
    let layers_below = 1 + later_nodes.count();
    let add_layer = |ms: u64, _| ms.saturating_mul(u64::from(ATTEMPTS_MAX)).saturating_add(TIMEOUT_MARGIN_MS);
    Some((next, (0..layers_below).fold(LAST_LAYER_TIMEOUT_MS, add_layer)))
}

impl Protocol for RetryLayer {
    fn restarted(&self) -> Self {
        Self::new()
    }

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
            other => context.reply_error(message, 10, format!("it passes on work, and knows no {other}")),
        }
    }

    fn on_timer(&mut self, token: u64, context: &mut NodeContext<'_, '_>) {
        let Some(request) = self.attempts.expire(token) else { return };
        if self.try_reserve_retry(&request) {
            self.send_attempt(request, context);
        } else {
            request.reply_to.reply_error(0, "there was no answer in time", context);
        }
    }

    fn variables(&self) -> Fields {
        vec![("purse_tenths", Value::Int(self.budget.0)), ("under_way", self.attempts.count())]
    }
}
