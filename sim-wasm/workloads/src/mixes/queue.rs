//! The `queue` workload: clients enqueue values, dequeue them, and acknowledge them after processing.

use crate::registry::WorkloadInfo;
use crate::rpc::{FieldType, Rpc, field, optional};
use crate::sampling::{is_one_in, uniform};
use crate::workload::{ClientInfo, PlannedRequest, Workload, body, int, success_body, type_of};
use rand::{Rng, RngCore};
use settings::count;
use std::collections::BTreeSet;
use trace::{OpOutcome, Time, Value};

pub const INFO: WorkloadInfo = WorkloadInfo {
    name: "queue",
    description: "Clients put the numbers 0, 1, 2, ... into a queue and take them out. If a value comes with a \
           receipt, the client works on it and then acknowledges it. Some values take longer. At the end \
           every client takes values until the queue is empty.",
    settings: &[
        count("enqueue_percent", 50, 0..=100, "percentage of operations that put a value into the queue"),
        count(
            "wait_ms",
            100,
            0..=60_000,
            "how long a node may wait for a value before it responds to a client",
        ),
        count("work_ms", 20, 0..=60_000, "mean time until a value is acknowledged; at most twice as long"),
        count("slow_one_in", 0, 0..=1_000_000, "one of this many values takes long; 0 means none"),
        count("slow_ms", 3_000, 0..=600_000, "time until such a value is acknowledged"),
    ],
    rpcs: RPCS,
    build: |settings| {
        Box::new(QueueWorkload {
            enqueue_percent: settings.count("enqueue_percent"),
            wait_ms: settings.count("wait_ms"),
            mean_work: Time::from_ms(settings.count("work_ms")),
            slow_one_in: settings.count("slow_one_in"),
            slow_work: Time::from_ms(settings.count("slow_ms")),
            next_value: 0,
            found_empty: BTreeSet::new(),
            failed: BTreeSet::new(),
        })
    },
};

const RPCS: &[Rpc] = &[
    Rpc {
        name: "enqueue",
        description: "Puts a value into the queue.",
        request: &[field("value", FieldType::Any, "the value, a number that no other value uses")],
        response: &[],
    },
    Rpc {
        name: "dequeue",
        description: "Takes the next value out of the queue, or leases it until it is acknowledged.",
        request: &[field(
            "wait_ms",
            FieldType::Int,
            "how long to wait if the queue is empty, in milliseconds",
        )],
        response: &[
            field("value", FieldType::Any, "the value, or null if there was none in time"),
            optional("receipt", FieldType::Any, "the receipt for ack, if the value is only leased"),
        ],
    },
    Rpc {
        name: "ack",
        description: "Acknowledges a value, so that no other client receives it. Error 20 (key does not exist) if \
               the receipt is no longer valid.",
        request: &[field("receipt", FieldType::Any, "the receipt that came with the value")],
        response: &[],
    },
];

/// The delay before a final request if the previous request failed.
const RETRY_DELAY: Time = Time::from_ms(100);

#[derive(Debug, Clone)]
struct QueueWorkload {
    enqueue_percent: u64,
    wait_ms: u64,
    mean_work: Time,
    slow_one_in: u64,
    slow_work: Time,
    next_value: u64,
    /// The clients that found the queue empty.
    found_empty: BTreeSet<usize>,
    /// The clients whose last request failed.
    failed: BTreeSet<usize>,
}

impl QueueWorkload {
    fn sample_work(&self, rng: &mut dyn RngCore) -> Time {
        let is_slow = is_one_in(rng, self.slow_one_in);
        if is_slow { self.slow_work } else { Time(uniform(rng, 0..self.mean_work.0 * 2 + 1)) }
    }
}

impl Workload for QueueWorkload {
    fn next_request(&mut self, _client: &ClientInfo<'_>, rng: &mut dyn RngCore) -> Value {
        if rng.gen_range(0..100) >= self.enqueue_percent {
            return body("dequeue", [("wait_ms", int(self.wait_ms))]);
        }
        self.next_value += 1;
        body("enqueue", [("value", int(self.next_value - 1))])
    }

    fn on_outcome(
        &mut self,
        client: &ClientInfo<'_>,
        request: &Value,
        outcome: &OpOutcome,
        rng: &mut dyn RngCore,
    ) -> Option<PlannedRequest> {
        let Some(response) = success_body(outcome) else {
            self.failed.insert(client.index);
            return None;
        };
        self.failed.remove(&client.index);
        if type_of(request) != "dequeue" {
            return None;
        }
        if response.get("value") == Some(&Value::Null) {
            self.found_empty.insert(client.index);
            return None;
        }
        let receipt = response.get("receipt").filter(|receipt| **receipt != Value::Null)?;
        Some(PlannedRequest {
            body: body("ack", [("receipt", receipt.clone())]),
            delay: self.sample_work(rng),
        })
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
            self.found_empty.remove(&client.index);
        }
        let has_more = !self.found_empty.contains(&client.index);
        let body = || body("dequeue", [("wait_ms", int(0_u64))]);
        let delay = if self.failed.contains(&client.index) { RETRY_DELAY } else { Time::ZERO };
        has_more.then(|| PlannedRequest { body: body(), delay })
    }

    fn last_unique_number(&self) -> u64 {
        self.next_value
    }

    fn continue_numbers_after(&mut self, last: u64) {
        self.next_value = last;
    }
}
