//! How a client's operation goes: asked, answered or not, perhaps asked again, ended.

use super::{Client, Doing, DrawPurpose, Kind, Load, Request, Task, client_info, drawing};
use crate::errors::{MALFORMED_REPLY, TIMEOUT, is_definite, may_pass};
use crate::operation::Operation;
use crate::workload::{body, type_of};
use engine::World;
use std::sync::Arc;
use trace::{OpOutcome, Payload, ProcessId, Time, Value};

/// The `msg_id` of a client that waits for nothing: no message has it.
const NO_MESSAGE: i64 = -1;

impl Load {
    /// Takes a message that reached a client. `false` when the client is none of this load's.
    pub fn on_message(&mut self, client: ProcessId, payload: &Arc<Payload>, world: &mut World) -> bool {
        if !self.clients().any(|own| own == client) {
            return false;
        }
        let reply = match &**payload {
            Payload::Body(reply) => reply,
            Payload::Text(_) => &Value::Null,
        };
        match self.find_request(client, reply) {
            Some((client, request)) => {
                self.agenda.remove(request.patience);
                self.on_response(client, request, reply, payload, world);
            }
            None => self.counts.stale += 1,
        }
        true
    }

    /// The request of a process that a reply answers.
    fn find_request(&self, process: ProcessId, reply: &Value) -> Option<(usize, Request)> {
        let mut own = self.clients.iter().enumerate().filter(|(_, client)| client.process == process);
        own.find_map(|(place, client)| match client.doing {
            Doing::Waiting(request) if is_response_to(request.msg_id, reply) => Some((place, request)),
            _ => None,
        })
    }

    /// A client begins a request that arrived at `due`.
    pub(super) fn invoke(&mut self, client: usize, kind: Kind, request: Value, due: Time, world: &mut World) {
        let Client { process, session, place, .. } = &self.clients[client];
        let operation = Operation {
            kind,
            op: None,
            client: *process,
            session: *session,
            node: self.nodes[place % self.nodes.len()],
            request,
            due,
            invoked: world.now(),
            invoke_event: None,
            requests: 0,
            ended: None,
            return_event: None,
            outcome: None,
            malformed: None,
        };
        let list = if kind == Kind::SetUp { &mut self.set_up } else { &mut self.operations };
        let index = list.len();
        list.push(operation);
        let patience = (Time::ZERO, 0);
        let request = Request { kind, index, msg_id: NO_MESSAGE, patience, is_unsure: false };
        self.clients[client].doing = Doing::Waiting(request);
        self.send_attempt(client, world);
    }

    /// Sends a client's request, for the first time or again.
    pub(super) fn send_attempt(&mut self, client: usize, world: &mut World) {
        let Client { doing: Doing::Waiting(mut request), place, .. } = self.clients[client] else { return };
        // Requests of one client that overlap share its numbers.
        let numbers = &mut self.clients[place].messages;
        *numbers += 1;
        request.msg_id = *numbers;
        let ends = self.deadline_of(request);
        let patience = world.now() + self.plan.timeout.unwrap_or_else(|| self.workload.timeout());
        let until = ends.map_or(patience, |ends| patience.min(ends));
        request.patience = self.agenda.add(world, until, Task::Timeout(client));
        self.clients[client].doing = Doing::Waiting(request);
        self.counts.requests += 1;

        let node = self.node_for(client, request);
        let left = ends.map(|ends| ends.since(world.now()));
        let operation = self.operation_mut(request);
        operation.requests += 1;
        operation.node = node;
        let (process, is_first) = (operation.client, operation.requests == 1);
        let payload = Arc::new(Payload::Body(with_envelope(&operation.request, request.msg_id, left)));
        if is_first && request.kind != Kind::SetUp {
            let (op, event) = world.invoke(process, node, Arc::clone(&payload));
            operation.op = Some(op);
            operation.invoke_event = Some(event);
        }
        world.send(process, node, payload);
    }

    /// Whose turn it is to be asked.
    fn node_for(&self, client: usize, request: Request) -> ProcessId {
        let attempts = self.operation(request).requests as usize;
        let moved = if self.plan.retries.elsewhere { attempts } else { 0 };
        self.nodes[(self.clients[client].place + moved) % self.nodes.len()]
    }

    fn operation(&self, request: Request) -> &Operation {
        let list = if request.kind == Kind::SetUp { &self.set_up } else { &self.operations };
        &list[request.index]
    }

    fn operation_mut(&mut self, request: Request) -> &mut Operation {
        let list = if request.kind == Kind::SetUp { &mut self.set_up } else { &mut self.operations };
        &mut list[request.index]
    }

    /// When an operation of the load is of no use any more.
    fn deadline_of(&self, request: Request) -> Option<Time> {
        let deadline = self.plan.deadline.filter(|_| request.kind == Kind::Load)?;
        Some(self.operation(request).due + deadline)
    }

    pub(super) fn timed_out(&mut self, client: usize, world: &mut World) {
        let Doing::Waiting(request) = self.clients[client].doing else { return };
        let silence =
            body("error", [("code", Value::Int(TIMEOUT)), ("text", Value::text("no answer in time"))]);
        self.failed(client, request, TIMEOUT, Arc::new(Payload::Body(silence)), world);
    }

    fn on_response(
        &mut self,
        client: usize,
        request: Request,
        reply: &Value,
        payload: &Arc<Payload>,
        world: &mut World,
    ) {
        let request_type = type_of(&self.operation(request).request).to_owned();
        let rpc = self.workload.rpcs().iter().find(|rpc| rpc.name == request_type);
        let code = reply.get("code").and_then(Value::as_int);
        let violation = match (type_of(reply), code) {
            ("error", Some(code)) => return self.failed(client, request, code, Arc::clone(payload), world),
            ("error", None) => Some("an error needs a \"code\"".to_owned()),
            _ => rpc.and_then(|rpc| rpc.refuses(reply)),
        };
        match violation {
            None => self.end(client, request, OpOutcome::Ok(Arc::clone(payload)), world),
            Some(violation) => {
                let node = self.operation(request).node;
                let node = world.directory().name(node);
                let message = format!("{node} responded to \"{request_type}\" with {reply}, but {violation}");
                self.operation_mut(request).malformed = Some(message);
                self.end(client, request, OpOutcome::Unknown { code: MALFORMED_REPLY }, world);
            }
        }
    }

    /// A request failed: it is asked again, or the operation ends.
    fn failed(
        &mut self,
        client: usize,
        mut request: Request,
        code: i64,
        reply: Arc<Payload>,
        world: &mut World,
    ) {
        request.msg_id = NO_MESSAGE;
        request.is_unsure |= !is_definite(code);
        let requests = self.operation(request).requests;
        let retry_at = world.now() + self.plan.retries.pause_after(requests);
        let in_time = self.deadline_of(request).is_none_or(|deadline| retry_at < deadline);
        if may_pass(code) && requests <= self.plan.retries.most && in_time {
            request.patience = self.agenda.add(world, retry_at, Task::Retry(client));
            self.clients[client].doing = Doing::Waiting(request);
            return;
        }
        let is_harmless = self.workload.is_idempotent(type_of(&self.operation(request).request));
        let outcome = if is_harmless || !request.is_unsure {
            OpOutcome::Refused { code, body: reply }
        } else {
            OpOutcome::Unknown { code }
        };
        self.end(client, request, outcome, world);
    }

    /// An operation has ended.
    fn end(&mut self, client: usize, request: Request, outcome: OpOutcome, world: &mut World) {
        let now = world.now();
        let operation = self.operation_mut(request);
        operation.ended = Some(now);
        operation.return_event = operation.op.map(|op| world.complete(op, outcome.clone()));
        operation.outcome = Some(outcome.clone());
        self.clients[client].doing = Doing::Nothing;
        if request.kind == Kind::SetUp {
            return self.open_when_set_up(world);
        }
        self.clients[client].session += u32::from(matches!(outcome, OpOutcome::Unknown { .. }));
        let Self { number, workload, clients, real, node_names, operations, .. } = self;
        let request_body = &operations[request.index].request;
        let follows = drawing(*number, world, DrawPurpose::Learn, request.index, |draws| {
            workload.learn(
                &client_info((clients, *real), node_names, client, now),
                request_body,
                &outcome,
                draws,
            )
        });
        match (request.kind, follows) {
            (Kind::Final, _) => {
                self.next_final(client, world);
                self.end_when_free();
            }
            (_, Some(follow_up)) => self.invoke_planned(client, Kind::FollowUp, follow_up, world),
            (_, None) => self.freed(client, request.index, world),
        }
    }
}

fn is_response_to(msg_id: i64, reply: &Value) -> bool {
    reply.get("in_reply_to").and_then(Value::as_int) == Some(msg_id)
}

/// A request as it is sent: with its `msg_id`, and what is left of its deadline.
fn with_envelope(request: &Value, msg_id: i64, left: Option<Time>) -> Value {
    let Value::Map(pairs) = request else { return request.clone() };
    let mut pairs = pairs.clone();
    pairs.insert(pairs.len().min(1), ("msg_id".to_owned(), Value::Int(msg_id)));
    pairs.extend(left.map(|left| ("left_ms".to_owned(), Value::Int(left.as_ms().cast_signed()))));
    Value::Map(pairs)
}
