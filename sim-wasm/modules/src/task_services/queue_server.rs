//! `queue-server`: a server with one core and a FIFO queue. Every request takes the same time, so 5 ms gives
//! a capacity of 200 requests per second. It also processes requests whose client has timed out, so retries
//! can overload it. See Bronson and others, Metastable Failures in Distributed Systems (2021).
//!
//! The response to `work {id?}` is `work_ok {id?, served}`, where `served` counts the finished requests of
//! all incarnations. A crash empties the queue, and a pause blocks it.

use crate::kit::error_codes::NOT_SUPPORTED;
use crate::kit::{Fields, Message, NodeContext, Protocol, ProtocolProcess};
use crate::{Module, ModuleRole};
use settings::count;
use std::collections::BTreeMap;
use trace::{ProcessId, Value};

pub const MODULE: Module = Module {
    name: "queue-server",
    description: "Processes requests one at a time, in the order in which they arrive, and needs the same time for each: \
           `work {id?}` → `work_ok {id?, served}`. It also processes requests whose client has stopped waiting. \
           `ping {}` → `ping_ok {}` skips the queue.",
    role: ModuleRole::Service,
    settings: &[count("work_ms", 10, 1..=60_000, "time to process one request, in ms")],
    factory: |settings| {
        Box::new(ProtocolProcess::new(QueueServer {
            work_ms: settings.count("work_ms"),
            served: 0,
            last_token: 0,
            pending: BTreeMap::new(),
        }))
    },
};

#[derive(Debug, Clone)]
struct QueueServer {
    work_ms: u64,
    served: i64,
    last_token: u64,
    /// The client and response fields of each queued request, by work token.
    pending: BTreeMap<u64, (ProcessId, Fields)>,
}

impl Protocol for QueueServer {
    fn restarted(&self, _initial: &Self) -> Self {
        Self { pending: BTreeMap::new(), ..self.clone() }
    }

    fn on_message(&mut self, message: &Message<'_>, context: &mut NodeContext<'_, '_>) {
        match message.kind {
            "work" => {
                let in_reply_to = message.get("msg_id").map(|id| ("in_reply_to", id.clone()));
                let id = message.get("id").map(|id| ("id", id.clone()));
                self.last_token += 1;
                self.pending
                    .insert(self.last_token, (message.from, in_reply_to.into_iter().chain(id).collect()));
                context.start_work(self.last_token, self.work_ms);
            }
            "ping" => context.reply(message, "ping_ok", []),
            _ if message.in_reply_to().is_some() => {}
            other => {
                context.reply_error(message, NOT_SUPPORTED, format!("it does work, and knows no {other}"))
            }
        }
    }

    fn on_timer(&mut self, token: u64, context: &mut NodeContext<'_, '_>) {
        if let Some((to, mut fields)) = self.pending.remove(&token) {
            self.served += 1;
            fields.push(("served", Value::Int(self.served)));
            context.send(to, "work_ok", fields);
        }
    }

    fn view(&self, _context: &NodeContext<'_, '_>) -> Option<Value> {
        Some(Value::map(self.variables()))
    }

    fn variables(&self) -> Vec<(&'static str, Value)> {
        let waiting = i64::try_from(self.pending.len()).unwrap_or(i64::MAX);
        vec![("served", Value::Int(self.served)), ("waiting", Value::Int(waiting))]
    }
}
