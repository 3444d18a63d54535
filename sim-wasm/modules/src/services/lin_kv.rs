//! `lin-kv`: a linearizable key-value store. It applies one request at a time to a single map.

use crate::kit::bodies::pairs;
use crate::kit::{Item, Picture, PictureData, Tone};
use crate::services::key::StoreKey;
use crate::services::rpc::{RpcService, ServiceError, ServiceRequest, ServiceResponse, quote};
use crate::services::store::{AppliedCommand, KvCommand, KvRules};
use engine::Context;
use std::collections::BTreeMap;
use trace::Value;

pub(super) const RULES: KvRules = KvRules { can_create: true, location: "" };

const DRAWN_KEYS_MAX: usize = 8;

/// A random ID, such as that of a session, is drawn by its first digits.
fn draw_key(key: &StoreKey) -> String {
    let label = key.label();
    let is_random_id = label.len() >= 32 && label.bytes().all(|byte| byte.is_ascii_hexdigit());
    if is_random_id { format!("ID {}…", &label[..4]) } else { label.to_owned() }
}

/// Only the first field of a record fits into a cell.
fn draw_value(value: &Value) -> Item {
    match (value, pairs(value).first()) {
        (Value::Null, _) => Item::new("empty").tone(Tone::Faded),
        (_, Some((name, first))) => Item::new(format!("{name}: {}", quote(first))),
        (_, None) => Item::new(quote(value)),
    }
}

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
        let AppliedCommand { response, written } = RULES.apply(&command, self.values.get(&command.key))?;
        if let Some(value) = written {
            self.values.insert(command.key, value.clone());
        }
        Ok(response)
    }

    fn picture(&self, name: &str) -> Option<Value> {
        let cells =
            self.values.iter().take(DRAWN_KEYS_MAX).map(|(key, value)| (draw_key(key), draw_value(value)));
        (!self.values.is_empty())
            .then(|| Picture::new("table", "Stored values").table_row(name, cells).into_value())
    }
}
