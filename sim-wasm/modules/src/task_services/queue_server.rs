//! `queue-server`: one core and one queue, first in, first out. Each request occupies the core for the same while, so
//! that with 5 ms it can do 200 a second and not one more. It does not know who still waits: a request whose caller has
//! given up costs as much as any other, and that is how retries bury a server (Bronson and others, Metastable Failures in
//! Distributed Systems, 2021).
//!
//! `work {id?}` is answered with `work_ok {id?, served}` when its turn has come and the work is done; `served` counts what
//! it has finished in all its lives. A crash empties the queue; a pause holds it up.

use crate::kit::{Fields, Message, NodeContext, Protocol, ProtocolProcess};
use crate::{Module, ModuleRole};
use std::collections::BTreeMap;
use trace::{ProcessId, Value, count};

/// The module.
pub const MODULE: Module = Module {
    name: "queue-server",
    description: "Processes requests one at a time, in the order in which they arrive, and needs the same time for each: \
           `work {id?}` → `work_ok {id?, served}`. It also processes requests whose client has stopped waiting.",
    role: ModuleRole::Service,
    settings: &[count("work_ms", 10, (1, 60_000), "time to process one request, in ms")],
    factory: |settings| {
        Box::new(ProtocolProcess(QueueServer {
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
    /// Who waits for which piece of work, and what the answer says besides.
    pending: BTreeMap<u64, (ProcessId, Fields)>,
}

impl Protocol for QueueServer {
    fn restarted(&self) -> Self {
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
            _ if message.in_reply_to().is_some() => {}
            other => context.reply_error(message, 10, format!("it does work, and knows no {other}")),
        }
    }

    fn on_timer(&mut self, token: u64, context: &mut NodeContext<'_, '_>) {
        if let Some((to, mut fields)) = self.pending.remove(&token) {
            self.served += 1;
            fields.push(("served", Value::Int(self.served)));
            context.send(to, "work_ok", fields);
        }
    }

    fn variables(&self) -> Vec<(&'static str, Value)> {
        let waiting = i64::try_from(self.pending.len()).unwrap_or(i64::MAX);
        vec![("served", Value::Int(self.served)), ("waiting", Value::Int(waiting))]
    }
}
