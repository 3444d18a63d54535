//! Verifies access tokens (RFC 9068, section 4) with a cached copy of the issuer's public keys.

use super::request::{NamedError, OpenRequest, UNAVAILABLE, number};
use super::{AwaitedStep, DocumentService, ENTRIES_MAX};
use crate::kit::NodeContext;
use crate::kit::bodies::{field, items, text};
use crate::kit::jwt::{decode, decode_json};
use std::collections::BTreeMap;
use trace::Value;

const ISSUER: &str = "https://login.example";
const AUDIENCE: &str = "documents";
const LEEWAY_S: i64 = 2;
const COOLDOWN_MS: u64 = 1000;
const MAX_AGE_MS: u64 = 10_000;
const INVALID_TOKEN: NamedError = NamedError(401, "invalid_token");

#[derive(Debug, Clone, Default)]
pub struct IssuerKeys {
    by_id: BTreeMap<String, Vec<u8>>,
    fetched_at_ms: Option<u64>,
    /// These requests share one fetch.
    waiting: Vec<OpenRequest>,
}

/// Returns the key ID if the header is that of an access token with the one allowed algorithm, under either
/// of its names (RFC 9864).
fn key_id(token: &str) -> Option<String> {
    let header = decode_json(token.split_once('.')?.0)?;
    let is_allowed = ["Ed25519", "EdDSA"].contains(&text(&header, "alg"))
        && ["at+jwt", "application/at+jwt"].contains(&text(&header, "typ"));
    is_allowed.then(|| text(&header, "kid").to_owned())
}

impl IssuerKeys {
    fn verify(&self, token: &str, clock_ms: u64) -> Option<Value> {
        let (signed, signature) = token.rsplit_once('.')?;
        let claims = decode_json(signed.split_once('.')?.1)?;
        let seconds = (clock_ms / 1000).cast_signed();
        let is_valid =
            crypto::ed25519_verify(self.by_id.get(&key_id(token)?)?, signed.as_bytes(), &decode(signature)?)
                && text(&claims, "iss") == ISSUER
                && claims.get("sub").is_some()
                && (text(&claims, "aud") == AUDIENCE
                    || items(&claims, "aud").contains(&Value::text(AUDIENCE)))
                && claims.get("nbf").map_or(Some(0), Value::as_int)? <= seconds + LEEWAY_S
                && seconds - LEEWAY_S < number(&claims, "exp")?;
        is_valid.then_some(claims)
    }

    fn needs_fetch(&self, key_id: &str, now_ms: u64) -> bool {
        let limit_ms = if self.by_id.contains_key(key_id) { MAX_AGE_MS } else { COOLDOWN_MS };
        self.fetched_at_ms.is_none_or(|at_ms| now_ms.saturating_sub(at_ms) >= limit_ms)
    }
}

impl DocumentService {
    pub(super) fn find_key(&mut self, request: OpenRequest, context: &mut NodeContext<'_, '_>) {
        if !key_id(request.text("token")).is_some_and(|id| self.keys.needs_fetch(&id, context.now_ms())) {
            return self.serve_bearer(request, context);
        }
        match self.keys.waiting.len() {
            0 => self.call("issuer", vec![("type", Value::text("jwks"))], AwaitedStep::Keys, context),
            ENTRIES_MAX.. => return self.respond(request, Err(UNAVAILABLE), context),
            _ => {}
        }
        self.keys.waiting.push(request);
    }

    pub(super) fn on_keys(&mut self, response: Option<&Value>, context: &mut NodeContext<'_, '_>) {
        let response = response.filter(|body| text(body, "type") == "jwks_ok");
        if let Some(body) = response {
            let entry = |key: &Value| Some((text(key, "kid").to_owned(), decode(text(key, "x"))?));
            self.keys.by_id = items(body, "keys").iter().filter_map(entry).collect();
            self.keys.fetched_at_ms = Some(context.now_ms());
        }
        for request in std::mem::take(&mut self.keys.waiting) {
            if response.is_some() {
                self.serve_bearer(request, context);
            } else {
                self.respond(request, Err(UNAVAILABLE), context);
            }
        }
    }

    fn serve_bearer(&mut self, request: OpenRequest, context: &mut NodeContext<'_, '_>) {
        let outcome = match self.keys.verify(request.text("token"), context.clock_ms()) {
            None => Err(INVALID_TOKEN),
            Some(claims) if request.text("type") == "access" => self.access(&claims, &request),
            Some(claims) => Ok(vec![("user", field(&claims, "sub"))]),
        };
        self.respond(request, outcome, context);
    }
}
