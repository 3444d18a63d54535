//! `windowed-counter`: deduplicates requests with bounded memory. A server can't keep every response, and a
//! fixed-size cache misses old duplicates. Only the client knows which responses it still needs, so it tells
//! the server.
//!
//! A client numbers its requests from 1 (`seq`). Each request carries a watermark (`done_below`), the lowest
//! number that has no response yet. The server drops the responses below the watermark, and ignores late
//! duplicates of those requests. A restarted client counts from 1 again, with a higher incarnation (`life`).
//! Late duplicates carry old watermarks and incarnations, so the server never lowers either.
//!
//! The server logs each executed request, and responds only after the sync. After a crash it replays the
//! journal, which restores the total, the windows and the responses. After a failed sync it stops responding
//! until it restarts.
//!
//! Each request is executed at most once, and its duplicates get the same response. For a client with 8
//! pending requests, the server stores 8 responses and two numbers. It can't detect a client that reuses a
//! number, or retries below its own watermark.
//!
//! | request | response |
//! | --- | --- |
//! | `add {client, life, seq, done_below, delta}` | `add_ok {total}`, or none if the request is obsolete |
//! | `read {}` | `read_ok {total, runs}`, with each executed request as `[client, life, seq]` |
//!
//! The view has the largest state of any client: `{"answers_for_one_client", "other_values_for_one_client"}`.
//!
//! See Birrell and Nelson, Implementing Remote Procedure Calls (1984), and Lee and others, Implementing
//! Linearizability at Large Scale and Low Latency (2015).

use crate::kit::error_codes::{MALFORMED, NOT_SUPPORTED};
use crate::kit::{Fields, Message, NodeContext, Protocol, ProtocolProcess, ReplyTo, list};
use crate::{Module, ModuleRole};
use engine::DiskError;
use std::collections::BTreeMap;
use trace::Value;

pub const MODULE: Module = Module {
    name: "windowed-counter",
    description: "Counts every request exactly once, even if it arrives several times: `add {client, life, seq, \
           done_below, delta}` → `add_ok {total}`, `read {}` → `read_ok {total, runs}`. For each client it keeps \
           only the responses from number `done_below` on.",
    role: ModuleRole::Node,
    settings: &[],
    factory: |_| Box::new(ProtocolProcess::new(WindowedCounter::default())),
};

const JOURNAL_FILE: &str = "journal";
/// Besides the responses, the server stores a client's incarnation and watermark.
const OTHER_VALUES_PER_CLIENT: i64 = 2;

#[derive(Debug, Clone)]
struct AddRequest {
    client: String,
    incarnation: i64,
    seq: i64,
    done_below: i64,
    delta: i64,
}

impl AddRequest {
    /// Parses a message body or a journal entry.
    fn parse(body: &Value) -> Option<Self> {
        let number = |field| body.get(field).and_then(Value::as_int);
        Some(Self {
            client: body.get("client")?.as_text()?.to_owned(),
            incarnation: number("life")?,
            seq: number("seq")?,
            done_below: number("done_below")?,
            delta: number("delta")?,
        })
    }

    fn to_line(&self) -> String {
        let numbers = [
            ("life", Value::Int(self.incarnation)),
            ("seq", Value::Int(self.seq)),
            ("done_below", Value::Int(self.done_below)),
            ("delta", Value::Int(self.delta)),
        ];
        Value::map([("client", Value::text(&*self.client))].into_iter().chain(numbers)).to_json()
    }
}

/// The deduplication state of one client.
#[derive(Debug, Clone, Default)]
struct DedupWindow {
    incarnation: i64,
    done_below: i64,
    /// Maps each executed `seq` from the watermark on to the total in its response.
    responses: BTreeMap<i64, i64>,
}

enum DedupStatus {
    /// The client no longer waits for a response.
    Obsolete,
    /// The request was already executed, and returned this total.
    Duplicate(i64),
    New,
}

impl DedupWindow {
    fn advance(&mut self, add: &AddRequest) -> DedupStatus {
        if add.incarnation < self.incarnation {
            return DedupStatus::Obsolete;
        }
        if add.incarnation > self.incarnation {
            *self = Self { incarnation: add.incarnation, ..Self::default() };
        }
        if add.done_below > self.done_below {
            self.done_below = add.done_below;
            self.responses.retain(|seq, _| *seq >= add.done_below);
        }
        match self.responses.get(&add.seq) {
            _ if add.seq < self.done_below => DedupStatus::Obsolete,
            Some(total) => DedupStatus::Duplicate(*total),
            None => DedupStatus::New,
        }
    }
}

#[derive(Debug, Clone, Default)]
struct WindowedCounter {
    is_disk_healthy: bool,
    total: i64,
    executions: Vec<Value>,
    windows: BTreeMap<String, DedupWindow>,
    /// The client and total of each response that waits for the disk, by sync token.
    waiting: BTreeMap<u64, (ReplyTo, i64)>,
    last_sync_token: u64,
}

impl WindowedCounter {
    /// Replays the journal. It needs no sync, because data that survived a crash is durable.
    fn recover(&mut self, context: &mut NodeContext<'_, '_>) -> Result<(), DiskError> {
        context.truncate_torn_line(JOURNAL_FILE)?;
        for line in context.read_lines(JOURNAL_FILE)? {
            // Skip lines that a crash corrupted.
            let Some(add) = Value::from_json(&line).ok().as_ref().and_then(AddRequest::parse) else {
                continue;
            };
            if let DedupStatus::New = self.windows.entry(add.client.clone()).or_default().advance(&add) {
                self.execute(&add);
            }
        }
        Ok(())
    }

    fn execute(&mut self, add: &AddRequest) -> i64 {
        self.total = self.total.saturating_add(add.delta);
        self.executions.push(list([
            Value::text(&*add.client),
            Value::Int(add.incarnation),
            Value::Int(add.seq),
        ]));
        let window = self.windows.entry(add.client.clone()).or_default();
        window.responses.insert(add.seq, self.total);
        self.total
    }

    fn on_add(&mut self, message: &Message<'_>, context: &mut NodeContext<'_, '_>) {
        let Some(add) = AddRequest::parse(message.body) else {
            context.reply_error(
                message,
                MALFORMED,
                "an add has a client, a life, a seq, a done_below and a delta",
            );
            return;
        };
        let total = match self.windows.entry(add.client.clone()).or_default().advance(&add) {
            DedupStatus::Obsolete => return,
            DedupStatus::Duplicate(total) => total,
            // The disk is full. Drop the request, so that the client retries it.
            DedupStatus::New if context.append_line(JOURNAL_FILE, &add.to_line()).is_err() => return,
            DedupStatus::New => self.execute(&add),
        };
        // A duplicate needs a sync too, because the original's journal entry may not be durable yet.
        self.last_sync_token += 1;
        self.waiting.insert(self.last_sync_token, (ReplyTo::new(message), total));
        context.sync(JOURNAL_FILE, self.last_sync_token);
    }

    fn on_read(&self, message: &Message<'_>, context: &mut NodeContext<'_, '_>) {
        let fields = [("total", Value::Int(self.total)), ("runs", Value::List(self.executions.clone()))];
        context.reply(message, "read_ok", fields);
    }

    fn responses_max(&self) -> Value {
        let max = self.windows.values().map(|window| window.responses.len()).max().unwrap_or_default();
        Value::Int(i64::try_from(max).unwrap_or(i64::MAX))
    }
}

impl Protocol for WindowedCounter {
    fn on_start(&mut self, context: &mut NodeContext<'_, '_>) {
        self.is_disk_healthy = self.recover(context).is_ok();
    }

    fn on_message(&mut self, message: &Message<'_>, context: &mut NodeContext<'_, '_>) {
        match message.kind {
            _ if message.in_reply_to().is_some() || !self.is_disk_healthy => {}
            "add" => self.on_add(message, context),
            "read" => self.on_read(message, context),
            other => context.reply_error(message, NOT_SUPPORTED, format!("it adds up, and knows no {other}")),
        }
    }

    fn on_synced(&mut self, token: u64, ok: bool, context: &mut NodeContext<'_, '_>) {
        self.is_disk_healthy &= ok;
        let Some((reply_to, total)) = self.waiting.remove(&token).filter(|_| self.is_disk_healthy) else {
            return;
        };
        reply_to.reply("add_ok", [("total", Value::Int(total))], context);
    }

    fn view(&self, _context: &NodeContext<'_, '_>) -> Option<Value> {
        let others = if self.windows.is_empty() { 0 } else { OTHER_VALUES_PER_CLIENT };
        Some(Value::map([
            ("answers_for_one_client", self.responses_max()),
            ("other_values_for_one_client", Value::Int(others)),
        ]))
    }

    fn variables(&self) -> Fields {
        let watermarks =
            self.windows.iter().map(|(client, window)| (&**client, Value::Int(window.done_below)));
        vec![
            ("total", Value::Int(self.total)),
            ("answers_for_one_client", self.responses_max()),
            ("marks", Value::map(watermarks)),
        ]
    }
}
