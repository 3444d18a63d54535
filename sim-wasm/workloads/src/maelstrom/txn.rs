//! `txn-list-append` and `txn-rw-register`: transactions over many keys, as Elle draws them.

use crate::draws::Draws;
use crate::named::Info;
use crate::pool::{KeyPool, Touch};
use crate::rpc::{FieldType, Rpc, field};
use crate::workload::{ClientInfo, Workload, body, int};
use trace::Value;
use trace::{Setting, settings::count};

pub const LIST_APPEND: Info = Info {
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
        reply: &[field("txn", FieldType::List, "the operations with their results")],
    }],
    build: |settings| Txn::build("append", &LIST_APPEND, settings),
};

pub const RW_REGISTER: Info = Info {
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
        reply: &[field("txn", FieldType::List, "the operations with their results")],
    }],
    build: |settings| Txn::build("w", &RW_REGISTER, settings),
};

const SETTINGS: &[Setting] = &[
    count(
        "key_count",
        10,
        (1, KeyPool::COUNT_MAX),
        "number of keys in use at the same time; each is used twice as often as the one before",
    ),
    count("min_txn_length", 1, (1, 100), "smallest number of operations in a transaction"),
    count("max_txn_length", 4, (1, 100), "largest number of operations in a transaction"),
    count("max_writes_per_key", 16, (1, 1_000_000), "number of writes after which a new key replaces a key"),
];

#[derive(Debug, Clone)]
struct Txn {
    writes_with: &'static str,
    rpcs: &'static [Rpc],
    pool: KeyPool,
    shortest: u64,
    longest: u64,
}

impl Txn {
    fn build(
        writes_with: &'static str,
        info: &'static Info,
        settings: &trace::Settings,
    ) -> Box<dyn Workload> {
        let shortest = settings.count("min_txn_length");
        Box::new(Self {
            writes_with,
            rpcs: info.rpcs,
            pool: KeyPool::new(settings.count("key_count"), settings.count("max_writes_per_key")),
            shortest,
            longest: settings.count("max_txn_length").max(shortest),
        })
    }

    fn micro_operation(&mut self, draws: &mut Draws<'_>) -> Value {
        Value::List(match self.pool.touch(draws) {
            Touch::Read(key) => vec![Value::text("r"), int(key), Value::Null],
            Touch::Write(key, number) => vec![Value::text(self.writes_with), int(key), int(number)],
        })
    }
}

impl Workload for Txn {
    fn rpcs(&self) -> &'static [Rpc] {
        self.rpcs
    }

    fn next(&mut self, _client: &ClientInfo<'_>, draws: &mut Draws<'_>) -> Value {
        let length = self.shortest + draws.below(self.longest - self.shortest + 1);
        let operations = (0..length).map(|_| self.micro_operation(draws)).collect();
        body("txn", [("txn", Value::List(operations))])
    }

    fn numbered(&self) -> u64 {
        self.pool.numbered()
    }

    fn number_after(&mut self, last: u64) {
        self.pool.number_after(last);
    }

    fn fork(&self) -> Box<dyn Workload> {
        Box::new(self.clone())
    }
}
