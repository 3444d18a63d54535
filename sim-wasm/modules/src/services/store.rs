//! Implements read, write and cas (compare-and-set) for all three key-value stores. The stores differ in
//! which version of a key a request sees.

use crate::services::key::StoreKey;
use crate::services::rpc::{ServiceError, ServiceErrorCode, ServiceRequest, ServiceResponse, quote};
use trace::Value;

/// The behaviour that differs between the stores.
#[derive(Debug, Clone, Copy)]
pub(super) struct KvRules {
    /// If this is true, the store supports `create_if_not_exists` in a cas.
    pub can_create: bool,
    /// A phrase for error texts that says where the value was read. It is empty or starts with a space.
    pub location: &'static str,
}

/// A validated request to a key-value store.
#[derive(Debug, Clone)]
pub(super) struct KvCommand<'a> {
    pub key: StoreKey,
    pub raw_key: &'a Value,
    operation: KvOperation<'a>,
}

#[derive(Debug, Clone, Copy)]
enum KvOperation<'a> {
    Read,
    Write { value: &'a Value },
    Cas { from: &'a Value, to: &'a Value, create_if_missing: bool },
}

impl<'a> KvCommand<'a> {
    pub fn parse(request: &ServiceRequest<'a>) -> Result<Self, ServiceError> {
        if !["read", "write", "cas"].contains(&request.kind) {
            return Err(request.not_supported("read, write and cas"));
        }
        let raw_key = request.field("key")?;
        let operation = match request.kind {
            "read" => KvOperation::Read,
            "write" => KvOperation::Write { value: request.field("value")? },
            _ => KvOperation::Cas {
                from: request.field("from")?,
                to: request.field("to")?,
                create_if_missing: request.flag("create_if_not_exists")?,
            },
        };
        Ok(Self { key: StoreKey::new(raw_key), raw_key, operation })
    }
}

pub struct AppliedCommand<'a> {
    pub response: ServiceResponse,
    /// The new value, if the command writes.
    pub written: Option<&'a Value>,
}

impl KvRules {
    /// Applies a command to the current value of its key.
    pub fn apply<'a>(
        self,
        command: &KvCommand<'a>,
        current: Option<&Value>,
    ) -> Result<AppliedCommand<'a>, ServiceError> {
        match (command.operation, current) {
            (KvOperation::Read, Some(value)) => {
                Ok(AppliedCommand { response: success("read_ok", Some(value)), written: None })
            }
            (KvOperation::Write { value }, _) => {
                Ok(AppliedCommand { response: success("write_ok", None), written: Some(value) })
            }
            (KvOperation::Cas { to, create_if_missing: true, .. }, None) if self.can_create => {
                Ok(AppliedCommand { response: success("cas_ok", None), written: Some(to) })
            }
            (KvOperation::Cas { from, to, .. }, Some(value)) if from == value => {
                Ok(AppliedCommand { response: success("cas_ok", None), written: Some(to) })
            }
            (KvOperation::Cas { from, .. }, Some(value)) => Err(self.mismatch_error(command, from, value)),
            (KvOperation::Read | KvOperation::Cas { .. }, None) => Err(self.missing_key_error(command)),
        }
    }

    fn mismatch_error(self, command: &KvCommand<'_>, from: &Value, value: &Value) -> ServiceError {
        let key = quote(command.raw_key);
        let value = quote(value);
        let from = quote(from);
        let text = format!("key {key} holds {value}{}, and not {from}: nothing was changed", self.location);
        ServiceError { code: ServiceErrorCode::PreconditionFailed, text }
    }

    fn missing_key_error(self, command: &KvCommand<'_>) -> ServiceError {
        let advice = match command.operation {
            KvOperation::Cas { create_if_missing: true, .. } => {
                "; create_if_not_exists is not known here, so write it first"
            }
            KvOperation::Cas { .. } if self.can_create => {
                "; write it first, or ask with create_if_not_exists"
            }
            KvOperation::Cas { .. } | KvOperation::Read | KvOperation::Write { .. } => "; write it first",
        };
        let text = format!("key {} does not exist{}{advice}", quote(command.raw_key), self.location);
        ServiceError { code: ServiceErrorCode::KeyDoesNotExist, text }
    }
}

fn success(kind: &'static str, value: Option<&Value>) -> ServiceResponse {
    ServiceResponse { kind, field: value.map(|value| ("value", value.clone())) }
}
