//! `lin-kv`: a linearizable key-value store. It applies one request at a time to a single map.

use crate::services::key::StoreKey;
use crate::services::rpc::{RpcService, ServiceError, ServiceRequest, ServiceResponse};
use crate::services::store::{KvCommand, KvRules};
use engine::Context;
use std::collections::BTreeMap;
use trace::Value;

pub(super) const RULES: KvRules = KvRules { can_create: true, location: "" };

#[derive(Debug, Clone, Default)]
pub(super) struct LinKv {
    values: BTreeMap<StoreKey, Value>,
}

impl RpcService for LinKv {
    fn serve(
        &mut self,
        request: &ServiceRequest<'_>,
        _context: &mut Context<'_>,
    ) -> Result<ServiceResponse, ServiceError> {
        let command = KvCommand::parse(request)?;
        let (response, written) = RULES.apply(&command, self.values.get(&command.key))?;
        if let Some(value) = written {
            self.values.insert(command.key, value.clone());
        }
        Ok(response)
    }
}
