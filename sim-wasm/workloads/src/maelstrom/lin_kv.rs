//! The `lin-kv` workload: linearizable registers, each of which is used by one group of clients.

use crate::registry::WorkloadInfo;
use crate::rpc::{FieldType, Rpc, field};
use crate::sampling::{is_one_in, uniform};
use crate::workload::{ClientInfo, Workload, body, int};
use rand::{Rng, RngCore};
use settings::count;
use std::collections::{BTreeMap, BTreeSet};
use trace::{Time, Value};

pub const INFO: WorkloadInfo = WorkloadInfo {
    name: "lin-kv",
    description: "Clients work in groups, with two clients per node in each group, and each group uses one key. The \
           first half of a group reads. The other half sends one write for every two compare-and-set \
           operations. Clients that are not in a full group read half of the time. A group changes to a new \
           key after many clients have used the old one, including clients that replaced others.",
    settings: &[
        count("values", 5, 1..=1_000, "number of different values, counted from 0"),
        count(
            "clients_per_key",
            20,
            1..=10_000,
            "number of clients that may use a key, including clients that replaced others",
        ),
        count(
            "latency_ms",
            0,
            0..=100_000,
            "mean latency of the network; a client waits ten times as long, but at least 1 s",
        ),
    ],
    rpcs: RPCS,
    build: |settings| {
        Box::new(LinKvWorkload {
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
        response: &[field("value", FieldType::Any, "the value")],
    },
    Rpc {
        name: "write",
        description: "Sets the value of a key.",
        request: &[
            field("key", FieldType::Any, "the key, a number"),
            field("value", FieldType::Any, "the new value"),
        ],
        response: &[],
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
        response: &[],
    },
];

#[derive(Debug, Clone)]
struct LinKvWorkload {
    values: u64,
    clients_per_key: usize,
    timeout: Time,
    groups: BTreeMap<usize, ClientGroup>,
    next_key: u64,
}

#[derive(Debug, Clone)]
struct ClientGroup {
    key: u64,
    /// The index and session of each client that has used the key.
    sessions: BTreeSet<(usize, u32)>,
}

enum GroupRole {
    Reader,
    Writer,
    Both,
}

struct GroupMember {
    group: usize,
    role: GroupRole,
}

impl LinKvWorkload {
    fn group_and_role(client: &ClientInfo<'_>) -> GroupMember {
        let nodes = client.nodes.len();
        let group = client.index / (2 * nodes);
        let position = client.index % (2 * nodes);
        let role = match position {
            _ if (group + 1) * 2 * nodes > client.client_count => GroupRole::Both,
            position if position < nodes => GroupRole::Reader,
            _ => GroupRole::Writer,
        };
        GroupMember { group, role }
    }

    fn key_for(&mut self, group: usize, client: &ClientInfo<'_>) -> u64 {
        let session = (client.index, client.session);
        let Self { groups, next_key, clients_per_key, .. } = self;
        let mut new_group = || {
            *next_key += 1;
            ClientGroup { key: *next_key - 1, sessions: BTreeSet::new() }
        };
        let group = groups.entry(group).or_insert_with(&mut new_group);
        if group.sessions.len() >= *clients_per_key && !group.sessions.contains(&session) {
            *group = new_group();
        }
        group.sessions.insert(session);
        group.key
    }

    fn update_request(&self, key: Value, rng: &mut dyn RngCore) -> Value {
        if is_one_in(rng, 3) {
            return body("write", [("key", key), ("value", int(uniform(rng, 0..self.values)))]);
        }
        let from = uniform(rng, 0..self.values);
        let to = uniform(rng, 0..self.values);
        body("cas", [("key", key), ("from", int(from)), ("to", int(to))])
    }
}

impl Workload for LinKvWorkload {
    fn next_request(&mut self, client: &ClientInfo<'_>, rng: &mut dyn RngCore) -> Value {
        let GroupMember { group, role } = Self::group_and_role(client);
        let key = int(self.key_for(group, client));
        let is_read = match role {
            GroupRole::Reader => true,
            GroupRole::Writer => false,
            GroupRole::Both => rng.gen_ratio(1, 2),
        };
        if is_read { body("read", [("key", key)]) } else { self.update_request(key, rng) }
    }

    fn is_read_only(&self, request: &str) -> bool {
        request == "read"
    }

    fn timeout(&self) -> Time {
        self.timeout
    }
}
