//! A broadcast for the start of `netsplit init --language rust`. It resends until a peer confirms.

mod node;

use node::MaelstromNode;
use serde_json::json;
use std::collections::{BTreeMap, BTreeSet};
use std::time::{Duration, Instant};

const RESEND_AFTER: Duration = Duration::from_millis(400);

fn main() {
    let mut node = MaelstromNode::start();
    let mut values = BTreeSet::new();
    // For each peer and value, this is when the next copy is due.
    let mut unconfirmed: BTreeMap<(String, i64), Instant> = BTreeMap::new();
    loop {
        let now = Instant::now();
        for ((peer, value), due) in unconfirmed.iter_mut().filter(|(_, due)| **due <= now) {
            node.send(peer, json!({"type": "copy", "message": value}));
            *due = now + RESEND_AFTER;
        }
        let deadline = unconfirmed.values().copied().min().unwrap_or(now + Duration::from_secs(60));
        let Some(msg) = node.receive_until(deadline) else { continue };
        let (sender, body) = (msg["src"].as_str().unwrap_or_default(), &msg["body"]);
        match (body["type"].as_str().unwrap_or_default(), body["message"].as_i64()) {
            ("topology", _) => node.reply(&msg, json!({"type": "topology_ok"})),
            ("read", _) => node.reply(&msg, json!({"type": "read_ok", "messages": values})),
            ("broadcast", Some(value)) => {
                values.insert(value);
                let peers = node.ids.iter().filter(|peer| **peer != node.id);
                unconfirmed.extend(peers.map(|peer| ((peer.clone(), value), now)));
                node.reply(&msg, json!({"type": "broadcast_ok"}));
            }
            ("copy", Some(value)) => {
                values.insert(value);
                node.send(sender, json!({"type": "copied", "message": value}));
            }
            ("copied", Some(value)) => _ = unconfirmed.remove(&(sender.to_owned(), value)),
            _ => node.refuse(&msg),
        }
    }
}
