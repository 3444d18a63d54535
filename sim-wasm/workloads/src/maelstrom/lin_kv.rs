//! `lin-kv`: registers that behave as one, each worked on by a group of clients.

use crate::draws::Draws;
use crate::named::Info;
use crate::rpc::{FieldType, Rpc, field};
use crate::workload::{ClientInfo, Workload, body, int};
use std::collections::{BTreeMap, BTreeSet};
use trace::settings::count;
use trace::{Time, Value};

pub const INFO: Info = Info {
    name: "lin-kv",
    description: "Clients work in groups, with two clients per node in each group, and each group uses one key. The \
           first half of a group reads. The other half sends one write for every two compare-and-set \
           operations. Clients that are not in a full group read half of the time. A group changes to a new \
           key after many clients have used the old one, including clients that replaced others.",
    settings: &[
        count("values", 5, (1, 1_000), "number of different values, counted from 0"),
        count(
            "clients_per_key",
            20,
            (1, 10_000),
            "number of clients that may use a key, including clients that replaced others",
        ),
        count(
            "latency_ms",
            0,
            (0, 100_000),
            "mean latency of the network; a client waits ten times as long, but at least 1 s",
        ),
    ],
    rpcs: RPCS,
    build: |settings| {
        Box::new(LinKv {
            values: settings.count("values"),
            clients_per_key: settings.count("clients_per_key") as usize,
            timeout: Time::from_ms((settings.count("latency_ms") * 10).max(1_000)),
            groups: BTreeMap::new(),
            next_key: 0,
        })
    },
};

const RPCS: &[Rpc] = &[
    Rpc {
        name: "read",
        description: "Requests the value of a key. Error 20 (key does not exist) if there is none.",
        request: &[field("key", FieldType::Any, "the key, a number")],
        reply: &[field("value", FieldType::Any, "the value")],
    },
    Rpc {
        name: "write",
        description: "Sets the value of a key.",
        request: &[
            field("key", FieldType::Any, "the key, a number"),
            field("value", FieldType::Any, "the new value"),
        ],
        reply: &[],
    },
    Rpc {
        name: "cas",
        description: "Sets the value of a key if the current value is `from`. Otherwise error 20 (key does not \
               exist) or 22 (precondition failed).",
        request: &[
            field("key", FieldType::Any, "the key, a number"),
            field("from", FieldType::Any, "the expected current value"),
            field("to", FieldType::Any, "the new value"),
        ],
        reply: &[],
    },
];

#[derive(Debug, Clone)]
struct LinKv {
    values: u64,
    clients_per_key: usize,
    timeout: Time,
    /// What each group works on.
    groups: BTreeMap<usize, Group>,
    next_key: u64,
}

#[derive(Debug, Clone)]
struct Group {
    key: u64,
    /// Clients that touched the key, each with its session.
    touched: BTreeSet<(usize, u32)>,
}

/// What a client does in its group.
enum Role {
    Reads,
    Writes,
    Both,
}

impl LinKv {
    /// Which group a client is in, and what it does there.
    fn place(client: &ClientInfo<'_>) -> (usize, Role) {
        let nodes = client.nodes.len();
        let (group, seat) = (client.index / (2 * nodes), client.index % (2 * nodes));
        let role = match seat {
            _ if (group + 1) * 2 * nodes > client.clients => Role::Both,
            seat if seat < nodes => Role::Reads,
            _ => Role::Writes,
        };
        (group, role)
    }

    fn key(&mut self, group: usize, client: &ClientInfo<'_>) -> u64 {
        let who = (client.index, client.session);
        let Self { groups, next_key, clients_per_key, .. } = self;
        let mut fresh = || {
            *next_key += 1;
            Group { key: *next_key - 1, touched: BTreeSet::new() }
        };
        let group = groups.entry(group).or_insert_with(&mut fresh);
        if group.touched.len() >= *clients_per_key && !group.touched.contains(&who) {
            *group = fresh();
        }
        group.touched.insert(who);
        group.key
    }

    fn change(&self, key: Value, draws: &mut Draws<'_>) -> Value {
        if draws.happens(1, 3) {
            return body("write", [("key", key), ("value", int(draws.below(self.values)))]);
        }
        let (from, to) = (draws.below(self.values), draws.below(self.values));
        body("cas", [("key", key), ("from", int(from)), ("to", int(to))])
    }
}

impl Workload for LinKv {
    fn rpcs(&self) -> &'static [Rpc] {
        RPCS
    }

    fn next(&mut self, client: &ClientInfo<'_>, draws: &mut Draws<'_>) -> Value {
        let (group, role) = Self::place(client);
        let key = int(self.key(group, client));
        let reads = match role {
            Role::Reads => true,
            Role::Writes => false,
            Role::Both => draws.happens(1, 2),
        };
        if reads { body("read", [("key", key)]) } else { self.change(key, draws) }
    }

    fn is_idempotent(&self, request: &str) -> bool {
        request == "read"
    }

    fn timeout(&self) -> Time {
        self.timeout
    }

    fn fork(&self) -> Box<dyn Workload> {
        Box::new(self.clone())
    }
}
