//! The director of a live session. It only plays the clients: those of the viewer and those of the load.

use engine::{Director, DirectorInput, World};
use std::collections::BTreeMap;
use std::sync::Arc;
use trace::{OpId, OpOutcome, Payload, ProcessId, Time, Value};
use workloads::{Load, TIMEOUT, is_definite};

/// A load that is ended early still runs for this long, or for this many operations. So checks have enough to judge.
const LOAD_TIME_MIN: Time = Time::from_ms(5_000);
const LOAD_OPERATIONS_MIN: u64 = 200;

#[derive(Debug, Clone)]
pub struct LiveClients {
    viewer_clients: Vec<ProcessId>,
    timeout: Time,
    load: Option<Load>,
    is_load_ending: bool,
    /// The viewer's open requests by `msg_id`, which is also the token of the timeout.
    pending: BTreeMap<u64, (ProcessId, OpId)>,
    last_msg_id: u64,
}

impl LiveClients {
    pub const fn new(viewer_clients: Vec<ProcessId>, timeout: Time, load: Option<Load>) -> Self {
        Self {
            viewer_clients,
            timeout,
            load,
            is_load_ending: false,
            pending: BTreeMap::new(),
            last_msg_id: 0,
        }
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

    /// Sends a request. Returns `false` unless the client is the viewer's and the body is a JSON object.
    pub fn request(&mut self, client: ProcessId, node: ProcessId, body: &str, world: &mut World) -> bool {
        let Ok(Value::Map(mut fields)) = Value::from_json(body) else { return false };
        if !self.viewer_clients.contains(&client) {
            return false;
        }
        self.last_msg_id += 1;
        fields.retain(|(name, _)| name != "msg_id");
        fields.push(("msg_id".to_owned(), Value::Int(self.last_msg_id.cast_signed())));
        let payload = Arc::new(Payload::Body(Value::Map(fields)));
        let (op, _) = world.invoke(client, node, Arc::clone(&payload));
        world.send(client, node, payload);
        world.schedule_wakeup(self.timeout, self.last_msg_id);
        self.pending.insert(self.last_msg_id, (client, op));
        true
    }

    fn on_timer(&mut self, token: u64, world: &mut World) {
        if let Some((_, op)) = self.pending.remove(&token) {
            world.complete(op, OpOutcome::Unknown { code: TIMEOUT });
        } else if let Some(load) = &mut self.load {
            load.on_timer(token, world);
        }
    }

    fn on_message(&mut self, client: ProcessId, payload: &Arc<Payload>, world: &mut World) {
        if let Some((op, outcome)) = self.take_request(client, payload) {
            world.complete(op, outcome);
        } else if let Some(load) = &mut self.load {
            load.on_message(client, payload, world);
        }
    }

    /// Closes the viewer's request that a message responds to, if there is one.
    fn take_request(&mut self, client: ProcessId, payload: &Arc<Payload>) -> Option<(OpId, OpOutcome)> {
        let Payload::Body(body) = &**payload else { return None };
        let msg_id = body.get("in_reply_to")?.as_int()?.cast_unsigned();
        let &(_, op) = self.pending.get(&msg_id).filter(|(sender, _)| *sender == client)?;
        self.pending.remove(&msg_id);
        let code = body.get("code").and_then(Value::as_int).unwrap_or_default();
        let outcome = match body.get("type").and_then(Value::as_text) {
            Some("error") if is_definite(code) => OpOutcome::Refused { code, body: Arc::clone(payload) },
            Some("error") => OpOutcome::Unknown { code },
            _ => OpOutcome::Ok(Arc::clone(payload)),
        };
        Some((op, outcome))
    }
}

impl Director for LiveClients {
    fn handle(&mut self, input: DirectorInput<'_>, world: &mut World) -> bool {
        match input {
            DirectorInput::Time { token } => self.on_timer(token, world),
            DirectorInput::Message { client, payload, .. } => self.on_message(client, payload, world),
            DirectorInput::Start | DirectorInput::Stream { .. } => {}
        }
        true
    }

    fn fork(&self) -> Option<Self> {
        Some(self.clone())
    }
}
