//! `message-broker`: a queue with acknowledgements, and partitioned logs with consumer groups. The journal holds
//! the requests that change durable state, and each gets its response after its sync.

mod groups;
mod logs;
mod queue;

use crate::kit::bodies::{field, int, reject_unknown};
use crate::kit::error_codes::{MALFORMED, NOT_FOUND};
use crate::kit::{
    DurableProcess, DurableProtocol, Fields, Message, NodeContext, Picture, PictureData, ReplyTo, Save, Span,
    SpanHistory, Tone,
};
use crate::{Module, ModuleRole};
use groups::ConsumerGroups;
use logs::PartitionLogs;
use queue::{AckQueue, VisibleMessage};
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
    settings: &[count("visibility_ms", 1000, 1..=60_000, "how long a delivered message stays hidden")],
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
    /// The last deliveries. The ID of a span is that of its message.
    history: SpanHistory,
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
            Some(id) if request.kind == "ack" => {
                self.end_span(id, Tone::Solid, "acknowledged", context);
                self.history.note = self.queue.describe_duplicate(id);
                return Some(self.save(request, queue_record("ack", id)));
            }
            Some(id) => {
                self.end_span(id, Tone::Marked, "given back", context);
                self.queue.back_off(id, context);
                context.reply(request, "nack_ok", []);
            }
            None => {
                let label = format!("{} too late", request.kind);
                self.history.add(Span::point(context.name(request.from), label, Tone::Bad, context.now_ms()));
                context.reply_error(request, NOT_FOUND, "the receipt is unknown or has expired");
            }
        }
        None
    }

    fn start_delivery(&mut self, request: &Message<'_>, id: usize, context: &NodeContext<'_, '_>) -> Save {
        let consumer = context.name(request.from);
        let label = self.queue.label(id);
        let span = Span::running(id as i64, consumer, label, context.now_ms(), self.visibility_ms);
        self.history.add(span.with_note("hidden from others"));
        self.save(request, queue_record("dequeue", id))
    }

    fn end_span(&mut self, id: usize, tone: Tone, note: &str, context: &NodeContext<'_, '_>) {
        if let Some(span) = self.history.find(id as i64).filter(|span| span.tone == Tone::Dashed) {
            span.end(context.now_ms(), tone, note);
        }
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
                Some(VisibleMessage { id, is_exhausted: true }) => {
                    return Some(Save::ThenRepeat(queue_record("dead_letter", id)));
                }
                Some(VisibleMessage { id, is_exhausted: false }) => {
                    return Some(self.start_delivery(request, id, context));
                }
                None => {
                    self.history.add(Span::point(
                        context.name(request.from),
                        "gets nothing",
                        Tone::Plain,
                        context.now_ms(),
                    ));
                    ("value", Value::Null)
                }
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

    fn on_timer(&mut self, token: u64, context: &mut NodeContext<'_, '_>) -> Option<Save> {
        let id = usize::try_from(token).ok()?;
        self.queue.make_visible(id);
        self.end_span(id, Tone::Marked, "timed out", context);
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

    fn picture(&self, _context: &NodeContext<'_, '_>) -> Option<Value> {
        let queue =
            Picture::new("cells", "Messages in the broker").row("queue", self.queue.cells()).with("slots", 4);
        let mut pictures = vec![queue];
        if !self.history.spans.is_empty() {
            pictures.push(self.history.draw(Picture::new("intervals", "Deliveries to consumers")));
        }
        // The picture shows only the queue, so it would mislead about a broker that holds logs.
        (self.logs.message_count() == 0).then(|| pictures.into_value())
    }
}
