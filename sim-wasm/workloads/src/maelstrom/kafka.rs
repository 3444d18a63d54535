//! The `kafka` workload: clients append to one log per key, poll the logs and commit their offsets.
//!
//! Maelstrom treats a poll and the following commit as one operation. Here the commit is a follow-up
//! operation, so that both can be checked. Maelstrom's `assign` appears as the request that it sends.

use crate::pool::{DISTINCT_VALUES, KeyPool, PoolAccess};
use crate::registry::WorkloadInfo;
use crate::rpc::{FieldType, Rpc, field};
use crate::sampling::{is_one_in, uniform};
use crate::workload::{ClientInfo, PlannedRequest, Workload, body, int, success_body, type_of};
use rand::{Rng, RngCore};
use settings::count;
use std::collections::BTreeMap;
use trace::{OpOutcome, Time, Value};

pub const INFO: WorkloadInfo = WorkloadInfo {
    name: "kafka",
    description: "Half of the operations send numbers to keys, and half poll the keys that are assigned to the \
           client. After a poll that returned messages, the client commits their offsets. One of 64 \
           operations requests committed offsets and thereby assigns keys. Each client is replaced about \
           every 30 s and forgets its keys. At the end each client polls all keys from offset 0 until it has \
           seen all messages, for at most 10 s.",
    settings: &[
        count(
            "key_count",
            10,
            1..=KeyPool::COUNT_MAX,
            "number of keys in use at the same time; each is used twice as often as the one before",
        ),
        count(
            "max_writes_per_key",
            16,
            1..=1_000_000,
            "number of sends after which a new key replaces a key",
        ),
        DISTINCT_VALUES,
        count("assign_every", 64, 1..=1_000_000, "one of this many operations assigns keys"),
        count("crash_every_ms", 30_000, 0..=3_600_000, "mean time until a client is replaced; 0 means never"),
    ],
    rpcs: RPCS,
    build: |settings| {
        Box::new(KafkaWorkload {
            pool: KeyPool::from_settings(settings),
            assign_every: settings.count("assign_every"),
            crash_every: Time::from_ms(settings.count("crash_every_ms")),
            crashes_at: None,
            offsets: BTreeMap::new(),
            sent: Offsets::new(),
            polled: Offsets::new(),
            seen: Offsets::new(),
            targets: BTreeMap::new(),
        })
    },
};

const RPCS: &[Rpc] = &[
    Rpc {
        name: "send",
        description: "Appends a message to the log of a key.",
        request: &[
            field("key", FieldType::Text, "the key"),
            field("msg", FieldType::Any, "the message, a number that no other message of this key uses"),
        ],
        response: &[field("offset", FieldType::Int, "the position in the log")],
    },
    Rpc {
        name: "poll",
        description: "Requests messages of some keys, starting at the given offsets. The node decides how many it \
               returns.",
        request: &[field("offsets", FieldType::Map, "for each key, the first offset to return")],
        response: &[field(
            "msgs",
            FieldType::MapOfLists,
            "for each key, a list of [offset, message], in order",
        )],
    },
    Rpc {
        name: "commit_offsets",
        description: "Commits offsets: the messages up to them are processed.",
        request: &[field("offsets", FieldType::Map, "for each key, the last processed offset")],
        response: &[],
    },
    Rpc {
        name: "list_committed_offsets",
        description: "Requests the committed offsets. The client continues from there.",
        request: &[field("keys", FieldType::List, "the keys")],
        response: &[field(
            "offsets",
            FieldType::Map,
            "for each key, its last committed offset; keys without one are left out",
        )],
    },
];

/// The mean time between a client's final polls.
const FINAL_GAP: Time = Time::from_ms(200);

/// Offsets by key.
type Offsets = BTreeMap<String, i64>;

#[derive(Debug, Clone)]
struct KafkaWorkload {
    pool: KeyPool,
    assign_every: u64,
    crash_every: Time,
    /// The time at which the next client is replaced.
    crashes_at: Option<Time>,
    /// The offsets from which each client polls next.
    offsets: BTreeMap<usize, Offsets>,
    /// `sent` and `polled` hold the highest offsets of the keys that still have unpolled messages.
    sent: Offsets,
    polled: Offsets,
    /// The highest offset of each key that any client has seen.
    seen: Offsets,
    /// The offsets that each client's final polls still have to reach.
    targets: BTreeMap<usize, Offsets>,
}

impl KafkaWorkload {
    fn assign_request(&self, key: u64, rng: &mut dyn RngCore) -> Value {
        let mut keys = vec![key.to_string()];
        // One in three assignments adds the keys that have unpolled messages.
        if is_one_in(rng, 3) {
            keys.extend(self.sent.keys().filter(|unpolled| **unpolled != key.to_string()).cloned());
        }
        let keys = keys.into_iter().map(Value::Text).collect();
        body("list_committed_offsets", [("keys", Value::List(keys))])
    }

    fn on_assigned(&mut self, client: usize, request: &Value, response: &Value) {
        let Some(Value::List(keys)) = request.get("keys") else { return };
        let current = self.offsets.entry(client).or_default();
        let committed = response.get("offsets");
        let start_offset = |key: &str| {
            let committed = committed.and_then(|offsets| offsets.get(key)).and_then(Value::as_int);
            current.get(key).copied().or(committed).unwrap_or(0)
        };
        let assigned: Offsets =
            keys.iter().filter_map(Value::as_text).map(|key| (key.to_owned(), start_offset(key))).collect();
        *current = assigned;
    }

    fn on_sent(&mut self, request: &Value, response: &Value) {
        let key = request.get("key").and_then(Value::as_text);
        let offset = response.get("offset").and_then(Value::as_int);
        if let (Some(key), Some(offset)) = (key, offset) {
            raise_offset(&mut self.sent, key, offset);
            raise_offset(&mut self.seen, key, offset);
            self.prune_if_fully_polled(key);
        }
    }

    /// Records polled messages and returns the offsets to commit.
    fn on_polled(&mut self, client: usize, response: &Value) -> Offsets {
        let mut highest = Offsets::new();
        let Some(Value::Map(messages)) = response.get("msgs") else { return highest };
        for (key, pairs) in messages {
            let Some(last) = last_offset(pairs) else { continue };
            highest.insert(key.clone(), last);
            raise_offset(self.offsets.entry(client).or_default(), key, last + 1);
            raise_offset(&mut self.polled, key, last);
            raise_offset(&mut self.seen, key, last);
            self.prune_if_fully_polled(key);
            let targets = self.targets.entry(client).or_default();
            if targets.get(key).is_some_and(|target| *target <= last) {
                targets.remove(key);
            }
        }
        highest
    }

    fn prune_if_fully_polled(&mut self, key: &str) {
        let reached = |offsets: &Offsets| offsets.get(key).copied().unwrap_or(-1);
        if reached(&self.polled) >= reached(&self.sent) {
            self.sent.remove(key);
            self.polled.remove(key);
        }
    }
}

fn raise_offset(offsets: &mut Offsets, key: &str, offset: i64) {
    let current = offsets.entry(key.to_owned()).or_insert(offset);
    *current = offset.max(*current);
}

/// Returns the highest offset among `[offset, message]` pairs.
fn last_offset(pairs: &Value) -> Option<i64> {
    let Value::List(pairs) = pairs else { return None };
    let offset = |pair: &Value| match pair {
        Value::List(pair) => pair.first().and_then(Value::as_int),
        _ => None,
    };
    pairs.iter().filter_map(offset).max()
}

fn offsets_value(offsets: &Offsets) -> Value {
    Value::Map(offsets.iter().map(|(key, offset)| (key.clone(), Value::Int(*offset))).collect())
}

impl Workload for KafkaWorkload {
    fn should_replace_client(&mut self, client: &ClientInfo<'_>, rng: &mut dyn RngCore) -> bool {
        if self.crash_every == Time::ZERO {
            return false;
        }
        let gap = 2 * self.crash_every.0 / client.client_count as u64;
        let at = *self.crashes_at.get_or_insert_with(|| client.now + Time(uniform(rng, 0..gap)));
        let is_due = at <= client.now;
        if is_due {
            self.crashes_at = Some(at + Time(uniform(rng, 0..gap)));
            self.offsets.remove(&client.index);
        }
        is_due
    }

    fn next_request(&mut self, client: &ClientInfo<'_>, rng: &mut dyn RngCore) -> Value {
        if is_one_in(rng, self.assign_every) {
            let (PoolAccess::Read(key) | PoolAccess::Write(key, _)) = self.pool.clone().next_access(rng);
            return self.assign_request(key, rng);
        }
        match self.pool.next_access(rng) {
            PoolAccess::Read(_) => {
                let offsets = self.offsets.get(&client.index).map_or(Value::Map(Vec::new()), offsets_value);
                body("poll", [("offsets", offsets)])
            }
            PoolAccess::Write(key, number) => {
                body("send", [("key", Value::Text(key.to_string())), ("msg", int(number))])
            }
        }
    }

    fn on_outcome(
        &mut self,
        client: &ClientInfo<'_>,
        request: &Value,
        outcome: &OpOutcome,
        _rng: &mut dyn RngCore,
    ) -> Option<PlannedRequest> {
        let Some(response) = success_body(outcome) else {
            if matches!(outcome, OpOutcome::Unknown { .. }) {
                self.offsets.remove(&client.index);
            }
            return None;
        };
        match type_of(request) {
            "list_committed_offsets" => self.on_assigned(client.index, request, response),
            "send" => self.on_sent(request, response),
            "poll" => {
                let to_commit = self.on_polled(client.index, response);
                return (!to_commit.is_empty()).then(|| {
                    PlannedRequest::immediate(body(
                        "commit_offsets",
                        [("offsets", offsets_value(&to_commit))],
                    ))
                });
            }
            _ => {}
        }
        None
    }

    fn has_final_requests(&self) -> bool {
        true
    }

    fn final_request(
        &mut self,
        client: &ClientInfo<'_>,
        nth: u32,
        rng: &mut dyn RngCore,
    ) -> Option<PlannedRequest> {
        let Self { offsets, targets, seen, .. } = self;
        if nth == 0 {
            targets.insert(client.index, seen.clone());
            // Every client is replaced before its first final poll, so it starts from offset 0.
            offsets.remove(&client.index);
        }
        let from_start = || seen.keys().map(|key| (key.clone(), 0)).collect();
        let offsets = offsets.entry(client.index).or_insert_with(from_start);
        let is_behind = targets.get(&client.index).is_some_and(|targets| !targets.is_empty());
        let delay = if nth == 0 { Time::ZERO } else { Time(rng.gen_range(0..2 * FINAL_GAP.0)) };
        is_behind.then(|| PlannedRequest { body: body("poll", [("offsets", offsets_value(offsets))]), delay })
    }

    fn is_read_only(&self, request: &str) -> bool {
        request == "list_committed_offsets"
    }

    fn last_unique_number(&self) -> u64 {
        self.pool.last_unique_number()
    }

    fn continue_numbers_after(&mut self, last: u64) {
        self.pool.continue_numbers_after(last);
    }
}
