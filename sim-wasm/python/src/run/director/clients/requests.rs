//! The clients and actors of a scenario: their requests, responses and one-way messages.

use crate::interpreter::host::{HostResponse, HostResult, PyError};
use crate::interpreter::values::to_python;
use crate::run::arguments::Arguments;
use crate::run::director::evidence::messages;
use crate::run::director::host::{DirectorHost, event_to_python, time_to_python};
use crate::run::director::state::PendingWait;
use monty_types::{CallArgs, ExcType, MontyObject};
use std::collections::BTreeMap;
use std::sync::Arc;
use trace::{EventId, OpId, OpOutcome, Payload, ProcessId, ProcessKind, Time, Value};

#[derive(Debug, Default, Clone)]
pub struct ClientRequests {
    /// The requests that await a response, by a number that is unique in the run.
    pending: BTreeMap<i64, PendingCall>,
    number_by_msg_id: BTreeMap<(ProcessId, i64), i64>,
    /// Each client has its own `msg_id` counter, as real clients do.
    pub(crate) last_msg_ids: BTreeMap<ProcessId, i64>,
    received: BTreeMap<ProcessId, Vec<ReceivedMessage>>,
    /// The time of the last response, and the number of requests sent since then at that same instant.
    last_response: (Time, u32),
    next_number: i64,
}

/// Few scenarios read these messages, so they become Python's values only then.
#[derive(Debug, Clone)]
pub struct ReceivedMessage {
    pub from: ProcessId,
    pub to: ProcessId,
    pub payload: Arc<Payload>,
    pub at: Time,
    pub event: EventId,
}

#[derive(Debug, Clone)]
struct PendingCall {
    op: OpId,
    client: ProcessId,
    msg_id: i64,
    node: ProcessId,
    timeout: Time,
    /// The host call to resume, once the scenario awaits the response.
    call: Option<u32>,
}

impl ClientRequests {
    /// Returns whether clients keep sending requests at one instant, so that simulated time can't advance.
    pub const fn is_livelocked(&self) -> bool {
        self.last_response.1 >= REQUESTS_PER_INSTANT_MAX
    }
}

const DEFAULT_TIMEOUT: Time = Time::from_ms(1_000);

/// If a run is aborted after this many requests at one instant, the scenario is reported as an endless loop.
const REQUESTS_PER_INSTANT_MAX: u32 = 1_000;

impl DirectorHost<'_> {
    /// Returns the client whose method was called.
    pub(crate) fn calling_client(&self, arguments: &Arguments<'_>) -> Result<ProcessId, PyError> {
        self.resolve_name(arguments.receiver())
    }

    pub(crate) fn invoke(&mut self, arguments: &Arguments<'_>) -> HostResult {
        if !self.includes_request(arguments)? {
            return Ok(HostResponse::Value(self.omitted_call(arguments)));
        }
        self.send_request(arguments)
    }

    /// Returns the same tuple as [`Self::send_request`], but without a request's number.
    fn omitted_call(&self, arguments: &Arguments<'_>) -> MontyObject {
        let copy = |name| arguments.get(name).map_or_else(MontyObject::none, |value| value.to_owned());
        let last_event = MontyObject::int(self.world.recorder().statistics.events.cast_signed() - 1);
        let at = time_to_python(self.world.now());
        MontyObject::tuple([MontyObject::none(), last_event, at, copy("node"), copy("body"), copy("timeout")])
    }

    fn send_request(&mut self, arguments: &Arguments<'_>) -> HostResult {
        let client = self.calling_client(arguments)?;
        let node = self.address_argument(arguments, "node")?;
        let timeout = arguments.duration("timeout")?.unwrap_or(DEFAULT_TIMEOUT);
        let Value::Map(mut pairs) = arguments.body("body", self.world.limits())? else {
            return Err(arguments.expected_error("body", "a dict"));
        };
        let now = self.world.now();
        let requests = &mut self.state.requests;
        requests.last_response.1 =
            if requests.last_response.0 == now { requests.last_response.1 + 1 } else { 0 };
        let last = requests.last_msg_ids.entry(client).or_default();
        *last += 1;
        let msg_id = *last;
        pairs.retain(|(key, _)| key != "msg_id");
        pairs.push(("msg_id".to_owned(), Value::Int(msg_id)));
        let payload = Arc::new(Payload::Body(Value::Map(pairs)));
        let engine::StartedOperation { op, event } = self.world.invoke(client, node, Arc::clone(&payload));
        self.world.send(client, node, payload);
        let requests = &mut self.state.requests;
        requests.next_number += 1;
        let request_number = requests.next_number;
        requests.number_by_msg_id.insert((client, msg_id), request_number);
        requests
            .pending
            .insert(request_number, PendingCall { op, client, msg_id, node, timeout, call: None });
        let at = time_to_python(self.world.now());
        Ok(HostResponse::Value(MontyObject::tuple([
            MontyObject::int(request_number),
            event_to_python(event),
            at,
            self.name_of(node),
            arguments.get("body").map_or_else(MontyObject::none, |body| body.to_owned()),
            time_to_python(timeout),
        ])))
    }

    pub(crate) fn await_response(&mut self, call: u32, raw_args: &CallArgs) -> HostResult {
        let number = raw_args.arg(0).and_then(|number| number.as_int()).unwrap_or_default();
        let Some(request) = self.state.requests.pending.get_mut(&number) else {
            return Err(PyError { kind: ExcType::RuntimeError, message: "this call has ended".to_owned() });
        };
        request.call = Some(call);
        let timeout = request.timeout;
        self.wake_after(timeout, PendingWait::RequestTimeout { number });
        Ok(HostResponse::Pending)
    }

    pub(crate) fn time_out_request(&mut self, number: i64) {
        let Some(request) = self.state.requests.pending.remove(&number) else { return };
        self.state.requests.number_by_msg_id.remove(&(request.client, request.msg_id));
        let event = self.world.complete(request.op, OpOutcome::Unknown { code: 0 });
        self.resume_caller(request.call, MontyObject::none(), event);
    }

    fn resume_caller(&mut self, call: Option<u32>, body: MontyObject, event: EventId) {
        let at = time_to_python(self.world.now());
        let response = MontyObject::tuple([body, event_to_python(event), at]);
        if let Some(call) = call {
            self.state.respond(call, HostResponse::Value(response));
        }
    }

    /// Handles a message that reached a client or an actor. `to` differs from `receiver` if the message was
    /// tapped or intercepted.
    pub(crate) fn on_message(
        &mut self,
        receiver: ProcessId,
        from: ProcessId,
        to: ProcessId,
        payload: &Arc<Payload>,
        event: EventId,
    ) {
        let body = body_of(payload);
        let in_reply_to = body.as_ref().and_then(|body| body.get("in_reply_to")).and_then(Value::as_int);
        let pending = in_reply_to
            .and_then(|msg_id| self.state.requests.number_by_msg_id.get(&(receiver, msg_id)).copied());
        let message = ReceivedMessage { from, to, payload: Arc::clone(payload), at: self.world.now(), event };
        self.state.requests.received.entry(receiver).or_default().push(message.clone());
        if let (Some(number), Some(body)) = (pending.filter(|_| receiver == to), body)
            && self.state.requests.pending.get(&number).is_some_and(|request| request.node == from)
        {
            return self.complete_request(number, &body);
        }
        if self.world.kind(receiver) == Some(ProcessKind::Service) {
            let message = messages::received_to_python(self.world, &message);
            let job = MontyObject::tuple([self.name_of(receiver), message]);
            self.state.enqueue_job(job);
        }
    }

    fn complete_request(&mut self, number: i64, body: &Value) {
        self.state.requests.last_response.0 = self.world.now();
        let Some(request) = self.state.requests.pending.remove(&number) else { return };
        self.state.requests.number_by_msg_id.remove(&(request.client, request.msg_id));
        let event = self.world.complete(request.op, outcome_of(body));
        self.resume_caller(request.call, to_python(body), event);
    }

    pub(crate) fn client_send(&mut self, arguments: &Arguments<'_>) -> HostResult {
        if !self.includes_request(arguments)? {
            return Ok(HostResponse::none());
        }
        let from = self.calling_client(arguments)?;
        let to = self.address_argument(arguments, "node")?;
        // A string body is sent as raw text.
        let payload = match arguments.get("body").and_then(|body| body.as_str()) {
            Some(text) => Payload::Text(text.to_owned()),
            None => Payload::Body(arguments.body("body", self.world.limits())?),
        };
        self.world.send(from, to, Arc::new(payload));
        Ok(HostResponse::none())
    }

    pub(crate) fn client_send_text(&mut self, arguments: &Arguments<'_>) -> HostResult {
        if !self.includes_request(arguments)? {
            return Ok(HostResponse::none());
        }
        let from = self.calling_client(arguments)?;
        let to = self.address_argument(arguments, "node")?;
        self.world.send(from, to, Arc::new(Payload::Text(arguments.text("text")?.to_owned())));
        Ok(HostResponse::none())
    }

    pub(crate) fn received(&self, arguments: &Arguments<'_>) -> HostResult {
        let process = self.calling_client(arguments)?;
        let all = self.state.requests.received.get(&process).into_iter().flatten();
        let all = all.map(|message| messages::received_to_python(self.world, message));
        Ok(HostResponse::Value(MontyObject::list(all)))
    }

    pub(crate) fn join_client(&mut self, arguments: &Arguments<'_>) -> HostResult {
        let name = match arguments.optional_text("name")? {
            Some(name) => name.to_owned(),
            None => self.state.participants.next_client_name(self.world),
        };
        match self.world.join(&name, ProcessKind::Client, None) {
            Some(_) => Ok(HostResponse::Value(MontyObject::string(name))),
            None => Err(arguments.value_error(self.join_error(&name))),
        }
    }

    /// Explains why a process of this name could not be added.
    pub(crate) fn join_error(&self, name: &str) -> String {
        let max = self.world.limits().processes_max;
        if self.world.directory().id(name).is_some() {
            format!("{name:?} is taken by another process")
        } else {
            format!("there are too many processes: a run has at most {max}")
        }
    }
}

/// Returns what a client concludes from a response.
#[must_use]
pub fn outcome_of(body: &Value) -> OpOutcome {
    let payload = Arc::new(Payload::Body(body.clone()));
    let code = body.get("code").and_then(Value::as_int).unwrap_or_default();
    let is_error = body.get("type").and_then(Value::as_text) == Some("error");
    match (is_error, trace::error_codes::is_definite(code)) {
        (false, _) => OpOutcome::Ok(payload),
        (true, true) => OpOutcome::Refused { code, body: payload },
        (true, false) => OpOutcome::Unknown { code },
    }
}

/// Returns the body of a payload, parsing it if it is raw text.
pub(crate) fn body_of(payload: &Payload) -> Option<Value> {
    match payload {
        Payload::Body(body) => Some(body.clone()),
        Payload::Text(line) => Value::from_json(line).ok()?.get("body").cloned(),
    }
}
