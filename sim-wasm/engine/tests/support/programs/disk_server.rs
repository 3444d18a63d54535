//! A server that appends values to the files `log` and `copy`. It uses no checksums and ignores sync
//! failures.

use super::{IncomingRequest, log, peers, send_value};
use engine::{Context, DiskError, Input, Process};
use std::collections::BTreeMap;
use trace::{Payload, ProcessId, Value};

#[derive(Debug, Clone)]
pub struct DiskServer {
    /// Whether requests that arrive during a sync share the next sync.
    group_commit: bool,
    delimiter: u8,
    /// The requests that wait for each pending sync, by token.
    syncing: BTreeMap<u64, Vec<IncomingRequest>>,
    waiting: Vec<IncomingRequest>,
    last_token: u64,
}

impl DiskServer {
    pub const fn new(group_commit: bool, delimiter: u8) -> Self {
        Self { group_commit, delimiter, syncing: BTreeMap::new(), waiting: Vec::new(), last_token: 0 }
    }

    fn on_message(&mut self, from: ProcessId, payload: &Payload, context: &mut Context<'_>) {
        let Some(request) = IncomingRequest::parse(from, payload) else { return };
        if let Err(error) = self.serve(request, context) {
            log(error.to_string(), context);
        }
    }

    fn serve(&mut self, request: IncomingRequest, context: &mut Context<'_>) -> Result<(), DiskError> {
        match request.kind.as_str() {
            "save" | "share" | "replicate" => {
                self.append("log", &request.value, context)?;
                self.waiting.push(request);
                if !self.group_commit || self.syncing.is_empty() {
                    self.sync("log", context);
                }
            }
            // This deliberately responds before the sync.
            "write" => {
                self.append("log", &request.value, context)?;
                request.respond(Vec::new(), context);
                self.sync("log", context);
            }
            // This deliberately responds before the write.
            "early_ack" => {
                request.respond(Vec::new(), context);
                self.append("log", &request.value, context)?;
                self.sync("log", context);
            }
            "both" => {
                self.append("log", &request.value, context)?;
                self.append("copy", &request.value, context)?;
                self.sync("log", context);
                self.waiting.push(request);
                self.sync("copy", context);
            }
            "read" => {
                let mut fields = vec![("values", self.values("log", context)?)];
                if context.disk.disk().exists("copy") {
                    fields.push(("copy", self.values("copy", context)?));
                }
                request.respond(fields, context);
            }
            _ => request.respond(Vec::new(), context),
        }
        Ok(())
    }

    fn append(&self, file: &str, value: &Value, context: &mut Context<'_>) -> Result<(), DiskError> {
        let mut line = value.to_json().into_bytes();
        line.push(self.delimiter);
        context.disk.append(file, &line, context.effects)
    }

    fn sync(&mut self, file: &str, context: &mut Context<'_>) {
        self.last_token += 1;
        self.syncing.insert(self.last_token, std::mem::take(&mut self.waiting));
        context.disk.sync(file, self.last_token, context.effects);
    }

    fn values(&self, file: &str, context: &mut Context<'_>) -> Result<Value, DiskError> {
        if !context.disk.disk().exists(file) {
            return Ok(Value::List(Vec::new()));
        }
        let bytes = context.disk.read(file, context.effects)?;
        let lines = bytes.split(|byte| *byte == self.delimiter).filter(|line| !line.is_empty());
        let value = |line: &[u8]| {
            let text = String::from_utf8_lossy(line).into_owned();
            text.parse().map_or(Value::Text(text), Value::Int)
        };
        Ok(Value::List(lines.map(value).collect()))
    }

    fn on_synced(&mut self, token: u64, context: &mut Context<'_>) {
        for request in self.syncing.remove(&token).unwrap_or_default() {
            if request.kind == "share" {
                peers(context)
                    .into_iter()
                    .for_each(|peer| send_value(peer, "replicate", &request.value, context));
            }
            request.respond(Vec::new(), context);
        }
        if !self.waiting.is_empty() {
            self.sync("log", context);
        }
    }
}

impl Process for DiskServer {
    fn handle(&mut self, input: Input<'_>, context: &mut Context<'_>) {
        match input {
            Input::Message(delivery) => self.on_message(delivery.from, delivery.payload, context),
            Input::Synced { token, .. } => self.on_synced(token, context),
            _ => {}
        }
    }

    fn on_crash(&mut self) {
        *self = Self::new(self.group_commit, self.delimiter);
    }

    fn fork(&self) -> Option<Box<dyn Process>> {
        Some(Box::new(self.clone()))
    }
}
