//! The store of `lin-kv` as a deterministic state machine, for modules that replicate it.

use super::key::StoreKey;
use super::lin_kv::RULES;
use super::rpc::{ServiceRequest, response_body};
use super::store::KvCommand;
use std::collections::BTreeMap;
use trace::{ProcessId, Value};

#[derive(Debug, Clone, Default)]
pub struct KvStateMachine {
    /// Each key as text, and its value.
    entries: BTreeMap<StoreKey, (String, Value)>,
}

impl KvStateMachine {
    /// Runs the body of a request on `node`, and returns the body of the response.
    pub fn execute(&mut self, node: ProcessId, body: &Value) -> Value {
        let outcome = ServiceRequest::parse(node, body).and_then(|request| {
            let command = KvCommand::parse(&request)?;
            let current = self.entries.get(&command.key).map(|(_, value)| value);
            let (response, written) = RULES.apply(&command, current)?;
            if let Some(value) = written {
                let key = command.raw_key.as_text().map_or_else(|| command.raw_key.to_json(), str::to_owned);
                self.entries.insert(command.key, (key, value.clone()));
            }
            Ok(response)
        });
        response_body(None, outcome)
    }

    pub fn view(&self) -> Value {
        Value::map(self.entries.values().cloned())
    }
}
