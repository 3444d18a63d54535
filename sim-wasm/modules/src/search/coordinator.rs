//! The coordinating role of a node: it routes documents to their shards, and searches with query then fetch.

use super::index::sort_hits;
use super::picture::SearchProgress;
use super::texts;
use crate::kit::bodies::{field, int, items, natural, set_field};
use crate::kit::error_codes::{MALFORMED, OUTCOME_UNKNOWN, UNAVAILABLE};
use crate::kit::{Message, NodeContext, ReplyTo, RpcTable, list};
use std::collections::{BTreeMap, BTreeSet};
use trace::Value;

const TIMEOUT_MS: u64 = 500;
const SHARDS_MAX: usize = 100;
const DEFAULT_SIZE: usize = 10;

#[derive(Debug, Clone)]
enum CoordinatorCall {
    Document { client: ReplyTo, is_read: bool },
    Search { number: u64, shard: usize },
}

#[derive(Debug, Clone)]
struct OpenSearch {
    client: ReplyTo,
    /// The start and size of the page. A `count` has none.
    page: Option<PageBounds>,
    is_fetching: bool,
    shard_count: usize,
    waiting_count: usize,
    failed_count: usize,
    total: usize,
    hits: Vec<Value>,
}

#[derive(Debug, Clone, Default)]
pub struct SearchCoordinator {
    /// The node of each shard. Requests reach the coordinator only if there is at least one.
    pub routing_table: Vec<String>,
    partition_size: usize,
    calls: RpcTable<CoordinatorCall>,
    searches: BTreeMap<u64, OpenSearch>,
    search_count: u64,
    /// The progress of the newest search.
    pub progress: Option<SearchProgress>,
}

#[derive(Clone, Copy, Debug, Default)]
pub struct PageBounds {
    pub start: usize,
    pub size: usize,
}

/// Returns `from` and `size` of a query. Each is below 2^31.
pub fn page_bounds(query: &Value) -> PageBounds {
    PageBounds {
        start: natural(query, "from"),
        size: query.get("size").map_or(DEFAULT_SIZE, |_| natural(query, "size")),
    }
}

fn stable_hash(text: &str) -> usize {
    let [a, b, c, d, ..] = crypto::sha256(text.as_bytes());
    u32::from_be_bytes([a, b, c, d]) as usize
}

impl OpenSearch {
    fn add_hits(&mut self, shard: usize, response: &Value) {
        self.total = self.total.saturating_add(natural(response, "total"));
        for mut hit in items(response, "hits").iter().cloned() {
            set_field(&mut hit, "_shard", int(shard));
            self.hits.push(hit);
        }
    }

    fn add_sources(&mut self, shard: usize, response: &Value) {
        let hits = self.hits.iter_mut().filter(|hit| natural(hit, "_shard") == shard);
        for (hit, source) in hits.zip(items(response, "sources")) {
            set_field(hit, "_source", source.clone());
        }
    }

    /// Keeps only the hits of the page, and returns their document numbers by shard.
    fn choose_page(&mut self) -> BTreeMap<usize, Vec<Value>> {
        let PageBounds { start, size } = self.page.unwrap_or_default();
        sort_hits(&mut self.hits);
        self.hits = self.hits.drain(..).skip(start).take(size).collect();
        let mut wanted = BTreeMap::<usize, Vec<Value>>::new();
        for hit in &self.hits {
            wanted.entry(natural(hit, "_shard")).or_default().push(field(hit, "_doc"));
        }
        wanted
    }

    fn respond(self, context: &mut NodeContext<'_, '_>) {
        let successful = int(self.shard_count - self.failed_count);
        let counts = [
            ("total", int(self.shard_count)),
            ("successful", successful),
            ("failed", int(self.failed_count)),
        ];
        let shards = ("_shards", Value::map(counts));
        if self.page.is_some() {
            let hits = list(self.hits.into_iter().filter(|hit| hit.get("_source").is_some()));
            self.client.reply("query_ok", [("hits", hits), ("total", int(self.total)), shards], context);
        } else {
            self.client.reply("count_ok", [("count", int(self.total)), shards], context);
        }
    }
}

impl SearchCoordinator {
    pub fn configure(&mut self, settings: &Value) {
        if settings.get("routing_table").is_some() {
            self.routing_table = texts(settings, "routing_table");
            self.routing_table.truncate(SHARDS_MAX);
        }
        if settings.get("routing_partition_size").is_some() {
            self.partition_size = natural(settings, "routing_partition_size").min(SHARDS_MAX);
        }
    }

    fn shard(&self, routing: &str, offset: usize) -> usize {
        (stable_hash(routing) % self.routing_table.len() + offset) % self.routing_table.len()
    }

    fn call(
        &mut self,
        shard: usize,
        mut request: Value,
        call: CoordinatorCall,
        context: &mut NodeContext<'_, '_>,
    ) {
        set_field(&mut request, "shard", int(shard));
        let node = self.routing_table.get(shard).map_or("", String::as_str);
        self.calls.send_by_name(TIMEOUT_MS, node, &request, call, context);
    }

    pub fn route(&mut self, request: &Message<'_>, context: &mut NodeContext<'_, '_>) {
        let id = request.text("id").unwrap_or_default();
        let routing = request.text("routing");
        if routing.is_none() && self.partition_size > 1 {
            return context.reply_error(request, MALFORMED, "routing_missing_exception");
        }
        let shard = self.shard(routing.unwrap_or(id), stable_hash(id) % self.partition_size.max(1));
        let kind = Value::Text(format!("shard_{}", request.kind));
        let body =
            Value::map([("type", kind), ("id", Value::text(id)), ("text", field(request.body, "text"))]);
        let call =
            CoordinatorCall::Document { client: ReplyTo::new(request), is_read: request.kind == "get" };
        self.call(shard, body, call, context);
    }

    fn shards_for(&self, routings: &[String]) -> BTreeSet<usize> {
        if routings.is_empty() {
            return (0..self.routing_table.len()).collect();
        }
        let firsts: BTreeSet<usize> = routings.iter().map(|routing| self.shard(routing, 0)).collect();
        let partition = |first: usize| first..first + self.partition_size.max(1);
        firsts.into_iter().flat_map(partition).map(|shard| shard % self.routing_table.len()).collect()
    }

    pub fn search(&mut self, request: &Message<'_>, context: &mut NodeContext<'_, '_>) {
        let shards = self.shards_for(&texts(request.body, "routing"));
        let page = (request.kind == "query").then(|| page_bounds(request.body));
        let size = ("size", int(page.map_or(0, |page| page.start + page.size)));
        let copied =
            ["text", "phrase"].into_iter().filter_map(|name| Some((name, request.get(name)?.clone())));
        let body = Value::map([("type", Value::text("shard_query")), size].into_iter().chain(copied));
        self.search_count += 1;
        self.progress = Some(SearchProgress {
            text: request.text("text").unwrap_or_default().to_owned(),
            waiting: shards.iter().map(|shard| self.routing_table[*shard].clone()).collect(),
            ..SearchProgress::default()
        });
        let search = OpenSearch {
            client: ReplyTo::new(request),
            page,
            is_fetching: false,
            shard_count: shards.len(),
            waiting_count: shards.len(),
            failed_count: 0,
            total: 0,
            hits: Vec::new(),
        };
        self.searches.insert(self.search_count, search);
        for shard in shards {
            self.call(
                shard,
                body.clone(),
                CoordinatorCall::Search { number: self.search_count, shard },
                context,
            );
        }
    }

    fn record_progress(&mut self, search: &OpenSearch, shard: usize, has_responded: bool) -> Option<()> {
        let progress = self.progress.as_mut()?;
        let node = self.routing_table.get(shard)?;
        progress.waiting.retain(|waiting| waiting != node);
        if !has_responded {
            progress.failed.push(node.clone());
        }
        let is_new = |hit: &&Value| {
            natural(hit, "_shard") == shard && (!search.is_fetching || hit.get("_source").is_some())
        };
        let hits = search.hits.iter().filter(is_new).cloned().map(|mut hit| {
            set_field(&mut hit, "node", Value::text(node));
            hit
        });
        let phase_hits = if search.is_fetching { &mut progress.fetched } else { &mut progress.hits };
        phase_hits.extend(hits);
        Some(())
    }

    fn advance(
        &mut self,
        number: u64,
        shard: usize,
        response: Option<&Value>,
        context: &mut NodeContext<'_, '_>,
    ) {
        let Some(mut search) = self.searches.remove(&number) else { return };
        search.waiting_count -= 1;
        match response {
            None => search.failed_count += 1,
            Some(response) if search.is_fetching => search.add_sources(shard, response),
            Some(response) => search.add_hits(shard, response),
        }
        if number == self.search_count {
            self.record_progress(&search, shard, response.is_some());
        }
        if search.waiting_count == 0 && !search.is_fetching {
            search.is_fetching = true;
            for (shard, numbers) in search.choose_page() {
                search.waiting_count += 1;
                let body = Value::map([("type", Value::text("shard_fetch")), ("docs", Value::List(numbers))]);
                self.call(shard, body, CoordinatorCall::Search { number, shard }, context);
            }
        }
        if search.waiting_count == 0 {
            search.respond(context);
        } else {
            self.searches.insert(number, search);
        }
    }

    pub fn on_response(&mut self, response: &Message<'_>, context: &mut NodeContext<'_, '_>) {
        match self.calls.complete(response, context) {
            Some(CoordinatorCall::Document { client, .. }) => client.forward(response, context),
            Some(CoordinatorCall::Search { number, shard }) => {
                self.advance(number, shard, (response.kind != "error").then_some(response.body), context);
            }
            None => {}
        }
    }

    pub fn on_timeout(&mut self, token: u64, context: &mut NodeContext<'_, '_>) {
        match self.calls.expire(token) {
            Some(CoordinatorCall::Document { client, is_read: true }) => {
                client.reply_error(UNAVAILABLE, "no_shard_available_action_exception", context);
            }
            Some(CoordinatorCall::Document { client, is_read: false }) => {
                client.reply_error(OUTCOME_UNKNOWN, "the shard didn't respond", context);
            }
            Some(CoordinatorCall::Search { number, shard }) => self.advance(number, shard, None, context),
            None => {}
        }
    }
}
