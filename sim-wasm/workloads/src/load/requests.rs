//! The life cycle of one operation: invocation, response or timeout, retries, and completion.

use super::{
    ClientSlot, DrawPurpose, InFlightRequest, Load, LoadTimer, OperationPurpose, SlotState, client_info,
    decision_rng,
};
use crate::operation::ClientOperation;
use crate::workload::{body, type_of};
use engine::World;
use std::sync::Arc;
use trace::error_codes::{
    MALFORMED_RESPONSE, OUTCOME_UNKNOWN, is_definite, is_definite_in_maelstrom, is_retryable,
};
use trace::{OpOutcome, Payload, ProcessId, Time, Value};

/// The `msg_id` between attempts. No request has it, so no response matches.
const NO_MESSAGE: i64 = -1;

struct SlotRequest {
    slot: usize,
    request: InFlightRequest,
}

impl Load {
    /// Handles a message to a client. Returns `false` if the client does not belong to this load.
    pub fn on_message(&mut self, client: ProcessId, payload: &Arc<Payload>, world: &mut World) -> bool {
        if !self.clients().any(|process| process == client) {
            return false;
        }
        let response = match &**payload {
            Payload::Body(response) => response,
            Payload::Text(_) => &Value::Null,
        };
        match self.find_request(client, response) {
            Some(SlotRequest { slot: client, request }) => {
                self.timers.remove(request.timer);
                self.on_response(client, request, response, payload, world);
            }
            None => {
                self.counts.stale += 1;
                if world.limits().follows_maelstrom {
                    self.remember_dropped(client, response);
                }
            }
        }
        true
    }

    /// Finds the slot and the request that a response belongs to.
    fn find_request(&self, process: ProcessId, response: &Value) -> Option<SlotRequest> {
        let mut slots = self.clients.iter().enumerate().filter(|(_, client)| client.process == process);
        slots.find_map(|(slot, client)| match client.state {
            SlotState::Waiting(request) if is_response_to(request.msg_id, response) => {
                Some(SlotRequest { slot, request })
            }
            _ => None,
        })
    }

    /// Records a new operation and sends its first attempt.
    pub(super) fn invoke(
        &mut self,
        client: usize,
        purpose: OperationPurpose,
        request: Value,
        arrived_at: Time,
        world: &mut World,
    ) {
        let ClientSlot { process, session, client_index, .. } = &self.clients[client];
        let operation = ClientOperation {
            purpose,
            op: None,
            client: *process,
            session: *session,
            node: self.nodes[client_index % self.nodes.len()],
            request,
            arrived_at,
            invoked_at: world.now(),
            invoke_event: None,
            attempts: 0,
            completed_at: None,
            return_event: None,
            outcome: None,
            malformed: None,
        };
        let list = self.operations_mut(purpose);
        let index = list.len();
        list.push(operation);
        // `send_attempt` replaces this placeholder.
        let timer = (Time::ZERO, 0);
        let request = InFlightRequest { purpose, index, msg_id: NO_MESSAGE, timer, is_indefinite: false };
        self.clients[client].state = SlotState::Waiting(request);
        self.send_attempt(client, world);
    }

    pub(super) fn send_attempt(&mut self, client: usize, world: &mut World) {
        let ClientSlot { state: SlotState::Waiting(mut request), client_index, .. } = self.clients[client]
        else {
            return;
        };
        // Overlapping requests of one client share its sequence of message IDs.
        let last_msg_id = &mut self.clients[client_index].last_msg_id;
        *last_msg_id += 1;
        request.msg_id = *last_msg_id;
        let deadline = self.deadline_of(request);
        let timeout_at = world.now() + self.plan.timeout.unwrap_or_else(|| self.workload.timeout());
        let until = deadline.map_or(timeout_at, |deadline| timeout_at.min(deadline));
        request.timer = self.timers.add(world, until, LoadTimer::Timeout(client));
        self.clients[client].state = SlotState::Waiting(request);
        self.clients[client].dropped = None;
        self.counts.requests += 1;

        let node = self.node_for(client, request);
        let remaining = deadline.map(|deadline| deadline.since(world.now()));
        let operation = self.operation_mut(request);
        operation.attempts += 1;
        operation.node = node;
        let process = operation.client;
        let is_first = operation.attempts == 1;
        let payload = Arc::new(Payload::Body(with_envelope(&operation.request, request.msg_id, remaining)));
        if is_first && request.purpose != OperationPurpose::Setup {
            let engine::StartedOperation { op, event } = world.invoke(process, node, Arc::clone(&payload));
            operation.op = Some(op);
            operation.invoke_event = Some(event);
        }
        world.send(process, node, payload);
    }

    /// Returns the receiver of the next attempt.
    fn node_for(&self, client: usize, request: InFlightRequest) -> ProcessId {
        if request.purpose == OperationPurpose::Setup {
            return self.nodes[client % self.nodes.len()];
        }
        let attempts = self.operation(request).attempts as usize;
        let offset = if self.plan.retries.switches_node { attempts } else { 0 };
        self.nodes[(self.clients[client].client_index + offset) % self.nodes.len()]
    }

    fn operation(&self, request: InFlightRequest) -> &ClientOperation {
        let list = if request.purpose == OperationPurpose::Setup {
            &self.setup_operations
        } else {
            &self.operations
        };
        &list[request.index]
    }

    fn operation_mut(&mut self, request: InFlightRequest) -> &mut ClientOperation {
        &mut self.operations_mut(request.purpose)[request.index]
    }

    fn operations_mut(&mut self, purpose: OperationPurpose) -> &mut Vec<ClientOperation> {
        if purpose == OperationPurpose::Setup { &mut self.setup_operations } else { &mut self.operations }
    }

    /// Only regular operations have a deadline. Setup, follow-up and final requests don't.
    fn deadline_of(&self, request: InFlightRequest) -> Option<Time> {
        let deadline = self.plan.deadline.filter(|_| request.purpose == OperationPurpose::Load)?;
        Some(self.operation(request).arrived_at + deadline)
    }

    pub(super) fn on_timeout(&mut self, client: usize, world: &mut World) {
        let SlotState::Waiting(request) = self.clients[client].state else { return };
        self.explain_timeout(client, request, world);
        let error = body(
            "error",
            [("code", Value::Int(OUTCOME_UNKNOWN)), ("text", Value::text("no answer in time"))],
        );
        self.on_failure(client, request, OUTCOME_UNKNOWN, Arc::new(Payload::Body(error)), world);
    }

    fn on_response(
        &mut self,
        client: usize,
        request: InFlightRequest,
        response: &Value,
        payload: &Arc<Payload>,
        world: &mut World,
    ) {
        let request_type = type_of(&self.operation(request).request).to_owned();
        let rpc = self.rpcs.iter().find(|rpc| rpc.name == request_type);
        if let Some(response) = rpc.and_then(|rpc| rpc.with_empty_lists(response)) {
            let payload = Arc::new(Payload::Body(response.clone()));
            return self.on_response(client, request, &response, &payload, world);
        }
        let follows_maelstrom = world.limits().follows_maelstrom;
        // Maelstrom's library for Go leaves out a code of 0.
        let code =
            response.get("code").and_then(Value::as_int).or(follows_maelstrom.then_some(OUTCOME_UNKNOWN));
        let violation = match (type_of(response), code) {
            ("error", Some(code)) => {
                return self.on_failure(client, request, code, Arc::clone(payload), world);
            }
            ("error", None) => Some("an error needs a \"code\"".to_owned()),
            _ if follows_maelstrom && !response.get("msg_id").is_none_or(is_whole_number) => {
                Some("\"msg_id\" must be a whole number, or be left out".to_owned())
            }
            _ => rpc.and_then(|rpc| rpc.validation_error(response)),
        };
        match violation {
            None => self.complete(client, request, OpOutcome::Ok(Arc::clone(payload)), world),
            Some(violation) => {
                let node = self.operation(request).node;
                let node = world.directory().name(node);
                let message =
                    format!("{node} responded to \"{request_type}\" with {response}, but {violation}");
                self.operation_mut(request).malformed = Some(message);
                self.complete(client, request, OpOutcome::Unknown { code: MALFORMED_RESPONSE }, world);
            }
        }
    }

    /// Schedules a retry if the policy allows one, and otherwise completes the operation.
    fn on_failure(
        &mut self,
        client: usize,
        mut request: InFlightRequest,
        code: i64,
        response: Arc<Payload>,
        world: &mut World,
    ) {
        request.msg_id = NO_MESSAGE;
        let is_definite =
            if world.limits().follows_maelstrom { is_definite_in_maelstrom } else { is_definite };
        request.is_indefinite |= !is_definite(code);
        let attempts = self.operation(request).attempts;
        let retry_at = world.now() + self.plan.retries.backoff_after(attempts);
        let is_before_deadline = self.deadline_of(request).is_none_or(|deadline| retry_at < deadline);
        let is_read_only = self.workload.is_read_only(type_of(&self.operation(request).request));
        let had_no_effect = is_read_only || !request.is_indefinite;
        let may_repeat = is_retryable(code) && (had_no_effect || self.plan.retries.repeats_unknown);
        if may_repeat && attempts <= self.plan.retries.retries_max && is_before_deadline {
            request.timer = self.timers.add(world, retry_at, LoadTimer::Retry(client));
            self.clients[client].state = SlotState::Waiting(request);
            return;
        }
        let outcome = if had_no_effect {
            OpOutcome::Refused { code, body: response }
        } else {
            OpOutcome::Unknown { code }
        };
        self.complete(client, request, outcome, world);
    }

    fn complete(&mut self, client: usize, request: InFlightRequest, outcome: OpOutcome, world: &mut World) {
        let now = world.now();
        let operation = self.operation_mut(request);
        operation.completed_at = Some(now);
        operation.return_event = operation.op.map(|op| world.complete(op, outcome.clone()));
        operation.outcome = Some(outcome.clone());
        self.clients[client].state = SlotState::Idle;
        if request.purpose == OperationPurpose::Setup {
            return self.run_if_setup_done(world);
        }
        self.clients[client].session += u32::from(matches!(outcome, OpOutcome::Unknown { .. }));
        let Self { number, workload, clients, client_count, node_names, operations, .. } = self;
        let request_body = &operations[request.index].request;
        let follow_up = {
            let rng = &mut decision_rng(*number, world, DrawPurpose::FollowUp, request.index);
            workload.on_outcome(
                &client_info(clients, *client_count, node_names, client, now),
                request_body,
                &outcome,
                rng,
            )
        };
        match (request.purpose, follow_up) {
            (OperationPurpose::Final, _) => {
                self.send_next_final(client, world);
                self.finish_if_idle();
            }
            (_, Some(follow_up)) => self.invoke_planned(client, OperationPurpose::FollowUp, follow_up, world),
            (_, None) => self.on_client_idle(client, request.index, world),
        }
    }
}

/// An integer that doesn't fit into 64 signed bits arrives as a text.
fn is_whole_number(value: &Value) -> bool {
    let is_large = |text: &str| text.parse::<u128>().is_ok() && text.parse::<i64>().is_err();
    value.as_int().is_some() || value.as_text().is_some_and(is_large)
}

fn is_response_to(msg_id: i64, response: &Value) -> bool {
    response.get("in_reply_to").and_then(Value::as_int) == Some(msg_id)
}

/// Adds the `msg_id` and the time that remains until the deadline.
fn with_envelope(request: &Value, msg_id: i64, remaining: Option<Time>) -> Value {
    let Value::Map(pairs) = request else { return request.clone() };
    let mut pairs = pairs.clone();
    pairs.insert(pairs.len().min(1), ("msg_id".to_owned(), Value::Int(msg_id)));
    pairs.extend(
        remaining.map(|remaining| ("left_ms".to_owned(), Value::Int(remaining.as_ms().cast_signed()))),
    );
    Value::Map(pairs)
}
