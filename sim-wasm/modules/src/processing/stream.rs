//! A stream node. It passes each message to its windows, its checkpointed counts or its forwarder.

use super::backpressure::{SOURCE, WordForwarder};
use super::checkpoints::CheckpointedCounts;
use super::windows::EventWindows;
use crate::kit::bodies::reject_unknown;
use crate::kit::error_codes::MALFORMED;
use crate::kit::{Fields, Message, NodeContext, PictureData, Protocol};
use std::collections::VecDeque;
use trace::{ProcessId, Value};

const WATERMARK_TIMER: u64 = 0;
const WORK_TIMER: u64 = 1;
const WATERMARK_INTERVAL_MS: u64 = 200;
const WORD_MS: u64 = 5;

#[derive(Debug, Clone)]
pub struct StreamOperator {
    sources: Vec<String>,
    windows: EventWindows,
    counts: CheckpointedCounts,
    forwarder: WordForwarder,
    /// The words that wait to be counted, with their senders. The node works on the first one.
    words: VecDeque<(ProcessId, String)>,
}

impl StreamOperator {
    pub fn new(sources: &[&str]) -> Self {
        let sources = if sources.is_empty() { &["s1", "s2", "s3"][..] } else { sources };
        Self {
            sources: sources.iter().copied().map(str::to_owned).collect(),
            windows: EventWindows::new(sources.len()),
            counts: CheckpointedCounts::default(),
            forwarder: WordForwarder::default(),
            words: VecDeque::new(),
        }
    }

    /// Returns `None` if the message is malformed, or needs a source as its sender and has another.
    fn on_input(&mut self, message: &Message<'_>, context: &mut NodeContext<'_, '_>) -> Option<()> {
        let source = self.sources.iter().position(|name| name == context.name(message.from));
        match message.kind {
            "restore" => self.counts.restore(message, context),
            "word" => {
                self.words.push_back((message.from, message.text("word")?.to_owned()));
                if self.words.len() == 1 {
                    context.start_work(WORK_TIMER, WORD_MS);
                }
                Some(())
            }
            "watermark" => self.windows.on_watermark(source?, message.int("time")?, context),
            "event" if message.get("at").is_some() => self.windows.on_event(source?, message, context),
            _ => self.counts.on_input(source?, self.sources.len(), message, context),
        }
    }

    fn finish_word(&mut self, context: &mut NodeContext<'_, '_>) {
        let Some((sender, word)) = self.words.pop_front() else { return };
        self.counts.count(word);
        context.send(sender, "ack", []);
        if !self.words.is_empty() {
            context.start_work(WORK_TIMER, WORD_MS);
        }
    }
}

impl Protocol for StreamOperator {
    fn on_start(&mut self, context: &mut NodeContext<'_, '_>) {
        context.set_timer(WATERMARK_TIMER, WATERMARK_INTERVAL_MS);
        if context.my_name() == "n1" && context.lookup(SOURCE).is_some() {
            self.forwarder.poll(context);
        }
    }

    fn on_message(&mut self, message: &Message<'_>, context: &mut NodeContext<'_, '_>) {
        match message.kind {
            "event" | "watermark" | "barrier" | "restore" | "word" => {
                let is_valid = self.on_input(message, context).is_some();
                match message.get("msg_id") {
                    Some(_) if is_valid => context.reply(message, &format!("{}_ok", message.kind), []),
                    Some(_) => context.reply_error(message, MALFORMED, "a field or the sender is invalid"),
                    None => {}
                }
            }
            "poll_ok" => self.forwarder.on_words(message, context),
            "ack" => self.forwarder.on_ack(message.from, context),
            "read" => context.reply(message, "read_ok", [("counts", self.counts.counts())]),
            "stats" => context.reply(message, "stats_ok", self.windows.view()),
            _ => reject_unknown(message, "event, watermark, barrier, restore, word, read and stats", context),
        }
    }

    fn on_timer(&mut self, token: u64, context: &mut NodeContext<'_, '_>) {
        match token {
            WATERMARK_TIMER => {
                self.windows.generate_watermark(context);
                context.set_timer(WATERMARK_TIMER, WATERMARK_INTERVAL_MS);
            }
            WORK_TIMER => self.finish_word(context),
            _ => {
                self.counts.on_uploaded(token, context);
                self.forwarder.on_timer(token, context);
            }
        }
    }

    fn on_synced(&mut self, token: u64, ok: bool, context: &mut NodeContext<'_, '_>) {
        if ok {
            CheckpointedCounts::acknowledge(token, context);
        }
    }

    fn view(&self, _context: &NodeContext<'_, '_>) -> Option<Value> {
        Some(Value::map(self.variables()))
    }

    fn variables(&self) -> Fields {
        let mut fields = self.windows.view();
        fields.push(("counts", self.counts.counts()));
        fields
    }

    fn picture(&self, _context: &NodeContext<'_, '_>) -> Option<Value> {
        Some(self.windows.draw(&self.sources).into_value())
    }
}
