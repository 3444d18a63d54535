//! The `txn-list-append` and `txn-rw-register` workloads: multi-key transactions, generated as in Elle.

use crate::pool::{DISTINCT_VALUES, KeyPool, PoolAccess};
use crate::registry::WorkloadInfo;
use crate::rpc::{FieldType, Rpc, field};
use crate::sampling::uniform;
use crate::workload::{ClientInfo, Workload, body, int};
use rand::RngCore;
use settings::{Setting, count};
use trace::Value;

pub const LIST_APPEND: WorkloadInfo = WorkloadInfo {
    name: "txn-list-append",
    description: "Transactions of 1 to 4 operations. Each operation reads the list of a key or appends a number to \
           it.",
    settings: SETTINGS,
    rpcs: &[Rpc {
        name: "txn",
        description: "Executes all operations as one transaction. An operation is [\"r\", key, null] or \
               [\"append\", key, number]. In the response, the null of each read is replaced with the list \
               of the key, if it has one.",
        request: &[field("txn", FieldType::List, "the operations, in order")],
        response: &[field("txn", FieldType::List, "the operations with their results")],
    }],
    build: |settings| TxnWorkload::build("append", settings),
};

pub const RW_REGISTER: WorkloadInfo = WorkloadInfo {
    name: "txn-rw-register",
    description: "Transactions of 1 to 4 operations. Each operation reads a key or writes a number that the key \
           never had before.",
    settings: SETTINGS,
    rpcs: &[Rpc {
        name: "txn",
        description: "Executes all operations as one transaction. An operation is [\"r\", key, null] or [\"w\", \
               key, number]. In the response, the null of each read is replaced with the value of the key, \
               if it has one.",
        request: &[field("txn", FieldType::List, "the operations, in order")],
        response: &[field("txn", FieldType::List, "the operations with their results")],
    }],
    build: |settings| TxnWorkload::build("w", settings),
};

const SETTINGS: &[Setting] = &[
    count(
        "key_count",
        10,
        1..=KeyPool::COUNT_MAX,
        "number of keys in use at the same time; each is used twice as often as the one before",
    ),
    count("min_txn_length", 1, 1..=100, "smallest number of operations in a transaction"),
    count("max_txn_length", 4, 1..=100, "largest number of operations in a transaction"),
    count("max_writes_per_key", 16, 1..=1_000_000, "number of writes after which a new key replaces a key"),
    DISTINCT_VALUES,
];

#[derive(Debug, Clone)]
struct TxnWorkload {
    write_function: &'static str,
    pool: KeyPool,
    length_min: u64,
    length_max: u64,
}

impl TxnWorkload {
    fn build(write_function: &'static str, settings: &settings::Settings) -> Box<dyn Workload> {
        let length_min = settings.count("min_txn_length");
        Box::new(Self {
            write_function,
            pool: KeyPool::from_settings(settings),
            length_min,
            length_max: settings.count("max_txn_length").max(length_min),
        })
    }

    fn micro_operation(&mut self, rng: &mut dyn RngCore) -> Value {
        Value::List(match self.pool.next_access(rng) {
            PoolAccess::Read(key) => vec![Value::text("r"), int(key), Value::Null],
            PoolAccess::Write(key, number) => vec![Value::text(self.write_function), int(key), int(number)],
        })
    }
}

impl Workload for TxnWorkload {
    fn next_request(&mut self, _client: &ClientInfo<'_>, rng: &mut dyn RngCore) -> Value {
        let length = uniform(rng, self.length_min..self.length_max + 1);
        let operations = (0..length).map(|_| self.micro_operation(rng)).collect();
        body("txn", [("txn", Value::List(operations))])
    }

    fn last_unique_number(&self) -> u64 {
        self.pool.last_unique_number()
    }

    fn continue_numbers_after(&mut self, last: u64) {
        self.pool.continue_numbers_after(last);
    }
}
