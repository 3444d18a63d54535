//! Records the inputs of one incarnation for replay. [`super::io_log`] records the results that the inputs
//! don't determine.

use engine::{Context, Delivery, Input, Notice, Socket};
use std::sync::Arc;
use trace::{MessageId, Payload, ProcessId, Time};

/// Errors after this many inputs are reported without a traceback.
const ENTRIES_MAX: usize = 100_000;

#[derive(Debug, Clone)]
pub struct InputLog {
    pub seed: u64,
    pub start_clocks: ClockReadings,
    entries: Vec<LoggedInput>,
}

#[derive(Debug, Clone, Copy)]
pub struct ClockReadings {
    pub now: Time,
    pub clock: Time,
    pub uncertainty: Time,
}

#[derive(Debug, Clone)]
pub struct LoggedInput {
    input: OwnedInput,
    pub clocks: ClockReadings,
}

#[derive(Debug, Clone)]
enum OwnedInput {
    Message(OwnedDelivery),
    Intercepted(OwnedDelivery, ProcessId),
    Overheard(OwnedDelivery, ProcessId),
    Timer { token: u64 },
    Synced { token: u64, ok: bool },
    Stream { socket: Socket, notice: Notice },
}

#[derive(Debug, Clone)]
struct OwnedDelivery {
    from: ProcessId,
    message: MessageId,
    payload: Arc<Payload>,
}

impl ClockReadings {
    pub const fn of(context: &Context<'_>) -> Self {
        Self { now: context.now, clock: context.clock, uncertainty: context.uncertainty }
    }
}

impl InputLog {
    pub const fn new(context: &Context<'_>) -> Self {
        Self { seed: context.seed, start_clocks: ClockReadings::of(context), entries: Vec::new() }
    }

    pub fn record(&mut self, input: Input<'_>, context: &Context<'_>) {
        if let Some(input) = OwnedInput::from(input).filter(|_| self.is_complete()) {
            self.entries.push(LoggedInput { input, clocks: ClockReadings::of(context) });
        }
    }

    /// Returns whether the log holds every input since the node started.
    pub const fn is_complete(&self) -> bool {
        self.entries.len() < ENTRIES_MAX
    }

    pub fn entries(&self) -> &[LoggedInput] {
        &self.entries
    }
}

impl LoggedInput {
    pub const fn input(&self) -> Input<'_> {
        self.input.as_input()
    }
}

impl OwnedInput {
    fn from(input: Input<'_>) -> Option<Self> {
        let to_owned = |delivery: Delivery<'_>| OwnedDelivery {
            from: delivery.from,
            message: delivery.message,
            payload: Arc::clone(delivery.payload),
        };
        Some(match input {
            Input::Start => return None,
            Input::Message(delivery) => Self::Message(to_owned(delivery)),
            Input::Intercepted { delivery, to } => Self::Intercepted(to_owned(delivery), to),
            Input::Tapped { delivery, to } => Self::Overheard(to_owned(delivery), to),
            Input::Timer { token } => Self::Timer { token },
            Input::Synced { token, ok } => Self::Synced { token, ok },
            Input::Stream { socket, notice } => Self::Stream { socket, notice },
        })
    }

    const fn as_input(&self) -> Input<'_> {
        match self {
            Self::Message(owned) => Input::Message(owned.delivery()),
            Self::Intercepted(owned, to) => Input::Intercepted { delivery: owned.delivery(), to: *to },
            Self::Overheard(owned, to) => Input::Tapped { delivery: owned.delivery(), to: *to },
            Self::Timer { token } => Input::Timer { token: *token },
            Self::Synced { token, ok } => Input::Synced { token: *token, ok: *ok },
            Self::Stream { socket, notice } => Input::Stream { socket: *socket, notice: *notice },
        }
    }
}

impl OwnedDelivery {
    const fn delivery(&self) -> Delivery<'_> {
        Delivery { from: self.from, message: self.message, payload: &self.payload }
    }
}
