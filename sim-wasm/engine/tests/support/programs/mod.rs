//! Small programs for transcripts, each a few dozen lines, and the few words that they share. Each
//! relies on something that a fault takes away; none of them is a model of how to do it.

mod disk_server;
mod lease_node;
mod memory_server;
mod stream_node;

use engine::{Context, Effect, Process};
use std::sync::Arc;
use trace::{Payload, ProcessId, Value};

/// A program by the name that scripts use.
pub fn program(name: &str) -> Box<dyn Process> {
    match name {
        "clerk" => Box::new(memory_server::MemoryServer::default()),
        "keeper" => Box::new(disk_server::DiskServer::new(false, b'\n')),
        "grouping-keeper" => Box::new(disk_server::DiskServer::new(true, b'\n')),
        "comma-keeper" => Box::new(disk_server::DiskServer::new(false, b',')),
        "lessee" => Box::new(lease_node::LeaseNode::default()),
        "talker" => Box::new(stream_node::StreamNode::default()),
        other => panic!("no program is called {other:?}"),
    }
}

/// What somebody wants to know, kept until it can be answered.
#[derive(Debug, Clone)]
pub struct IncomingRequest {
    pub from: ProcessId,
    pub kind: String,
    pub value: Value,
    id: Option<Value>,
}

impl IncomingRequest {
    /// Reads a message; `None` when it is no body of a type.
    pub fn parse(from: ProcessId, payload: &Payload) -> Option<Self> {
        let Payload::Body(body) = payload else { return None };
        let kind = body.get("type")?.as_text()?.to_owned();
        let value = body.get("value").cloned().unwrap_or(Value::Null);
        Some(Self { from, kind, value, id: body.get("msg_id").cloned() })
    }

    /// Answers it, if it asks for an answer.
    pub fn respond(&self, fields: Vec<(&str, Value)>, context: &mut Context<'_>) {
        let Some(id) = &self.id else { return };
        let kind = ("type", Value::text(format!("{}_ok", self.kind)));
        let body = [kind].into_iter().chain(fields).chain([("in_reply_to", id.clone())]);
        send(self.from, Value::map(body), context);
    }
}

/// Sends a message of a type with a value.
pub fn send_value(to: ProcessId, kind: &str, value: &Value, context: &mut Context<'_>) {
    send(to, Value::map([("type", Value::text(kind)), ("value", value.clone())]), context);
}

fn send(to: ProcessId, body: Value, context: &mut Context<'_>) {
    context.effects.push(Effect::Send { to, payload: Arc::new(Payload::Body(body)) });
}

/// The other members of the cluster, as they are now.
pub fn peers(context: &Context<'_>) -> Vec<ProcessId> {
    context.directory.nodes.iter().copied().filter(|node| *node != context.me).collect()
}

/// Shows a line.
pub fn log(text: impl Into<String>, context: &mut Context<'_>) {
    context.effects.push(Effect::Log(text.into()));
}
