//! `search-node`: serves its own shard, and passes clients' requests to its coordinator if the index is sharded.

use super::coordinator::{PageBounds, SearchCoordinator, page_bounds};
use super::index::InvertedIndex;
use super::picture::draw_shard;
use crate::kit::bodies::{field, int, reject_unknown, text_or_null};
use crate::kit::error_codes::MALFORMED;
use crate::kit::{DurableProtocol, Fields, Message, NodeContext, PictureData, ReplyTo, Save, list};
use trace::Value;

/// This is the default of Elasticsearch's `index.max_result_window`.
const RESULT_WINDOW_MAX: usize = 10_000;
/// A response to `shard_fetch` is cut off before its texts exceed this size.
const FETCHED_BYTES_MAX: usize = 1 << 22;

#[derive(Debug, Clone, Default)]
pub struct SearchNode {
    initial_shard_count: usize,
    index: InvertedIndex,
    coordinator: SearchCoordinator,
    /// The hits that this shard has returned for the latest query.
    hits: Vec<Value>,
    /// The request whose record is being synced, and the type of its response.
    writer: Option<(ReplyTo, String)>,
}

/// Returns why a request of this kind is invalid.
fn problem(kind: &str, request: &Message<'_>) -> Option<&'static str> {
    let PageBounds { start, size } = page_bounds(request.body);
    match kind {
        "index" | "delete" | "get" if request.text("id").is_none() => Some("`id` must be a text"),
        "index" | "query" | "count" | "analyze" if request.text("text").is_none() => {
            Some("`text` must be a text")
        }
        "query" if start + size > RESULT_WINDOW_MAX => Some("from + size must be at most 10,000"),
        _ => None,
    }
}

impl SearchNode {
    pub fn new(shard_count: u64) -> Self {
        Self { initial_shard_count: usize::try_from(shard_count).unwrap_or(0), ..Self::default() }
    }

    fn sources(&self, numbers: &[Value]) -> Value {
        let mut bytes = 0;
        let source = |number: &Value| {
            self.index.sources.get(usize::try_from(number.as_int()?).ok()?).map(String::as_str)
        };
        let sources = numbers.iter().map(source).take_while(|text| {
            bytes += text.map_or(0, str::len);
            bytes <= FETCHED_BYTES_MAX
        });
        list(sources.map(text_or_null))
    }

    /// Returns the response to a request that only reads this node's shard.
    fn read(&self, kind: &str, request: &Message<'_>) -> Option<Fields> {
        Some(match kind {
            "get" => {
                let text = self.index.text(request.text("id")?);
                vec![("found", Value::Bool(text.is_some())), ("text", text_or_null(text))]
            }
            "query" => {
                let hits = self.index.search(request.body);
                let PageBounds { start, size } = page_bounds(request.body);
                vec![("total", int(hits.len())), ("hits", list(hits.into_iter().skip(start).take(size)))]
            }
            "count" => vec![("count", int(self.index.search(request.body).len()))],
            "fetch" => vec![("sources", self.sources(request.list("docs")))],
            "analyze" => vec![("tokens", self.index.tokens(request.text("text")?))],
            _ => return None,
        })
    }

    fn execute(
        &mut self,
        kind: &str,
        request: &Message<'_>,
        context: &mut NodeContext<'_, '_>,
    ) -> Option<Save> {
        let names: &[&str] = match kind {
            "index" => &["id", "text"],
            "delete" => &["id"],
            "put_settings" => &["settings"],
            _ => {
                match self.read(kind, request) {
                    Some(fields) => {
                        if let Some((_, Value::List(hits))) = fields.iter().find(|(name, _)| *name == "hits")
                        {
                            self.hits.clone_from(hits);
                        }
                        context.reply(request, &format!("{kind}_ok"), fields);
                    }
                    None => reject_unknown(request, "index, delete, get, query, count and analyze", context),
                }
                return None;
            }
        };
        self.writer = Some((ReplyTo::new(request), format!("{kind}_ok")));
        Some(Save::ThenContinue(Value::map(names.iter().map(|name| (*name, field(request.body, name))))))
    }
}

impl DurableProtocol for SearchNode {
    fn apply(&mut self, record: &Value, _context: &NodeContext<'_, '_>) {
        if let Some(settings) = record.get("settings") {
            self.coordinator.configure(settings);
            self.index.analyzer.configure(settings);
            self.index.reindex();
        } else if let Some(id) = record.get("id").and_then(Value::as_text) {
            self.index.store(id, record.get("text").and_then(Value::as_text));
        }
    }

    fn on_start(&mut self, context: &mut NodeContext<'_, '_>) {
        if self.coordinator.routing_table.is_empty() {
            let holders = context.nodes().into_iter().take(self.initial_shard_count);
            self.coordinator.routing_table = holders.map(|node| context.name(node).to_owned()).collect();
        }
    }

    fn on_message(&mut self, message: &Message<'_>, context: &mut NodeContext<'_, '_>) -> Option<Save> {
        let kind = message.kind.strip_prefix("shard_").unwrap_or(message.kind);
        let is_sharded = !self.coordinator.routing_table.is_empty();
        if message.in_reply_to().is_some() {
            self.coordinator.on_response(message, context);
        } else if let Some(problem) = problem(kind, message) {
            context.reply_error(message, MALFORMED, problem);
        } else if is_sharded && matches!(message.kind, "index" | "delete" | "get") {
            self.coordinator.route(message, context);
        } else if is_sharded && matches!(message.kind, "query" | "count") {
            self.coordinator.search(message, context);
        } else {
            return self.execute(kind, message, context);
        }
        None
    }

    fn on_timer(&mut self, token: u64, context: &mut NodeContext<'_, '_>) -> Option<Save> {
        self.coordinator.on_timeout(token, context);
        None
    }

    fn on_saved(&mut self, _record: &Value, context: &mut NodeContext<'_, '_>) -> Option<Save> {
        let (writer, kind) = self.writer.take()?;
        writer.reply(&kind, [], context);
        None
    }

    fn view(&self, _context: &NodeContext<'_, '_>) -> Fields {
        vec![("documents", int(self.index.documents.len())), ("terms", int(self.index.postings.len()))]
    }

    fn picture(&self, context: &NodeContext<'_, '_>) -> Option<Value> {
        let me = context.my_name();
        let shards = &self.coordinator.routing_table;
        let has_shard = shards.is_empty() || shards.iter().any(|node| node == me);
        let mut parts = Vec::new();
        if has_shard {
            parts.push(draw_shard(me, &self.index, &self.hits));
        }
        if let Some(search) = &self.coordinator.progress {
            parts.push(search.draw(me));
        }
        (!parts.is_empty()).then(|| parts.into_value())
    }
}
