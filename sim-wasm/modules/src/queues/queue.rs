//! The broker's queue. A delivered message is hidden until its timer fires, whose token is the message's ID.

use crate::kit::bodies::{field, int, natural, to_text};
use crate::kit::{Fields, Item, NodeContext, Tone, list};
use trace::Value;

const DELIVERIES_MAX: u32 = 5;
const CELLS_MAX: usize = 8;
const FIRST_BACKOFF_MS: u64 = 100;

#[derive(Debug, Clone, PartialEq, Eq)]
enum QueuedState {
    Visible,
    /// A consumer holds this receipt.
    InFlight(String),
    BackingOff,
    Dead,
}

#[derive(Debug, Clone)]
struct QueuedValue {
    id: usize,
    value: Value,
    deliveries: u32,
    state: QueuedState,
}

impl QueuedValue {
    fn receipt(&self) -> Option<&str> {
        if let QueuedState::InFlight(receipt) = &self.state { Some(receipt) } else { None }
    }
}

#[derive(Debug, Clone, Default)]
pub struct AckQueue {
    messages: Vec<QueuedValue>,
    last_id: usize,
    /// The deliveries of all messages. The count is durable, so it gives each delivery a unique receipt.
    deliveries: usize,
}

pub struct VisibleMessage {
    pub id: usize,
    /// Whether it has used up its deliveries.
    pub is_exhausted: bool,
}

impl AckQueue {
    fn get(&self, id: usize) -> Option<&QueuedValue> {
        self.messages.iter().find(|message| message.id == id)
    }

    fn get_mut(&mut self, id: usize) -> Option<&mut QueuedValue> {
        self.messages.iter_mut().find(|message| message.id == id)
    }

    pub fn apply(&mut self, kind: &str, record: &Value) {
        let id = natural(record, "id");
        match (kind, self.get_mut(id)) {
            ("enqueue", _) => {
                self.last_id += 1;
                let value = field(record, "value");
                self.messages.push(QueuedValue {
                    id: self.last_id,
                    value,
                    deliveries: 0,
                    state: QueuedState::Visible,
                });
            }
            ("dequeue", Some(message)) => {
                message.deliveries += 1;
                self.deliveries += 1;
            }
            ("dead_letter", Some(message)) => message.state = QueuedState::Dead,
            ("ack", _) => self.messages.retain(|message| message.id != id),
            ("redrive", _) => {
                for message in self.messages.iter_mut().filter(|message| message.state == QueuedState::Dead) {
                    message.state = QueuedState::Visible;
                    message.deliveries = 0;
                }
            }
            _ => {}
        }
    }

    /// Returns the oldest visible message.
    pub fn next_visible(&self) -> Option<VisibleMessage> {
        let message = self.messages.iter().find(|message| message.state == QueuedState::Visible)?;
        Some(VisibleMessage { id: message.id, is_exhausted: message.deliveries >= DELIVERIES_MAX })
    }

    /// Hides the message of a saved `dequeue`, and returns the fields of the response.
    pub fn deliver(
        &mut self,
        record: &Value,
        hidden_ms: u64,
        context: &mut NodeContext<'_, '_>,
    ) -> Option<Fields> {
        let receipt = format!("r{}", self.deliveries);
        let message = self.get_mut(natural(record, "id"))?;
        message.state = QueuedState::InFlight(receipt.clone());
        context.set_timer(message.id as u64, hidden_ms);
        Some(vec![("value", message.value.clone()), ("receipt", Value::Text(receipt))])
    }

    pub fn find_delivery(&self, receipt: Option<&str>) -> Option<usize> {
        let receipt = receipt?;
        Some(self.messages.iter().find(|message| message.receipt() == Some(receipt))?.id)
    }

    pub fn back_off(&mut self, id: usize, context: &mut NodeContext<'_, '_>) {
        if let Some(message) = self.get_mut(id) {
            message.state = QueuedState::BackingOff;
            context.set_timer(id as u64, FIRST_BACKOFF_MS << (message.deliveries - 1));
        }
    }

    pub fn make_visible(&mut self, id: usize) {
        if let Some(message) = self.get_mut(id) {
            message.state = QueuedState::Visible;
        }
    }

    pub fn dead_letters(&self) -> Value {
        let dead = self.messages.iter().filter(|message| message.state == QueuedState::Dead);
        list(dead.map(|message| message.value.clone()))
    }

    pub fn label(&self, id: usize) -> String {
        self.get(id).map(|message| to_text(&message.value)).unwrap_or_default()
    }

    pub fn describe_duplicate(&self, id: usize) -> Option<String> {
        let count = self.get(id)?.deliveries;
        (count > 1).then(|| format!("The broker has delivered this message {count} times."))
    }

    /// Returns the oldest messages for a picture.
    pub fn cells(&self) -> impl Iterator<Item = Item> {
        self.messages.iter().take(CELLS_MAX).map(|message| {
            let (note, tone) = match message.state {
                QueuedState::Visible => ("visible", Tone::Plain),
                QueuedState::InFlight(_) | QueuedState::BackingOff => ("hidden", Tone::Dashed),
                QueuedState::Dead => ("dead", Tone::Faded),
            };
            Item::new(to_text(&message.value)).with("id", message.id).with("note", note).tone(tone)
        })
    }

    pub fn view(&self) -> Fields {
        let count = |state| self.messages.iter().filter(|message| message.state == state).count();
        let visible = count(QueuedState::Visible);
        let dead = count(QueuedState::Dead);
        vec![
            ("visible", int(visible)),
            ("hidden", int(self.messages.len() - visible - dead)),
            ("dead", int(dead)),
            ("receipt", Value::text(self.messages.iter().find_map(QueuedValue::receipt).unwrap_or("none"))),
        ]
    }
}
