//! A handle for responding to a request later, after its handler has returned.

use super::{Message, NodeContext};
use trace::{ProcessId, Value};

/// The sender and ID of a request. Responding consumes the handle, so a request gets only one response.
#[derive(Debug, Clone)]
pub struct ReplyTo {
    pub sender: ProcessId,
    msg_id: Option<Value>,
}

impl ReplyTo {
    pub fn new(message: &Message<'_>) -> Self {
        Self { sender: message.from, msg_id: message.get("msg_id").cloned() }
    }

    /// Sends a response, with `in_reply_to` if the request had a `msg_id`.
    pub fn reply(
        self,
        kind: &str,
        fields: impl IntoIterator<Item = (&'static str, Value)>,
        context: &mut NodeContext<'_, '_>,
    ) {
        let in_reply_to = self.msg_id.map(|id| ("in_reply_to", id));
        context.send(self.sender, kind, in_reply_to.into_iter().chain(fields));
    }

    /// Responds with one of Maelstrom's error codes and an explanation.
    pub fn reply_error(self, code: i64, text: impl Into<String>, context: &mut NodeContext<'_, '_>) {
        self.reply("error", [("code", Value::Int(code)), ("text", Value::Text(text.into()))], context);
    }

    /// Forwards a response from another process, replacing its message IDs with the ID of this request.
    pub fn forward(self, response: &Message<'_>, context: &mut NodeContext<'_, '_>) {
        let Value::Map(pairs) = response.body else { return };
        let is_payload = |(field, _): &&(String, Value)| field != "msg_id" && field != "in_reply_to";
        let payload = pairs.iter().filter(is_payload).cloned();
        let in_reply_to = self.msg_id.map(|id| ("in_reply_to".to_owned(), id));
        context.send_body(self.sender, Value::map(payload.chain(in_reply_to)));
    }
}
