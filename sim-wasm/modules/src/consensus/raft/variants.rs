//! The modules that run this Raft. Snapshots need modules of their own, because a node may compact its log
//! only if its peers can install a snapshot.

use super::RaftNode;
use super::picture::RecentVotes;
use crate::kit::{DurableProcess, ModuleProcess};
use crate::{Module, ModuleRole};
use settings::{Setting, SettingType, Settings, count};

const HEARTBEAT: Setting =
    count("heartbeat_ms", 50, 1..=60_000, "The time between two heartbeats of the leader.");
const ELECTION_TIMEOUT: Setting = count(
    "election_timeout_ms",
    150,
    1..=60_000,
    "The shortest election timeout. The longest is twice as long.",
);

pub const PLAIN: Module = Module {
    name: "raft",
    description: "Raft, with its term, vote and log on disk. The leader serves `read`, `write` and `cas` like \
           `lin-kv`, through the log, and turns keys into text. `append {key, value}` → `append_ok {length}` adds \
           text to a value. A request with `client` and `seq` runs only once. `execute {command}` → \
           `execute_ok {result}` wraps such a request, or adds a number to a bank account. Its result is then the \
           new balance, or null if the account has too little. `propose {command}` → `propose_ok {index, term}` \
           doesn't wait for the commit. Other nodes respond with error 11 (temporarily unavailable) and name the \
           `leader`. All nodes serve `leader {}` → `leader_ok {leader, term}`, and `timeout_now {}` starts an \
           election. The view has `leader`, `store`, `sessions`, `balance` and the fields of `check.raft`.",
    role: ModuleRole::Node,
    settings: &[
        HEARTBEAT,
        ELECTION_TIMEOUT,
        Setting {
            name: "picture",
            value_type: SettingType::Choice { default: "log", choices: &["log", "votes"] },
            description: "Whether a live session draws the `log`, or the `votes` of each term.",
        },
    ],
    factory: |settings| create(settings, RaftNode::default()),
};

pub const WITH_SNAPSHOTS: Module = Module {
    name: "raft-snapshots",
    description: "Like `raft`, but a node replaces its applied entries by a snapshot once it has 20 of them. A \
           follower that lacks such entries gets the snapshot. A request gets error 13 (crash), whose outcome is unknown, after \
           1,000 ms.",
    factory: |settings| create(settings, RaftNode { compacts: true, ..RaftNode::default() }),
    ..PLAIN
};

pub const STORE: Module = Module {
    name: "raft-kv",
    description: "A linearizable key-value store with the requests of `raft`. Followers forward requests to the \
           leader. A read adds no log entry: a majority confirms the leader instead (ReadIndex). Error 11 \
           (temporarily unavailable) means that the request has no effect. Error 13 (crash) leaves the outcome unknown, and comes after \
           1,000 ms, or after 500 ms at a follower. If the network duplicates a forwarded request, each copy counts \
           as a request. Clients must then send `client` and `seq`, and retry after both errors.",
    factory: |settings| create(settings, RaftNode { is_store: true, ..RaftNode::default() }),
    ..PLAIN
};

pub const STORE_WITH_SNAPSHOTS: Module = Module {
    name: "raft-kv-snapshots",
    description: "Like `raft-kv`, with snapshots of the values and the client sessions. A node takes one when its \
           log is as large as the last snapshot, and has at least 1,000 bytes.",
    factory: |settings| create(settings, RaftNode { is_store: true, compacts: true, ..RaftNode::default() }),
    ..PLAIN
};

pub const STORE_SERVICE: Module = Module {
    name: "raft-kv-service",
    description: "One machine of a `raft-kv` that stands beside other nodes. Start it once for each name in `members`.",
    role: ModuleRole::Service,
    settings: &[
        HEARTBEAT,
        ELECTION_TIMEOUT,
        Setting {
            name: "members",
            value_type: SettingType::Words,
            description: "The names of all voters. By default, it is the only one.",
        },
    ],
    factory: |settings| {
        let members = settings.words("members").into_iter().map(str::to_owned).collect();
        start(settings, RaftNode { is_store: true, members: Some(members), ..RaftNode::default() })
    },
};

fn create(settings: &Settings, mut node: RaftNode) -> Box<dyn ModuleProcess> {
    node.recent_votes = (settings.choice("picture") == "votes").then(RecentVotes::default);
    start(settings, node)
}

fn start(settings: &Settings, mut node: RaftNode) -> Box<dyn ModuleProcess> {
    node.heartbeat_ms = settings.count("heartbeat_ms");
    node.election_timeout_ms = settings.count("election_timeout_ms");
    Box::new(DurableProcess::new(node))
}
