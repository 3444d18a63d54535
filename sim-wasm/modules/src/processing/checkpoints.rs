//! Counts events with aligned checkpoints. See Carbone and others, Lightweight Asynchronous Snapshots for
//! Distributed Dataflows (2015).

use crate::kit::bodies::pairs;
use crate::kit::{Message, NodeContext};
use std::collections::{BTreeMap, BTreeSet};
use trace::Value;

const UPLOAD_MS: u64 = 100;
/// The timer and the sync of a checkpoint have this token plus the checkpoint's ID.
const FIRST_TOKEN: u64 = 16;
const CHECKPOINT_ID_MAX: u64 = 1 << 30;

#[derive(Debug, Clone, Default)]
pub struct CheckpointedCounts {
    counts: BTreeMap<String, i64>,
    /// The number of the last recovery. Messages with another number are dropped.
    epoch: Option<i64>,
    /// The sources whose barrier has arrived, and the keys of their later events.
    blocked: BTreeSet<usize>,
    buffered: Vec<String>,
    /// The copies of the counts that aren't written yet, by checkpoint.
    uploads: BTreeMap<u64, Value>,
}

fn checkpoint_id(message: &Message<'_>) -> Option<u64> {
    u64::try_from(message.int("id")?).ok().filter(|id| *id < CHECKPOINT_ID_MAX)
}

impl CheckpointedCounts {
    pub fn count(&mut self, key: String) {
        let count = self.counts.entry(key).or_default();
        *count = count.saturating_add(1);
    }

    pub fn counts(&self) -> Value {
        Value::map(self.counts.iter().map(|(key, count)| (key, Value::Int(*count))))
    }

    /// Handles an event or a barrier. Returns `None` if it is malformed.
    pub fn on_input(
        &mut self,
        source: usize,
        source_count: usize,
        message: &Message<'_>,
        context: &mut NodeContext<'_, '_>,
    ) -> Option<()> {
        if self.epoch != Some(message.int("epoch")?) {
            return Some(());
        }
        if message.kind == "barrier" {
            let id = checkpoint_id(message)?;
            self.blocked.insert(source);
            if self.blocked.len() == source_count {
                self.uploads.insert(id, self.counts());
                context.set_timer(FIRST_TOKEN + id, UPLOAD_MS);
                self.blocked.clear();
                std::mem::take(&mut self.buffered).into_iter().for_each(|key| self.count(key));
            }
        } else if self.blocked.contains(&source) {
            self.buffered.push(message.text("key")?.to_owned());
        } else {
            self.count(message.text("key")?.to_owned());
        }
        Some(())
    }

    /// Returns `None`, and changes nothing, if there is no such checkpoint.
    pub fn restore(&mut self, request: &Message<'_>, context: &mut NodeContext<'_, '_>) -> Option<()> {
        // A repeated request must not erase the events that were replayed since the first one.
        if self.epoch >= Some(request.int("epoch")?) {
            return Some(());
        }
        let saved = match checkpoint_id(request)? {
            0 => Value::Null,
            id => Value::from_json(context.read_lines(&format!("chk-{id}")).ok()?.last()?).ok()?,
        };
        let counts = pairs(&saved).iter().filter_map(|(key, count)| Some((key.clone(), count.as_int()?)));
        *self = Self { counts: counts.collect(), epoch: Some(request.int("epoch")?), ..Self::default() };
        Some(())
    }

    /// A checkpoint that can't be written is never acknowledged, so it is never restored.
    pub fn on_uploaded(&mut self, token: u64, context: &mut NodeContext<'_, '_>) {
        let id = token.saturating_sub(FIRST_TOKEN);
        let file = format!("chk-{id}");
        if self.uploads.remove(&id).is_some_and(|copy| context.append_line(&file, &copy.to_json()).is_ok()) {
            context.sync(&file, token);
        }
    }

    pub fn acknowledge(token: u64, context: &mut NodeContext<'_, '_>) {
        if let Some(coordinator) = context.lookup("coordinator")
            && let Ok(id) = i64::try_from(token.saturating_sub(FIRST_TOKEN))
        {
            context.send(coordinator, "acknowledge", [("id", Value::Int(id))]);
        }
    }
}
