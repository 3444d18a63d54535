//! Runs a protocol whose promises must survive a crash. A handler never changes durable state itself: it returns
//! a record, which takes effect only after its sync. So no message and no view can show what a crash would undo.
//!
//! Messages and timers wait during a sync. If the disk fails, the process exits.

use super::{Fields, Message, ModuleProcess, NodeContext, journal};
use engine::{Context, DiskError, Effect, Input, Process, ViewUpdate};
use std::collections::VecDeque;
use std::sync::Arc;
use trace::{FieldChange, Payload, ProcessId, Snapshot, Value};

const FILE: &str = "journal";
/// A checkpoint is synced under this name first, so a crash leaves either the old journal or the new one.
const NEW_FILE: &str = "journal.new";

/// A record to save, and what happens once it has been applied.
#[derive(Debug, Clone)]
pub enum Save {
    /// The same message is handled again. Its handler then finds nothing left to save, and can respond.
    ThenRepeat(Value),
    /// [`DurableProtocol::on_saved`] runs.
    ThenContinue(Value),
}

impl Save {
    const fn record(&self) -> &Value {
        let (Self::ThenRepeat(record) | Self::ThenContinue(record)) = self;
        record
    }
}

pub trait DurableProtocol: Clone + Send + 'static {
    /// Changes the durable state. This runs after a record's sync, and for all records after a restart.
    fn apply(&mut self, record: &Value, context: &NodeContext<'_, '_>);

    /// Returns whether a record holds all durable state. Such a record replaces the whole journal.
    fn is_checkpoint(_record: &Value) -> bool {
        false
    }

    /// Runs at the start of each incarnation, after recovery.
    fn on_start(&mut self, context: &mut NodeContext<'_, '_>);

    fn on_message(&mut self, message: &Message<'_>, context: &mut NodeContext<'_, '_>) -> Option<Save>;

    fn on_timer(&mut self, token: u64, context: &mut NodeContext<'_, '_>) -> Option<Save>;

    fn on_saved(&mut self, record: &Value, context: &mut NodeContext<'_, '_>) -> Option<Save>;

    /// Returns the state for checks and the inspector. It must always have the same fields.
    fn view(&self, context: &NodeContext<'_, '_>) -> Fields;

    /// See [`super::Protocol::picture`].
    fn picture(&self, _context: &NodeContext<'_, '_>) -> Option<Value> {
        None
    }

    /// Returns the changes of the view since the last call, if that is cheaper than the whole view. `fields`
    /// are the watched fields, or empty for all.
    fn view_changes(
        &mut self,
        _fields: &[String],
        _context: &NodeContext<'_, '_>,
    ) -> Option<Vec<(String, FieldChange)>> {
        None
    }
}

#[derive(Debug, Clone)]
enum DeferredInput {
    Message(ProcessId, Arc<Payload>),
    Timer(u64),
    Saved(Value),
}

/// Adapts a [`DurableProtocol`] to the engine's [`Process`] trait.
#[derive(Debug, Clone)]
pub struct DurableProcess<P> {
    initial: P,
    protocol: P,
    is_recovered: bool,
    /// The record that waits for its sync, and the input that caused it.
    syncing: Option<(Save, DeferredInput)>,
    inputs: VecDeque<DeferredInput>,
}

impl<P: DurableProtocol> DurableProcess<P> {
    pub fn new(protocol: P) -> Self {
        Self {
            initial: protocol.clone(),
            protocol,
            is_recovered: false,
            syncing: None,
            inputs: VecDeque::new(),
        }
    }

    fn recover(&mut self, context: &mut Context<'_>) -> Result<(), &'static str> {
        let bytes = match context.disk.read(FILE, context.effects) {
            Err(DiskError::Missing(_)) => Vec::new(),
            other => other.map_err(|_| "is unreadable")?,
        };
        let journal::IntactRecords { records, length } = journal::decode(&bytes).ok_or("is damaged")?;
        if length < bytes.len() {
            context.disk.truncate(FILE, length, context.effects).map_err(|_| "can't be repaired")?;
        }
        let mut context = NodeContext { context };
        records.iter().for_each(|record| self.protocol.apply(record, &context));
        self.is_recovered = true;
        self.protocol.on_start(&mut context);
        Ok(())
    }

    fn start_save(record: &Value, context: &mut Context<'_>) -> Result<(), DiskError> {
        let line = journal::encode(record);
        if P::is_checkpoint(record) {
            context.disk.write(NEW_FILE, line.as_bytes(), context.effects)?;
            context.disk.sync(NEW_FILE, 0, context.effects);
        } else {
            context.disk.append(FILE, line.as_bytes(), context.effects)?;
            context.disk.sync(FILE, 0, context.effects);
        }
        Ok(())
    }

    fn finish_save(&mut self, context: &mut Context<'_>) -> Result<(), DiskError> {
        let Some((save, cause)) = self.syncing.take() else { return Ok(()) };
        if P::is_checkpoint(save.record()) {
            context.disk.rename(NEW_FILE, FILE, context.effects)?;
        }
        self.protocol.apply(save.record(), &NodeContext { context });
        self.inputs.push_front(match save {
            Save::ThenRepeat(_) => cause,
            Save::ThenContinue(record) => DeferredInput::Saved(record),
        });
        Ok(())
    }

    fn dispatch(&mut self, input: &DeferredInput, context: &mut NodeContext<'_, '_>) -> Option<Save> {
        match input {
            DeferredInput::Message(from, payload) => {
                let Payload::Body(body) = &**payload else { return None };
                self.protocol.on_message(&Message::parse(*from, body)?, context)
            }
            DeferredInput::Timer(token) => self.protocol.on_timer(*token, context),
            DeferredInput::Saved(record) => self.protocol.on_saved(record, context),
        }
    }

    /// A timer that fired during a sync must not run if a handler has since replaced or cancelled it.
    fn drop_replaced_timers(&mut self, effects: &[Effect]) {
        for effect in effects {
            if let Effect::SetTimer { token, .. } | Effect::CancelTimer { token } = effect {
                self.inputs.retain(|input| !matches!(input, DeferredInput::Timer(fired) if fired == token));
            }
        }
    }

    /// The error says what is wrong with the journal.
    fn try_handle(&mut self, input: Input<'_>, context: &mut Context<'_>) -> Result<(), &'static str> {
        match input {
            Input::Start => self.recover(context)?,
            Input::Message(delivery) => {
                self.inputs.push_back(DeferredInput::Message(delivery.from, Arc::clone(delivery.payload)));
            }
            Input::Timer { token } => self.inputs.push_back(DeferredInput::Timer(token)),
            Input::Synced { ok: true, .. } => self.finish_save(context).map_err(|_| "can't be replaced")?,
            Input::Synced { ok: false, .. } => return Err("can't be synced"),
            Input::Intercepted { .. } | Input::Tapped { .. } | Input::Stream { .. } => {}
        }
        while self.syncing.is_none()
            && let Some(input) = self.inputs.pop_front()
        {
            let first_effect = context.effects.len();
            if let Some(save) = self.dispatch(&input, &mut NodeContext { context }) {
                Self::start_save(save.record(), context).map_err(|_| "can't be written")?;
                self.syncing = Some((save, input));
            }
            self.drop_replaced_timers(&context.effects[first_effect..]);
        }
        Ok(())
    }
}

impl<P: DurableProtocol> Process for DurableProcess<P> {
    fn handle(&mut self, input: Input<'_>, context: &mut Context<'_>) {
        if let Err(problem) = self.try_handle(input, context) {
            let reason = format!("This node stops, because its journal {problem}.");
            context.effects.extend([Effect::Log(reason), Effect::Exit]);
        }
    }

    fn on_crash(&mut self) {
        *self = Self::new(self.initial.clone());
    }

    fn fork(&self) -> Option<Box<dyn Process>> {
        Some(Box::new(self.clone()))
    }

    fn variables(&mut self, context: &mut Context<'_>) -> Option<Snapshot> {
        Some(Snapshot::of_variables(&self.protocol.view(&NodeContext { context })))
    }

    fn view(&mut self, context: &mut Context<'_>) -> Option<Value> {
        self.is_recovered.then(|| Value::map(self.protocol.view(&NodeContext { context })))
    }

    fn view_update(&mut self, fields: &[String], context: &mut Context<'_>) -> ViewUpdate {
        if self.is_recovered
            && let Some(changes) = self.protocol.view_changes(fields, &NodeContext { context })
        {
            return ViewUpdate::Fields(changes);
        }
        ViewUpdate::Whole(self.view(context))
    }
}

impl<P: DurableProtocol> ModuleProcess for DurableProcess<P> {
    fn picture(&self, context: &mut Context<'_>) -> Option<Value> {
        if self.is_recovered { self.protocol.picture(&NodeContext { context }) } else { None }
    }

    fn boxed_clone(&self) -> Box<dyn ModuleProcess> {
        Box::new(self.clone())
    }
}
