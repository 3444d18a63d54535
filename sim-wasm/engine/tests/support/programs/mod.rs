//! Small programs for the golden transcripts. Each deliberately makes an assumption that some fault breaks,
//! so don't copy them.

mod disk_server;
mod lease_node;
mod memory_server;
mod stream_node;

use engine::{Context, Effect, Process};
use std::sync::Arc;
use trace::{Payload, ProcessId, Value};

/// Creates a program from its name in scripts.
pub fn program(name: &str) -> Box<dyn Process> {
    match name {
        "memory-server" => Box::new(memory_server::MemoryServer::default()),
        "disk-server" => Box::new(disk_server::DiskServer::new(false, b'\n')),
        "group-commit-server" => Box::new(disk_server::DiskServer::new(true, b'\n')),
        "comma-disk-server" => Box::new(disk_server::DiskServer::new(false, b',')),
        "lease-node" => Box::new(lease_node::LeaseNode::default()),
        "stream-node" => Box::new(stream_node::StreamNode::default()),
        other => panic!("unknown program {other:?}"),
    }
}

#[derive(Debug, Clone)]
pub struct IncomingRequest {
    pub from: ProcessId,
    pub kind: String,
    pub value: Value,
    id: Option<Value>,
}

impl IncomingRequest {
    /// Returns `None` unless the payload is a body with a `type`.
    pub fn parse(from: ProcessId, payload: &Payload) -> Option<Self> {
        let Payload::Body(body) = payload else { return None };
        let kind = body.get("type")?.as_text()?.to_owned();
        let value = body.get("value").cloned().unwrap_or(Value::Null);
        Some(Self { from, kind, value, id: body.get("msg_id").cloned() })
    }

    /// Sends a response, unless the request has no `msg_id`.
    pub fn respond(&self, fields: Vec<(&str, Value)>, context: &mut Context<'_>) {
        let Some(id) = &self.id else { return };
        let kind = ("type", Value::text(format!("{}_ok", self.kind)));
        let body = [kind].into_iter().chain(fields).chain([("in_reply_to", id.clone())]);
        send(self.from, Value::map(body), context);
    }
}

pub fn send_value(to: ProcessId, kind: &str, value: &Value, context: &mut Context<'_>) {
    send(to, Value::map([("type", Value::text(kind)), ("value", value.clone())]), context);
}

fn send(to: ProcessId, body: Value, context: &mut Context<'_>) {
    context.effects.push(Effect::Send { to, payload: Arc::new(Payload::Body(body)) });
}

pub fn peers(context: &Context<'_>) -> Vec<ProcessId> {
    context.directory.nodes.iter().copied().filter(|node| *node != context.me).collect()
}

pub fn log(text: impl Into<String>, context: &mut Context<'_>) {
    context.effects.push(Effect::Log(text.into()));
}
