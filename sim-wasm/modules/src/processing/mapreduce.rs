//! A MapReduce node: it serves map output from its disk, collects pairs from other nodes, and works on the
//! coordinator's tasks one at a time.

use super::coordinator::BatchTaskTable;
use super::pairs::{self, KeyValues};
use crate::kit::bodies::{self, field, natural, reject_unknown, to_text};
use crate::kit::error_codes::{MALFORMED, NOT_FOUND, UNAVAILABLE};
use crate::kit::{Fields, Message, NodeContext, Protocol, ReplyTo, RpcTable, list};
use std::collections::{BTreeMap, VecDeque};
use trace::Value;

const COORDINATOR: &str = "n1";
const FILES: &str = "files";
const TASK_MS: u64 = 100;
const WAIT_MS: u64 = 50;
const TIMEOUT_MS: u64 = 100;
const FETCH_TRIES: usize = 3;
const MAP_TRIES: usize = 20;
const PART_LINES: usize = 4;
/// The most texts or locations that one request may name.
const INPUTS_MAX: usize = 64;
const ASK_TIMER: u64 = 0;
const WORK_TIMER: u64 = 1;

/// The reason for collecting pairs.
#[derive(Debug, Clone)]
enum CollectionGoal {
    Run { client: ReplyTo, is_median: bool },
    Merge(ReplyTo),
    Reduce,
}

#[derive(Debug, Clone)]
struct PairCollection {
    goal: CollectionGoal,
    missing_count: usize,
    pairs: KeyValues,
}

#[derive(Debug, Clone)]
enum BatchCall {
    NextTask,
    Read,
    /// `workers` has one name for each remaining try, and begins with the current one.
    Pairs {
        collection: u64,
        request: Value,
        workers: VecDeque<String>,
    },
    /// The requests to `files` that follow this one.
    Publish(VecDeque<Value>),
    Report,
}

#[derive(Debug, Clone, Default)]
pub struct MapReduceNode {
    table: BatchTaskTable,
    calls: RpcTable<BatchCall>,
    collections: BTreeMap<u64, PairCollection>,
    /// The client of each map output that is being synced, or `None` for the coordinator's task.
    syncs: BTreeMap<u64, Option<ReplyTo>>,
    last_id: u64,
    /// The task, attempt and map output locations of the coordinator's last response.
    task: String,
    attempt: i64,
    locations: Vec<(String, Value)>,
}

fn body(kind: &str, fields: impl IntoIterator<Item = (&'static str, Value)>) -> Value {
    Value::map([("type", Value::text(kind))].into_iter().chain(fields))
}

fn stored_pairs(request: &Message<'_>, context: &mut NodeContext<'_, '_>) -> Option<Value> {
    let lines = context.read_lines(&format!("output-{}", request.text("task")?)).ok()?;
    let Value::List(partitions) = Value::from_json(lines.last()?).ok()? else { return None };
    partitions.into_iter().nth(natural(request.body, "partition"))
}

fn on_store_failed(client: Option<ReplyTo>, context: &mut NodeContext<'_, '_>) {
    match client {
        Some(client) => client.reply_error(UNAVAILABLE, "the output couldn't be stored", context),
        None => context.set_timer(ASK_TIMER, WAIT_MS),
    }
}

struct PairRequest {
    request: Value,
    workers: VecDeque<String>,
}

impl MapReduceNode {
    fn task_number(&self) -> u8 {
        self.task.split_once('-').and_then(|(_, number)| number.parse().ok()).unwrap_or(0)
    }

    fn call(&mut self, name: &str, request: &Value, call: BatchCall, context: &mut NodeContext<'_, '_>) {
        self.calls.send_by_name(TIMEOUT_MS, name, request, call, context);
    }

    fn ask(&mut self, context: &mut NodeContext<'_, '_>) {
        self.call(COORDINATOR, &body("next_task", []), BatchCall::NextTask, context);
    }

    fn report_done(&mut self, context: &mut NodeContext<'_, '_>) {
        let report = body("task_done", [("task", Value::text(&self.task))]);
        self.call(COORDINATOR, &report, BatchCall::Report, context);
    }

    fn store(
        &mut self,
        task: &str,
        pairs: KeyValues,
        client: Option<ReplyTo>,
        context: &mut NodeContext<'_, '_>,
    ) {
        let file = format!("output-{task}");
        let line = pairs::split(pairs).to_json();
        if context.truncate_torn_line(&file).and_then(|()| context.append_line(&file, &line)).is_err() {
            return on_store_failed(client, context);
        }
        self.last_id += 1;
        self.syncs.insert(self.last_id, client);
        context.sync(&file, self.last_id);
    }

    /// Sends each request to its workers in turn, until one of them responds with pairs.
    fn collect(
        &mut self,
        goal: CollectionGoal,
        requests: Vec<PairRequest>,
        context: &mut NodeContext<'_, '_>,
    ) {
        if requests.is_empty() {
            return self.finish(goal, Vec::new(), context);
        }
        self.last_id += 1;
        let collection = PairCollection { goal, missing_count: requests.len(), pairs: Vec::new() };
        self.collections.insert(self.last_id, collection);
        for PairRequest { request, workers } in requests {
            self.request_pairs(self.last_id, &request, workers, context);
        }
    }

    fn request_pairs(
        &mut self,
        collection: u64,
        request: &Value,
        workers: VecDeque<String>,
        context: &mut NodeContext<'_, '_>,
    ) {
        let worker = workers.front().cloned().unwrap_or_default();
        self.call(
            &worker,
            request,
            BatchCall::Pairs { collection, request: request.clone(), workers },
            context,
        );
    }

    fn run(&mut self, request: &Message<'_>, context: &mut NodeContext<'_, '_>) {
        let peers = context.peers();
        let map = |(index, text): (usize, &Value)| {
            let workers = peers.iter().cycle().skip(index).take(MAP_TRIES);
            let fields = [("job", field(request.body, "job")), ("text", text.clone())];
            PairRequest {
                request: body("map", fields),
                workers: workers.map(|worker| context.name(*worker).to_owned()).collect(),
            }
        };
        let requests = request.list("texts").iter().enumerate().map(map).collect();
        let is_median = request.text("job") == Some("median");
        self.collect(CollectionGoal::Run { client: ReplyTo::new(request), is_median }, requests, context);
    }

    fn fetch_all(
        &mut self,
        goal: CollectionGoal,
        partition: &Value,
        locations: &Value,
        context: &mut NodeContext<'_, '_>,
    ) {
        let fetch = |(task, worker): &(String, Value)| {
            let request = body("fetch", [("task", Value::text(task)), ("partition", partition.clone())]);
            PairRequest { request, workers: vec![to_text(worker); FETCH_TRIES].into() }
        };
        self.collect(goal, bodies::pairs(locations).iter().take(INPUTS_MAX).map(fetch).collect(), context);
    }

    fn finish(&mut self, goal: CollectionGoal, pairs: KeyValues, context: &mut NodeContext<'_, '_>) {
        match goal {
            CollectionGoal::Run { client, is_median } => {
                let result =
                    pairs::reduce(pairs, is_median).into_iter().map(|(key, value)| (key, Value::Int(value)));
                client.reply("run_ok", [("result", Value::map(result))], context);
            }
            CollectionGoal::Merge(client) => {
                let group = |(key, values): (String, Vec<i64>)| {
                    list([Value::Text(key), list(values.into_iter().map(Value::Int))])
                };
                client.reply(
                    "merge_ok",
                    [("groups", list(pairs::group(pairs).into_iter().map(group)))],
                    context,
                );
            }
            CollectionGoal::Reduce => self.publish(self.output_requests(pairs), context),
        }
    }

    /// Returns the appends to this attempt's temporary file, and the rename that commits it.
    fn output_requests(&self, pairs: KeyValues) -> VecDeque<Value> {
        let name = format!("part-r-{:05}", self.task_number());
        let temporary = Value::Text(format!("_temporary/{name}-{}", self.attempt));
        let lines: Vec<_> =
            pairs::reduce(pairs, false).iter().map(|(word, count)| format!("{word} {count}\n")).collect();
        let parts =
            lines.chunks(PART_LINES).map(<[String]>::concat).chain(lines.is_empty().then(String::new));
        let appends =
            parts.map(|part| body("append", [("name", temporary.clone()), ("text", Value::Text(part))]));
        appends.chain([body("rename", [("name", temporary.clone()), ("to", Value::Text(name))])]).collect()
    }

    fn publish(&mut self, mut requests: VecDeque<Value>, context: &mut NodeContext<'_, '_>) {
        match requests.pop_front() {
            Some(request) => self.call(FILES, &request, BatchCall::Publish(requests), context),
            None => self.report_done(context),
        }
    }

    fn on_response(&mut self, call: BatchCall, response: &Message<'_>, context: &mut NodeContext<'_, '_>) {
        match call {
            BatchCall::NextTask => {
                response.text("task").unwrap_or("wait").clone_into(&mut self.task);
                self.attempt = response.int("attempt").unwrap_or(0);
                self.locations = bodies::pairs(&field(response.body, "locations")).to_vec();
                match self.task.as_str() {
                    "finished" => {}
                    "wait" => context.set_timer(ASK_TIMER, WAIT_MS),
                    _ => context.start_work(WORK_TIMER, TASK_MS),
                }
            }
            BatchCall::Read => {
                let task = self.task.clone();
                self.store(
                    &task,
                    pairs::map_words(response.text("text").unwrap_or(""), false),
                    None,
                    context,
                );
            }
            BatchCall::Pairs { collection: id, .. } => {
                let Some(mut collection) = self.collections.remove(&id) else { return };
                collection.pairs.extend(pairs::parse(response.list("pairs")));
                collection.missing_count -= 1;
                if collection.missing_count == 0 {
                    return self.finish(collection.goal, collection.pairs, context);
                }
                self.collections.insert(id, collection);
            }
            BatchCall::Publish(requests) => self.publish(requests, context),
            BatchCall::Report => self.ask(context),
        }
    }

    /// Handles a timeout or an error. A worker gives up its attempt, because the coordinator repeats the task.
    fn on_failure(&mut self, call: BatchCall, context: &mut NodeContext<'_, '_>) {
        let BatchCall::Pairs { collection, request, mut workers } = call else {
            return context.set_timer(ASK_TIMER, WAIT_MS);
        };
        let worker = workers.pop_front().unwrap_or_default();
        if !workers.is_empty() {
            return self.request_pairs(collection, &request, workers, context);
        }
        match self.collections.remove(&collection).map(|collection| collection.goal) {
            Some(CollectionGoal::Run { client, .. } | CollectionGoal::Merge(client)) => {
                client.reply_error(UNAVAILABLE, "a worker didn't deliver its pairs", context);
            }
            Some(CollectionGoal::Reduce) => {
                let fields = [("task", field(&request, "task")), ("worker", Value::Text(worker))];
                self.call(COORDINATOR, &body("fetch_failed", fields), BatchCall::Report, context);
            }
            None => {}
        }
    }

    fn on_request(&mut self, request: &Message<'_>, context: &mut NodeContext<'_, '_>) {
        let locations = field(request.body, "locations");
        match request.kind {
            "run" | "merge"
                if request.list("texts").len().max(bodies::pairs(&locations).len()) > INPUTS_MAX =>
            {
                context.reply_error(request, MALFORMED, format!("a job has at most {INPUTS_MAX} inputs"));
            }
            "run" => self.run(request, context),
            "map" => context.reply(request, "map_ok", [("pairs", map_text(request))]),
            "split" => {
                let task = request.text("task").unwrap_or("");
                let pairs = pairs::parse(request.list("pairs"));
                self.store(task, pairs, Some(ReplyTo::new(request)), context);
            }
            "fetch" => match stored_pairs(request, context) {
                Some(pairs) => context.reply(request, "fetch_ok", [("pairs", pairs)]),
                None => context.reply_error(request, NOT_FOUND, "this node has no such map output"),
            },
            "merge" => {
                let goal = CollectionGoal::Merge(ReplyTo::new(request));
                self.fetch_all(goal, &field(request.body, "partition"), &locations, context);
            }
            "next_task" => {
                let fields = self.table.next_task(request.from, context.now_ms());
                context.reply(request, "next_task_ok", fields);
            }
            "task_done" => {
                self.table.task_done(request, context);
                context.reply(request, "task_done_ok", []);
            }
            "fetch_failed" => {
                self.table.fetch_failed(request);
                context.reply(request, "fetch_failed_ok", []);
            }
            _ => reject_unknown(request, "the requests of MapReduce, such as run and next_task", context),
        }
    }
}

/// Counts are added up before they are sent, as a combiner does (section 4.3).
fn map_text(request: &Message<'_>) -> Value {
    let is_median = request.text("job") == Some("median");
    let pairs = pairs::map_words(request.text("text").unwrap_or(""), is_median);
    pairs::encode(if is_median { pairs } else { pairs::reduce(pairs, false) })
}

impl Protocol for MapReduceNode {
    fn on_start(&mut self, context: &mut NodeContext<'_, '_>) {
        if context.my_name() != COORDINATOR && context.lookup(FILES).is_some() {
            self.ask(context);
        }
    }

    fn on_message(&mut self, message: &Message<'_>, context: &mut NodeContext<'_, '_>) {
        match self.calls.complete(message, context) {
            Some(call) if message.kind == "error" => self.on_failure(call, context),
            Some(call) => self.on_response(call, message, context),
            None => self.on_request(message, context),
        }
    }

    fn on_timer(&mut self, token: u64, context: &mut NodeContext<'_, '_>) {
        if let Some(call) = self.calls.expire(token) {
            self.on_failure(call, context);
        } else if token == ASK_TIMER {
            self.ask(context);
        } else if token == WORK_TIMER && self.task.starts_with("map") {
            let request = body("read", [("name", Value::Text(format!("in-{}", self.task_number())))]);
            self.call(FILES, &request, BatchCall::Read, context);
        } else if token == WORK_TIMER {
            let partition = Value::Int(self.task_number().into());
            let locations = Value::Map(self.locations.clone());
            self.fetch_all(CollectionGoal::Reduce, &partition, &locations, context);
        }
    }

    fn on_synced(&mut self, token: u64, ok: bool, context: &mut NodeContext<'_, '_>) {
        match self.syncs.remove(&token) {
            Some(client) if !ok => on_store_failed(client, context),
            Some(Some(client)) => client.reply("split_ok", [], context),
            Some(None) => self.report_done(context),
            None => {}
        }
    }

    fn variables(&self) -> Fields {
        vec![("running", Value::text(&self.task)), ("progress", self.table.progress())]
    }
}
