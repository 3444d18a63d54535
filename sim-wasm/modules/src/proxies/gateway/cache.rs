//! A shared HTTP cache that follows `max-age`, `private`, `no-store`, `age` and `vary` (RFC 9111).

use crate::kit::bodies::text;
use crate::proxies::http::{header, set_header};
use trace::Value;

#[derive(Debug, Clone)]
pub struct StoredHttpResponse {
    pub request: Value,
    response: Value,
    pub stored_at: u64,
    pub expires_at: u64,
}

#[derive(Debug, Clone, Default)]
pub struct HttpCache(Vec<StoredHttpResponse>);

fn header_items<'a>(response: &'a Value, name: &str) -> impl Iterator<Item = &'a str> {
    header(response, name).unwrap_or_default().split(',').map(str::trim)
}

fn seconds(text: &str) -> Option<u64> {
    text.parse::<u32>().ok().map(u64::from)
}

fn age(response: &Value) -> u64 {
    header(response, "age").and_then(seconds).unwrap_or(0)
}

impl StoredHttpResponse {
    fn fits(&self, request: &Value) -> bool {
        ["method", "path"].iter().all(|name| request.get(name) == self.request.get(name))
            && header_items(&self.response, "vary")
                .all(|name| header(request, name) == header(&self.request, name))
    }
}

impl HttpCache {
    pub fn lookup(&self, request: &Value, now: u64) -> Option<Value> {
        let entry = self.0.iter().find(|entry| now < entry.expires_at && entry.fits(request))?;
        let mut response = entry.response.clone();
        let age = age(&response) + (now - entry.stored_at).div_ceil(1_000);
        set_header(&mut response, "age", &age.to_string());
        Some(response)
    }

    pub fn entries(&self) -> &[StoredHttpResponse] {
        &self.0
    }

    pub fn store(&mut self, request: Value, response: &Value, now: u64) {
        let directives = || header_items(response, "cache-control");
        let Some(max_age) = directives().find_map(|item| seconds(item.strip_prefix("max-age=")?)) else {
            return;
        };
        let is_shared = text(&request, "method") == "GET"
            && header(&request, "authorization").is_none()
            && !directives().any(|item| matches!(item, "private" | "no-store"));
        if is_shared {
            self.0.retain(|entry| now < entry.expires_at && !entry.fits(&request));
            let expires_at = now + 1_000 * max_age.saturating_sub(age(response));
            self.0.push(StoredHttpResponse {
                request,
                response: response.clone(),
                stored_at: now,
                expires_at,
            });
        }
    }
}
