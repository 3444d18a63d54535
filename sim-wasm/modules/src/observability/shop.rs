//! `shop`: five services that record one span per request. The type of a request selects the service.

use super::spans::{SpanCollector, SpanContext};
use crate::kit::bodies::{field, reject_unknown, text_or_null};
use crate::kit::error_codes::{CRASH, OUTCOME_UNKNOWN, UNAVAILABLE};
use crate::kit::{Message, NodeContext, PictureData, Protocol, ReplyTo, RpcTable};
use std::collections::BTreeMap;
use trace::Value;

/// The request type and the name of each service, in the order of the nodes.
const SERVICES: [(&str, &str); 5] = [
    ("order", "gateway"),
    ("place", "orders"),
    ("reserve", "stock"),
    ("charge", "billing"),
    ("confirm", "mail"),
];
const GATEWAY: usize = 0;
const ORDERS: usize = 1;
const STOCK: usize = 2;
const BILLING: usize = 3;
const MAIL: usize = 4;

#[derive(Debug, Clone)]
struct ShopServiceRequest {
    service: usize,
    span: SpanContext,
    body: Value,
    client: ReplyTo,
    started_ms: u64,
    calls_left: usize,
    /// The code of the error response, and the span's `error_type`.
    error: Option<(i64, String)>,
}

#[derive(Debug, Clone, Default)]
pub struct TracedShop {
    requests: BTreeMap<u64, ShopServiceRequest>,
    request_count: u64,
    /// Each call or pause holds the key of its request.
    calls: RpcTable<u64>,
    drops_header: bool,
    last_duration_ms: Option<u64>,
    collector: SpanCollector,
}

fn node_name<'b>(service: usize, context: &NodeContext<'_, 'b>) -> &'b str {
    context.nodes().get(service).map_or("", |node| context.name(*node))
}

impl TracedShop {
    fn call_body(&self, service: usize, request: &ShopServiceRequest) -> Value {
        let header = if self.drops_header { Value::Null } else { request.span.header() };
        Value::map([
            ("type", Value::text(SERVICES[service].0)),
            ("order", field(&request.body, "order")),
            ("item", field(&request.body, "item")),
            ("traceparent", header),
        ])
    }

    fn begin(&mut self, service: usize, message: &Message<'_>, context: &mut NodeContext<'_, '_>) {
        let (callees, ms, error): (&[usize], _, _) = match (service, message.text("item")) {
            (GATEWAY, _) => (&[ORDERS], 500, None),
            (ORDERS, _) => (&[STOCK, BILLING], 300, None),
            (STOCK, Some("piano")) => (&[], 5, Some((UNAVAILABLE, UNAVAILABLE.to_string()))),
            (STOCK, _) => (&[], 5, None),
            (BILLING, Some("gold")) => (&[], 150, None),
            (BILLING, Some("tea" | "piano")) | (MAIL, _) => (&[], 10, None),
            _ => (&[], 0, Some((CRASH, "KeyError".to_owned()))),
        };
        let request = ShopServiceRequest {
            service,
            span: SpanContext::start(message.text("traceparent"), context),
            body: message.body.clone(),
            client: ReplyTo::new(message),
            started_ms: context.now_ms(),
            calls_left: callees.len(),
            error,
        };
        self.request_count += 1;
        for &callee in callees {
            let body = self.call_body(callee, &request);
            self.calls.send_by_name(ms, node_name(callee, context), &body, self.request_count, context);
        }
        if callees.is_empty() {
            self.calls.pause(ms, self.request_count, context);
        }
        self.requests.insert(self.request_count, request);
    }

    fn on_response(&mut self, response: &Message<'_>, context: &mut NodeContext<'_, '_>) -> Option<()> {
        let key = self.calls.complete(response, context)?;
        let request = self.requests.get_mut(&key)?;
        if response.kind == "error" {
            let code = response.int("code").unwrap_or(CRASH);
            request.error = Some((code, code.to_string()));
        }
        request.calls_left = request.calls_left.checked_sub(1)?;
        if request.calls_left == 0 {
            let request = self.requests.remove(&key)?;
            self.finish(request, context);
        }
        Some(())
    }

    fn finish(&mut self, request: ShopServiceRequest, context: &mut NodeContext<'_, '_>) {
        if let (ORDERS, None, Some(&mail)) = (request.service, &request.error, context.nodes().get(MAIL)) {
            context.send_body(mail, self.call_body(MAIL, &request));
        }
        let duration_ms = context.now_ms().saturating_sub(request.started_ms);
        self.last_duration_ms = Some(duration_ms);
        export(&request, duration_ms, context);
        if request.body.get("msg_id").is_some() {
            match request.error {
                Some((code, _)) => request.client.reply("error", [("code", Value::Int(code))], context),
                None => request.client.reply(&format!("{}_ok", SERVICES[request.service].0), [], context),
            }
        }
    }
}

fn export(request: &ShopServiceRequest, duration_ms: u64, context: &mut NodeContext<'_, '_>) {
    let Some(collector) = context.lookup("collector").filter(|_| request.span.sampled) else { return };
    let error_type = request.error.as_ref().map(|(_, name)| name.as_str());
    let fields = [
        ("trace_id", Value::text(&request.span.trace_id)),
        ("span_id", Value::text(&request.span.span_id)),
        ("parent_id", text_or_null(request.span.parent_id.as_deref())),
        ("service", Value::text(SERVICES[request.service].1)),
        ("order", field(&request.body, "order")),
        ("duration_ms", Value::Int(duration_ms.cast_signed())),
        ("status", Value::text(if error_type.is_some() { "ERROR" } else { "UNSET" })),
        ("error_type", text_or_null(error_type)),
    ];
    context.send(collector, "span", fields);
}

impl Protocol for TracedShop {
    fn on_message(&mut self, message: &Message<'_>, context: &mut NodeContext<'_, '_>) {
        if message.in_reply_to().is_some() {
            self.on_response(message, context);
        } else if let Some(service) = SERVICES.iter().position(|(kind, _)| *kind == message.kind) {
            self.begin(service, message, context);
        } else if message.kind == "span" {
            self.collector.add(message.body, context.now_ms());
        } else if message.kind == "propagate" {
            self.drops_header = message.get("enabled") == Some(&Value::Bool(false));
            context.reply(message, "propagate_ok", []);
        } else {
            reject_unknown(message, "order and propagate", context);
        }
    }

    fn on_timer(&mut self, token: u64, context: &mut NodeContext<'_, '_>) {
        let Some(mut request) = self.calls.expire(token).and_then(|key| self.requests.remove(&key)) else {
            return;
        };
        if request.calls_left > 0 {
            request.error = Some((OUTCOME_UNKNOWN, "TimeoutError".to_owned()));
        }
        self.finish(request, context);
    }

    fn view(&self, _context: &NodeContext<'_, '_>) -> Option<Value> {
        let mut fields = self.collector.summary().unwrap_or_default();
        fields.extend(self.last_duration_ms.map(|ms| ("last_ms", Value::Int(ms.cast_signed()))));
        fields.push(("propagates", Value::Bool(!self.drops_header)));
        Some(Value::map(fields))
    }

    fn picture(&self, context: &NodeContext<'_, '_>) -> Option<Value> {
        (context.my_name() == "collector")
            .then(|| self.collector.draw(&SERVICES.map(|(_, name)| name)).into_value())
    }
}
