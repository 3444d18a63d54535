//! What modules are written with: a program takes messages and timers that have been read for it, and acts through a
//! [`NodeContext`], so that a module's file holds its protocol and nothing else.

mod calls;
mod context;
mod message;
mod reply_to;

pub use calls::RpcTable;
pub use context::NodeContext;
pub use message::{Message, list};
pub use reply_to::ReplyTo;

/// Fields of a message, in order.
pub type Fields = Vec<(&'static str, Value)>;

use engine::{Context, Delivery, Input, Process};
use trace::{Payload, Value, Variable};

/// A module's protocol. What does not differ from one life to the next is set when it is made; everything else is
/// memory, which [`Protocol::restarted`] gives anew after a crash.
pub trait Protocol: Clone + Send + 'static {
    /// The same program at the beginning of a life.
    fn restarted(&self) -> Self;

    /// It begins to run.
    fn on_start(&mut self, _context: &mut NodeContext<'_, '_>) {}

    /// A message with a body that has a type arrived.
    fn on_message(&mut self, on_message: &Message<'_>, context: &mut NodeContext<'_, '_>);

    /// Whether it reads whole lines as they stand on the wire, damaged ones, too: all that arrives goes to
    /// [`Protocol::on_line`] then, and nothing to [`Protocol::message`].
    fn reads_lines(&self) -> bool {
        false
    }

    /// A line arrived, which need not be JSON.
    fn on_line(&mut self, _line: &str, _context: &mut NodeContext<'_, '_>) {}

    /// A timer of its own has come, or work is done.
    fn on_timer(&mut self, _token: u64, _context: &mut NodeContext<'_, '_>) {}

    /// A sync of its own has ended; `ok` when what it covered is durable.
    fn on_synced(&mut self, _token: u64, _ok: bool, _context: &mut NodeContext<'_, '_>) {}

    /// What checks may look at, named as in the tasks whose messages it speaks.
    fn view(&self, _context: &NodeContext<'_, '_>) -> Option<Value> {
        None
    }

    /// What the inspector shows: (name, value).
    fn variables(&self) -> Vec<(&'static str, Value)> {
        Vec::new()
    }
}

/// A program as a process.
#[derive(Debug, Clone)]
pub struct ProtocolProcess<P>(pub P);

impl<P: Protocol> Process for ProtocolProcess<P> {
    fn handle(&mut self, input: Input<'_>, context: &mut Context<'_>) {
        let mut context = NodeContext { context };
        match input {
            Input::Start => self.0.on_start(&mut context),
            Input::Message(delivery) if self.0.reads_lines() => {
                let line = raw_line(delivery, &context);
                self.0.on_line(&line, &mut context);
            }
            Input::Message(delivery) => {
                let Payload::Body(body) = &**delivery.payload else { return };
                if let Some(message) = Message::parse(delivery.from, body) {
                    self.0.on_message(&message, &mut context);
                }
            }
            Input::Timer { token } => self.0.on_timer(token, &mut context),
            Input::Synced { token, ok } => self.0.on_synced(token, ok, &mut context),
            Input::Intercepted { .. } | Input::Tapped { .. } | Input::Stream { .. } => {}
        }
    }

    fn on_crash(&mut self) {
        self.0 = self.0.restarted();
    }

    fn fork(&self) -> Option<Box<dyn Process>> {
        Some(Box::new(self.clone()))
    }

    fn reads_text(&self) -> bool {
        self.0.reads_lines()
    }

    fn variables(&mut self, _context: &mut Context<'_>) -> Vec<Variable> {
        let variable = |(name, value): (&str, Value)| Variable { name: name.to_owned(), value };
        self.0.variables().into_iter().map(variable).collect()
    }

    fn view(&mut self, context: &mut Context<'_>) -> Option<Value> {
        self.0.view(&NodeContext { context })
    }
}

/// What arrived, as the line that was on the wire.
fn raw_line(delivery: Delivery<'_>, context: &NodeContext<'_, '_>) -> String {
    match &**delivery.payload {
        Payload::Text(line) => line.clone(),
        Payload::Body(body) => {
            let name = |process| Value::text(context.name(process));
            let envelope =
                [("src", name(delivery.from)), ("dest", name(context.me())), ("body", body.clone())];
            Value::map(envelope).to_json()
        }
    }
}
