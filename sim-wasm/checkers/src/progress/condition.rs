//! Parses the condition of a check from its settings, and evaluates it on values.

use super::views::{Equality, describe_node_field};
use crate::evidence::Record;
use crate::phrases::join_or;
use crate::verdict::MalformedEvidence;
use settings::{Setting, Settings, any, flag, limit};
use std::cmp::Ordering;
use trace::Value;

pub(crate) const IS: Setting = any("is", "Condition: the field has this value.");
pub(crate) const ONE_OF: Setting = any("one_of", "Condition: the field has one of the values in this list.");
pub(crate) const AT_LEAST: Setting = limit(
    "at_least",
    "Condition: the field is a number, and at least this one. You can combine it with `at_most`.",
);
pub(crate) const AT_MOST: Setting = limit(
    "at_most",
    "Condition: the field is a number, and at most this one. You can combine it with `at_least`.",
);
pub(crate) const GROWS: Setting =
    flag("grows", false, "Condition: the field is a number that never decreases on a node.");
pub(crate) const SAME: Setting =
    flag("same", false, "Condition: the field has the same value on all live nodes.");

/// A condition on a single value.
#[derive(Debug, Clone, PartialEq)]
pub(crate) enum Condition {
    Is(Value, Equality),
    OneOf(Vec<Value>, Equality),
    /// An inclusive range with optional bounds.
    Between(Option<Value>, Option<Value>),
}

/// A claim about the values of all nodes.
#[derive(Debug, Clone, PartialEq)]
pub(crate) enum ViewClaim {
    /// Each value satisfies the condition.
    Each(Condition),
    /// The value of a node never decreases.
    Monotonic,
    /// All live nodes have the same value.
    Same,
}

impl ViewClaim {
    /// Reads the claim from the settings. `flags` lists which of `grows` and `same` the check supports.
    ///
    /// # Errors
    /// Fails unless exactly one condition is set.
    pub(crate) fn read(settings: &Settings, flags: &[Setting]) -> Result<Self, MalformedEvidence> {
        let flag = |setting: Setting| {
            let is_supported = flags.iter().any(|flag| flag.name == setting.name);
            (is_supported && settings.flag(setting.name)).then_some(setting.name)
        };
        let grows = flag(GROWS);
        let same = flag(SAME);
        let enabled_flags: Vec<&str> = [grows, same].into_iter().flatten().collect();
        let supported_flags: Vec<&str> = flags.iter().map(|flag| flag.name).collect();
        match Condition::read_optional(settings, "", &enabled_flags, &supported_flags)? {
            Some(condition) => Ok(Self::Each(condition)),
            None => Ok(if grows.is_some() { Self::Monotonic } else { Self::Same }),
        }
    }
}

impl Condition {
    /// Reads the condition whose setting names begin with `prefix`.
    ///
    /// # Errors
    /// Fails unless exactly one condition is set.
    pub(crate) fn read(settings: &Settings, prefix: &str) -> Result<Self, MalformedEvidence> {
        let condition = Self::read_optional(settings, prefix, &[], &[])?;
        Ok(condition.expect("the result is only `None` if a flag is enabled"))
    }

    /// Returns `None` if the only condition that is set is one of `enabled_flags`.
    fn read_optional(
        settings: &Settings,
        prefix: &str,
        enabled_flags: &[&str],
        supported_flags: &[&str],
    ) -> Result<Option<Self>, MalformedEvidence> {
        let value_of = |setting: Setting| {
            let value = settings.value(&format!("{prefix}{}", setting.name));
            (*value != Value::Null).then(|| value.clone())
        };
        let is = value_of(IS);
        let one_of = value_of(ONE_OF);
        let min = value_of(AT_LEAST);
        let max = value_of(AT_MOST);
        let is_between = min.is_some() || max.is_some();
        let bound = if min.is_some() { AT_LEAST.name } else { AT_MOST.name };
        let named =
            [is.as_ref().map(|_| IS.name), one_of.as_ref().map(|_| ONE_OF.name), is_between.then_some(bound)];
        let mut names: Vec<String> = named.iter().flatten().map(|name| format!("{prefix}{name}")).collect();
        names.extend(enabled_flags.iter().map(|name| (*name).to_owned()));
        match names.as_slice() {
            [] => return Err(missing_condition(prefix, supported_flags)),
            [_] => {}
            [first, second, ..] => {
                return Err(MalformedEvidence::new(format!(
                    "`{first}` and `{second}` are both set, but a check judges only one condition"
                )));
            }
        }
        Ok(match (is, one_of) {
            (Some(value), _) => Some(Self::Is(value, Equality::from_settings(settings))),
            (_, Some(Value::List(values))) => Some(Self::OneOf(values, Equality::from_settings(settings))),
            (_, Some(other)) => {
                return Err(MalformedEvidence::new(format!(
                    "`{prefix}one_of` must be a list of values, not {other}"
                )));
            }
            _ => is_between.then_some(Self::Between(min, max)),
        })
    }

    /// Evaluates the condition. `record` and `field` are only used in the error.
    ///
    /// # Errors
    /// Fails if the condition is a range and the value is not a number.
    pub(crate) fn holds(
        &self,
        value: &Value,
        record: &Record,
        field: &str,
    ) -> Result<bool, MalformedEvidence> {
        match self {
            Self::Is(expected, equality) => Ok(equality.are_equal(value, expected)),
            Self::OneOf(expected, equality) => {
                Ok(expected.iter().any(|candidate| equality.are_equal(value, candidate)))
            }
            Self::Between(min, max) => {
                let compare_to = |bound: &Value| {
                    compare_numbers(value, bound).ok_or_else(|| not_a_number(value, record, field))
                };
                let above = min.as_ref().map(compare_to).transpose()?.is_none_or(Ordering::is_ge);
                let below = max.as_ref().map(compare_to).transpose()?.is_none_or(Ordering::is_le);
                Ok(above && below)
            }
        }
    }

    /// Returns a text that can follow "was" or "expected", such as `at least 3`.
    pub(crate) fn describe(&self) -> String {
        match self {
            Self::Is(value, _) => value.to_string(),
            Self::OneOf(values, _) => {
                let all: Vec<String> = values.iter().map(Value::to_string).collect();
                join_or(&all, "a value of an empty list")
            }
            Self::Between(Some(min), Some(max)) => format!("between {min} and {max}"),
            Self::Between(Some(min), None) => format!("at least {min}"),
            Self::Between(None, Some(max)) => format!("at most {max}"),
            Self::Between(None, None) => "any number".to_owned(),
        }
    }
}

/// Returns `None` if either value is not a number.
pub(crate) fn compare_numbers(a: &Value, b: &Value) -> Option<Ordering> {
    let float = |value: &Value| match value {
        Value::Int(int) => Some(*int as f64),
        Value::Float(float) => Some(*float),
        _ => None,
    };
    match (a, b) {
        (Value::Int(a), Value::Int(b)) => Some(a.cmp(b)),
        _ => float(a)?.partial_cmp(&float(b)?),
    }
}

pub(crate) fn not_a_number(value: &Value, record: &Record, field: &str) -> MalformedEvidence {
    let subject = describe_node_field(&record.node, field);
    MalformedEvidence::at(record.location, format!("{subject} is {value}, but the condition needs a number"))
}

fn missing_condition(prefix: &str, supported_flags: &[&str]) -> MalformedEvidence {
    let own = [IS, ONE_OF, AT_LEAST, AT_MOST].map(|setting| format!("{prefix}{}", setting.name));
    let all: Vec<&str> = own.iter().map(String::as_str).chain(supported_flags.iter().copied()).collect();
    MalformedEvidence::new(format!("no condition is set; set {}", join_or(&all, "")))
}
