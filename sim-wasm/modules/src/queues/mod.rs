//! `message-broker`: a queue with acknowledgements, and partitioned logs with consumer groups. The journal holds
//! the requests that change durable state, and each gets its response after its sync.

mod groups;
mod logs;
mod queue;

use crate::kit::bodies::{field, int, reject_unknown};
use crate::kit::error_codes::{MALFORMED, NOT_FOUND};
use crate::kit::{DurableProcess, DurableProtocol, Fields, Message, NodeContext, ReplyTo, Save};
use crate::{Module, ModuleRole};
use groups::ConsumerGroups;
use logs::PartitionLogs;
use queue::AckQueue;
use settings::count;
use trace::Value;

pub const MODULES: &[Module] = &[Module {
    name: "message-broker",
    description: "A durable broker on one node. Its queue has `enqueue {value}`, `dequeue {}` → `{value, receipt}`, \
           `ack {receipt}` and `nack {receipt}`. After five deliveries a message becomes a dead letter: \
           `dead_letters {}` → `{values}` lists them, and `redrive {}` puts them back. Its logs have the requests \
           of `workload.kafka`, with an optional `group` for offsets. `heartbeat {group}` → `{partitions}` shares \
           the keys `p0` to `p5` among the members that sent one in the last second.",
    role: ModuleRole::Node,
    settings: &[count("visibility_ms", 1000, (1, 60_000), "how long a delivered message stays hidden")],
    factory: |settings| {
        let visibility_ms = settings.count("visibility_ms");
        Box::new(DurableProcess::new(MessageBroker { visibility_ms, ..MessageBroker::default() }))
    },
}];

#[derive(Debug, Clone, Default)]
struct MessageBroker {
    visibility_ms: u64,
    queue: AckQueue,
    logs: PartitionLogs,
    groups: ConsumerGroups,
    /// The client whose record is being synced.
    client: Option<ReplyTo>,
}

fn queue_record(kind: &str, id: usize) -> Value {
    Value::map([("type", Value::text(kind)), ("id", int(id))])
}

impl MessageBroker {
    fn save(&mut self, request: &Message<'_>, record: Value) -> Save {
        self.client = Some(ReplyTo::new(request));
        Save::ThenContinue(record)
    }

    fn end_delivery(&mut self, request: &Message<'_>, context: &mut NodeContext<'_, '_>) -> Option<Save> {
        match self.queue.find_delivery(request.text("receipt")) {
            Some(id) if request.kind == "ack" => return Some(self.save(request, queue_record("ack", id))),
            Some(id) => {
                self.queue.back_off(id, context);
                context.reply(request, "nack_ok", []);
            }
            None => context.reply_error(request, NOT_FOUND, "the receipt is unknown or has expired"),
        }
        None
    }
}

impl DurableProtocol for MessageBroker {
    fn apply(&mut self, record: &Value, _context: &NodeContext<'_, '_>) {
        match field(record, "type").as_text().unwrap_or_default() {
            "send" => self.logs.append(record),
            "commit_offsets" => self.logs.commit(record),
            kind => self.queue.apply(kind, record),
        }
    }

    fn on_start(&mut self, _context: &mut NodeContext<'_, '_>) {}

    fn on_message(&mut self, request: &Message<'_>, context: &mut NodeContext<'_, '_>) -> Option<Save> {
        let response = match request.kind {
            "send" if request.text("key").is_none() => {
                context.reply_error(request, MALFORMED, "`key` must be a text");
                return None;
            }
            "enqueue" | "redrive" | "send" | "commit_offsets" => {
                return Some(self.save(request, request.body.clone()));
            }
            "dequeue" => match self.queue.next_visible() {
                Some((id, true)) => return Some(Save::ThenRepeat(queue_record("dead_letter", id))),
                Some((id, false)) => return Some(self.save(request, queue_record("dequeue", id))),
                None => ("value", Value::Null),
            },
            "ack" | "nack" => return self.end_delivery(request, context),
            "dead_letters" => ("values", self.queue.dead_letters()),
            "poll" => ("msgs", self.logs.poll(request.body)),
            "list_committed_offsets" => ("offsets", self.logs.committed(request)),
            "heartbeat" => ("partitions", self.groups.heartbeat(request, context.now_ms())),
            _ => {
                reject_unknown(
                    request,
                    "the requests of a queue and a log, such as enqueue and send",
                    context,
                );
                return None;
            }
        };
        context.reply(request, &format!("{}_ok", request.kind), [response]);
        None
    }

    fn on_timer(&mut self, token: u64, _context: &mut NodeContext<'_, '_>) -> Option<Save> {
        self.queue.make_visible(usize::try_from(token).ok()?);
        None
    }

    fn on_saved(&mut self, record: &Value, context: &mut NodeContext<'_, '_>) -> Option<Save> {
        let kind = record.get("type")?.as_text()?;
        let fields = match kind {
            "dequeue" => self.queue.deliver(record, self.visibility_ms, context)?,
            "send" => vec![("offset", int(self.logs.log(record.get("key")?.as_text()?).len() - 1))],
            _ => Vec::new(),
        };
        self.client.take()?.reply(&format!("{kind}_ok"), fields, context);
        None
    }

    fn view(&self, _context: &NodeContext<'_, '_>) -> Fields {
        let mut fields = self.queue.view();
        fields.push(("logged", int(self.logs.message_count())));
        fields
    }
}
