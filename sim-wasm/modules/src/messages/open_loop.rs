//! `open-loop`: drives another node at a rate, measures what its calls felt, and keeps a log of the wire. Who waits for an
//! answer before he asks again, a closed loop, makes fewest calls just when the other is slow, and so measures what no user
//! felt (Schroeder, Wierman, Harchol-Balter, Open Versus Closed: A Cautionary Tale, 2006; Gil Tene calls it coordinated
//! omission). Users do not wait for each other, and this does not either.
//!
//! Call number i leaves i x 1000 / rate ms after the drive began, and 1 ms more for preparing it: each moment is counted
//! from the beginning, so that no lateness adds up. A call's time begins when it leaves. One that is given up counts with
//! the time for which it was waited, since so long its caller was kept. The last 100 messages that came or left are kept
//! in a ring, each with its moment.
//!
//! What it promises: as many calls in a second as was said, whatever comes back, and percentiles of all of them. What it
//! does not: to find out more than a single rate tells; and a new drive ends the one before. It drives nodes of a cluster,
//! while the service `load-driver` drives from outside.
//!
//! | message | answer |
//! | --- | --- |
//! | `ask {number}` | `ask_ok {number}`, after 2 ms of work |
//! | `drive {to, rate, seconds, timeout}` | `drive_ok {}`, at once |
//! | `report {}` | `report_ok {report}`: `{per_second, p50, p99}` of the last drive, in whole numbers |
//!
//! Its view is `{"ring": [{time, direction, src, dest, type}]}`, the oldest first; the time is in ms of this life.

use crate::kit::{Fields, Message, NodeContext, Protocol, ProtocolProcess, RpcTable};
use crate::{Module, ModuleRole};
use std::collections::{BTreeMap, VecDeque};
use trace::{ProcessId, Value};

/// The module.
pub const MODULE: Module = Module {
    name: "open-loop",
    description: "Sends requests at a constant rate, without waiting for responses. `drive {to, rate, seconds, timeout}` → \
           `drive_ok {}` starts it. `report {}` → `report_ok {report}`, with `{per_second, p50, p99}`. It also \
           responds to `ask {number}` with `ask_ok {number}`, and keeps the last 100 messages that it sent and \
           received.",
    role: ModuleRole::Node,
    settings: &[],
    factory: |_| Box::new(ProtocolProcess(OpenLoopNode::default())),
};

const MESSAGE_LOG_MAX: usize = 100;
const RESPOND_MS: u64 = 2;
const PREPARE_MS: u64 = 1;
/// Calls of a drive at the most.
const CALLS_MAX: u64 = 1_000_000;
/// The timer of the next call; pieces of work are counted from 1.
const NEXT_CALL_TIMER: u64 = 0;

#[derive(Debug, Clone, Default)]
struct OpenLoopNode {
    message_log: VecDeque<Value>,
    load: Option<LoadTest>,
    /// Calls without an answer, each with the moment at which it left.
    calls: RpcTable<u64>,
    work: BTreeMap<u64, CpuWork>,
    last_work_token: u64,
}

/// What the core is busy with.
#[derive(Debug, Clone)]
enum CpuWork {
    /// An answer: to whom, and the fields of it.
    Respond(ProcessId, Fields),
    /// The question of this call of the drive that began at this moment.
    Prepare { number: u64, started_ms: u64 },
}

#[derive(Debug, Clone)]
struct LoadTest {
    to: ProcessId,
    rate: u64,
    seconds: u64,
    timeout_ms: u64,
    started_ms: u64,
    /// How many calls have begun.
    started_count: u64,
    response_count: u64,
    /// How long each call that is over took.
    latencies_ms: Vec<u64>,
}

impl LoadTest {
    fn parse(message: &Message<'_>, context: &NodeContext<'_, '_>) -> Option<Self> {
        let number = |field| message.int(field).and_then(|number| u64::try_from(number).ok());
        let (rate, seconds) = (number("rate")?, number("seconds")?);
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

    /// When the next call is due, as long as there is one.
    fn next_ms(&self) -> Option<u64> {
        let is_finished = self.started_count == self.rate * self.seconds;
        (!is_finished).then(|| self.started_ms + self.started_count * 1_000 / self.rate)
    }

    fn report(&self) -> Value {
        let mut latencies_ms = self.latencies_ms.clone();
        latencies_ms.sort_unstable();
        let number = |number: u64| Value::Int(i64::try_from(number).unwrap_or(i64::MAX));
        // Half of the divisor makes it the nearest whole number.
        let per_second = (self.response_count + self.seconds / 2) / self.seconds;
        Value::map([
            ("per_second", number(per_second)),
            ("p50", number(percentile(&latencies_ms, 50))),
            ("p99", number(percentile(&latencies_ms, 99))),
        ])
    }
}

/// The smallest of these that at least so many in 100 do not exceed; 0 when there are none.
fn percentile(sorted: &[u64], percent: usize) -> u64 {
    let rank = (sorted.len() * percent).div_ceil(100);
    rank.checked_sub(1).and_then(|index| sorted.get(index)).copied().unwrap_or_default()
}

impl OpenLoopNode {
    // ---- the log of the wire --------------------------------------------------------------------

    fn record(
        &mut self,
        direction: &str,
        (from, to): (ProcessId, ProcessId),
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

    /// Everything that leaves leaves here, but for calls.
    fn send(&mut self, to: ProcessId, kind: &str, fields: Fields, context: &mut NodeContext<'_, '_>) {
        self.record("out", (context.me(), to), kind, context);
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
                12,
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

    /// Begins what is due: more than one call when the node stood still.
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
        let (to, timeout_ms) = (load.to, load.timeout_ms);
        let request =
            [("type", Value::text("ask")), ("number", Value::Int(i64::try_from(number).unwrap_or(i64::MAX)))];
        self.record("out", (context.me(), to), "ask", context);
        self.calls.send_with_timeout(timeout_ms, to, &Value::map(request), context.now_ms(), context);
    }

    fn finish_call(&mut self, latency_ms: u64, has_response: bool) {
        let Some(load) = &mut self.load else { return };
        load.latencies_ms.push(latency_ms);
        load.response_count += u64::from(has_response);
    }
}

/// The fields of an answer to this.
fn response_fields(message: &Message<'_>, fields: Fields) -> Fields {
    let in_reply_to = message.get("msg_id").map(|id| ("in_reply_to", id.clone()));
    in_reply_to.into_iter().chain(fields).collect()
}

impl Protocol for OpenLoopNode {
    fn restarted(&self) -> Self {
        Self::default()
    }

    fn on_message(&mut self, message: &Message<'_>, context: &mut NodeContext<'_, '_>) {
        self.record("in", (message.from, context.me()), message.kind, context);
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
                None => self.reply_error(message, 20, "nothing has been driven", context),
            },
            // Two that refuse each other's refusals would never stop.
            "error" => {}
            _ => self.reply_error(message, 10, "it drives, reports and is asked", context),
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
