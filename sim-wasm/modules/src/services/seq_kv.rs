//! `seq-kv`: a sequentially consistent key-value store. All clients see the same states in the same order,
//! but a client may see an old state.
//!
//! A request runs on one of the last [`VISIBLE_STATES`] states, and never on one before the last that its
//! client saw. If it would change that state, it runs on the newest state instead and creates the next one.
//!
//! The store keeps versions per key instead of full snapshots, so a write does not copy the other keys.
//!
//! In Maelstrom, a client that falls behind the ring buffer can later see a state older than one it has seen.
//! Here such a client first advances to the oldest visible state.

use crate::services::key::StoreKey;
use crate::services::rpc::{RpcService, ServiceError, ServiceRequest, ServiceResponse};
use crate::services::store::{AppliedCommand, KvCommand, KvRules};
use engine::Context;
use std::collections::{BTreeMap, VecDeque};
use trace::{ProcessId, Value};

/// This count includes the newest state.
const VISIBLE_STATES: u64 = 32;

const RULES: KvRules = KvRules { can_create: true, location: " in the state that this client was shown" };

#[derive(Debug, Clone, Default)]
pub(super) struct SeqKv {
    /// The number of the newest state; the empty one is 0.
    newest: u64,
    /// The versions of each key, oldest first.
    versions: BTreeMap<StoreKey, VecDeque<KeyVersion>>,
    /// The number of the last state that each client has seen.
    last_seen: BTreeMap<ProcessId, u64>,
}

/// The value of a key from state number `since` on.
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
        let is_change =
            matches!(&outcome, Ok(AppliedCommand { written: Some(value), .. }) if Some(*value) != current);
        if is_change {
            return self.apply_to_newest(request.from, command);
        }
        self.last_seen.insert(request.from, state);
        outcome.map(|applied| applied.response)
    }
}

impl SeqKv {
    /// Returns the number of the oldest visible state.
    const fn oldest(&self) -> u64 {
        self.newest.saturating_sub(VISIBLE_STATES - 1)
    }

    fn value_at(&self, key: &StoreKey, state: u64) -> Option<&Value> {
        let versions = self.versions.get(key)?;
        versions.iter().rev().find(|version| version.since <= state).map(|version| &version.value)
    }

    /// Runs a command on the newest state and creates the next state, even if the command fails. A cas that
    /// matched an old state can fail on the newest.
    fn apply_to_newest(
        &mut self,
        client: ProcessId,
        command: KvCommand<'_>,
    ) -> Result<ServiceResponse, ServiceError> {
        let outcome = RULES.apply(&command, self.value_at(&command.key, self.newest));
        self.newest += 1;
        self.last_seen.insert(client, self.newest);
        let AppliedCommand { response, written } = outcome?;
        if let Some(value) = written {
            self.write(command.key, value.clone());
        }
        Ok(response)
    }

    fn write(&mut self, key: StoreKey, value: Value) {
        let oldest = self.oldest();
        let since = self.newest;
        let versions = self.versions.entry(key).or_default();
        versions.push_back(KeyVersion { since, value });
        // Drop the versions that no visible state contains.
        while versions.get(1).is_some_and(|version| version.since <= oldest) {
            versions.pop_front();
        }
    }
}
