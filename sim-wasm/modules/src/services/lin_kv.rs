//! `lin-kv`, a linearizable key-value store: one map, and one request at a time.

use crate::services::exchange::{Refusal, Request, Serve, ServiceResponse};
use crate::services::key::Key;
use crate::services::store::{KvCommand, Store};
use engine::Context;
use std::collections::BTreeMap;
use trace::Value;

const STORE: Store = Store { creates: true, place: "" };

/// The store's state.
#[derive(Debug, Clone, Default)]
pub(super) struct LinKv {
    values: BTreeMap<Key, Value>,
}

impl Serve for LinKv {
    fn serve(
        &mut self,
        request: &Request<'_>,
        _context: &mut Context<'_>,
    ) -> Result<ServiceResponse, Refusal> {
        let command = KvCommand::read(request)?;
        let (response, written) = STORE.run(&command, self.values.get(&command.key))?;
        if let Some(value) = written {
            self.values.insert(command.key, value.clone());
        }
        Ok(response)
    }
}
