//! Read, write and cas, as all three key-value stores understand them: what each does to the one key
//! that it names. Which value of the key it meets is what the stores differ in.

use crate::services::key::StoreKey;
use crate::services::rpc::{ServiceError, ServiceErrorCode, ServiceRequest, ServiceResponse, quote};
use trace::Value;

/// What a store says of itself.
#[derive(Debug, Clone, Copy)]
pub(super) struct KvRules {
    /// Whether a cas may create its key.
    pub can_create: bool,
    /// Where the value that a request met stands, for errors; begins with a space, or is empty.
    pub location: &'static str,
}

/// A request to a store, read and found whole.
#[derive(Debug, Clone)]
pub(super) struct KvCommand<'a> {
    /// The key.
    pub key: StoreKey,
    raw_key: &'a Value,
    operation: KvOperation<'a>,
}

#[derive(Debug, Clone, Copy)]
enum KvOperation<'a> {
    Read,
    Write { value: &'a Value },
    Cas { from: &'a Value, to: &'a Value, create_if_missing: bool },
}

impl<'a> KvCommand<'a> {
    /// Reads a request.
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

impl KvRules {
    /// What a request gets whose key holds `current`, and what the key holds from then on if the request
    /// writes.
    pub fn apply<'a>(
        self,
        command: &KvCommand<'a>,
        current: Option<&Value>,
    ) -> Result<(ServiceResponse, Option<&'a Value>), ServiceError> {
        match (command.operation, current) {
            (KvOperation::Read, Some(value)) => Ok((success("read_ok", Some(value)), None)),
            (KvOperation::Write { value }, _) => Ok((success("write_ok", None), Some(value))),
            (KvOperation::Cas { to, create_if_missing: true, .. }, None) if self.can_create => {
                Ok((success("cas_ok", None), Some(to)))
            }
            (KvOperation::Cas { from, to, .. }, Some(value)) if from == value => {
                Ok((success("cas_ok", None), Some(to)))
            }
            (KvOperation::Cas { from, .. }, Some(value)) => Err(self.mismatch_error(command, from, value)),
            (KvOperation::Read | KvOperation::Cas { .. }, None) => Err(self.missing_key_error(command)),
        }
    }

    fn mismatch_error(self, command: &KvCommand<'_>, from: &Value, value: &Value) -> ServiceError {
        let (key, value, from) = (quote(command.raw_key), quote(value), quote(from));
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
