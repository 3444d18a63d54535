//! Decides what the bearer of a verified token may do: roles and scope limit the actions, and the tenant limits
//! the documents.

use super::request::{INVALID_REQUEST, NOT_FOUND, NamedError, OpenRequest, RequestOutcome};
use super::{DocumentService, ENTRIES_MAX};
use crate::kit::bodies::{field, items, pairs, set_field, text};
use crate::kit::list;
use trace::Value;

const INSUFFICIENT_SCOPE: NamedError = NamedError(403, "insufficient_scope");

fn role_allows(role: &str, action: &str) -> bool {
    match role {
        "viewer" => ["docs.list", "docs.read"].contains(&action),
        "editor" => ["docs.read", "docs.write"].contains(&action),
        "admin" => action.starts_with("docs."),
        "accountant" => action.starts_with("billing."),
        _ => false,
    }
}

fn is_allowed(claims: &Value, action: &str) -> bool {
    text(claims, "scope").split(' ').any(|granted| granted == action)
        && items(claims, "roles").iter().filter_map(Value::as_text).any(|role| role_allows(role, action))
}

fn perform(request: &OpenRequest, doc: &mut Value) -> RequestOutcome {
    match request.text("action") {
        "docs.read" => Ok(vec![("text", items(doc, "history").last().cloned().unwrap_or(Value::Null))]),
        "docs.read_history" => Ok(vec![("history", field(doc, "history"))]),
        "docs.write" if items(doc, "history").len() < ENTRIES_MAX => {
            let history =
                list(items(doc, "history").iter().cloned().chain([Value::text(request.text("text"))]));
            set_field(doc, "history", history);
            Ok(Vec::new())
        }
        _ => Err(INVALID_REQUEST),
    }
}

impl DocumentService {
    pub(super) fn access(&mut self, claims: &Value, request: &OpenRequest) -> RequestOutcome {
        if !is_allowed(claims, request.text("action")) {
            return Err(INSUFFICIENT_SCOPE);
        }
        let is_own =
            |doc: &Value| claims.get("tenant").is_some_and(|tenant| doc.get("tenant") == Some(tenant));
        if request.text("action") == "docs.list" {
            let own = pairs(self.setting("documents")).iter().filter(|(_, doc)| is_own(doc));
            return Ok(vec![("docs", list(own.map(|(id, _)| Value::text(id))))]);
        }
        let Some(Value::Map(documents)) = self.config.get_mut("documents") else { return Err(NOT_FOUND) };
        let found = documents.iter_mut().find(|(id, doc)| id == request.text("doc") && is_own(doc));
        perform(request, &mut found.ok_or(NOT_FOUND)?.1)
    }
}
