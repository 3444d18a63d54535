//! The director of a live session. It plays the viewer's clients, and passes all other inputs to the load or the scenario.

use crate::scenario::LiveScenario;
use engine::{Director, DirectorInput, Notice, ProcessState, Socket, StreamRules, World};
use std::collections::BTreeMap;
use std::sync::Arc;
use trace::error_codes::{OUTCOME_UNKNOWN, is_definite};
use trace::{OpId, OpOutcome, Payload, ProcessId, Time, Value};
use worker_api::live::SentContent;
use workloads::Load;

/// A load that is ended early still runs for this long, or for this many operations. So checks have enough to judge.
const LOAD_TIME_MIN: Time = Time::from_ms(5_000);
const LOAD_OPERATIONS_MIN: u64 = 200;

/// In the run of a scenario, the viewer's requests give up after this time.
const SCENARIO_TIMEOUT: Time = Time::from_ms(1_000);
/// The tokens of a scenario's timers are lower, and those of a load are higher.
const FIRST_TOKEN: u64 = 1 << 62;
/// No workload of a scenario reaches this `msg_id`.
const FIRST_FREE_MSG_ID: i64 = 1_000_000;

#[derive(Default)]
pub struct LiveClients {
    pub scenario: Option<Box<dyn LiveScenario>>,
    pub scenario_ended_at: Option<Time>,
    viewer_clients: Vec<ProcessId>,
    timeout: Time,
    load: Option<Load>,
    is_load_ending: bool,
    /// The viewer's open requests, by the token of their timeout.
    pending: BTreeMap<u64, ViewerRequest>,
    request_count: u64,
    sockets: Vec<Socket>,
}

#[derive(Clone, Copy)]
struct ViewerRequest {
    client: ProcessId,
    msg_id: i64,
    op: OpId,
}

struct AnsweredRequest {
    op: OpId,
    outcome: OpOutcome,
}

impl LiveClients {
    pub fn new(viewer_clients: Vec<ProcessId>, timeout: Time, load: Option<Load>) -> Self {
        Self { viewer_clients, timeout, load, ..Self::default() }
    }

    pub fn of_scenario(scenario: Box<dyn LiveScenario>) -> Self {
        Self { scenario: Some(scenario), timeout: SCENARIO_TIMEOUT, ..Self::default() }
    }

    pub const fn load(&self) -> Option<&Load> {
        self.load.as_ref()
    }

    /// Ends the load as Maelstrom does. Returns `false` if there is no load, or if it was ended before.
    pub fn end_load(&mut self, world: &mut World) -> bool {
        let Some(load) = self.load.as_mut().filter(|_| !self.is_load_ending) else { return false };
        self.is_load_ending = true;
        load.conclude(LOAD_TIME_MIN, LOAD_OPERATIONS_MIN, world);
        true
    }

    fn can_send(&self, process: ProcessId, world: &World) -> bool {
        let Some(scenario) = &self.scenario else { return self.viewer_clients.contains(&process) };
        scenario.plays(process, world) && world.state(process) == Some(ProcessState::Running)
    }

    /// Sends a request. Returns `false` unless the viewer may use the client and the body is a JSON object.
    pub fn request(&mut self, client: ProcessId, node: ProcessId, body: &str, world: &mut World) -> bool {
        let Ok(Value::Map(mut fields)) = Value::from_json(body) else { return false };
        if !self.can_send(client, world) {
            return false;
        }
        self.request_count += 1;
        let token = FIRST_TOKEN + self.request_count;
        let number = self.request_count.cast_signed();
        let msg_id = match &mut self.scenario {
            Some(scenario) => scenario.take_msg_id(client).unwrap_or(FIRST_FREE_MSG_ID + number),
            None => number,
        };
        fields.retain(|(name, _)| name != "msg_id");
        fields.push(("msg_id".to_owned(), Value::Int(msg_id)));
        let payload = Arc::new(Payload::Body(Value::Map(fields)));
        let op = world.invoke(client, node, Arc::clone(&payload)).op;
        world.send(client, node, payload);
        world.schedule_wakeup(self.timeout, token);
        self.pending.insert(token, ViewerRequest { client, msg_id, op });
        true
    }

    /// Returns `false` like [`Self::request`].
    pub fn send(&mut self, from: ProcessId, to: ProcessId, content: &SentContent, world: &mut World) -> bool {
        if from == to || !self.can_send(from, world) {
            return false;
        }
        let payload = match content {
            SentContent::Body(json) if let Ok(body @ Value::Map(_)) = Value::from_json(json) => {
                Payload::Body(body)
            }
            SentContent::Body(_) => return false,
            SentContent::Line(text) => Payload::Text(text.clone()),
            SentContent::Bytes(bytes) => {
                let socket = world.with_streams(|streams| streams.connect(from, to, StreamRules::default()));
                self.sockets.push(socket);
                return world.with_streams(|streams| streams.write(socket, bytes)).is_ok();
            }
        };
        world.send(from, to, Arc::new(payload));
        true
    }

    /// Returns `false` unless the input belongs to something that the viewer has sent.
    fn handle_own(&mut self, input: DirectorInput<'_>, world: &mut World) -> bool {
        match input {
            DirectorInput::Time { token } if let Some(request) = self.pending.remove(&token) => {
                world.complete(request.op, OpOutcome::Unknown { code: OUTCOME_UNKNOWN });
            }
            DirectorInput::Message { client, payload, .. }
                if let Some(AnsweredRequest { op, outcome }) = self.take_request(client, payload) =>
            {
                world.complete(op, outcome);
            }
            DirectorInput::Stream { socket, notice: Notice::Readable, .. }
                if self.sockets.contains(&socket) =>
            {
                // Reading only makes room. The trace has the bytes, and also a reset that would make this fail.
                _ = world.with_streams(|streams| streams.read(socket, usize::MAX));
            }
            _ => return false,
        }
        true
    }

    /// Closes the viewer's request that a message responds to, if there is one.
    fn take_request(&mut self, client: ProcessId, payload: &Arc<Payload>) -> Option<AnsweredRequest> {
        let Payload::Body(body) = &**payload else { return None };
        let msg_id = body.get("in_reply_to")?.as_int()?;
        let (&token, _) =
            self.pending.iter().find(|(_, open)| (open.client, open.msg_id) == (client, msg_id))?;
        let op = self.pending.remove(&token)?.op;
        let code = body.get("code").and_then(Value::as_int).unwrap_or_default();
        let outcome = match body.get("type").and_then(Value::as_text) {
            Some("error") if is_definite(code) => OpOutcome::Refused { code, body: Arc::clone(payload) },
            Some("error") => OpOutcome::Unknown { code },
            _ => OpOutcome::Ok(Arc::clone(payload)),
        };
        Some(AnsweredRequest { op, outcome })
    }
}

impl Director for LiveClients {
    fn handle(&mut self, input: DirectorInput<'_>, world: &mut World) -> bool {
        if self.handle_own(input, world) {
            return true;
        }
        match (&mut self.scenario, &mut self.load, input) {
            (Some(scenario), ..) => {
                scenario.handle(input, world);
                if scenario.has_ended() {
                    self.scenario_ended_at.get_or_insert(world.now());
                }
            }
            (_, Some(load), DirectorInput::Time { token }) => _ = load.on_timer(token, world),
            (_, Some(load), DirectorInput::Message { client, payload, .. }) => {
                _ = load.on_message(client, payload, world)
            }
            _ => {}
        }
        true
    }

    /// A scenario is Python, which a browser can't copy.
    fn fork(&self) -> Option<Self> {
        self.scenario.is_none().then(|| Self {
            scenario: None,
            viewer_clients: self.viewer_clients.clone(),
            load: self.load.clone(),
            pending: self.pending.clone(),
            sockets: self.sockets.clone(),
            ..*self
        })
    }
}
