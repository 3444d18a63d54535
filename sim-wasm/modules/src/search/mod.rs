//! The nodes of a search engine in the style of Elasticsearch. `search-node` indexes, ranks and routes, and
//! `search-copy` replicates the documents of one shard.

mod analysis;
mod coordinator;
mod copy;
mod index;
mod node;
mod picture;
mod primary;

use crate::kit::DurableProcess;
use crate::kit::bodies::items;
use crate::{Module, ModuleRole};
use copy::ShardCopy;
use node::SearchNode;
use settings::count;
use trace::Value;

pub const MODULES: &[Module] = &[
    Module {
        name: "search-node",
        description: "A durable search engine: `index {id, text}`, `delete {id}`, `get {id}`, `analyze {text}`, \
               `count {text}`, and `query {text, from, size, phrase}` → `{hits, total}`. Hits have all terms of \
               the query, and are ranked with BM25. `put_settings {settings}` changes `stop_words`, `suffixes`, \
               `routing_table` (the node of each shard) or `routing_partition_size`. With a routing table, \
               requests may have a `routing`, and a search runs as query then fetch and reports `_shards`.",
        role: ModuleRole::Node,
        settings: &[count(
            "shards",
            0,
            0..=100,
            "how many of the first nodes have a shard; with 0, each node has an index of its own",
        )],
        factory: |settings| Box::new(DurableProcess::new(SearchNode::new(settings.count("shards")))),
    },
    Module {
        name: "search-copy",
        description: "One copy of a shard. The first node is the primary until it crashes. It confirms \
               `index {id, text}` and `delete {id}` when all in-sync copies have synced them. It removes a silent \
               replica from the entry `shard` in `lin-kv`, which must exist, and adds it again after a resync. \
               Every copy responds to `get {id}`.",
        role: ModuleRole::Node,
        settings: &[],
        factory: |_| Box::new(DurableProcess::new(ShardCopy::new(false))),
    },
    Module {
        name: "search-copy-failover",
        description: "Like `search-copy`, with heartbeats. After a second without one, an in-sync copy makes itself \
               the primary of the next term in `lin-kv`, and resyncs the other copies.",
        role: ModuleRole::Node,
        settings: &[],
        factory: |_| Box::new(DurableProcess::new(ShardCopy::new(true))),
    },
];

/// Returns the texts in a list, and skips its other items.
fn texts(body: &Value, name: &str) -> Vec<String> {
    items(body, name).iter().filter_map(|item| Some(item.as_text()?.to_owned())).collect()
}
