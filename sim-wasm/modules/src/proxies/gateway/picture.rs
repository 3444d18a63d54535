//! Draws the gateway's latest requests, and how long its stored responses stay fresh.

use super::cache::HttpCache;
use crate::kit::bodies::text;
use crate::kit::{Item, Picture, PictureData, Recent, Tone};
use crate::proxies::http::{GATEWAY_TIMEOUT, OK};
use trace::Value;

const CACHED_PATHS_MAX: usize = 4;

#[derive(Debug, Clone)]
pub struct LoggedGatewayRequest {
    /// The path as the client sent it.
    pub path: String,
    pub at_ms: u64,
    /// This is `None` for a cache hit.
    pub backend: Option<String>,
    /// The status of the response, and the time that it took.
    pub response: Option<(i64, u64)>,
}

#[derive(Debug, Clone, Default)]
pub struct GatewayLog(pub Recent<LoggedGatewayRequest, 4>);

impl LoggedGatewayRequest {
    fn cells(&self) -> [(&'static str, Option<Item>); 3] {
        let target = match &self.backend {
            Some(name) => Item::new(name).with("color", name),
            None => Item::new("cache").tone(Tone::Solid),
        };
        let status = match self.response {
            Some((GATEWAY_TIMEOUT, _)) => Item::new(GATEWAY_TIMEOUT).with("note", "timeout").tone(Tone::Bad),
            Some((OK, _)) => Item::new(OK),
            Some((status, _)) => Item::new(status).tone(Tone::Bad),
            None => Item::new("…").tone(Tone::Dashed),
        };
        let waited = self.response.map(|(_, ms)| Item::new(format!("{ms} ms")));
        [("sent to", Some(target)), ("status", Some(status)), ("waited", waited)]
    }
}

impl GatewayLog {
    pub fn finish(&mut self, number: usize, response: &Value, now_ms: u64) {
        if let Some(request) = self.0.get_mut(number) {
            let status = response.get("status").and_then(Value::as_int).unwrap_or(0);
            request.response = Some((status, now_ms - request.at_ms));
        }
    }

    fn draw_requests(&self) -> Picture {
        let mut table = Picture::new("table", "Requests at the gateway")
            .with("columns", ["sent to", "status", "waited"])
            .without_rows();
        for (number, request) in self.0.numbered() {
            table = table.table_row(&format!("{number}. {}", request.path), request.cells());
        }
        table
    }

    pub fn draw(&self, cache: &HttpCache) -> Value {
        let stored: Vec<_> = cache.entries().iter().take(CACHED_PATHS_MAX).collect();
        if stored.is_empty() {
            return self.draw_requests().into_value();
        }
        let is_stored = |path: &str| stored.iter().any(|entry| text(&entry.request, "path") == path);
        let lookups =
            self.0.numbered().filter(|(_, request)| is_stored(&request.path)).map(|(number, request)| {
                let point = if request.backend.is_some() {
                    Item::new("miss")
                } else {
                    Item::new("hit").tone(Tone::Solid)
                };
                point.with("id", number).with("from", request.at_ms)
            });
        let copies = stored.iter().map(|entry| {
            Item::new(format!("{} is fresh", text(&entry.request, "path")))
                .between(entry.stored_at, entry.expires_at)
        });
        let lifetimes =
            Picture::new("intervals", "The gateway's cache").row("stored", copies).row("requests", lookups);
        [self.draw_requests(), lifetimes].into_value()
    }
}
