//! A node as it ran when Maelstrom's latencies were measured: behind Maelstrom's receiver, and with a
//! time of its own.
//!
//! The receiver differs from a network in which every message arrives when it is due. One thread a node
//! takes the message of the earliest deadline as soon as it lies in the queue, sleeps until that
//! deadline in whole milliseconds, rounded down, and hands it over. What is sent meanwhile with an
//! earlier deadline, such as everything that a client sends, waits behind it.
//!
//! The engine's network has no latency here: it is drawn, and waited for, at the receiver.

use engine::{Context, Delivery, Effect, Input, Latency, Process};
use std::collections::BTreeMap;
use std::sync::Arc;
use trace::{MessageId, Payload, ProcessId, Time};
use workloads::Draws;

// What the machine of the time took by itself was not told. These are ours, one set for all rows, such as
// they are for an interpreter that logs each message, and pipes; without them, 505 ms over five hops of
// 100 ms could not have been measured.

/// How long the node's program works on a message.
const HANDLER_TIME: Time = Time(450);
/// How long it takes to put one message out.
const SEND_TIME: Time = Time(100);
/// How much later than asked a thread wakes.
const WAKE_DELAY: Time = Time(60);
/// How long a message takes between a client's clock and its node, either way.
pub const CLIENT_LATENCY: Latency = Latency::Constant(Time(600));

/// A node behind such a receiver; the node may set no timers.
#[derive(Debug, Clone)]
pub struct MaelstromReceiver<P> {
    node: P,
    latency: Latency,
    /// By deadline and order of arrival.
    queue: BTreeMap<(Time, u64), BufferedMessage>,
    queued: u64,
    /// What the thread sleeps on.
    current: Option<BufferedMessage>,
    /// When the program has done what it was given.
    free_at: Time,
    /// What it puts out, by the token of the timer for it.
    outgoing: BTreeMap<u64, Effect>,
    sent: u64,
}

#[derive(Debug, Clone)]
struct BufferedMessage {
    from: ProcessId,
    message: MessageId,
    payload: Arc<Payload>,
}

/// The token of the timer that ends the sleep; others are those of messages to put out.
const WAKE_TOKEN: u64 = 0;

impl<P: Process> MaelstromReceiver<P> {
    pub const fn new(node: P, latency: Latency) -> Self {
        Self {
            node,
            latency,
            queue: BTreeMap::new(),
            queued: 0,
            current: None,
            free_at: Time::ZERO,
            outgoing: BTreeMap::new(),
            sent: 0,
        }
    }

    fn enqueue(&mut self, delivery: &Delivery<'_>, context: &mut Context<'_>) {
        let is_client = context.directory.name(delivery.from).starts_with('c');
        let latency = if is_client {
            Time::ZERO
        } else {
            Draws::new(&mut |options| context.choose(options)).time(self.latency)
        };
        // Maelstrom's latencies are whole milliseconds.
        let deadline = context.now + Time::from_ms(latency.as_ms());
        self.queued += 1;
        let (from, message, payload) = (delivery.from, delivery.message, Arc::clone(delivery.payload));
        self.queue.insert((deadline, self.queued), BufferedMessage { from, message, payload });
    }

    /// Takes messages until one of them must be slept on.
    fn dequeue(&mut self, context: &mut Context<'_>) {
        while self.current.is_none() {
            let Some(((deadline, _), message)) = self.queue.pop_first() else { return };
            if deadline <= context.now {
                self.deliver(&message, context);
                continue;
            }
            // A little of the time has gone when it is looked at: a whole number of milliseconds is one
            // less.
            let remaining_ms = Time(deadline.since(context.now).0 - 1).as_ms();
            let after = Time::from_ms(remaining_ms) + WAKE_DELAY;
            context.effects.push(Effect::SetTimer { token: WAKE_TOKEN, after });
            self.current = Some(message);
        }
    }

    /// The program handles one message after another, and puts out what it sends in order.
    fn deliver(&mut self, message: &BufferedMessage, context: &mut Context<'_>) {
        let BufferedMessage { from, message, payload } = message;
        let before = context.effects.len();
        self.node.handle(Input::Message(Delivery { from: *from, message: *message, payload }), context);
        self.free_at = self.free_at.max(context.now) + HANDLER_TIME;
        for effect in context.effects.split_off(before) {
            self.free_at = self.free_at + SEND_TIME;
            self.sent += 1;
            self.outgoing.insert(self.sent, effect);
            let after = self.free_at.since(context.now);
            context.effects.push(Effect::SetTimer { token: self.sent, after });
        }
    }
}

impl<P: Process + Clone + 'static> Process for MaelstromReceiver<P> {
    fn handle(&mut self, input: Input<'_>, context: &mut Context<'_>) {
        match input {
            Input::Message(delivery) => self.enqueue(&delivery, context),
            Input::Timer { token: WAKE_TOKEN } => {
                let message = self.current.take().expect("it sleeps on a message");
                self.deliver(&message, context);
            }
            Input::Timer { token } => context.effects.extend(self.outgoing.remove(&token)),
            _ => {}
        }
        self.dequeue(context);
    }

    fn on_crash(&mut self) {
        unreachable!("nobody dies in a calibration");
    }

    fn fork(&self) -> Option<Box<dyn Process>> {
        Some(Box::new(self.clone()))
    }
}
