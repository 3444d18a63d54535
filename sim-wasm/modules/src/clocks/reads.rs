//! Snapshot reads: any node asks the owner of each key for its version at one timestamp.

use super::hybrid::HybridStamp;
use super::picture::FinishedSnapshot;
use super::{MvccStore, StoreCall, StoreRefusal, owner, stamp_field};
use crate::kit::bodies::field;
use crate::kit::error_codes::{MALFORMED, UNAVAILABLE};
use crate::kit::{Message, NodeContext, ReplyTo};
use std::collections::{BTreeMap, BTreeSet};
use trace::Value;

const KEYS_MAX: usize = 64;
const READ_TIMEOUT_MS: u64 = 500;

/// A read of one key at its owner.
#[derive(Debug, Clone)]
pub struct VersionRead {
    key: String,
    stamp: HybridStamp,
    reader: ReplyTo,
}

/// A client's read of several keys.
#[derive(Debug, Clone)]
pub struct SnapshotRead {
    stamp: HybridStamp,
    key_count: usize,
    values: BTreeMap<String, Value>,
    client: ReplyTo,
}

impl MvccStore {
    pub(super) fn read_version(
        &mut self,
        request: &Message<'_>,
        context: &mut NodeContext<'_, '_>,
    ) -> Result<(), StoreRefusal> {
        let stamp = stamp_field(request, "stamp")?;
        let key = self.admit(request, stamp, context)?.key;
        self.serve_read(VersionRead { key, stamp, reader: ReplyTo::new(request) }, context);
        Ok(())
    }

    /// Responds, unless a write that belongs to the read's snapshot is still under way.
    pub(super) fn serve_read(&mut self, read: VersionRead, context: &mut NodeContext<'_, '_>) {
        if self.writes.values().any(|write| write.key == read.key && write.stamp <= read.stamp) {
            self.reads.push(read);
            return;
        }
        let older = (read.key.clone(), HybridStamp::default())..=(read.key, read.stamp);
        let value = self.versions.range(older).next_back().map_or(Value::Null, |(_, value)| value.clone());
        read.reader.reply("read_version_ok", [("value", value)], context);
    }

    pub(super) fn begin_snapshot(
        &mut self,
        request: &Message<'_>,
        context: &mut NodeContext<'_, '_>,
    ) -> Result<(), StoreRefusal> {
        let is_strong = request.kind == "read";
        let stamp =
            if is_strong { HybridStamp::first_of(self.latest_ms) } else { stamp_field(request, "stamp")? };
        let keys: Option<BTreeSet<&str>> = request.list("keys").iter().map(Value::as_text).collect();
        let keys = keys.filter(|keys| keys.len() <= KEYS_MAX);
        let keys =
            keys.ok_or(StoreRefusal { code: MALFORMED, text: "`keys` must be a list of at most 64 texts" })?;
        let id = self.next_id();
        let client = ReplyTo::new(request);
        self.snapshots
            .insert(id, SnapshotRead { stamp, key_count: keys.len(), values: BTreeMap::new(), client });
        for key in keys {
            let fields = [
                ("type", Value::text("read_version")),
                ("key", Value::text(key)),
                ("stamp", stamp.to_value()),
            ];
            let to = owner(key, context);
            let call = StoreCall::Read(id, key.to_owned());
            self.calls.send_with_timeout(READ_TIMEOUT_MS, to, &Value::map(fields), call, context);
        }
        self.finish_snapshot(id, context);
        Ok(())
    }

    /// Handles an owner's response. `None` stands for a timeout.
    pub(super) fn on_version(
        &mut self,
        id: u64,
        key: String,
        response: Option<&Message<'_>>,
        context: &mut NodeContext<'_, '_>,
    ) {
        let Some(mut snapshot) = self.snapshots.remove(&id) else { return };
        match response {
            None => snapshot.client.reply_error(UNAVAILABLE, "an owner didn't respond", context),
            Some(error) if error.kind == "error" => snapshot.client.forward(error, context),
            Some(response) => {
                snapshot.values.insert(key, field(response.body, "value"));
                self.snapshots.insert(id, snapshot);
                self.finish_snapshot(id, context);
            }
        }
    }

    fn finish_snapshot(&mut self, id: u64, context: &mut NodeContext<'_, '_>) {
        if self.snapshots.get(&id).is_some_and(|snapshot| snapshot.values.len() == snapshot.key_count)
            && let Some(SnapshotRead { stamp, values, client, .. }) = self.snapshots.remove(&id)
        {
            let missing = values.iter().find(|(_, value)| **value == Value::Null).map(|(key, _)| key.clone());
            self.last_snapshot = Some(FinishedSnapshot { stamp, missing });
            client.reply("read_ok", [("values", Value::map(values)), ("stamp", stamp.to_value())], context);
        }
    }
}
