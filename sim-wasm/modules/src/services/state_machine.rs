//! The requests of `lin-kv` as a deterministic state machine, for modules that replicate it.

use super::lin_kv::RULES;
use super::rpc::{ServiceRequest, response_body};
use super::store::KvCommand;
use crate::kit::bodies::to_text;
use crate::services::store::AppliedCommand;
use std::collections::BTreeMap;
use trace::{ProcessId, Value};

/// Runs the body of a request on `node`, and returns the body of the response. Keys become text, because JSON
/// allows no others in a view or a snapshot.
pub fn execute_kv(store: &mut BTreeMap<String, Value>, node: ProcessId, body: &Value) -> Value {
    let outcome = ServiceRequest::parse(node, body, false).and_then(|request| {
        let command = KvCommand::parse(&request)?;
        let key = to_text(command.raw_key);
        let AppliedCommand { response, written } = RULES.apply(&command, store.get(&key))?;
        if let Some(value) = written {
            store.insert(key, value.clone());
        }
        Ok(response)
    });
    response_body(None, outcome)
}
