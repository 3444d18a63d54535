//! Somebody who is owed an answer, for programs that cannot give it at once.

use super::{Message, NodeContext};
use trace::{ProcessId, Value};

/// Who asked, and under which number.
#[derive(Debug, Clone)]
pub struct ReplyTo {
    /// Who.
    pub sender: ProcessId,
    msg_id: Option<Value>,
}

impl ReplyTo {
    /// Whoever sent this.
    pub fn new(message: &Message<'_>) -> Self {
        Self { sender: message.from, msg_id: message.get("msg_id").cloned() }
    }

    /// Answers, with `in_reply_to` when there was a number. Nobody is owed a second answer.
    pub fn reply(
        self,
        kind: &str,
        fields: impl IntoIterator<Item = (&'static str, Value)>,
        context: &mut NodeContext<'_, '_>,
    ) {
        let in_reply_to = self.msg_id.map(|id| ("in_reply_to", id));
        context.send(self.sender, kind, in_reply_to.into_iter().chain(fields));
    }

    /// Refuses, with one of Maelstrom's codes and a sentence.
    pub fn reply_error(self, code: i64, text: impl Into<String>, context: &mut NodeContext<'_, '_>) {
        self.reply("error", [("code", Value::Int(code)), ("text", Value::Text(text.into()))], context);
    }

    /// Answers with what somebody else has said; only the numbers of the envelope are those of this question.
    pub fn forward(self, response: &Message<'_>, context: &mut NodeContext<'_, '_>) {
        let Value::Map(pairs) = response.body else { return };
        let is_payload = |(field, _): &&(String, Value)| field != "msg_id" && field != "in_reply_to";
        let payload = pairs.iter().filter(is_payload).cloned();
        let in_reply_to = self.msg_id.map(|id| ("in_reply_to".to_owned(), id));
        context.send_body(self.sender, Value::map(payload.chain(in_reply_to)));
    }
}
