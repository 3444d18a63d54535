//! `lww-kv`: an eventually consistent key-value store that shows anomalies on purpose. Its replicas respond
//! independently, and the write with the higher timestamp wins.
//!
//! Before each request, one random replica is merged into another. A third random choice selects the replica
//! that serves the request. Timestamps come from Lamport clocks (1978), which advance with each write and
//! take the maximum in a merge.

use crate::services::key::StoreKey;
use crate::services::rpc::{RpcService, ServiceError, ServiceRequest, ServiceResponse};
use crate::services::store::{AppliedCommand, KvCommand, KvRules};
use engine::Context;
use std::collections::BTreeMap;
use trace::Value;

/// Maelstrom's documentation says five replicas, but its code creates two.
const REPLICAS: usize = 2;

const RULES: KvRules = KvRules { can_create: false, location: " on the replica that was asked" };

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
        // This skips the merge of a replica into itself, which would change nothing.
        if let Ok([from, into]) = self.replicas.get_disjoint_mut([from, into]) {
            into.merge(from);
        }
        self.replicas[serving].serve(command)
    }
}

impl LwwReplica {
    /// Copies each value of `other` whose timestamp is at least as high as the local one.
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
        let AppliedCommand { response, written } = RULES.apply(&command, current)?;
        if let Some(value) = written {
            self.values.insert(command.key, TimestampedValue { timestamp: self.clock, value: value.clone() });
            self.clock += 1;
        }
        Ok(response)
    }
}
