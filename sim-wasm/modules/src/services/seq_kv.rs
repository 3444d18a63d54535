//! `seq-kv`, a sequentially consistent key-value store: all see the same states in the same order, but
//! a client may be shown an old one.
//!
//! The last [`VISIBLE_STATES`] states can be seen. A client is shown one of those that are not older than the
//! last that it saw. A request that would change something goes to the newest state instead, and makes
//! the next.
//!
//! A state is not kept as a whole: each key has its values with the number of the state since which it
//! holds them, so that a write costs the same however many keys there are.
//!
//! Maelstrom counts a client that has fallen out of its ring as being where it was, and can later show it
//! an older state than it has seen. Here such a client is taken to the oldest state of the ring first.

use crate::services::key::StoreKey;
use crate::services::rpc::{RpcService, ServiceError, ServiceRequest, ServiceResponse};
use crate::services::store::{KvCommand, KvRules};
use engine::Context;
use std::collections::{BTreeMap, VecDeque};
use trace::{ProcessId, Value};

/// How many states can be seen, the newest included.
const VISIBLE_STATES: u64 = 32;

const RULES: KvRules = KvRules { can_create: true, location: " in the state that this client was shown" };

/// The store's state.
#[derive(Debug, Clone, Default)]
pub(super) struct SeqKv {
    /// The number of the newest state; the empty one is 0.
    newest: u64,
    /// What each key has held, oldest first.
    versions: BTreeMap<StoreKey, VecDeque<KeyVersion>>,
    /// The number of the last state that each client has seen.
    last_seen: BTreeMap<ProcessId, u64>,
}

/// What a key holds from one state on.
#[derive(Debug, Clone)]
struct KeyVersion {
    since: u64,
    value: Value,
}

impl RpcService for SeqKv {
    fn serve(
        &mut self,
        request: &ServiceRequest<'_>,
        context: &mut Context<'_>,
    ) -> Result<ServiceResponse, ServiceError> {
        let command = KvCommand::parse(request)?;
        let last_seen = self.last_seen.get(&request.from).copied().unwrap_or_default().max(self.oldest());
        let state = last_seen + context.choose(self.newest - last_seen + 1);
        let current = self.value_at(&command.key, state);
        let outcome = RULES.apply(&command, current);
        let is_change = matches!(&outcome, Ok((_, Some(value))) if Some(*value) != current);
        if is_change {
            return self.apply_to_newest(request.from, command);
        }
        self.last_seen.insert(request.from, state);
        outcome.map(|(response, _)| response)
    }
}

impl SeqKv {
    /// The number of the oldest state that can still be seen.
    const fn oldest(&self) -> u64 {
        self.newest.saturating_sub(VISIBLE_STATES - 1)
    }

    fn value_at(&self, key: &StoreKey, state: u64) -> Option<&Value> {
        let versions = self.versions.get(key)?;
        versions.iter().rev().find(|version| version.since <= state).map(|version| &version.value)
    }

    /// Runs a request on the newest state and makes the next one of it, even where nothing changes after
    /// all: an old state may have promised more than the newest keeps.
    fn apply_to_newest(
        &mut self,
        client: ProcessId,
        command: KvCommand<'_>,
    ) -> Result<ServiceResponse, ServiceError> {
        let outcome = RULES.apply(&command, self.value_at(&command.key, self.newest));
        self.newest += 1;
        self.last_seen.insert(client, self.newest);
        let (response, written) = outcome?;
        if let Some(value) = written {
            self.write(command.key, value.clone());
        }
        Ok(response)
    }

    fn write(&mut self, key: StoreKey, value: Value) {
        let (oldest, since) = (self.oldest(), self.newest);
        let versions = self.versions.entry(key).or_default();
        versions.push_back(KeyVersion { since, value });
        // What a key held before the oldest state nobody can see any more.
        while versions.get(1).is_some_and(|version| version.since <= oldest) {
            versions.pop_front();
        }
    }
}
