//! The `cache` workload: reads with a few hot keys, and optional scans of keys that are read only once.

use crate::keys::{HotKeyShift, KeyDistribution};
use crate::registry::WorkloadInfo;
use crate::rpc::{FieldType, Rpc, field, optional};
use crate::sampling::is_one_in;
use crate::workload::{ClientInfo, Workload, body, int};
use rand::RngCore;
use settings::count;
use trace::Value;

pub const INFO: WorkloadInfo = WorkloadInfo {
    name: "cache",
    description: "Clients get keys and put the numbers 1, 2, 3, ... as values. Some keys are much more popular than \
           others (Zipf's law). The popular keys can change over time, and a scan can get many keys that are \
           used only once.",
    settings: &[
        count("keys", 500, 1..=KeyDistribution::COUNT_MAX, "number of keys"),
        count(
            "zipf_percent",
            90,
            0..=300,
            "the exponent of Zipf's law times 100; 0 makes all keys equally popular",
        ),
        count("put_one_in", 20, 0..=1_000_000, "one of this many operations is a put; 0 means none"),
        count(
            "shift_every",
            0,
            0..=1_000_000_000,
            "number of operations after which the popular keys change; 0 means never",
        ),
        count("shift_by", 100, 0..=KeyDistribution::COUNT_MAX, "by how many keys the popular ones shift"),
        count("scan_keys", 0, 0..=1_000, "number of scanned keys per other key; 0 means no scan"),
    ],
    rpcs: RPCS,
    build: |settings| {
        let mut keys = KeyDistribution::zipf(settings.count("keys"), settings.count("zipf_percent"));
        let every = settings.count("shift_every");
        if every > 0 {
            keys = keys.with_shift(HotKeyShift { every, by: settings.count("shift_by") });
        }
        Box::new(CacheWorkload {
            keys,
            put_one_in: settings.count("put_one_in"),
            scan_keys: settings.count("scan_keys"),
            request_count: 0,
            scan_count: 0,
            put_count: 0,
        })
    },
};

const RPCS: &[Rpc] = &[
    Rpc {
        name: "get",
        description: "Requests the value of a key.",
        request: &[field(
            "key",
            FieldType::Text,
            "the key: k0 is the most popular one at first; s0, s1, ... belong to a scan",
        )],
        response: &[
            field("value", FieldType::Any, "the value, or null if there is none"),
            optional("version", FieldType::Int, "the version, if the node keeps versions"),
        ],
    },
    Rpc {
        name: "put",
        description: "Sets the value of a key.",
        request: &[
            field("key", FieldType::Text, "the key"),
            field("value", FieldType::Any, "the value, a number that no other put uses"),
        ],
        response: &[optional("version", FieldType::Int, "the version, if the node keeps versions")],
    },
];

#[derive(Debug, Clone)]
struct CacheWorkload {
    keys: KeyDistribution,
    put_one_in: u64,
    scan_keys: u64,
    request_count: u64,
    scan_count: u64,
    put_count: u64,
}

impl Workload for CacheWorkload {
    fn next_request(&mut self, _client: &ClientInfo<'_>, rng: &mut dyn RngCore) -> Value {
        self.request_count += 1;
        if !self.request_count.is_multiple_of(self.scan_keys + 1) {
            self.scan_count += 1;
            return body("get", [("key", Value::Text(format!("s{}", self.scan_count - 1)))]);
        }
        let key = Value::Text(format!("k{}", self.keys.sample(rng)));
        if !is_one_in(rng, self.put_one_in) {
            return body("get", [("key", key)]);
        }
        self.put_count += 1;
        body("put", [("key", key), ("value", int(self.put_count))])
    }

    fn is_read_only(&self, request: &str) -> bool {
        request == "get"
    }

    fn last_unique_number(&self) -> u64 {
        self.put_count.max(self.scan_count)
    }

    fn continue_numbers_after(&mut self, last: u64) {
        self.put_count = last;
        self.scan_count = last;
    }
}
