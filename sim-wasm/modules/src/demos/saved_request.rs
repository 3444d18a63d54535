//! Keeps a request in the record that it causes, so that `on_saved` can respond. A request that isn't idempotent
//! needs this, because [`Save::ThenRepeat`] would carry it out again.

use crate::kit::{Fields, Message, NodeContext, Save};
use trace::Value;

/// Returns a record with `fields`, the `request` and the name of its `source`.
pub fn save_request(request: &Message<'_>, mut fields: Fields, context: &NodeContext<'_, '_>) -> Save {
    fields.push(("source", Value::text(context.name(request.from))));
    fields.push(("request", request.body.clone()));
    Save::ThenContinue(Value::map(fields))
}

pub fn saved_request<'a>(record: &'a Value, context: &NodeContext<'_, '_>) -> Option<Message<'a>> {
    Message::parse(context.lookup(record.get("source")?.as_text()?)?, record.get("request")?)
}
