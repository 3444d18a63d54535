//! `open-loop`: sends requests to another node at a fixed rate, measures their latency, and logs its
//! messages.
//!
//! A closed loop waits for each response, so it sends the fewest requests exactly when the server is slow.
//! Its latencies are therefore too optimistic, which Gil Tene calls coordinated omission. See Schroeder,
//! Wierman and Harchol-Balter, Open Versus Closed: A Cautionary Tale (2006).
//!
//! Call i is sent i x 1000 / rate ms after the start, plus 1 ms of preparation. All times are relative to the
//! start, so delays don't accumulate. Latency is measured from sending, and a call that times out counts with
//! its timeout.
//!
//! A load test measures one rate, and a new test replaces the previous one. This module runs on a node, while
//! the service `load-driver` runs outside the cluster.
//!
//! | request | response |
//! | --- | --- |
//! | `ask {number}` | `ask_ok {number}`, after 2 ms of work |
//! | `drive {to, rate, seconds, timeout}` | `drive_ok {}`, immediately |
//! | `report {}` | `report_ok {report}`, with the integers `{per_second, p50, p99}` of the last test |
//!
//! The view is `{"ring": [{time, direction, src, dest, type}]}`, with the last 100 messages, oldest first.
//! Times are in ms since the node started.

use crate::kit::error_codes::{MALFORMED, NOT_FOUND, NOT_SUPPORTED};
use crate::kit::{Fields, Message, NodeContext, Protocol, ProtocolProcess, RpcTable};
use crate::{Module, ModuleRole};
use std::collections::{BTreeMap, VecDeque};
use trace::{ProcessId, Value};

pub const MODULE: Module = Module {
    name: "open-loop",
    description: "Sends requests at a constant rate, without waiting for responses. `drive {to, rate, seconds, timeout}` → \
           `drive_ok {}` starts it. `report {}` → `report_ok {report}`, with `{per_second, p50, p99}`. It also \
           responds to `ask {number}` with `ask_ok {number}`, and keeps the last 100 messages that it sent and \
           received.",
    role: ModuleRole::Node,
    settings: &[],
    factory: |_| Box::new(ProtocolProcess::new(OpenLoopNode::default())),
};

const MESSAGE_LOG_MAX: usize = 100;
const RESPOND_MS: u64 = 2;
const PREPARE_MS: u64 = 1;
/// This limit applies to each load test.
const CALLS_MAX: u64 = 1_000_000;
/// The tokens of CPU work start at 1, so they don't collide with this one.
const NEXT_CALL_TIMER: u64 = 0;

#[derive(Debug, Clone, Default)]
struct OpenLoopNode {
    message_log: VecDeque<Value>,
    load: Option<LoadTest>,
    /// The state of each call is the time in ms when it was sent.
    calls: RpcTable<u64>,
    work: BTreeMap<u64, CpuWork>,
    last_work_token: u64,
}

#[derive(Debug, Clone)]
enum CpuWork {
    /// Sends `ask_ok` with these fields when the work is done.
    Respond(ProcessId, Fields),
    /// Sends a request when the work is done. `started_ms` identifies its load test.
    Prepare { number: u64, started_ms: u64 },
}

#[derive(Debug, Clone)]
struct LoadTest {
    to: ProcessId,
    rate: u64,
    seconds: u64,
    timeout_ms: u64,
    started_ms: u64,
    started_count: u64,
    response_count: u64,
    /// The latency of each finished call, including those that timed out.
    latencies_ms: Vec<u64>,
}

impl LoadTest {
    fn parse(message: &Message<'_>, context: &NodeContext<'_, '_>) -> Option<Self> {
        let number = |field| message.int(field).and_then(|number| u64::try_from(number).ok());
        let rate = number("rate")?;
        let seconds = number("seconds")?;
        let count = rate.checked_mul(seconds)?;
        (1..=CALLS_MAX).contains(&count).then_some(Self {
            to: context.lookup(message.text("to")?)?,
            rate,
            seconds,
            timeout_ms: number("timeout")?,
            started_ms: context.now_ms(),
            started_count: 0,
            response_count: 0,
            latencies_ms: Vec::new(),
        })
    }

    /// Returns the time of the next call, or `None` if all calls have started.
    fn next_ms(&self) -> Option<u64> {
        let is_finished = self.started_count == self.rate * self.seconds;
        (!is_finished).then(|| self.started_ms + self.started_count * 1_000 / self.rate)
    }

    fn report(&self) -> Value {
        let mut latencies_ms = self.latencies_ms.clone();
        latencies_ms.sort_unstable();
        let number = |number: u64| Value::Int(i64::try_from(number).unwrap_or(i64::MAX));
        // Adding half of the divisor rounds to the nearest integer.
        let per_second = (self.response_count + self.seconds / 2) / self.seconds;
        Value::map([
            ("per_second", number(per_second)),
            ("p50", number(percentile(&latencies_ms, 50))),
            ("p99", number(percentile(&latencies_ms, 99))),
        ])
    }
}

/// Returns the nearest-rank percentile, or 0 for an empty list.
fn percentile(sorted: &[u64], percent: usize) -> u64 {
    let rank = (sorted.len() * percent).div_ceil(100);
    rank.checked_sub(1).and_then(|index| sorted.get(index)).copied().unwrap_or_default()
}

impl OpenLoopNode {
    // ---- message log ------- --------------------------------------------------------------------

    fn record(
        &mut self,
        direction: &str,
        from: ProcessId,
        to: ProcessId,
        kind: &str,
        context: &NodeContext<'_, '_>,
    ) {
        if self.message_log.len() == MESSAGE_LOG_MAX {
            self.message_log.pop_front();
        }
        self.message_log.push_back(Value::map([
            ("time", Value::Int(i64::try_from(context.now_ms()).unwrap_or(i64::MAX))),
            ("direction", Value::text(direction)),
            ("src", Value::text(context.name(from))),
            ("dest", Value::text(context.name(to))),
            ("type", Value::text(kind)),
        ]));
    }

    /// Logs and sends a message. All outgoing messages except calls must use this function.
    fn send(&mut self, to: ProcessId, kind: &str, fields: Fields, context: &mut NodeContext<'_, '_>) {
        self.record("out", context.me(), to, kind, context);
        context.send(to, kind, fields);
    }

    fn reply(
        &mut self,
        message: &Message<'_>,
        kind: &str,
        fields: Fields,
        context: &mut NodeContext<'_, '_>,
    ) {
        self.send(message.from, kind, response_fields(message, fields), context);
    }

    fn reply_error(
        &mut self,
        message: &Message<'_>,
        code: i64,
        text: &str,
        context: &mut NodeContext<'_, '_>,
    ) {
        let error = vec![("code", Value::Int(code)), ("text", Value::text(text))];
        self.reply(message, "error", error, context);
    }

    // ---- calls ----------------------------------------------------------------------------------

    fn start_work(&mut self, work: CpuWork, ms: u64, context: &mut NodeContext<'_, '_>) {
        self.last_work_token += 1;
        self.work.insert(self.last_work_token, work);
        context.start_work(self.last_work_token, ms);
    }

    fn start_load(&mut self, message: &Message<'_>, context: &mut NodeContext<'_, '_>) {
        let Some(load) = LoadTest::parse(message, context) else {
            self.reply_error(
                message,
                MALFORMED,
                "a drive has a node to call, a rate, seconds and a timeout in ms",
                context,
            );
            return;
        };
        self.calls.abandon_if(|_| true, context);
        self.load = Some(load);
        self.reply(message, "drive_ok", Vec::new(), context);
        self.start_due_calls(context);
    }

    /// Several calls can be due at once if the node was paused.
    fn start_due_calls(&mut self, context: &mut NodeContext<'_, '_>) {
        let now_ms = context.now_ms();
        while let Some(load) = &mut self.load
            && let Some(next_ms) = load.next_ms()
        {
            if next_ms > now_ms {
                context.set_timer(NEXT_CALL_TIMER, next_ms - now_ms);
                return;
            }
            let work = CpuWork::Prepare { number: load.started_count, started_ms: load.started_ms };
            load.started_count += 1;
            self.start_work(work, PREPARE_MS, context);
        }
    }

    fn call(&mut self, number: u64, started_ms: u64, context: &mut NodeContext<'_, '_>) {
        let Some(load) = self.load.as_ref().filter(|load| load.started_ms == started_ms) else { return };
        let to = load.to;
        let timeout_ms = load.timeout_ms;
        let request =
            [("type", Value::text("ask")), ("number", Value::Int(i64::try_from(number).unwrap_or(i64::MAX)))];
        self.record("out", context.me(), to, "ask", context);
        self.calls.send_with_timeout(timeout_ms, to, &Value::map(request), context.now_ms(), context);
    }

    fn finish_call(&mut self, latency_ms: u64, has_response: bool) {
        let Some(load) = &mut self.load else { return };
        load.latencies_ms.push(latency_ms);
        load.response_count += u64::from(has_response);
    }
}

fn response_fields(message: &Message<'_>, fields: Fields) -> Fields {
    let in_reply_to = message.get("msg_id").map(|id| ("in_reply_to", id.clone()));
    in_reply_to.into_iter().chain(fields).collect()
}

impl Protocol for OpenLoopNode {
    fn on_message(&mut self, message: &Message<'_>, context: &mut NodeContext<'_, '_>) {
        self.record("in", message.from, context.me(), message.kind, context);
        match message.kind {
            _ if message.in_reply_to().is_some() => {
                if let Some(sent_ms) = self.calls.complete(message, context) {
                    self.finish_call(context.now_ms() - sent_ms, true);
                }
            }
            "ask" => {
                let number = message.get("number").cloned().unwrap_or(Value::Null);
                let response = response_fields(message, vec![("number", number)]);
                self.start_work(CpuWork::Respond(message.from, response), RESPOND_MS, context);
            }
            "drive" => self.start_load(message, context),
            "report" => match self.load.as_ref().map(LoadTest::report) {
                Some(report) => self.reply(message, "report_ok", vec![("report", report)], context),
                None => self.reply_error(message, NOT_FOUND, "nothing has been driven", context),
            },
            // Two nodes that respond to errors with errors would never stop.
            "error" => {}
            _ => self.reply_error(message, NOT_SUPPORTED, "it drives, reports and is asked", context),
        }
    }

    fn on_timer(&mut self, token: u64, context: &mut NodeContext<'_, '_>) {
        if token == NEXT_CALL_TIMER {
            self.start_due_calls(context);
        } else if let Some(sent_ms) = self.calls.expire(token) {
            self.finish_call(context.now_ms() - sent_ms, false);
        } else {
            match self.work.remove(&token) {
                Some(CpuWork::Respond(to, fields)) => self.send(to, "ask_ok", fields, context),
                Some(CpuWork::Prepare { number, started_ms }) => self.call(number, started_ms, context),
                None => {}
            }
        }
    }

    fn view(&self, _context: &NodeContext<'_, '_>) -> Option<Value> {
        Some(Value::map([("ring", Value::List(self.message_log.iter().cloned().collect()))]))
    }

    fn variables(&self) -> Fields {
        let report = self.load.as_ref().map_or(Value::Null, LoadTest::report);
        vec![("open_calls", self.calls.count()), ("report", report)]
    }
}
