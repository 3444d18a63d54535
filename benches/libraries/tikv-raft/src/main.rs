//! A `lin-kv` node around TiKV's `raft`. It never compacts its log, so it needs no snapshots.
#![expect(clippy::disallowed_types, reason = "a module's clock is simulated")]

use anyhow::{Context, Result, ensure};
use base64::prelude::{BASE64_STANDARD, Engine};
use raft::prelude::{Config, Entry, Message, RawNode};
use raft::{INVALID_ID, ReadState, StateRole, storage::MemStorage};
use serde_json::json;
use shared::journal::JournalFile;
use shared::kv::{KvMachine, error};
use shared::protocol::{RaftMembers, StdinMessage};
use shared::{ELECTION_MS, HEARTBEAT_MS, TICK_MS};
use std::collections::BTreeMap;
use std::time::{Duration, Instant};

struct TikvNode {
    members: RaftMembers,
    raw: RawNode<MemStorage>,
    /// Each record has the hard state and the new log entries.
    journal: JournalFile,
    /// After a restart, the library hands out all committed entries again.
    machine: KvMachine,
    request_count: u64,
    waiting: BTreeMap<Vec<u8>, StdinMessage>,
    reads: Vec<ReadState>,
}

fn main() -> Result<()> {
    let (members, mut inbox) = RaftMembers::start()?;
    let mut node = TikvNode::recover(members)?;
    let mut next_tick = Instant::now();
    loop {
        let mut timeout = next_tick.saturating_duration_since(Instant::now());
        // All messages that have arrived share one sync.
        while let Some(message) = inbox.receive(timeout)? {
            node.handle(message)?;
            timeout = Duration::ZERO;
        }
        if Instant::now() >= next_tick {
            node.raw.tick();
            next_tick = Instant::now() + Duration::from_millis(TICK_MS);
        }
        while node.raw.has_ready() {
            node.process_ready()?;
        }
    }
}

impl TikvNode {
    fn recover(members: RaftMembers) -> Result<Self> {
        let storage = MemStorage::new_with_conf_state((members.ids(), []));
        let (journal, records) = JournalFile::open::<(String, Vec<String>)>()?;
        for (hard_state, entries) in records {
            storage.wl().append(&entries.iter().map(|entry| decode(entry)).collect::<Result<Vec<_>>>()?)?;
            storage.wl().set_hardstate(decode(&hard_state)?);
        }
        let config = Config {
            heartbeat_tick: (HEARTBEAT_MS / TICK_MS) as usize,
            election_tick: (ELECTION_MS / TICK_MS) as usize,
            max_size_per_msg: 64 * 1024,
            ..Config::new(members.own_id)
        };
        let raw = RawNode::new(&config, storage, &slog::Logger::root(slog::Discard, slog::o!()))?;
        let (machine, waiting, reads) = Default::default();
        Ok(Self { members, raw, journal, machine, request_count: 0, waiting, reads })
    }

    fn handle(&mut self, message: StdinMessage) -> Result<()> {
        if let Some(encoded) = message.body["raft"].as_str() {
            return Ok(self.raw.step(decode(encoded)?)?);
        }
        let raft = &self.raw.raft;
        let leader = (raft.leader_id != INVALID_ID).then_some(raft.leader_id);
        let response = match message.body["type"].as_str().context("a message has no type")? {
            "leader" => self.members.leader_ok(leader, raft.term),
            "read" | "write" | "cas" if raft.state == StateRole::Leader => return self.submit(message),
            "read" | "write" | "cas" => error(11, "not the leader"),
            _ => error(10, "not supported"),
        };
        self.members.reply(&message, response);
        Ok(())
    }

    fn submit(&mut self, request: StdinMessage) -> Result<()> {
        // The term makes the context unique among all leaders and restarts.
        self.request_count += 1;
        let context = format!("{}.{}", self.raw.raft.term, self.request_count).into_bytes();
        if request.body["type"] == "read" {
            self.raw.read_index(context.clone());
        } else {
            self.raw.propose(context.clone(), serde_json::to_vec(&request.body)?)?;
        }
        self.waiting.insert(context, request);
        Ok(())
    }

    /// Follows the steps of "Processing the `Ready` State" in the library's documentation.
    fn process_ready(&mut self) -> Result<()> {
        let mut ready = self.raw.ready();
        self.send(ready.take_messages())?;
        ensure!(ready.snapshot().is_empty(), "no node makes snapshots");
        self.apply(ready.take_committed_entries())?;
        self.raw.store().wl().append(ready.entries())?;
        if let Some(hard_state) = ready.hs() {
            self.raw.store().wl().set_hardstate(hard_state.clone());
        }
        if ready.hs().is_some() || !ready.entries().is_empty() {
            let entries = ready.entries().iter().map(encode).collect::<Result<Vec<_>>>()?;
            self.journal.save(&(encode(self.raw.store().rl().hard_state())?, entries))?;
        }
        self.send(ready.take_persisted_messages())?;
        self.reads.extend(ready.take_read_states());

        let mut rest = self.raw.advance(ready);
        self.send(rest.take_messages())?;
        self.apply(rest.take_committed_entries())?;
        self.raw.advance_apply();
        for read in self.reads.extract_if(.., |read| read.index <= self.raw.raft.raft_log.applied) {
            let request = self.waiting.remove(&read.request_ctx).context("a read has no request")?;
            self.members.reply(&request, self.machine.read(&request.body));
        }
        Ok(())
    }

    fn apply(&mut self, entries: Vec<Entry>) -> Result<()> {
        // A leader begins its term with an empty entry.
        for entry in entries.iter().filter(|entry| !entry.data.is_empty()) {
            let response = self.machine.apply(&serde_json::from_slice(&entry.data)?);
            if let Some(request) = self.waiting.remove(&*entry.context) {
                self.members.reply(&request, response);
            }
        }
        Ok(())
    }

    fn send(&self, messages: Vec<Message>) -> Result<()> {
        for message in messages {
            // The receiver needs only `raft`. The type and the term are for the adversary and for stories.
            let kind = format!("{:?}", message.msg_type);
            let body = json!({"type": kind, "term": message.term, "raft": encode(&message)?});
            self.members.send(self.members.name(message.to), body);
        }
        Ok(())
    }
}

fn encode(value: &impl protobuf::Message) -> Result<String> {
    Ok(BASE64_STANDARD.encode(value.write_to_bytes()?))
}

fn decode<T: protobuf::Message>(text: &str) -> Result<T> {
    Ok(T::parse_from_bytes(&BASE64_STANDARD.decode(text)?)?)
}
