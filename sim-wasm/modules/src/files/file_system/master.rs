//! The master's requests: it changes the namespace, and tells gateways where chunks are.

use super::locations::{COPIES, ChunkLocations};
use super::namespace::{DirectoryTree, NO_SUCH_FILE, Refusal};
use crate::kit::bodies::{int, names, reject_unknown, without_field};
use crate::kit::error_codes::UNAVAILABLE;
use crate::kit::{DiskAction, DiskPlan, Fields, Message, NodeContext, StorageFailure, journal, list};
use trace::Value;

const LOG: &str = "operations";
const NEW_LOG: &str = "operations.new";
pub const ROUND_MS: u64 = 50;
/// A restarted master orders no copies until every live server has had time to send a heartbeat.
const SAFE_MODE_MS: u64 = 1_500;

#[derive(Debug, Clone, Default)]
pub struct FileMaster {
    namespace: DirectoryTree,
    locations: ChunkLocations,
}

impl FileMaster {
    pub fn recover(&mut self, context: &mut NodeContext<'_, '_>) -> DiskPlan {
        if !context.files().iter().any(|file| file == LOG) {
            return Ok(Vec::new());
        }
        let bytes = context.read_file(LOG)?;
        let journal::IntactRecords { records, length } =
            journal::decode(&bytes).ok_or_else(|| StorageFailure::damaged(LOG))?;
        for record in &records {
            self.namespace.apply(record).map_err(|_| StorageFailure::damaged(LOG))?;
        }
        if length == bytes.len() {
            return Ok(Vec::new());
        }
        // The torn end must go, or it would hide the next record.
        Ok(vec![
            DiskAction::Write {
                file: NEW_LOG.to_owned(),
                text: records.iter().map(journal::encode).collect(),
            },
            DiskAction::Sync(NEW_LOG.to_owned()),
            DiskAction::Rename { from: NEW_LOG.to_owned(), to: LOG.to_owned() },
        ])
    }

    pub fn on_round(&mut self, context: &mut NodeContext<'_, '_>) {
        self.locations.find_dead(context);
        let is_safe_mode = context.incarnation() > 1 && context.now_ms() < SAFE_MODE_MS;
        if !is_safe_mode && self.locations.live_count() >= COPIES {
            self.locations.repair(context);
        }
    }

    pub fn on_message(
        &mut self,
        message: &Message<'_>,
        context: &mut NodeContext<'_, '_>,
    ) -> Vec<DiskAction> {
        match message.kind {
            "heartbeat" => self.locations.on_heartbeat(message, context.now_ms()),
            "report" => self.locations.on_report(message),
            "dead" => {
                if let Some(server) = message.text("server").and_then(|name| context.lookup(name)) {
                    self.locations.declare_dead(server, context);
                }
            }
            "status" => context.reply(message, "status_ok", self.locations.status(context)),
            "list" => context.reply(message, "list_ok", [("tree", self.namespace.listing())]),
            "locate" => self.locate(message, context),
            "mkdir" | "create" | "delete" | "rename" | "allocate" => match self.change(message, context) {
                Ok(actions) => return actions,
                Err(refusal) => context.reply_error(message, refusal.code, refusal.text),
            },
            _ => reject_unknown(
                message,
                "mkdir, create, delete, rename, list, write, read and status",
                context,
            ),
        }
        Vec::new()
    }

    fn chunks(&self, request: &Message<'_>) -> Option<&[String]> {
        self.namespace.chunks(request.text("path")?)
    }

    fn locate(&self, request: &Message<'_>, context: &mut NodeContext<'_, '_>) {
        let Some(chunks) = self.chunks(request) else {
            return context.reply_error(request, NO_SUCH_FILE.code, NO_SUCH_FILE.text);
        };
        let locate =
            |chunk: &String| list([Value::text(chunk), names(&self.locations.holders(chunk), context)]);
        let chunks = list(chunks.iter().map(locate));
        context.reply(request, "locate_ok", [("chunks", chunks)]);
    }

    fn change(
        &mut self,
        request: &Message<'_>,
        context: &NodeContext<'_, '_>,
    ) -> Result<Vec<DiskAction>, Refusal> {
        let allocates = request.kind == "allocate";
        if allocates && self.locations.live_count() < COPIES {
            return Err(Refusal {
                code: UNAVAILABLE,
                text: "the master knows fewer than three live chunk servers",
            });
        }
        let record = without_field(request.body, "msg_id");
        self.namespace.apply(&record)?;
        let mut fields = Vec::new();
        if allocates && let Some(chunk) = self.chunks(request).and_then(<[_]>::last).cloned() {
            let servers = names(&self.locations.place(&chunk, context.now_ms()), context);
            fields = vec![("chunk", Value::Text(chunk)), ("servers", servers)];
        }
        Ok(vec![
            DiskAction::Append { file: LOG.to_owned(), text: journal::encode(&record) },
            DiskAction::Sync(LOG.to_owned()),
            DiskAction::confirm(request, fields),
        ])
    }

    pub fn view(&self) -> Fields {
        vec![("role", Value::text("master")), ("servers", int(self.locations.live_count()))]
    }
}
