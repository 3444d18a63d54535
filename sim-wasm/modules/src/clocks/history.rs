//! The requests that exercise the hybrid clock alone: local events, notes between nodes, and their history.

use super::hybrid::HybridStamp;
use super::{MvccStore, StoreRefusal, stamp_field};
use crate::kit::bodies::field;
use crate::kit::error_codes::MALFORMED;
use crate::kit::{Message, NodeContext};
use trace::Value;

/// The history forgets its oldest events beyond this count.
const EVENTS_MAX: usize = 2000;

impl MvccStore {
    fn record(&mut self, cause: &Message<'_>, kind: &str, stamp: Option<HybridStamp>, wall_ms: u64) {
        if self.history.len() == EVENTS_MAX {
            self.history.pop_front();
        }
        self.history.push_back(Value::map([
            ("id", field(cause.body, "id")),
            ("kind", Value::text(kind)),
            ("stamp", stamp.map_or(Value::Null, HybridStamp::to_value)),
            ("wall", Value::Int(wall_ms.cast_signed())),
        ]));
    }

    pub(super) fn on_event(
        &mut self,
        message: &Message<'_>,
        context: &mut NodeContext<'_, '_>,
    ) -> Result<(), StoreRefusal> {
        let wall_ms = context.clock_ms();
        match message.kind {
            "note" => {
                let stamp = self.clock.receive(stamp_field(message, "stamp")?, wall_ms);
                self.record(message, if stamp.is_some() { "receive" } else { "refuse" }, stamp, wall_ms);
            }
            "tell" => {
                let to = message.text("to").and_then(|name| context.lookup(name));
                let to = to.ok_or(StoreRefusal { code: MALFORMED, text: "`to` must name a node" })?;
                let stamp = self.clock.tick(wall_ms);
                self.record(message, "send", Some(stamp), wall_ms);
                context.send(to, "note", [("id", field(message.body, "id")), ("stamp", stamp.to_value())]);
                context.reply(message, "tell_ok", []);
            }
            _ => {
                let stamp = self.clock.tick(wall_ms);
                self.record(message, "event", Some(stamp), wall_ms);
                context.reply(message, "event_ok", []);
            }
        }
        Ok(())
    }
}
