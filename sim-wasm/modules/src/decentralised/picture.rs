//! Draws the values and hints of a node of the ring store, and the latest request that it has coordinated.

use super::entries::SiblingSet;
use super::hints::HintStore;
use crate::kit::bodies::to_text;
use crate::kit::{Item, NodeContext, Picture, PictureData, Recent, Tone};
use std::collections::BTreeMap;
use trace::{ProcessId, Value};

const ITEMS_MAX: usize = 12;

#[derive(Debug, Clone)]
pub struct EndedRingRequest {
    /// This is `get cart`, or `put tea`.
    pub action: String,
    pub responders: Vec<ProcessId>,
    pub unreachable: Vec<ProcessId>,
    pub result: Item,
}

#[derive(Debug, Clone, Default)]
pub struct RingStoreHistory {
    pub request: Option<EndedRingRequest>,
    /// The deleted hints, with their primaries and keys.
    pub handed_off: Recent<((String, String), SiblingSet), 2>,
}

/// Returns the values as sorted texts, because their IDs are random.
pub fn value_labels(entry: &SiblingSet) -> Vec<String> {
    let mut labels: Vec<String> = entry.values.values().map(to_text).collect();
    labels.sort_unstable();
    labels
}

fn draw_values(key: &str, entry: &SiblingSet) -> impl Iterator<Item = Item> {
    value_labels(entry)
        .into_iter()
        .map(move |label| Item::new(format!("{key}: {label}")).with("color", label))
}

impl EndedRingRequest {
    fn draw(&self, context: &NodeContext<'_, '_>) -> Picture {
        let names = |nodes: &[ProcessId]| {
            let mut names: Vec<&str> = nodes.iter().map(|node| context.name(*node)).collect();
            names.sort_unstable();
            (!names.is_empty()).then(|| Item::new(names.join(", ")))
        };
        let cells = [
            ("couldn't reach", names(&self.unreachable)),
            ("quorum", names(&self.responders)),
            ("result", Some(self.result.clone())),
        ];
        Picture::new("table", "Latest requests")
            .with("columns", cells.iter().map(|(column, _)| *column).collect::<Vec<_>>())
            .table_row(&format!("{} at {}", self.action, context.my_name()), cells)
    }
}

impl RingStoreHistory {
    pub fn draw(
        &self,
        entries: &BTreeMap<String, SiblingSet>,
        fallback: &HintStore,
        context: &NodeContext<'_, '_>,
    ) -> Value {
        let me = context.my_name();
        let own = entries.iter().flat_map(|(key, entry)| draw_values(key, entry));
        let hints = fallback.hints.iter().flat_map(|((primary, key), entry)| {
            draw_values(key, entry)
                .map(move |item| item.with("note", format!("hint for {primary}")).tone(Tone::Dashed))
        });
        let handed_off = self.handed_off.items().flat_map(|((primary, key), entry)| {
            draw_values(key, entry)
                .map(move |item| item.with("note", format!("moved to {primary}")).tone(Tone::Faded))
        });
        let items: Vec<Item> = hints.chain(own).chain(handed_off).take(ITEMS_MAX).collect();
        let role = (!items.is_empty()).then_some(if entries.is_empty() { "fallback" } else { "primary" });
        let values = Picture::new("cells", "Values on each node")
            .with("slots", 1)
            .row(me, items)
            .entry("notes", me, role);
        let mut parts = vec![values];
        parts.extend(self.request.as_ref().map(|request| request.draw(context)));
        parts.into_value()
    }
}
