//! Adds actors, the services that a scenario plays, and sends their messages.

use crate::interpreter::host::{HostResponse, HostResult, PyError};
use crate::interpreter::values::view_from_python;
use crate::run::arguments::Arguments;
use crate::run::director::host::{DirectorHost, required_text};
use monty_types::{CallArgs, ExcType, MontyObject, ObjectRef};
use std::sync::Arc;
use trace::{Payload, ProcessId, ProcessKind, Value};

impl DirectorHost<'_> {
    pub(crate) fn join_actor(&mut self, raw_args: &CallArgs) -> HostResult {
        let name = required_text(raw_args.arg(0), "an actor's name")?;
        let joined = self.world.join(&name, ProcessKind::Service, None);
        let actor = joined.ok_or_else(|| PyError {
            kind: ExcType::ValueError,
            message: format!("actor: {}", self.join_error(&name)),
        })?;
        self.state.participants.add_actor(actor);
        Ok(HostResponse::Value(MontyObject::string(name)))
    }

    pub(crate) fn actor_send(&mut self, arguments: &Arguments<'_>) -> HostResult {
        let from = self.address_argument(arguments, "src")?;
        let to = self.address_argument(arguments, "dest")?;
        let payload = match arguments.get("body").and_then(|body| body.as_str()) {
            Some(text) => Payload::Text(text.to_owned()),
            None => Payload::Body(arguments.body("body", self.world.limits())?),
        };
        if self.send_as(from, to, payload) {
            return Ok(HostResponse::none());
        }
        let message =
            "is not an actor: you can only forward its messages on an intercepted link (net.through)";
        Err(arguments.value_error(format!("{} {message}", arguments.text("src")?)))
    }

    pub(crate) fn actor_reply(&mut self, arguments: &Arguments<'_>) -> HostResult {
        let request = |key| field(arguments.get("msg")?, key);
        let process = |key| {
            let name = request(key).ok_or_else(|| arguments.expected_error("msg", "a received message"))?;
            let address = name.as_str().and_then(|name| self.world.directory().address(name));
            address
                .map_or_else(|| self.resolve_name(Some(name)), Ok)
                .map_err(|error| arguments.value_error(error.message))
        };
        let from = process("dest")?;
        let to = process("src")?;
        let Value::Map(mut pairs) = arguments.body("body", self.world.limits())? else {
            return Err(arguments.expected_error("body", "a dict"));
        };
        if let Some(msg_id) = request("body").and_then(|body| view_from_python(field(body, "msg_id")?).ok()) {
            match pairs.iter_mut().find(|(key, _)| key == "in_reply_to") {
                Some((_, value)) => *value = msg_id,
                None => pairs.push(("in_reply_to".to_owned(), msg_id)),
            }
        }
        if self.send_as(from, to, Payload::Body(Value::Map(pairs))) {
            return Ok(HostResponse::none());
        }
        let [from, to] = [from, to].map(|process| self.world.directory().name(process));
        Err(arguments.value_error(format!(
            "to reply as {from}, the actor must intercept the way back from {from} to {to}. `one_way=True` \
             leaves the way back out, and `net.tap` only listens. Use `net.through` in both directions"
        )))
    }

    /// Sends a message from an actor or a client, or on an intercepted link. Returns `false` for any other.
    fn send_as(&mut self, from: ProcessId, to: ProcessId, payload: Payload) -> bool {
        let payload = Arc::new(payload);
        if self.world.forward(from, to, Arc::clone(&payload)).is_some() {
            return true;
        }
        let is_allowed = self.state.participants.is_actor(from)
            || self.world.kind(from) == Some(ProcessKind::Client)
            || self.state.participants.intercepted_links.contains(&(from, to));
        if is_allowed {
            self.world.send(from, to, payload);
        }
        is_allowed
    }
}

pub(crate) fn field<'a>(dict: ObjectRef<'a>, name: &str) -> Option<ObjectRef<'a>> {
    dict.pairs()?.into_iter().find(|(key, _)| key.as_str() == Some(name)).map(|(_, value)| value)
}
