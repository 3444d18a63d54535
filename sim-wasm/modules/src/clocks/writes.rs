//! The steps of a write. A `put` ends when it is saved. A `commit` then copies its version to the next node, and
//! waits until its timestamp is past (Corbett and others, Spanner, 2012, section 4.1.2).

use super::hybrid::HybridStamp;
use super::{AdmittedRequest, MvccStore, StoreCall, StoreRefusal, stamp_field};
use crate::kit::bodies::field;
use crate::kit::{Message, NodeContext, ReplyTo, list};
use trace::Value;

const VERSIONS_FILE: &str = "versions";
const BACKUP_FILE: &str = "backup";
const RETRY_MS: u64 = 200;

#[derive(Debug, Clone)]
pub struct VersionWrite {
    pub key: String,
    pub stamp: HybridStamp,
    value: Value,
    pub is_commit: bool,
    client: ReplyTo,
}

impl VersionWrite {
    fn record(&self) -> Value {
        list([Value::text(&self.key), self.value.clone(), self.stamp.to_value()])
    }
}

/// A node that can't write to its disk can't keep its promises, so it exits.
fn save(file: &str, record: &Value, token: u64, context: &mut NodeContext<'_, '_>) {
    match context.append_line(file, &record.to_json()) {
        Ok(()) => context.sync(file, token),
        Err(_) => context.exit(),
    }
}

impl MvccStore {
    pub(super) fn recover(&mut self, context: &mut NodeContext<'_, '_>) -> Option<()> {
        context.truncate_torn_line(VERSIONS_FILE).ok()?;
        for line in context.read_lines(VERSIONS_FILE).ok()? {
            if let Ok(Value::List(record)) = Value::from_json(&line)
                && let [Value::Text(key), value, stamp] = &record[..]
                && let Some(stamp) = HybridStamp::parse(stamp)
            {
                self.versions.insert((key.clone(), stamp), value.clone());
                self.newest = self.newest.max(stamp);
            }
        }
        Some(())
    }

    pub(super) fn begin_write(
        &mut self,
        request: &Message<'_>,
        context: &mut NodeContext<'_, '_>,
    ) -> Result<(), StoreRefusal> {
        let is_commit = request.kind == "commit";
        let floor = match request.get("seen") {
            _ if is_commit => HybridStamp::first_of(self.latest_ms),
            Some(_) => stamp_field(request, "seen")?,
            None => HybridStamp::default(),
        };
        let AdmittedRequest { key, stamp } = self.admit(request, floor, context)?;
        let value = field(request.body, "value");
        let client = ReplyTo::new(request);
        let id = self.next_id();
        let write = VersionWrite { key, stamp, value, is_commit, client };
        save(VERSIONS_FILE, &write.record(), id, context);
        self.writes.insert(id, write);
        self.newest = stamp;
        Ok(())
    }

    pub(super) fn store_copy(&mut self, request: &Message<'_>, context: &mut NodeContext<'_, '_>) {
        let id = self.next_id();
        save(BACKUP_FILE, &field(request.body, "version"), id, context);
        self.copies.insert(id, ReplyTo::new(request));
    }

    pub(super) fn on_saved(&mut self, id: u64, context: &mut NodeContext<'_, '_>) {
        if let Some(owner) = self.copies.remove(&id) {
            owner.reply("copy_ok", [], context);
        } else if self.writes.get(&id).is_some_and(|write| write.is_commit) {
            self.send_copy(id, context);
        } else {
            self.show(id, context);
        }
    }

    pub(super) fn send_copy(&mut self, id: u64, context: &mut NodeContext<'_, '_>) {
        let Some(write) = self.writes.get(&id) else { return };
        let me = context.me();
        let nodes = context.nodes();
        let backup = nodes.iter().skip_while(|node| **node != me).nth(1).or_else(|| nodes.first());
        let request = Value::map([("type", Value::text("copy")), ("version", write.record())]);
        self.calls.send_with_timeout(
            RETRY_MS,
            *backup.unwrap_or(&me),
            &request,
            StoreCall::Copy(id),
            context,
        );
    }

    /// Sends a copy again after the backup has refused it.
    pub(super) fn retry_copy(&mut self, id: u64, context: &mut NodeContext<'_, '_>) {
        self.calls.pause(RETRY_MS, StoreCall::Copy(id), context);
    }

    pub(super) fn commit_wait(&mut self, id: u64, context: &mut NodeContext<'_, '_>) {
        let Some(write) = self.writes.get(&id) else { return };
        match write.stamp.ms.checked_sub(self.earliest_ms) {
            Some(left_ms) => self.calls.pause(left_ms + 1, StoreCall::CommitWait(id), context),
            None => self.show(id, context),
        }
    }

    fn show(&mut self, id: u64, context: &mut NodeContext<'_, '_>) {
        let Some(write) = self.writes.remove(&id) else { return };
        self.versions.insert((write.key, write.stamp), write.value);
        self.last_commit = write.is_commit.then_some(write.stamp);
        let kind = if write.is_commit { "commit_ok" } else { "put_ok" };
        write.client.reply(kind, [("stamp", write.stamp.to_value())], context);
        for read in std::mem::take(&mut self.reads) {
            self.serve_read(read, context);
        }
    }
}
