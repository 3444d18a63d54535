//! `digest-sync`: anti-entropy for states that are too large to be shown whole. Two nodes find what differs by three
//! questions, each narrower than the one before, and texts travel only at the end (Demers and others, Epidemic
//! Algorithms for Replicated Database Maintenance, 1987, section 1.3, compare checksums first; Merkle, 1987, and
//! Dynamo, 2007, section 4.7, make a tree of them, of which this is the first row).
//!
//! ```text
//! n1                                                        n2
//!   -- digest: a number for each of 64 buckets ----------->   compares: 3 and 17 differ
//!   <- ids: all that I have in buckets 3 and 17 -----------
//!   -- trade: I want these two, and offer you that one --->
//!   <- values: two texts ----------------------------------
//!   <- trade: I want that one -----------------------------
//!   -- values: one text ---------------------------------->
//! ```
//!
//! The id of a text is the first 48 bits of its SHA-256. Its bits 32 to 37 tell its bucket; a bucket's number is the
//! XOR of the lower 32 bits of all ids in it. So equal buckets have equal numbers, in whatever order the texts came,
//! and other ones have other numbers but for one case in 2^32. While nothing is new an exchange is one message.
//!
//! It promises that everybody comes to have every text that outlives its first keeper, and that where nothing is
//! lost a text travels once to each node that lacks it: what was asked for is not asked for again, of anybody, for
//! 400 ms. Nothing is ever taken away: a text that one node has is news to the other, so deletion needs more than
//! this.
//!
//! | from | message | answer |
//! | --- | --- | --- |
//! | node | `digest {digest}` | `ids {buckets, ids}`, if a bucket differs |
//! | node | `ids {buckets, ids}` | `trade {want, offer}`, if there is something to want or to offer |
//! | node | `trade {want, offer}` | `values {values}`, a hundred a message; and a `trade`, if an offer is wanted |
//! | client | `broadcast {message}` | `broadcast_ok`: a text; and `load {messages}`, `load_ok`: many |
//! | client | `read {}` | `read_ok {messages}` |

use super::values::BroadcastValues;
use crate::kit::{Fields, Message, NodeContext, Protocol, ProtocolProcess, list};
use crate::{Module, ModuleRole};
use std::collections::{BTreeMap, BTreeSet};
use trace::{Digest, Value};

/// The module.
pub const MODULE: Module = Module {
    name: "digest-sync",
    description: "Anti-entropy with digests. Every 500 ms it compares 64 digests with one random node. Where digests \
           differ, the two nodes compare IDs, and then send each other only the missing texts.",
    role: ModuleRole::Node,
    settings: &[],
    factory: |_| Box::new(ProtocolProcess(DigestSync::default())),
};

const BUCKETS: usize = 64;
/// From one exchange that it begins to the next.
const EXCHANGE_INTERVAL_MS: u64 = 500;
/// Longer than any trip there and back: what was asked for and has not come by then is not coming.
const REQUEST_TIMEOUT_MS: u64 = 400;
/// Texts in a message at the most.
const BATCH_TEXTS_MAX: usize = 100;
/// The only timer.
const EXCHANGE_TIMER: u64 = 0;

/// Stands for a text: the first 48 bits of its hash.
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
    /// What it knows, and where each text stands in it.
    values: BroadcastValues,
    indices: BTreeMap<TextId, usize>,
    digests: [u64; BUCKETS],
    /// When somebody was last asked for a text that has not come yet.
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

    /// Enters a new text into the digests. One that is known must not come here: a second XOR takes it out again.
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

    /// The ids here that belong to one of these buckets.
    fn ids_in(&self, buckets: &[Value]) -> Vec<TextId> {
        let is_selected: Vec<bool> =
            (0..BUCKETS).map(|bucket| buckets.contains(&Value::Int(bucket as i64))).collect();
        self.indices.keys().copied().filter(|id| is_selected[id.bucket()]).collect()
    }

    /// Names what is here in the buckets that differ. Where none does there is nothing to say.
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
            let ids = ids(self.ids_in(&buckets));
            context.reply(message, "ids", [("buckets", Value::List(buckets)), ("ids", ids)]);
        }
    }

    /// Asks for what is lacking here, and offers what is lacking there.
    fn on_ids(&mut self, message: &Message<'_>, context: &mut NodeContext<'_, '_>) {
        let remote = parse_ids(message.list("ids"));
        let mut offer = self.ids_in(message.list("buckets"));
        offer.retain(|id| !remote.contains(id));
        let want = self.mark_requested(remote.into_iter(), context.now_ms());
        if !want.is_empty() || !offer.is_empty() {
            context.reply(message, "trade", [("want", ids(want)), ("offer", ids(offer))]);
        }
    }

    /// Those that are neither here nor on their way, which from now on they are.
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

    /// Sends what is wanted, and asks for what is offered.
    fn on_trade(&mut self, message: &Message<'_>, context: &mut NodeContext<'_, '_>) {
        let requested = parse_ids(message.list("want"));
        let indices: Vec<usize> = requested.iter().filter_map(|id| self.indices.get(id)).copied().collect();
        for batch in indices.chunks(BATCH_TEXTS_MAX) {
            let texts = batch.iter().map(|index| self.values.get(*index).clone());
            context.send(message.from, "values", [("values", list(texts))]);
        }
        let want = self.mark_requested(parse_ids(message.list("offer")).into_iter(), context.now_ms());
        if !want.is_empty() {
            context.send(message.from, "trade", [("want", ids(want)), ("offer", list([]))]);
        }
    }
}

/// A list of ids.
fn ids(ids: impl IntoIterator<Item = TextId>) -> Value {
    list(ids.into_iter().map(TextId::to_value))
}

/// The ids in a list, each once.
fn parse_ids(values: &[Value]) -> BTreeSet<TextId> {
    values.iter().filter_map(Value::as_int).map(|id| TextId(id.cast_unsigned())).collect()
}

impl Protocol for DigestSync {
    fn restarted(&self) -> Self {
        Self::default()
    }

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
                context.reply_error(message, 12, "a broadcast has a message, which is a text");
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
