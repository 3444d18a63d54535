//! `digest-sync`: anti-entropy for states that are too large to send in full. Two nodes narrow down their
//! differences in three steps, and only then transfer texts.
//!
//! Demers and others, Epidemic Algorithms for Replicated Database Maintenance (1987, section 1.3), also
//! compare checksums first. The digests here are one level of a Merkle tree (Merkle, 1987; Dynamo, 2007,
//! section 4.7).
//!
//! ```text
//! n1                                                        n2
//!   -- digest: a checksum for each of 64 buckets --------->   buckets 3 and 17 differ
//!   <- ids: all of n2's IDs in buckets 3 and 17 -----------
//!   -- trade: requests two IDs and offers one ------------>
//!   <- values: two texts ----------------------------------
//!   <- trade: requests the offered ID ---------------------
//!   -- values: one text ---------------------------------->
//! ```
//!
//! The ID of a text is the first 48 bits of its SHA-256, and bits 32 to 37 select its bucket. A bucket's
//! checksum is the XOR of the lower 32 bits of its IDs, so it does not depend on their order. Different
//! buckets have the same checksum with a probability of 2^-32. If two nodes agree, an exchange takes one
//! message.
//!
//! Every text eventually reaches all nodes, unless its origin crashes before passing it on. Without message
//! loss, a node receives each text once, because it does not request a text again for 400 ms. Deletion is not
//! supported: a peer would send the deleted text back.
//!
//! | from | message | response |
//! | --- | --- | --- |
//! | node | `digest {digest}` | `ids {buckets, ids}`, if a bucket differs |
//! | node | `ids {buckets, ids}` | `trade {want, offer}`, unless both lists are empty |
//! | node | `trade {want, offer}` | `values {values}` in batches of 100, and `trade` to accept an offer |
//! | client | `broadcast {message}`, with one text | `broadcast_ok` |
//! | client | `load {messages}`, with many texts | `load_ok` |
//! | client | `read {}` | `read_ok {messages}` |

use super::values::BroadcastValues;
use crate::kit::error_codes::MALFORMED;
use crate::kit::{Fields, Message, NodeContext, Protocol, ProtocolProcess, list};
use crate::{Module, ModuleRole};
use std::collections::{BTreeMap, BTreeSet};
use trace::{Digest, Value};

pub const MODULE: Module = Module {
    name: "digest-sync",
    description: "Anti-entropy with digests. Every 500 ms it compares 64 digests with one random node. Where digests \
           differ, the two nodes compare IDs, and then send each other only the missing texts.",
    role: ModuleRole::Node,
    settings: &[],
    factory: |_| Box::new(ProtocolProcess::new(DigestSync::default())),
};

const BUCKETS: usize = 64;
const EXCHANGE_INTERVAL_MS: u64 = 500;
/// This exceeds any round trip, so a text that has not arrived by then was lost.
const REQUEST_TIMEOUT_MS: u64 = 400;
const BATCH_TEXTS_MAX: usize = 100;
const EXCHANGE_TIMER: u64 = 0;

/// The first 48 bits of a text's hash.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
struct TextId(u64);

impl TextId {
    fn of(text: &str) -> Self {
        let Digest(hash) = Digest::of_text(text);
        Self(hash[..6].iter().fold(0, |number, byte| number << 8 | u64::from(*byte)))
    }

    const fn bucket(self) -> usize {
        (self.0 >> 32) as usize % BUCKETS
    }

    const fn checksum(self) -> u64 {
        self.0 & 0xffff_ffff
    }

    fn to_value(self) -> Value {
        Value::Int(self.0.cast_signed())
    }
}

#[derive(Debug, Clone)]
struct DigestSync {
    values: BroadcastValues,
    indices: BTreeMap<TextId, usize>,
    digests: [u64; BUCKETS],
    /// The time of the last request for each text that has not arrived yet.
    requested_ms: BTreeMap<TextId, u64>,
}

impl Default for DigestSync {
    fn default() -> Self {
        Self {
            values: BroadcastValues::default(),
            indices: BTreeMap::new(),
            digests: [0; BUCKETS],
            requested_ms: BTreeMap::new(),
        }
    }
}

impl DigestSync {
    fn insert(&mut self, value: &Value) {
        let index = value.as_text().and_then(|_| self.values.insert(value));
        self.add_to_digests(index);
    }

    /// Call this only once per text, because a second XOR would remove the text from its digest.
    fn add_to_digests(&mut self, index: Option<usize>) {
        let Some((index, text)) = index.and_then(|index| Some((index, self.values.get(index).as_text()?)))
        else {
            return;
        };
        let id = TextId::of(text);
        self.indices.insert(id, index);
        self.digests[id.bucket()] ^= id.checksum();
        self.requested_ms.remove(&id);
    }

    fn digest(&self) -> Value {
        list(self.digests.iter().map(|number| Value::Int(number.cast_signed())))
    }

    fn ids_in(&self, buckets: &[Value]) -> Vec<TextId> {
        let is_selected: Vec<bool> =
            (0..BUCKETS).map(|bucket| buckets.contains(&Value::Int(bucket as i64))).collect();
        self.indices.keys().copied().filter(|id| is_selected[id.bucket()]).collect()
    }

    /// Responds with the local IDs in all buckets that differ. If no bucket differs, there is no response.
    fn on_digest(&self, message: &Message<'_>, context: &mut NodeContext<'_, '_>) {
        let remote = message.list("digest");
        let differs = |bucket: &usize| {
            remote
                .get(*bucket)
                .is_some_and(|number| number.as_int() != Some(self.digests[*bucket].cast_signed()))
        };
        let buckets: Vec<Value> =
            (0..BUCKETS).filter(differs).map(|bucket| Value::Int(bucket as i64)).collect();
        if !buckets.is_empty() {
            let ids = encode_ids(self.ids_in(&buckets));
            context.reply(message, "ids", [("buckets", Value::List(buckets)), ("ids", ids)]);
        }
    }

    /// Requests the texts that this node lacks, and offers those that the peer lacks.
    fn on_ids(&mut self, message: &Message<'_>, context: &mut NodeContext<'_, '_>) {
        let remote = parse_ids(message.list("ids"));
        let mut offer = self.ids_in(message.list("buckets"));
        offer.retain(|id| !remote.contains(id));
        let want = self.mark_requested(remote.into_iter(), context.now_ms());
        if !want.is_empty() || !offer.is_empty() {
            context.reply(message, "trade", [("want", encode_ids(want)), ("offer", encode_ids(offer))]);
        }
    }

    /// Returns the IDs that are neither stored nor recently requested, and marks them as requested.
    fn mark_requested(&mut self, candidates: impl Iterator<Item = TextId>, now_ms: u64) -> Vec<TextId> {
        let is_pending = |requested_ms: &u64| now_ms - requested_ms < REQUEST_TIMEOUT_MS;
        let mut missing = Vec::new();
        for id in candidates {
            if !self.indices.contains_key(&id) && !self.requested_ms.get(&id).is_some_and(is_pending) {
                self.requested_ms.insert(id, now_ms);
                missing.push(id);
            }
        }
        missing
    }

    /// Sends the requested texts, and requests the offered ones.
    fn on_trade(&mut self, message: &Message<'_>, context: &mut NodeContext<'_, '_>) {
        let requested = parse_ids(message.list("want"));
        let indices: Vec<usize> = requested.iter().filter_map(|id| self.indices.get(id)).copied().collect();
        for batch in indices.chunks(BATCH_TEXTS_MAX) {
            let texts = batch.iter().map(|index| self.values.get(*index).clone());
            context.send(message.from, "values", [("values", list(texts))]);
        }
        let want = self.mark_requested(parse_ids(message.list("offer")).into_iter(), context.now_ms());
        if !want.is_empty() {
            context.send(message.from, "trade", [("want", encode_ids(want)), ("offer", list([]))]);
        }
    }
}

fn encode_ids(ids: impl IntoIterator<Item = TextId>) -> Value {
    list(ids.into_iter().map(TextId::to_value))
}

fn parse_ids(values: &[Value]) -> BTreeSet<TextId> {
    values.iter().filter_map(Value::as_int).map(|id| TextId(id.cast_unsigned())).collect()
}

impl Protocol for DigestSync {
    fn on_start(&mut self, context: &mut NodeContext<'_, '_>) {
        context.set_random_timer(EXCHANGE_TIMER, EXCHANGE_INTERVAL_MS);
    }

    fn on_timer(&mut self, _token: u64, context: &mut NodeContext<'_, '_>) {
        context.set_timer(EXCHANGE_TIMER, EXCHANGE_INTERVAL_MS);
        let peers = context.peers();
        for peer in context.sample(peers, 1) {
            context.send(peer, "digest", [("digest", self.digest())]);
        }
    }

    fn on_message(&mut self, message: &Message<'_>, context: &mut NodeContext<'_, '_>) {
        match message.kind {
            "digest" => self.on_digest(message, context),
            "ids" => self.on_ids(message, context),
            "trade" => self.on_trade(message, context),
            "values" => message.list("values").iter().for_each(|text| self.insert(text)),
            "load" => {
                message.list("messages").iter().for_each(|text| self.insert(text));
                context.reply(message, "load_ok", []);
            }
            "broadcast" if message.text("message").is_none() => {
                context.reply_error(message, MALFORMED, "a broadcast has a message, which is a text");
            }
            _ => {
                let new_index = self.values.handle_client_request(message, context);
                self.add_to_digests(new_index);
            }
        }
    }

    fn variables(&self) -> Fields {
        let count = i64::try_from(self.indices.len()).unwrap_or(i64::MAX);
        vec![("text_count", Value::Int(count)), ("digests", self.digest())]
    }
}
