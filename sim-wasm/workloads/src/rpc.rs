//! What a workload's requests and answers hold: the tables from which its documentation is made and
//! against which answers are held. As in Maelstrom they are closed: an answer has what they name and
//! nothing else.

use trace::Value;

/// A kind of request with its answer.
#[derive(Debug, Clone, Copy)]
pub struct Rpc {
    /// The request's `type`; the answer's is this with `_ok`.
    pub name: &'static str,
    /// What it asks for.
    pub description: &'static str,
    /// What the request holds beside `type` and `msg_id`.
    pub request: &'static [RpcField],
    /// What the answer holds beside `type`, `in_reply_to` and perhaps `msg_id`.
    pub response: &'static [RpcField],
}

/// A field of a body.
#[derive(Debug, Clone, Copy)]
pub struct RpcField {
    /// Its key.
    pub name: &'static str,
    /// What stands under it.
    pub field_type: FieldType,
    /// Whether it may be missing.
    pub is_optional: bool,
    /// What it means, with its unit.
    pub description: &'static str,
}

/// What a field may hold.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum FieldType {
    /// Any JSON value.
    Any,
    /// A whole number.
    Int,
    /// `true` or `false`.
    Bool,
    /// Text.
    Text,
    /// A list.
    List,
    /// A map.
    Map,
}

/// A field that must be there.
pub(crate) const fn field(name: &'static str, field_type: FieldType, description: &'static str) -> RpcField {
    RpcField { name, field_type, is_optional: false, description }
}

/// A field that may be missing.
pub(crate) const fn optional(
    name: &'static str,
    field_type: FieldType,
    description: &'static str,
) -> RpcField {
    RpcField { name, field_type, is_optional: true, description }
}

/// Keys that every answer may have.
const ENVELOPE: [&str; 3] = ["type", "in_reply_to", "msg_id"];

impl FieldType {
    /// Whether `value` is one of these.
    #[must_use]
    pub const fn accepts(self, value: &Value) -> bool {
        match self {
            Self::Any => true,
            Self::Int => matches!(value, Value::Int(_)),
            Self::Bool => matches!(value, Value::Bool(_)),
            Self::Text => matches!(value, Value::Text(_)),
            Self::List => matches!(value, Value::List(_)),
            Self::Map => matches!(value, Value::Map(_)),
        }
    }

    /// In words, with its article.
    #[must_use]
    pub const fn description(self) -> &'static str {
        match self {
            Self::Any => "any value",
            Self::Int => "a whole number",
            Self::Bool => "true or false",
            Self::Text => "text",
            Self::List => "a list",
            Self::Map => "a map",
        }
    }
}

impl Rpc {
    /// What is wrong with an answer that is no error, as the end of a sentence; `None` when nothing is.
    #[must_use]
    pub fn validation_error(&self, response: &Value) -> Option<String> {
        let expected = format!("{}_ok", self.name);
        if response.get("type").and_then(Value::as_text) != Some(&expected) {
            return Some(format!("its type must be \"{expected}\""));
        }
        self.response
            .iter()
            .find_map(|field| field.validation_error(response))
            .or_else(|| self.unknown_field_error(response))
    }

    fn unknown_field_error(&self, response: &Value) -> Option<String> {
        let Value::Map(pairs) = response else { return None };
        let is_known =
            |key: &str| ENVELOPE.contains(&key) || self.response.iter().any(|field| field.name == key);
        let (key, _) = pairs.iter().find(|(key, _)| !is_known(key))?;
        Some(format!("it must not have the field \"{key}\""))
    }
}

impl RpcField {
    fn validation_error(&self, response: &Value) -> Option<String> {
        match response.get(self.name) {
            None if self.is_optional => None,
            None => Some(format!("\"{}\" is missing", self.name)),
            Some(value) if self.field_type.accepts(value) => None,
            Some(_) => Some(format!("\"{}\" must be {}", self.name, self.field_type.description())),
        }
    }
}

#[cfg(test)]
mod tests {
    use super::{FieldType, Rpc, field, optional};
    use trace::Value;

    const READ: Rpc = Rpc {
        name: "read",
        description: "Reads.",
        request: &[],
        response: &[field("value", FieldType::Int, "it"), optional("version", FieldType::Int, "its version")],
    };

    fn validation_error(response: &str) -> Option<String> {
        READ.validation_error(&Value::from_json(response).unwrap())
    }

    #[test]
    fn a_response_that_matches_the_schema_is_valid() {
        assert_eq!(validation_error(r#"{"type": "read_ok", "in_reply_to": 1, "value": 3}"#), None);
        assert_eq!(validation_error(r#"{"type": "read_ok", "msg_id": 4, "value": 3, "version": 1}"#), None);
    }

    #[test]
    fn an_invalid_response_gets_an_explanation() {
        let cases = [
            (r#"{"type": "reed_ok", "value": 3}"#, "its type must be \"read_ok\""),
            (r#"{"value": 3}"#, "its type must be \"read_ok\""),
            (r#"{"type": "read_ok"}"#, "\"value\" is missing"),
            (r#"{"type": "read_ok", "value": "3"}"#, "\"value\" must be a whole number"),
            (r#"{"type": "read_ok", "value": 3, "val": 4}"#, "it must not have the field \"val\""),
            ("[]", "its type must be \"read_ok\""),
        ];
        for (response, expected) in cases {
            assert_eq!(validation_error(response).as_deref(), Some(expected), "{response}");
        }
    }
}
