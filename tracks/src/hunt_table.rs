//! Reads the table `[hunt]` of `task.toml`.

use serde::Deserialize;
use serde_json::Value as Json;
use std::collections::BTreeMap;
use trace::Value;
use worker_api::failure::VariationRules;

const FAULTS: [&str; 4] = ["delay", "duplicate", "loss", "restart"];
const VALUE_KINDS: [&str; 8] = ["seen", "returned", "text", "number", "fresh", "order", "subset", "items"];

#[derive(Debug, Default, Deserialize)]
#[serde(try_from = "HuntFields")]
pub struct HuntTable(pub VariationRules);

/// [`VariationRules`] documents the fields.
#[derive(Default, Deserialize)]
#[serde(default, deny_unknown_fields)]
struct HuntFields {
    /// The reason why the task can't be varied.
    only_seeds: Option<String>,
    requests: Vec<String>,
    examples: Vec<Json>,
    once: Vec<String>,
    values: BTreeMap<String, Json>,
    responses: BTreeMap<String, Vec<String>>,
    messages: BTreeMap<String, Vec<String>>,
    checks: Vec<String>,
    faults: Vec<String>,
    skip: Vec<String>,
    any_node: bool,
    overlap: bool,
    timeless: bool,
}

fn to_value(json: &Json) -> Result<Value, String> {
    Value::from_json(&json.to_string()).map_err(|error| error.0)
}

fn read_value_rule((field, rule): (String, Json)) -> Result<(String, Value), String> {
    let has_choices = |list: &Json| list.as_array().is_some_and(|choices| !choices.is_empty());
    let is_valid = match &rule {
        Json::String(kind) => VALUE_KINDS.contains(&kind.as_str()),
        Json::Object(fields) => {
            has_choices(&rule["of"]) && fields.len() == 1 + usize::from(rule["join"].is_string())
        }
        _ => has_choices(&rule),
    };
    if !is_valid {
        let kinds = VALUE_KINDS.join(", ");
        return Err(format!(
            "values.{field} must be a list of values, a table with `of`, or one of: {kinds}"
        ));
    }
    Ok((field, to_value(&rule)?))
}

impl TryFrom<HuntFields> for HuntTable {
    type Error = String;

    fn try_from(table: HuntFields) -> Result<Self, String> {
        let is_unlisted = |example: &&Json| !table.requests.iter().any(|kind| example["type"] == **kind);
        if let Some(example) = table.examples.iter().find(is_unlisted) {
            return Err(format!("`requests` must list the type of the example {example}"));
        }
        if let Some(fault) = table.faults.iter().find(|fault| !FAULTS.contains(&fault.as_str())) {
            return Err(format!("there is no fault {fault:?}. The faults are: {}", FAULTS.join(", ")));
        }
        let has_requests = !table.requests.is_empty() || !table.once.is_empty();
        let has_comparison = !table.responses.is_empty() || !table.messages.is_empty();
        if has_requests != has_comparison {
            return Err("`requests` and `once` need `responses` or `messages`, and the reverse".to_owned());
        }
        let rules = VariationRules {
            requests: table.requests,
            examples: table.examples.iter().map(to_value).collect::<Result<_, _>>()?,
            once: table.once,
            values: table.values.into_iter().map(read_value_rule).collect::<Result<_, _>>()?,
            responses: table.responses,
            messages: table.messages,
            checks: table.checks,
            faults: table.faults,
            skip: table.skip,
            any_node: table.any_node,
            overlap: table.overlap,
            timeless: table.timeless,
        };
        if table.only_seeds.is_some() && rules != VariationRules::default() {
            return Err("a hunt with `only_seeds` can't have other fields".to_owned());
        }
        Ok(Self(rules))
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_rule_that_would_have_no_effect_is_refused() {
        let read = |more| toml::from_str::<HuntTable>(&format!("requests = ['get']\n{more}"));
        assert!(read("responses.get = []\nvalues.key = { of = ['a'], join = '' }").is_ok());
        for (more, message) in [
            ("faults = ['crash']", "there is no fault"),
            ("", "need `responses`"),
            ("responses.get = []\nvalues.key = 'txet'", "values.key must be"),
            ("responses.get = []\nvalues.get.key = 'text'", "values.get must be"),
            ("responses.get = []\nexamples = [{ type = 'put' }]", "must list the type"),
            ("responses.get = []\nonly_seeds = 'No.'", "can't have other fields"),
        ] {
            assert!(read(more).unwrap_err().message().contains(message), "{more}");
        }
    }
}
