//! Takes a lease from the first member of the cluster, which grants one at a time. Both count its length
//! by their own clocks.

use super::{IncomingRequest, log, send_value};
use engine::{Context, Effect, Input, Process};
use trace::{Time, Value};

/// How long a lease lasts.
const LEASE: Time = Time::from_ms(50);

/// The holder's timer and the grantor's.
const HELD: u64 = 0;
const GRANTED: u64 = 1;

#[derive(Debug, Clone, Copy, Default)]
pub struct Lessee {
    granted: bool,
}

impl Lessee {
    fn message(&mut self, request: &IncomingRequest, context: &mut Context<'_>) {
        match request.kind.as_str() {
            "lease" => send_value(context.directory.nodes[0], "request", &Value::Null, context),
            "request" if !self.granted => {
                self.granted = true;
                send_value(request.from, "grant", &Value::Null, context);
                context.effects.push(Effect::SetTimer { token: GRANTED, after: LEASE });
            }
            "grant" => {
                log("holds the lease", context);
                context.effects.push(Effect::SetTimer { token: HELD, after: LEASE });
            }
            _ => {}
        }
    }
}

impl Process for Lessee {
    fn handle(&mut self, input: Input<'_>, context: &mut Context<'_>) {
        match input {
            Input::Message(delivery) => {
                if let Some(request) = IncomingRequest::read(delivery.from, delivery.payload) {
                    self.message(&request, context);
                }
            }
            Input::Timer { token: HELD } => log("gives the lease up", context),
            Input::Timer { token: GRANTED } => self.granted = false,
            _ => {}
        }
    }

    fn forget(&mut self) {
        *self = Self::default();
    }

    fn fork(&self) -> Option<Box<dyn Process>> {
        Some(Box::new(*self))
    }
}
