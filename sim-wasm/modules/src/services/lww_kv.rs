//! `lww-kv`, an eventually consistent key-value store, made to show what can go wrong: some replicas that
//! each answer on their own, and of two writes to a key the one with the higher stamp wins.
//!
//! With each request one replica, drawn at random, is first merged into another; the request then runs on
//! a third draw. Stamps are Lamport's (1978): a replica's clock goes on with each of its writes, and never
//! stands behind a clock that was merged into it.

use crate::services::key::StoreKey;
use crate::services::rpc::{RpcService, ServiceError, ServiceRequest, ServiceResponse};
use crate::services::store::{KvCommand, KvRules};
use engine::Context;
use std::collections::BTreeMap;
use trace::Value;

/// How many replicas there are. Maelstrom's page says five, its code makes two.
const REPLICAS: usize = 2;

const RULES: KvRules = KvRules { can_create: false, location: " on the replica that was asked" };

/// The store's state.
#[derive(Debug, Clone, Default)]
pub(super) struct LwwKv {
    replicas: [LwwReplica; REPLICAS],
}

#[derive(Debug, Clone, Default)]
struct LwwReplica {
    clock: u64,
    values: BTreeMap<StoreKey, TimestampedValue>,
}

#[derive(Debug, Clone, PartialEq)]
struct TimestampedValue {
    timestamp: u64,
    value: Value,
}

impl RpcService for LwwKv {
    fn serve(
        &mut self,
        request: &ServiceRequest<'_>,
        context: &mut Context<'_>,
    ) -> Result<ServiceResponse, ServiceError> {
        let command = KvCommand::parse(request)?;
        let [from, into, serving] = [(); 3].map(|()| context.choose(REPLICAS as u64) as usize);
        // One replica merged into itself is as it was.
        if let Ok([from, into]) = self.replicas.get_disjoint_mut([from, into]) {
            into.merge(from);
        }
        self.replicas[serving].serve(command)
    }
}

impl LwwReplica {
    /// Takes over what another has written later, or at the same stamp.
    fn merge(&mut self, other: &Self) {
        self.clock = self.clock.max(other.clock);
        for (key, remote) in &other.values {
            let is_outdated =
                |local: &TimestampedValue| local.timestamp <= remote.timestamp && local != remote;
            if self.values.get(key).is_none_or(is_outdated) {
                self.values.insert(key.clone(), remote.clone());
            }
        }
    }

    fn serve(&mut self, command: KvCommand<'_>) -> Result<ServiceResponse, ServiceError> {
        let current = self.values.get(&command.key).map(|entry| &entry.value);
        let (response, written) = RULES.apply(&command, current)?;
        if let Some(value) = written {
            self.values.insert(command.key, TimestampedValue { timestamp: self.clock, value: value.clone() });
            self.clock += 1;
        }
        Ok(response)
    }
}
