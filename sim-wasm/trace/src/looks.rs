//! The rules by which a demo or a task gives its nodes and messages a colour and a label. `docs/drawing.md` describes them.

use crate::Value;
use crate::template::{field, fill, is_path, literal};
use serde::{Deserialize, Serialize};
use std::borrow::Cow;
use std::cell::Cell;
use std::collections::BTreeMap;

/// The table `looks` of a demo, a task or a project.
#[derive(Debug, Clone, PartialEq, Eq, Default, Serialize, Deserialize)]
#[serde(default, deny_unknown_fields)]
pub struct Looks {
    /// These values get these colours. All others get those that are left.
    pub colors: BTreeMap<String, ColorName>,
    pub nodes: Vec<LookRule>,
    pub messages: Vec<LookRule>,
    /// The requests that these processes haven't answered yet stand in a queue in front of them.
    pub queues: Vec<String>,
    /// The nodes stand in a line, in their order.
    pub chain: bool,
}

/// The colours, in the order in which values get them.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "lowercase")]
pub enum ColorName {
    Blue,
    Green,
    Purple,
    Orange,
    Teal,
    Pink,
    Red,
}

#[derive(Debug, Clone, PartialEq, Eq, Default, Serialize, Deserialize)]
#[serde(default, deny_unknown_fields)]
pub struct LookRule {
    when: FieldTests,
    color: String,
    label: String,
    pale: bool,
}

/// Tests with commas between them. Each is a field that must be set, or a field with its value: `type = write, key`.
#[derive(Debug, Clone, PartialEq, Eq, Default, Serialize, Deserialize)]
#[serde(try_from = "String")]
struct FieldTests(String);

/// The result of a rule. An empty text means no colour, or no label.
#[derive(Debug, Clone, PartialEq, Eq, Default)]
pub struct Look {
    pub color: String,
    pub label: String,
    pub is_pale: bool,
}

impl TryFrom<String> for FieldTests {
    type Error = String;

    fn try_from(text: String) -> Result<Self, String> {
        let tests = Self(text);
        if tests.parts().all(|(path, _)| is_path(path)) {
            return Ok(tests);
        }
        Err(format!(
            "`when` takes fields and their values, as in \"type = write, key\", but it is {:?}",
            tests.0
        ))
    }
}

impl FieldTests {
    /// Returns the path of each field, with the value that it must have.
    fn parts(&self) -> impl Iterator<Item = (&str, Option<&str>)> {
        let tests = self.0.split(',').map(str::trim).filter(|test| !test.is_empty());
        tests.map(|test| {
            test.split_once('=').map_or((test, None), |(path, value)| (path.trim(), Some(value.trim())))
        })
    }

    fn hold_for(&self, fields: &Value) -> bool {
        self.parts().all(|(path, wanted)| match (read(fields, path), wanted) {
            (None, _) => false,
            (Some(value), Some(wanted)) => literal(&value) == wanted,
            (Some(value), None) => *value != Value::Bool(false) && value.badge_number() != Some(0),
        })
    }
}

impl LookRule {
    #[must_use]
    pub const fn has_color(&self) -> bool {
        !self.color.is_empty()
    }
}

impl Look {
    /// Applies the first rule whose tests hold, and whose placeholders all have a value.
    #[must_use]
    pub fn by_rules(rules: &[LookRule], fields: &Value) -> Option<Self> {
        let mut fitting = rules.iter().filter(|rule| rule.when.hold_for(fields));
        fitting.find_map(|rule| {
            let color = fill_all(&rule.color, fields)?;
            let label = fill_all(&rule.label, fields)?;
            Some(Self { color, label, is_pale: rule.pale })
        })
    }
}

/// Returns `None` if a placeholder has no value.
#[must_use]
pub fn fill_all(template: &str, fields: &Value) -> Option<String> {
    let is_complete = Cell::new(true);
    let text = fill(template, &|path| {
        let text = read(fields, path).map(|value| value.badge_text());
        is_complete.set(is_complete.get() && text.is_some());
        text
    });
    is_complete.get().then_some(text)
}

/// In a judged run, a field's name can have dots, and a collection is only a summary.
fn read<'a>(fields: &'a Value, path: &str) -> Option<Cow<'a, Value>> {
    if let Some(collection) = path.strip_suffix(".length") {
        return Some(Cow::Owned(Value::Int(read(fields, collection)?.badge_number()?)));
    }
    let value = fields.get(path).map(Cow::Borrowed).or_else(|| field(fields, path))?;
    (*value != Value::Null && value.as_text() != Some("")).then_some(value)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_first_rule_with_all_its_values_gives_the_look() {
        let rules: Vec<LookRule> = serde_json::from_str(
            r#"[{"when": "type = read, fresh", "color": "green"},
                {"color": "{entry.term}", "label": "{key}={value}"},
                {"label": "{log.length} entries", "pale": true}]"#,
        )
        .unwrap();
        let look = |json| {
            let look = Look::by_rules(&rules, &Value::from_json(json).unwrap())?;
            Some(format!("{}|{}|{}", look.color, look.label, look.is_pale))
        };
        assert_eq!(look(r#"{"type": "read", "fresh": true}"#).unwrap(), "green||false");
        assert_eq!(look(r#"{"key": "x", "value": 0, "entry": {"term": 2}}"#).unwrap(), "2|x=0|false");
        assert_eq!(look(r#"{"key": "x", "value": null, "log": [1, 2]}"#).unwrap(), "|2 entries|true");
        assert_eq!(look(r#"{"type": "read", "fresh": false}"#), None);
    }

    #[test]
    fn a_test_that_rules_lack_is_refused() {
        let error = serde_json::from_str::<LookRule>(r#"{"when": "term > 2"}"#).unwrap_err();
        assert!(error.to_string().contains("but it is \"term > 2\""), "{error}");
    }
}
