//! Maelstrom's protocol: messages are lines of JSON on stdin and stdout.

use anyhow::{Context, Result, ensure};
use rustix::event::{PollFd, PollFlags, poll};
use serde::Deserialize;
use serde_json::{Value, json};
use std::io::{BufRead, BufReader, Stdin, stdin};
use std::time::Duration;

#[derive(Deserialize)]
pub struct StdinMessage {
    pub src: String,
    pub body: Value,
}

/// The buffer is large enough to bypass that of the standard library, which `poll` can't see.
pub struct StdinInbox(BufReader<Stdin>);

impl StdinInbox {
    /// Returns the next message, or `None` after the timeout.
    pub fn receive(&mut self, timeout: Duration) -> Result<Option<StdinMessage>> {
        let mut input = [PollFd::new(self.0.get_ref(), PollFlags::IN)];
        if self.0.buffer().is_empty() && poll(&mut input, Some(&timeout.try_into()?))? == 0 {
            return Ok(None);
        }
        let mut line = String::new();
        ensure!(self.0.read_line(&mut line)? > 0, "stdin is closed");
        Ok(Some(serde_json::from_str(&line)?))
    }
}

/// Both libraries identify nodes by numbers. The first node of `node_ids` gets 1.
pub struct RaftMembers {
    pub own_id: u64,
    names: Vec<String>,
}

impl RaftMembers {
    /// Waits for `init`, and responds to it.
    pub fn start() -> Result<(Self, StdinInbox)> {
        let mut inbox = StdinInbox(BufReader::with_capacity(64 * 1024, stdin()));
        let init = inbox.receive(Duration::from_secs(60))?.context("init didn't arrive")?;
        let names = Vec::<String>::deserialize(&init.body["node_ids"])?;
        let position = names.iter().position(|name| init.body["node_id"] == *name);
        let members = Self { own_id: position.context("node_ids lacks this node")? as u64 + 1, names };
        members.reply(&init, json!({"type": "init_ok"}));
        Ok((members, inbox))
    }

    pub fn ids(&self) -> impl Iterator<Item = u64> {
        1..=self.names.len() as u64
    }

    pub fn name(&self, id: u64) -> &str {
        &self.names[id as usize - 1]
    }

    pub fn send(&self, dest: &str, body: Value) {
        println!("{}", json!({"src": self.name(self.own_id), "dest": dest, "body": body}));
    }

    pub fn reply(&self, request: &StdinMessage, mut body: Value) {
        body["in_reply_to"] = request.body["msg_id"].clone();
        self.send(&request.src, body);
    }

    /// The response to `leader`, a request of the project raft-store.
    pub fn leader_ok(&self, leader: Option<u64>, term: u64) -> Value {
        json!({"type": "leader_ok", "leader": leader.map(|id| self.name(id)), "term": term})
    }
}
