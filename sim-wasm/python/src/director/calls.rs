//! What clients ask, what they are answered, and what reaches actors.

use super::arguments::{Arguments, PyError};
use super::host::{DirectorHost, Done, in_ms, number, word};
use super::messages;
use super::state::Waits;
use crate::session::HostResponse;
use crate::values::to_python;
use monty_types::{CallArgs, ExcType, MontyObject};
use std::collections::BTreeMap;
use std::sync::Arc;
use trace::{EventId, OpId, OpOutcome, Payload, ProcessId, ProcessKind, Time, Value};

/// What clients have asked.
#[derive(Debug, Default, Clone)]
pub struct Calls {
    /// Open operations, numbered over the whole run.
    pending: BTreeMap<i64, PendingCall>,
    /// Which open operation a client gave which `msg_id`.
    numbers: BTreeMap<(ProcessId, i64), i64>,
    /// The last `msg_id` of each client: each counts for itself, as real ones do.
    msg_ids: BTreeMap<ProcessId, i64>,
    received: BTreeMap<ProcessId, Vec<MontyObject>>,
    /// When a client was last answered, and how often one had asked again by then without any time in between.
    last_response: (Time, u32),
    next_number: i64,
}

#[derive(Debug, Clone)]
struct PendingCall {
    op: OpId,
    client: ProcessId,
    msg_id: i64,
    node: ProcessId,
    /// How long an answer is waited for.
    timeout: Time,
    /// Whoever awaits the answer, once someone does.
    call: Option<u32>,
}

impl Calls {
    /// Whether clients keep asking at one instant, so that simulated time cannot go on.
    pub const fn stand_still(&self) -> bool {
        self.last_response.1 >= REQUESTS_PER_INSTANT_MAX
    }
}

/// How long an answer is waited for, unless it is said.
const TIMEOUT: Time = Time::from_ms(1_000);

/// Requests behind answers of the same instant that are taken for a loop when the run does not get on.
const REQUESTS_PER_INSTANT_MAX: u32 = 1_000;

impl DirectorHost<'_> {
    // ---- asking ------------------------------------------------------------------------------

    /// The client or actor on whose behalf a call is.
    pub(super) fn owner(&self, arguments: &Arguments<'_>) -> Result<ProcessId, PyError> {
        self.who(arguments.owner)
    }

    pub(super) fn invoke(&mut self, arguments: &Arguments<'_>) -> Done {
        let (client, node) = (self.owner(arguments)?, self.named(arguments, "node")?);
        let timeout = arguments.ms("timeout")?.unwrap_or(TIMEOUT);
        let Value::Map(mut pairs) = arguments.value("body")? else {
            return Err(arguments.wants("body", "a dict"));
        };
        let now = self.world.now();
        let calls = &mut self.state.calls;
        calls.last_response.1 = if calls.last_response.0 == now { calls.last_response.1 + 1 } else { 0 };
        let last = calls.msg_ids.entry(client).or_default();
        *last += 1;
        let msg_id = *last;
        pairs.retain(|(key, _)| key != "msg_id");
        pairs.push(("msg_id".to_owned(), Value::Int(msg_id)));
        let payload = Arc::new(Payload::Body(Value::Map(pairs)));
        let (op, event) = self.world.invoke(client, node, Arc::clone(&payload));
        self.world.send(client, node, payload);
        let calls = &mut self.state.calls;
        calls.next_number += 1;
        let number_of_op = calls.next_number;
        calls.numbers.insert((client, msg_id), number_of_op);
        calls.pending.insert(number_of_op, PendingCall { op, client, msg_id, node, timeout, call: None });
        let at = in_ms(self.world.now());
        Ok(HostResponse::Value(MontyObject::tuple([
            MontyObject::int(number_of_op),
            number(event),
            at,
            self.name_of(node),
            arguments.get("body").map_or_else(MontyObject::none, |body| body.to_owned()),
            in_ms(timeout),
        ])))
    }

    pub(super) fn await_response(&mut self, call: u32, args: &CallArgs) -> Done {
        let number = args.arg(0).and_then(|number| number.as_int()).unwrap_or_default();
        let Some(request) = self.state.calls.pending.get_mut(&number) else {
            return Err((ExcType::RuntimeError, "this call has ended".to_owned()));
        };
        request.call = Some(call);
        let timeout = request.timeout;
        self.wake_after(timeout, Waits::Deadline { number });
        Ok(HostResponse::Wait)
    }

    // ---- being answered ----------------------------------------------------------------------

    pub(super) fn expire(&mut self, number: i64) {
        let Some(request) = self.state.calls.pending.remove(&number) else { return };
        self.state.calls.numbers.remove(&(request.client, request.msg_id));
        let event = self.world.complete(request.op, OpOutcome::Unknown { code: 0 });
        self.settle(request.call, MontyObject::none(), event);
    }

    fn settle(&mut self, call: Option<u32>, body: MontyObject, event: EventId) {
        let at = in_ms(self.world.now());
        let response = MontyObject::tuple([body, number(event), at]);
        if let Some(call) = call {
            self.state.respond(call, HostResponse::Value(response));
        }
    }

    /// A message is where a client or an actor sees it; `to` is whom it was meant for.
    pub(super) fn arrive(
        &mut self,
        at: ProcessId,
        (from, to): (ProcessId, ProcessId),
        payload: &Arc<Payload>,
        event: EventId,
    ) {
        let body = body_of(payload);
        let in_reply_to = body.as_ref().and_then(|body| body.get("in_reply_to")).and_then(Value::as_int);
        let open = in_reply_to.and_then(|msg_id| self.state.calls.numbers.get(&(at, msg_id)).copied());
        let message = messages::delivered(self.world, from, to, payload, event);
        self.state.calls.received.entry(at).or_default().push(message.clone());
        if let (Some(number), Some(body)) = (open.filter(|_| at == to), body)
            && self.state.calls.pending.get(&number).is_some_and(|request| request.node == from)
        {
            return self.complete_request(number, &body);
        }
        if self.world.kind(at) == Some(ProcessKind::Service) {
            let job = MontyObject::tuple([self.name_of(at), message]);
            self.state.act(job);
        }
    }

    fn complete_request(&mut self, number: i64, body: &Value) {
        self.state.calls.last_response.0 = self.world.now();
        let Some(request) = self.state.calls.pending.remove(&number) else { return };
        let payload = Arc::new(Payload::Body(body.clone()));
        let code = body.get("code").and_then(Value::as_int).unwrap_or_default();
        let is_error = body.get("type").and_then(Value::as_text) == Some("error");
        let outcome = match (is_error, workloads::is_definite(code)) {
            (false, _) => OpOutcome::Ok(payload),
            (true, true) => OpOutcome::Refused { code, body: payload },
            (true, false) => OpOutcome::Unknown { code },
        };
        self.state.calls.numbers.remove(&(request.client, request.msg_id));
        let returned = self.world.complete(request.op, outcome);
        self.settle(request.call, to_python(body), returned);
    }

    // ---- messages without an answer ----------------------------------------------------------

    pub(super) fn client_sends(&mut self, arguments: &Arguments<'_>) -> Done {
        let (from, to) = (self.owner(arguments)?, self.named(arguments, "node")?);
        // Text as a body is sent as it is.
        let payload = match arguments.get("body").and_then(|body| body.as_str()) {
            Some(text) => Payload::Text(text.to_owned()),
            None => Payload::Body(arguments.value("body")?),
        };
        self.world.send(from, to, Arc::new(payload));
        Ok(HostResponse::none())
    }

    pub(super) fn client_sends_text(&mut self, arguments: &Arguments<'_>) -> Done {
        let (from, to) = (self.owner(arguments)?, self.named(arguments, "node")?);
        self.world.send(from, to, Arc::new(Payload::Text(arguments.text("text")?.to_owned())));
        Ok(HostResponse::none())
    }

    /// An actor or a client speaks, or somebody in the middle forwards.
    pub(super) fn actor_sends(&mut self, arguments: &Arguments<'_>) -> Done {
        let (from, to) = (self.named(arguments, "src")?, self.named(arguments, "dest")?);
        let payload = match arguments.get("body").and_then(|body| body.as_str()) {
            Some(text) => Payload::Text(text.to_owned()),
            None => Payload::Body(arguments.value("body")?),
        };
        let payload = Arc::new(payload);
        let is_own =
            self.state.participants.is_actor(from) || self.world.kind(from) == Some(ProcessKind::Client);
        if self.world.forward(from, to, Arc::clone(&payload)).is_some() {
            return Ok(HostResponse::none());
        }
        if !is_own && !self.state.participants.middles.contains(&(from, to)) {
            let message =
                "is no actor: in its name only somebody in the middle of its link forwards (net.through)";
            return Err(arguments.value_error(format!("{} {message}", arguments.text("src")?)));
        }
        self.world.send(from, to, payload);
        Ok(HostResponse::none())
    }

    pub(super) fn received(&self, arguments: &Arguments<'_>) -> Done {
        let who = self.owner(arguments)?;
        let all = self.state.calls.received.get(&who).cloned().unwrap_or_default();
        Ok(HostResponse::Value(MontyObject::list(all)))
    }

    // ---- who speaks --------------------------------------------------------------------------

    pub(super) fn join_client(&mut self, arguments: &Arguments<'_>) -> Done {
        let name = match arguments.maybe_text("name")? {
            Some(name) => name.to_owned(),
            None => self.state.participants.next_client(self.world),
        };
        match self.world.join(&name, ProcessKind::Client, None) {
            Some(_) => Ok(HostResponse::Value(MontyObject::string(name))),
            None => Err(arguments.value_error(self.why_not_joined(&name))),
        }
    }

    pub(super) fn join_actor(&mut self, args: &CallArgs) -> Done {
        let name = word(args.arg(0), "an actor's name")?;
        let joined = self.world.join(&name, ProcessKind::Service, None);
        let actor =
            joined.ok_or_else(|| (ExcType::ValueError, format!("actor: {}", self.why_not_joined(&name))))?;
        self.state.participants.add_actor(actor);
        Ok(HostResponse::Value(MontyObject::string(name)))
    }

    /// Why nobody of this name could join.
    pub(super) fn why_not_joined(&self, name: &str) -> String {
        let most = self.world.limits().processes_max;
        if self.world.directory().id(name).is_some() {
            format!("{name:?} is taken: somebody else is called so")
        } else {
            format!("there are too many processes: a run has {most} at the most")
        }
    }
}

/// The body of a payload, also when it came as text.
pub(super) fn body_of(payload: &Payload) -> Option<Value> {
    match payload {
        Payload::Body(body) => Some(body.clone()),
        Payload::Text(line) => Value::from_json(line).ok()?.get("body").cloned(),
    }
}
