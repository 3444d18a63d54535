//! The `stream` workload: clients publish events, some of them late, and read the stream with one cursor
//! each.

use crate::keys::KeyDistribution;
use crate::registry::WorkloadInfo;
use crate::rpc::{FieldType, Rpc, field, optional};
use crate::sampling::is_one_in;
use crate::workload::{ClientInfo, PlannedRequest, Workload, body, int, success_body};
use engine::Latency;
use rand::{Rng, RngCore};
use settings::count;
use std::collections::{BTreeMap, BTreeSet};
use trace::{OpOutcome, Time, Value};

pub const INFO: WorkloadInfo = WorkloadInfo {
    name: "stream",
    description: "Clients publish the numbers 0, 1, 2, ... as events, each with a key and the time at which it \
           happened, and read the stream from where they stopped last. Some keys are much more popular than \
           others, and some events arrive late. At the end every client reads the stream to its end.",
    settings: &[
        count("keys", 20, 1..=KeyDistribution::COUNT_MAX, "number of keys"),
        count(
            "zipf_percent",
            100,
            0..=300,
            "the exponent of Zipf's law times 100; 0 makes all keys equally popular",
        ),
        count("publish_percent", 70, 0..=100, "percentage of operations that publish an event"),
        count("late_one_in", 10, 0..=1_000_000, "one of this many events is late; 0 means none"),
        count(
            "late_ms",
            500,
            0..=3_600_000,
            "mean delay of a late event; the delays are distributed exponentially",
        ),
        count("most", 100, 1..=10_000, "largest number of events per request"),
    ],
    rpcs: RPCS,
    build: |settings| {
        Box::new(StreamWorkload {
            keys: KeyDistribution::zipf(settings.count("keys"), settings.count("zipf_percent")),
            publish_percent: settings.count("publish_percent"),
            late_one_in: settings.count("late_one_in"),
            lateness: Latency::Exponential(Time::from_ms(settings.count("late_ms"))),
            fetch_size: settings.count("most"),
            published: 0,
            cursors: BTreeMap::new(),
            at_end: BTreeSet::new(),
            failed: BTreeSet::new(),
        })
    },
};

const RPCS: &[Rpc] = &[
    Rpc {
        name: "publish",
        description: "Adds an event to the stream.",
        request: &[
            field("key", FieldType::Text, "k0 (the most popular key) and so on"),
            field("event", FieldType::Any, "the event, a number that no other event uses"),
            field("at_ms", FieldType::Int, "when it happened, in milliseconds of simulated time"),
        ],
        response: &[optional("offset", FieldType::Int, "the position in the stream")],
    },
    Rpc {
        name: "fetch",
        description: "Requests events, starting at an offset.",
        request: &[
            field("from", FieldType::Int, "the first offset to return; 0 at the start"),
            field("most", FieldType::Int, "largest number of events"),
        ],
        response: &[
            field(
                "events",
                FieldType::List,
                "[offset, key, event, at_ms] for each event, in order of offset",
            ),
            field("next", FieldType::Int, "the offset for the next request"),
        ],
    },
];

/// The delay before a final request if the previous request failed.
const RETRY_DELAY: Time = Time::from_ms(100);

#[derive(Debug, Clone)]
struct StreamWorkload {
    keys: KeyDistribution,
    publish_percent: u64,
    late_one_in: u64,
    lateness: Latency,
    fetch_size: u64,
    published: u64,
    /// The offset from which each client fetches next.
    cursors: BTreeMap<usize, i64>,
    /// The clients that received an empty list of events.
    at_end: BTreeSet<usize>,
    /// The clients whose last request failed.
    failed: BTreeSet<usize>,
}

impl StreamWorkload {
    fn publish(&mut self, now: Time, rng: &mut dyn RngCore) -> Value {
        let key = Value::Text(format!("k{}", self.keys.sample(rng)));
        let is_late = is_one_in(rng, self.late_one_in);
        let lateness = if is_late { rng.sample(self.lateness) } else { Time::ZERO };
        self.published += 1;
        let event = int(self.published - 1);
        body("publish", [("key", key), ("event", event), ("at_ms", int(now.since(lateness).as_ms()))])
    }

    fn fetch(&self, client: usize) -> Value {
        let from = self.cursors.get(&client).copied().unwrap_or(0);
        body("fetch", [("from", Value::Int(from)), ("most", int(self.fetch_size))])
    }
}

impl Workload for StreamWorkload {
    fn next_request(&mut self, client: &ClientInfo<'_>, rng: &mut dyn RngCore) -> Value {
        if rng.gen_range(0..100) < self.publish_percent {
            self.publish(client.now, rng)
        } else {
            self.fetch(client.index)
        }
    }

    fn on_outcome(
        &mut self,
        client: &ClientInfo<'_>,
        _request: &Value,
        outcome: &OpOutcome,
        _rng: &mut dyn RngCore,
    ) -> Option<PlannedRequest> {
        let Some(response) = success_body(outcome) else {
            self.failed.insert(client.index);
            return None;
        };
        self.failed.remove(&client.index);
        if let Some(next) = response.get("next").and_then(Value::as_int) {
            self.cursors.insert(client.index, next);
        }
        let is_empty = matches!(response.get("events"), Some(Value::List(events)) if events.is_empty());
        if is_empty {
            self.at_end.insert(client.index);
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
        _rng: &mut dyn RngCore,
    ) -> Option<PlannedRequest> {
        if nth == 0 {
            self.at_end.remove(&client.index);
        }
        let delay = if self.failed.contains(&client.index) { RETRY_DELAY } else { Time::ZERO };
        let has_more = !self.at_end.contains(&client.index);
        has_more.then(|| PlannedRequest { body: self.fetch(client.index), delay })
    }

    fn is_read_only(&self, request: &str) -> bool {
        request == "fetch"
    }

    fn last_unique_number(&self) -> u64 {
        self.published
    }

    fn continue_numbers_after(&mut self, last: u64) {
        self.published = last;
    }
}
