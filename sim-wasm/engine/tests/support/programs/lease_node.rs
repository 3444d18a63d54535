//! A lease protocol. The first node grants one lease at a time, and holder and grantor each time it on their
//! own clock.

use super::{IncomingRequest, log, send_value};
use engine::{Context, Effect, Input, Process};
use trace::{Time, Value};

const LEASE_DURATION: Time = Time::from_ms(50);

const HOLDER_TIMER: u64 = 0;
const GRANTOR_TIMER: u64 = 1;

#[derive(Debug, Clone, Copy, Default)]
pub struct LeaseNode {
    granted: bool,
}

impl LeaseNode {
    fn on_message(&mut self, request: &IncomingRequest, context: &mut Context<'_>) {
        match request.kind.as_str() {
            "lease" => send_value(context.directory.nodes[0], "request", &Value::Null, context),
            "request" if !self.granted => {
                self.granted = true;
                send_value(request.from, "grant", &Value::Null, context);
                context.effects.push(Effect::SetTimer { token: GRANTOR_TIMER, after: LEASE_DURATION });
            }
            "grant" => {
                log("holds the lease", context);
                context.effects.push(Effect::SetTimer { token: HOLDER_TIMER, after: LEASE_DURATION });
            }
            _ => {}
        }
    }
}

impl Process for LeaseNode {
    fn handle(&mut self, input: Input<'_>, context: &mut Context<'_>) {
        match input {
            Input::Message(delivery) => {
                if let Some(request) = IncomingRequest::parse(delivery.from, delivery.payload) {
                    self.on_message(&request, context);
                }
            }
            Input::Timer { token: HOLDER_TIMER } => log("releases the lease", context),
            Input::Timer { token: GRANTOR_TIMER } => self.granted = false,
            _ => {}
        }
    }

    fn on_crash(&mut self) {
        *self = Self::default();
    }

    fn fork(&self) -> Option<Box<dyn Process>> {
        Some(Box::new(*self))
    }
}
