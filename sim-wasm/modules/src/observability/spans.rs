//! The `traceparent` header of W3C Trace Context (version 00), and a collector's summary of an order's spans.

use super::amount;
use crate::kit::bodies::{field, int, set_field, to_text};
use crate::kit::{Fields, Item, NodeContext, Picture, Tone};
use rand::RngCore;
use trace::Value;

const SPANS_MAX: usize = 64;

#[derive(Debug, Clone)]
pub struct SpanContext {
    pub trace_id: String,
    pub span_id: String,
    pub parent_id: Option<String>,
    pub sampled: bool,
}

fn is_hex(text: &str, digits: usize) -> bool {
    text.len() == digits && text.bytes().all(|digit| matches!(digit, b'0'..=b'9' | b'a'..=b'f'))
}

fn is_id(text: &str, digits: usize) -> bool {
    is_hex(text, digits) && text.bytes().any(|digit| digit != b'0')
}

fn new_id(context: &mut NodeContext<'_, '_>) -> String {
    format!("{:016x}", context.rng().next_u64().max(1))
}

struct TraceHeader<'a> {
    trace_id: &'a str,
    parent_id: &'a str,
    sampled: bool,
}

/// Returns `None` if the header is invalid.
fn parse(header: &str) -> Option<TraceHeader<'_>> {
    let (trace_id, rest) = header.strip_prefix("00-")?.split_once('-')?;
    let (parent_id, flags) = rest.split_once('-')?;
    let sampled = u8::from_str_radix(flags, 16).ok()? & 1 == 1;
    (is_id(trace_id, 32) && is_id(parent_id, 16) && is_hex(flags, 2)).then_some(TraceHeader {
        trace_id,
        parent_id,
        sampled,
    })
}

impl SpanContext {
    pub fn start(header: Option<&str>, context: &mut NodeContext<'_, '_>) -> Self {
        let span_id = new_id(context);
        match header.and_then(parse) {
            Some(TraceHeader { trace_id, parent_id, sampled }) => Self {
                trace_id: trace_id.to_owned(),
                span_id,
                parent_id: Some(parent_id.to_owned()),
                sampled,
            },
            None => {
                Self { trace_id: new_id(context) + &new_id(context), span_id, parent_id: None, sampled: true }
            }
        }
    }

    pub fn header(&self) -> Value {
        Value::Text(format!("00-{}-{}-0{}", self.trace_id, self.span_id, u8::from(self.sampled)))
    }
}

/// The spans of the order with the highest number.
#[derive(Debug, Clone, Default)]
pub struct SpanCollector {
    order: i64,
    spans: Vec<Value>,
}

impl SpanCollector {
    /// A span has only a duration, so the collector takes the time of its arrival as its end.
    pub fn add(&mut self, span: &Value, now_ms: u64) {
        let order = amount(span.get("order"));
        if order > self.order {
            *self = Self { order, spans: Vec::new() };
        }
        if order == self.order && self.spans.len() < SPANS_MAX {
            let mut span = span.clone();
            let start_ms = now_ms.cast_signed() - amount(span.get("duration_ms"));
            set_field(&mut span, "start_ms", Value::Int(start_ms));
            self.spans.push(span);
        }
    }

    /// `slowest` is the service of the longest span that has no children.
    pub fn summary(&self) -> Option<Fields> {
        let has = |spans: &[Value], name, id| spans.iter().any(|span| span.get(name) == id);
        let spans = &self.spans;
        let leaves = spans.iter().filter(|span| !has(spans, "parent_id", span.get("span_id")));
        let slowest = leaves.max_by_key(|span| amount(span.get("duration_ms")))?;
        let traces = (0..spans.len()).filter(|&i| !has(&spans[..i], "trace_id", spans[i].get("trace_id")));
        Some(vec![
            ("order", Value::Int(self.order)),
            ("spans", int(spans.len())),
            ("traces", int(traces.count())),
            ("slowest", field(slowest, "service")),
            ("slowest_ms", field(slowest, "duration_ms")),
        ])
    }

    fn depth(&self, span: &Value) -> usize {
        let parent =
            |span: &Value| self.spans.iter().find(|other| other.get("span_id") == span.get("parent_id"));
        std::iter::successors(parent(span), |span| parent(span)).take(SPANS_MAX).count()
    }

    fn draw_bar(&self, span: &Value, slowest: Option<&Value>) -> Item {
        let start = |span: &Value| span.get("start_ms").and_then(Value::as_int).unwrap_or(0);
        let earliest = self.spans.iter().map(start).min().unwrap_or(0);
        let from = start(span) - earliest;
        let ms = amount(span.get("duration_ms"));
        let tone = match field(span, "status").as_text() {
            Some("ERROR") => Tone::Bad,
            _ if span.get("service") == slowest => Tone::Solid,
            _ => Tone::Plain,
        };
        Item::new(format!("{ms} ms")).between(from, from + ms).tone(tone)
    }

    /// Draws one row per service, in the order of `services`.
    pub fn draw(&self, services: &[&str]) -> Picture {
        let mut picture = Picture::new("intervals", "Spans of the latest order").without_rows();
        let summary = Value::map(self.summary().unwrap_or_default());
        let mut traces = Vec::new();
        let slowest = summary.get("slowest").filter(|_| amount(summary.get("traces")) == 1);
        for service in services {
            let is_own = |span: &&Value| field(span, "service").as_text() == Some(service);
            let Some(span) = self.spans.iter().find(is_own) else { continue };
            let id = span.get("trace_id");
            let depth = self.depth(span);
            if !traces.contains(&id) {
                traces.push(id);
            }
            let trace = format!("trace {}", traces.iter().take_while(|known| **known != id).count() + 1);
            picture = picture
                .row(service, [self.draw_bar(span, slowest).with("color", &trace)])
                .entry("depths", service, depth)
                .entry("notes", service, (depth == 0).then_some(trace));
        }
        let note = match (slowest.map(to_text), traces.len()) {
            (_, 0) => None,
            (Some(slowest), _) => {
                Some(format!("In this trace, the longest span without children is {slowest}."))
            }
            (None, count) => Some(format!("A trace ID wasn't passed on, so the spans form {count} traces.")),
        };
        picture.with("note", note).with("changes", false)
    }
}
