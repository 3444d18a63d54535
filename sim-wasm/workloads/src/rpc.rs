//! Schemas of requests and responses, which describe each workload and validate its responses. As in
//! Maelstrom, a response must not have fields that its schema does not list.

use trace::Value;

/// The schema of one type of request and its response.
#[derive(Debug, Clone, Copy)]
pub struct Rpc {
    /// The `type` of the request. The type of the response has the suffix `_ok`.
    pub name: &'static str,
    pub description: &'static str,
    /// The fields of the request besides `type` and `msg_id`.
    pub request: &'static [RpcField],
    /// The fields of the response besides `type`, `in_reply_to` and the optional `msg_id`.
    pub response: &'static [RpcField],
}

#[derive(Debug, Clone, Copy)]
pub struct RpcField {
    pub name: &'static str,
    pub field_type: FieldType,
    pub is_optional: bool,
    /// What the field means, with its unit.
    pub description: &'static str,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum FieldType {
    Any,
    Int,
    Text,
    List,
    Map,
    MapOfLists,
}

/// Declares a required field.
pub(crate) const fn field(name: &'static str, field_type: FieldType, description: &'static str) -> RpcField {
    RpcField { name, field_type, is_optional: false, description }
}

pub(crate) const fn optional(
    name: &'static str,
    field_type: FieldType,
    description: &'static str,
) -> RpcField {
    RpcField { name, field_type, is_optional: true, description }
}

/// Every response may have these keys.
const ENVELOPE: [&str; 3] = ["type", "in_reply_to", "msg_id"];

impl FieldType {
    #[must_use]
    pub const fn accepts(self, value: &Value) -> bool {
        match self {
            Self::Any => true,
            Self::Int => matches!(value, Value::Int(_)),
            Self::Text => matches!(value, Value::Text(_)),
            Self::List => matches!(value, Value::List(_)),
            Self::Map | Self::MapOfLists => matches!(value, Value::Map(_)),
        }
    }

    /// Returns a noun phrase for use in a sentence.
    #[must_use]
    pub const fn description(self) -> &'static str {
        match self {
            Self::Any => "any value",
            Self::Int => "a whole number",
            Self::Text => "text",
            Self::List => "a list",
            Self::Map | Self::MapOfLists => "a map",
        }
    }
}

impl Rpc {
    /// Go writes an empty slice as `null`, and Maelstrom accepts that. Returns the response with `[]` in those places, if it has any.
    #[must_use]
    pub fn with_empty_lists(&self, response: &Value) -> Option<Value> {
        let Value::Map(pairs) = response else { return None };
        let or_empty =
            |value: &Value| if *value == Value::Null { Value::List(Vec::new()) } else { value.clone() };
        let mut changed: Option<Vec<(String, Value)>> = None;
        for (index, (key, value)) in pairs.iter().enumerate() {
            let field_type =
                self.response.iter().find(|field| field.name == key).map(|field| field.field_type);
            let replacement = match (field_type, value) {
                (Some(FieldType::List), Value::Null) => or_empty(value),
                (Some(FieldType::MapOfLists), Value::Map(lists))
                    if lists.iter().any(|(_, list)| *list == Value::Null) =>
                {
                    Value::map(lists.iter().map(|(key, list)| (key, or_empty(list))))
                }
                _ => continue,
            };
            let copy = changed.get_or_insert_with(|| pairs.clone());
            copy[index].1 = replacement;
        }
        changed.map(Value::Map)
    }

    /// Checks a success response against the schema. Returns the violation as the end of a sentence, if there
    /// is one.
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
