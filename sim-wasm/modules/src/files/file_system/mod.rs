//! `file-system`: the first node is the master, and all others are chunk servers. Every node is also a gateway.

mod chunk_server;
mod gateway;
mod locations;
mod master;
mod namespace;

use crate::kit::{DiskPlan, DiskProcess, DiskProtocol, Fields, Message, NodeContext};
use crate::{Module, ModuleRole};
use gateway::FileGateway;
use master::FileMaster;
use trace::ProcessId;

pub const MODULE: Module = Module {
    name: "file-system",
    description: "A file system like GFS, for at least four nodes. The first node is the master: `mkdir {path}`, \
           `create {path}`, `delete {path}`, `rename {path, to}`, `list {}` → `{tree}` and `status {}` → \
           `{chunks, dead}`. The others store chunks of 1,024 bytes, with three copies of each. Every node serves \
           `write {path, data}`, once per created file, and `read {path}` → `{data}`. A write that fails with \
           error 0 (outcome unknown) may leave a part of its data. After 1,500 ms without a server's heartbeat, \
           the master has its chunks copied. It knows no racks, and never deletes a chunk.",
    role: ModuleRole::Node,
    settings: &[],
    factory: |_| Box::new(DiskProcess::<FileSystemNode>::default()),
};

/// The tokens of the gateway's calls are all higher.
const ROUND: u64 = 0;

#[derive(Debug, Clone, Default)]
struct FileSystemNode {
    master: FileMaster,
    gateway: FileGateway,
}

/// Returns `None` on the master itself.
pub fn remote_master(context: &NodeContext<'_, '_>) -> Option<ProcessId> {
    context.nodes().first().copied().filter(|first| *first != context.me())
}

impl DiskProtocol for FileSystemNode {
    fn on_start(&mut self, context: &mut NodeContext<'_, '_>) -> DiskPlan {
        self.on_timer(ROUND, context);
        if remote_master(context).is_some() { Ok(Vec::new()) } else { self.master.recover(context) }
    }

    fn on_message(&mut self, message: &Message<'_>, context: &mut NodeContext<'_, '_>) -> DiskPlan {
        match message.kind {
            _ if message.in_reply_to().is_some() => self.gateway.on_response(message, context),
            "write" | "read" => self.gateway.on_request(message, context),
            _ if remote_master(context).is_some() => return chunk_server::on_message(message, context),
            _ => return Ok(self.master.on_message(message, context)),
        }
        Ok(Vec::new())
    }

    fn on_timer(&mut self, token: u64, context: &mut NodeContext<'_, '_>) {
        if token != ROUND {
            self.gateway.on_timer(token, context);
        } else if let Some(master) = remote_master(context) {
            chunk_server::send_heartbeat(master, context);
            context.set_timer(ROUND, chunk_server::HEARTBEAT_MS);
        } else {
            self.master.on_round(context);
            context.set_timer(ROUND, master::ROUND_MS);
        }
    }

    fn view(&self, context: &NodeContext<'_, '_>) -> Fields {
        if remote_master(context).is_some() { chunk_server::view(context) } else { self.master.view() }
    }
}
