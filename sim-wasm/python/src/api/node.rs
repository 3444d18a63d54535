//! The `sim` API for a node's program.

mod bytes;
mod handlers;
mod storage;

use super::{ApiPage, Export, name};

/// The names that a node's program may import.
pub const NODE: &[Export] = &[
    name("node", "_sim_node"),
    name("send", "_sim_send"),
    name("reply", "_sim_reply"),
    name("rpc", "_sim_rpc"),
    name("emit", "_sim_emit"),
    name("sleep", "_sim_sleep"),
    name("every", "_sim_every"),
    name("after", "_sim_after"),
    name("now", "_sim_now"),
    name("clock", "_sim_clock"),
    name("interval", "_sim_interval"),
    name("work", "_sim_work"),
    name("mailbox", "_SimMailbox"),
    name("disk", "_sim_disk_object"),
    name("connect", "_sim_open_connection"),
    name("sign", "_sim_sign"),
    name("verify", "_sim_verify"),
    name("pack", "_sim_pack"),
    name("unpack", "_sim_unpack_number"),
    name("compress", "_sim_compress"),
    name("decompress", "_sim_decompress"),
    name("crypto", "_sim_crypto_object"),
    name("log", "_sim_log"),
    name("metric", "_sim_metric"),
];

pub const NODE_PAGE: ApiPage = ApiPage {
    file: "node.md",
    title: "What a node's program may use",
    description: "Import what you use by name: `from sim import node, send, reply`. In most tasks the given code has done that for \
           you. Times are milliseconds of simulated time. Results are whole numbers; arguments can have fractions. Calls \
           shown with `await` wait, so they need an `async def`; the node runs other handlers meanwhile. Bytes are Python's \
           `bytes`, and text is accepted as its UTF-8. A wrong argument raises `TypeError` or `ValueError` with a message \
           that says what is expected. A handler that raises ends, and the node goes on. A handler \
           may make 200,000 calls of `sim` without waiting; each kB that it passes counts as one more. A task can remove names that \
           you are to build yourself.",
    sections: &[
        handlers::NODE,
        handlers::HANDLERS,
        handlers::MESSAGES,
        handlers::TIME,
        handlers::MAILBOXES,
        storage::DISK,
        storage::CONNECTIONS,
        bytes::SIGNATURES,
        bytes::BYTES,
        bytes::CRYPTO,
        handlers::OUTPUT,
        handlers::ASYNCIO,
        handlers::MAELSTROM,
        handlers::FILES,
        handlers::PYTHON,
    ],
    example: include_str!("node/example.py"),
};

/// The names that a file of invariants may import.
pub const INVARIANTS: &[Export] = &[
    Export { name: "invariant", internal_name: "_sim_invariant" },
    Export { name: "raft_invariants", internal_name: "_sim_raft_invariants" },
];
