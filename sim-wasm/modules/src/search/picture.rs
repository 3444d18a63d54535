//! Draws the documents of a shard, and both phases of the latest search at its coordinating node.

use super::index::{InvertedIndex, sort_hits};
use crate::kit::bodies::{field, to_text};
use crate::kit::{Item, Picture, Tone};
use trace::Value;

const ITEMS_MAX: usize = 12;

/// `hits` are those that the shard has returned for the latest query.
pub fn draw_shard(name: &str, index: &InvertedIndex, hits: &[Value]) -> Picture {
    let documents = index.documents.keys().take(ITEMS_MAX).map(|id| {
        let is_hit = hits.iter().any(|hit| hit.get("_id").and_then(Value::as_text) == Some(id));
        let item = Item::new(index.text(id)).with("note", id).with("id", id).with("color", name);
        item.tone(if is_hit { Tone::Solid } else { Tone::Plain })
    });
    let note = (!hits.is_empty()).then(|| format!("hits: {}", hits.len()));
    Picture::new("cells", "Documents in each shard").entry("notes", name, note).row(name, documents)
}

#[derive(Debug, Clone, Default)]
pub struct SearchProgress {
    pub text: String,
    /// The nodes whose hits are still to come.
    pub waiting: Vec<String>,
    pub failed: Vec<String>,
    /// The hits of the query phase, and those that have their texts. Each has the name of its `node`.
    pub hits: Vec<Value>,
    pub fetched: Vec<Value>,
}

impl SearchProgress {
    pub fn draw(&self, me: &str) -> Picture {
        let draw_hits = |hits: &[Value], label: &str, note: &dyn Fn(&Value) -> String| {
            let mut hits = hits.to_vec();
            sort_hits(&mut hits);
            let draw = |hit: &Value| {
                Item::new(field(hit, label)).with("note", note(hit)).with("color", field(hit, "node"))
            };
            hits.iter().take(ITEMS_MAX).map(draw).collect::<Vec<_>>()
        };
        let score = |hit: &Value| match hit.get("_score") {
            Some(Value::Float(score)) => format!("{score:.2}"),
            _ => String::new(),
        };
        let note = if !self.waiting.is_empty() {
            format!("{me} has asked every shard, and waits for {}.", self.waiting.join(", "))
        } else if !self.failed.is_empty() {
            format!("{} didn't respond, so the result may lack better hits.", self.failed.join(", "))
        } else {
            format!(
                "{me} has fetched the texts of the best {} of {} hits.",
                self.fetched.len(),
                self.hits.len()
            )
        };
        Picture::new("cells", &format!("The search for \"{}\" at {me}", self.text))
            .with("slots", 1)
            .row("hits by score", draw_hits(&self.hits, "_id", &score))
            .row("fetched texts", draw_hits(&self.fetched, "_source", &|hit| to_text(&field(hit, "_id"))))
            .with("note", note)
    }
}
