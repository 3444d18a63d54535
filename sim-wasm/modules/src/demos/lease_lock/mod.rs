//! `lease-lock`: workers take a lock with a lease before they write to a store, which can check fencing tokens.
//!
//! | to | message | response |
//! | --- | --- | --- |
//! | lock server | `acquire {}` | `acquire_ok {token}`, or error 11 while the lock is taken |
//! | lock server | `release {token}` | none |
//! | store | `write {token, value}` | `write_ok`, or error 22 if fencing is on and the token is stale |

mod server;
mod store;
mod worker;

use super::saved_request::saved_request;
use crate::kit::{DurableProcess, DurableProtocol, Fields, Message, NodeContext, Picture, PictureData, Save};
use crate::{Module, ModuleRole};
use trace::{ProcessId, Value};

pub const MODULE: Module = Module {
    name: "lease-lock",
    description: "A lock with a lease of 150 ms, for at least three nodes. The last node is a store, the one before \
           it is the lock server, and the others are workers. After `work {}` → `work_ok`, a worker takes the \
           lock, works for 50 ms and writes to the store. After `set {fencing: true}` → `set_ok`, the store \
           rejects stale fencing tokens with error 22 (precondition failed).",
    role: ModuleRole::Node,
    settings: &[],
    factory: |_| Box::new(DurableProcess::new(LeaseLock::default())),
};

#[derive(Debug, Clone, Copy)]
enum LockRole {
    Worker { server: ProcessId, store: ProcessId },
    Server,
    Store,
}

fn role(context: &NodeContext<'_, '_>) -> LockRole {
    match *context.nodes() {
        [.., server, _] if server == context.me() => LockRole::Server,
        [.., server, store] if store != context.me() => LockRole::Worker { server, store },
        _ => LockRole::Store,
    }
}

/// A node uses only the part for its role.
#[derive(Debug, Clone, Default)]
struct LeaseLock {
    worker: worker::LockWorker,
    server: server::LockServer,
    store: store::FencedStore,
}

impl DurableProtocol for LeaseLock {
    fn apply(&mut self, record: &Value, context: &NodeContext<'_, '_>) {
        match role(context) {
            LockRole::Worker { .. } => {}
            LockRole::Server => self.server.apply(record),
            LockRole::Store => self.store.apply(record),
        }
    }

    fn on_start(&mut self, context: &mut NodeContext<'_, '_>) {
        self.server.start_lease(context);
    }

    fn on_message(&mut self, message: &Message<'_>, context: &mut NodeContext<'_, '_>) -> Option<Save> {
        match role(context) {
            LockRole::Worker { server, .. } => {
                self.worker.on_message(message, server, context);
                None
            }
            LockRole::Server => self.server.on_message(message, context),
            LockRole::Store => self.store.on_message(message, context),
        }
    }

    fn on_timer(&mut self, _token: u64, context: &mut NodeContext<'_, '_>) -> Option<Save> {
        let LockRole::Worker { server, store } = role(context) else {
            return self.server.end_lease("expired");
        };
        self.worker.on_timer(server, store, context);
        None
    }

    fn on_saved(&mut self, record: &Value, context: &mut NodeContext<'_, '_>) -> Option<Save> {
        self.server.note_ending(context);
        let request = saved_request(record, context)?;
        match role(context) {
            LockRole::Server => self.server.grant(&request, context),
            _ => self.store.confirm(&request, context),
        }
        None
    }

    fn view(&self, context: &NodeContext<'_, '_>) -> Fields {
        match role(context) {
            LockRole::Worker { .. } => self.worker.view(),
            LockRole::Server => self.server.view(),
            LockRole::Store => self.store.view(),
        }
    }

    fn picture(&self, context: &NodeContext<'_, '_>) -> Option<Value> {
        let me = context.my_name();
        let picture = Picture::new("intervals", "Leases, work under the lock, and writes").empty_row(me);
        let part = match role(context) {
            LockRole::Worker { .. } => self.worker.history.draw(picture).entry("notes", me, "worker"),
            LockRole::Server => self.server.draw(picture, context).entry("notes", me, "leases"),
            LockRole::Store => self.store.draw(picture, me),
        };
        Some(part.into_value())
    }
}
