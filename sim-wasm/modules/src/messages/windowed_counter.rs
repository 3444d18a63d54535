//! `windowed-counter`: does no request twice, and remembers just enough for that. To a server a copy of a request looks
//! like a request. It could keep every answer that it ever gave, or the newest thousand, and meet a copy of one older than
//! that. Which answers can still be asked for, only the client knows; so it says it.
//!
//! A client numbers its requests 1, 2, 3, ... (`seq`), and puts into each the lowest number of which it has no answer yet
//! (`done_below`). What is below that mark is over: its answers are dropped, and the mark alone tells that a late copy of
//! it is nothing new. A client that restarts counts anew, in a higher `life`; the former ones are over then. Marks and
//! lives come with late copies, too, so they only ever grow (Birrell and Nelson, Implementing Remote Procedure Calls,
//! 1984; Lee and others, Implementing Linearizability at Large Scale and Low Latency, 2015).
//!
//! Each run is a line of the journal, and nothing is told before that is safe. What the lines say is done once more after a
//! crash, in their order, which gives the same sums, windows and answers.
//!
//! What it promises: each request is run at most once, and as long as it is open each copy gets the same answer; of a
//! client with 8 requests open it keeps 8 answers and two numbers. What it does not: to notice a client that numbers two
//! requests alike, or says done and asks again. When a sync fails it trusts its disk no more, and is silent until it is
//! restarted.
//!
//! | message | answer |
//! | --- | --- |
//! | `add {client, life, seq, done_below, delta}` | `add_ok {total}`; nothing for a request that is over |
//! | `read {}` | `read_ok {total, runs}`: what was added up, and each run as `[client, life, seq]` |
//!
//! Its view is the most that it keeps of one client: `{"answers_for_one_client", "other_values_for_one_client"}`.

use crate::kit::{Fields, Message, NodeContext, Protocol, ProtocolProcess, ReplyTo, list};
use crate::{Module, ModuleRole};
use engine::DiskError;
use std::collections::BTreeMap;
use trace::Value;

/// The module.
pub const MODULE: Module = Module {
    name: "windowed-counter",
    description: "Counts every request exactly once, even if it arrives several times: `add {client, life, seq, \
           done_below, delta}` → `add_ok {total}`, `read {}` → `read_ok {total, runs}`. For each client it keeps \
           only the responses from number `done_below` on.",
    role: ModuleRole::Node,
    settings: &[],
    factory: |_| Box::new(ProtocolProcess(WindowedCounter::default())),
};

const JOURNAL_FILE: &str = "journal";
/// The life and the mark, which are kept of each client beside its answers.
const OTHER_VALUES_PER_CLIENT: i64 = 2;

/// A client's request.
#[derive(Debug, Clone)]
struct AddRequest {
    client: String,
    incarnation: i64,
    seq: i64,
    done_below: i64,
    delta: i64,
}

impl AddRequest {
    /// Reads one from a message, or from a line of the journal.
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

/// What is remembered of a client.
#[derive(Debug, Clone, Default)]
struct DedupWindow {
    incarnation: i64,
    done_below: i64,
    /// The total that was told for each number from the mark on.
    responses: BTreeMap<i64, i64>,
}

/// What a copy is to a window that has heard what the copy says.
enum DedupStatus {
    /// Its request is over: nobody waits.
    Obsolete,
    /// Its request was run, with this answer.
    Duplicate(i64),
    /// It is the first.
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
    /// Whether its disk can be trusted.
    is_disk_healthy: bool,
    total: i64,
    executions: Vec<Value>,
    windows: BTreeMap<String, DedupWindow>,
    /// Who waits for which sync, to be told which total.
    waiting: BTreeMap<u64, (ReplyTo, i64)>,
    last_sync_token: u64,
}

impl WindowedCounter {
    /// Does what was written down: what the disk has after a crash is safe.
    fn recover(&mut self, context: &mut NodeContext<'_, '_>) -> Result<(), DiskError> {
        context.truncate_torn_line(JOURNAL_FILE)?;
        for line in context.read_lines(JOURNAL_FILE)? {
            // Noise that a crash has left is no request.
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
            context.reply_error(message, 12, "an add has a client, a life, a seq, a done_below and a delta");
            return;
        };
        let total = match self.windows.entry(add.client.clone()).or_default().advance(&add) {
            DedupStatus::Obsolete => return,
            DedupStatus::Duplicate(total) => total,
            // Where there is no room for the line, nothing is done; who asks again may have more luck.
            DedupStatus::New if context.append_line(JOURNAL_FILE, &add.to_line()).is_err() => return,
            DedupStatus::New => self.execute(&add),
        };
        // The line of an earlier copy may not be safe yet either.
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
    fn restarted(&self) -> Self {
        Self::default()
    }

    fn on_start(&mut self, context: &mut NodeContext<'_, '_>) {
        self.is_disk_healthy = self.recover(context).is_ok();
    }

    fn on_message(&mut self, message: &Message<'_>, context: &mut NodeContext<'_, '_>) {
        match message.kind {
            _ if message.in_reply_to().is_some() || !self.is_disk_healthy => {}
            "add" => self.on_add(message, context),
            "read" => self.on_read(message, context),
            other => context.reply_error(message, 10, format!("it adds up, and knows no {other}")),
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
