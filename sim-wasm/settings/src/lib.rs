//! Named options of workloads, checks and modules. The same tables validate an author's input and generate
//! the documentation.

use spelling::nearest;
use std::collections::BTreeMap;
use std::ops::RangeInclusive;
use trace::Value;

/// The declaration of one option.
#[derive(Debug, Clone, Copy)]
pub struct Setting {
    pub name: &'static str,
    pub value_type: SettingType,
    /// The text for the documentation, which includes the unit.
    pub description: &'static str,
}

/// Renders settings as a Markdown table for a reference page, or returns nothing if there are none. `keyword`
/// maps a setting's name to its spelling in a call.
#[must_use]
pub fn options_table(settings: &[Setting], keyword: impl Fn(&str) -> String) -> String {
    if settings.is_empty() {
        return String::new();
    }
    let mut table = String::from("\n| option | default | meaning |\n| --- | --- | --- |\n");
    table.extend(settings.iter().map(|Setting { name, value_type, description }| {
        format!("| `{}` | `{}` | {description} |\n", keyword(name), value_type.default())
    }));
    table
}

/// The values that a setting accepts, and its default.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum SettingType {
    /// An integer in `min..=max`.
    Count {
        default: u64,
        min: u64,
        max: u64,
    },
    /// One of a fixed set of strings.
    Choice {
        default: &'static str,
        choices: &'static [&'static str],
    },
    Flag {
        default: bool,
    },
    /// Any string, such as the name of a field.
    Word {
        default: &'static str,
    },
    /// A non-negative integer or float. By default there is no limit.
    Limit,
    /// A list of strings, empty by default.
    Words,
    /// A map from strings to strings, such as `{"put": "write"}`, empty by default.
    NameMap,
    /// Any value, null by default.
    Any,
}

impl SettingType {
    #[must_use]
    pub fn default(&self) -> Value {
        match self {
            Self::Count { default, .. } => Value::Int((*default).cast_signed()),
            Self::Choice { default, .. } | Self::Word { default } => Value::text(*default),
            Self::Flag { default } => Value::Bool(*default),
            Self::Limit | Self::Any => Value::Null,
            Self::Words => Value::List(Vec::new()),
            Self::NameMap => Value::Map(Vec::new()),
        }
    }

    fn validation_error(&self, value: &Value) -> Option<String> {
        let is_text = |value: &Value| value.as_text().is_some();
        let (is_valid, expected) = match (self, value) {
            (Self::Choice { choices, .. }, Value::Text(word)) if !choices.contains(&word.as_str()) => {
                let suggestion = nearest(word, choices.iter().copied());
                return Some(format!(
                    "did you mean \"{suggestion}\"? It takes one of {}",
                    choices.join(", ")
                ));
            }
            (Self::Choice { choices, .. }, _) => (is_text(value), format!("one of {}", choices.join(", "))),
            (Self::Count { min, max, .. }, _) => {
                let count = value.as_int().and_then(|int| u64::try_from(int).ok());
                let is_valid = count.is_some_and(|count| (*min..=*max).contains(&count));
                (is_valid, format!("a whole number from {min} to {max}"))
            }
            (Self::Flag { .. }, _) => (matches!(value, Value::Bool(_)), "True or False".to_owned()),
            (Self::Word { .. }, _) => (is_text(value), "a word".to_owned()),
            (Self::Limit, Value::Float(number)) => (*number >= 0.0, "a number from 0 up".to_owned()),
            (Self::Limit, _) => (value.as_int().is_some_and(|int| int >= 0), "a number from 0 up".to_owned()),
            (Self::Words, Value::List(items)) => (items.iter().all(is_text), "a list of words".to_owned()),
            (Self::Words, _) => (false, "a list of words".to_owned()),
            (Self::NameMap, Value::Map(pairs)) => {
                (pairs.iter().all(|(_, value)| is_text(value)), "a dict of strings".to_owned())
            }
            (Self::NameMap, _) => (false, "a dict of strings, such as {\"put\": \"write\"}".to_owned()),
            (Self::Any, _) => (true, String::new()),
        };
        (!is_valid).then(|| format!("it takes {expected}"))
    }
}

/// Declares an integer setting.
#[must_use]
pub const fn count(
    name: &'static str,
    default: u64,
    allowed: RangeInclusive<u64>,
    description: &'static str,
) -> Setting {
    let value_type = SettingType::Count { default, min: *allowed.start(), max: *allowed.end() };
    Setting { name, value_type, description }
}

/// Declares a setting that is true or false.
#[must_use]
pub const fn flag(name: &'static str, default: bool, description: &'static str) -> Setting {
    Setting { name, value_type: SettingType::Flag { default }, description }
}

/// Declares a setting for a string, such as the name of a field.
#[must_use]
pub const fn word(name: &'static str, default: &'static str, description: &'static str) -> Setting {
    Setting { name, value_type: SettingType::Word { default }, description }
}

/// Declares a setting for a list of strings.
#[must_use]
pub const fn words(name: &'static str, description: &'static str) -> Setting {
    Setting { name, value_type: SettingType::Words, description }
}

/// Declares a setting for an optional number from 0 up.
#[must_use]
pub const fn limit(name: &'static str, description: &'static str) -> Setting {
    Setting { name, value_type: SettingType::Limit, description }
}

/// Declares a setting that takes any value.
#[must_use]
pub const fn any(name: &'static str, description: &'static str) -> Setting {
    Setting { name, value_type: SettingType::Any, description }
}

/// The validated values of all settings of one table, with defaults filled in. The getters panic if a name is
/// not in the table.
#[derive(Debug, Clone)]
pub struct Settings(BTreeMap<&'static str, Value>);

impl Settings {
    /// Validates `options` against `table`. Error messages start with `subject`, such as `workload "echo"`.
    ///
    /// # Errors
    /// Returns a message that names the unknown or invalid option and suggests a correction.
    pub fn read(subject: &str, table: &[Setting], options: &[(String, Value)]) -> Result<Self, String> {
        let mut settings: BTreeMap<_, _> =
            table.iter().map(|setting| (setting.name, setting.value_type.default())).collect();
        for (name, value) in options {
            let Some(setting) = table.iter().find(|setting| setting.name == name) else {
                return Err(unknown_option_error(subject, name, table));
            };
            if let Some(error) = setting.value_type.validation_error(value) {
                return Err(format!("{subject}: {name}={value}: {error}"));
            }
            settings.insert(setting.name, value.clone());
        }
        Ok(Self(settings))
    }

    #[must_use]
    pub fn value(&self, name: &str) -> &Value {
        self.0.get(name).expect("callers read only settings of their own table")
    }

    #[must_use]
    pub fn count(&self, name: &str) -> u64 {
        let int = self.value(name).as_int();
        int.and_then(|int| u64::try_from(int).ok()).expect("the table declares this setting as a count")
    }

    #[must_use]
    pub fn choice(&self, name: &str) -> &str {
        self.value(name).as_text().expect("the table declares this setting as a string")
    }

    #[must_use]
    pub fn word(&self, name: &str) -> &str {
        self.choice(name)
    }

    #[must_use]
    pub fn flag(&self, name: &str) -> bool {
        matches!(self.value(name), Value::Bool(true))
    }

    /// Returns `None` if no limit was set.
    #[must_use]
    pub fn limit(&self, name: &str) -> Option<f64> {
        match self.value(name) {
            Value::Int(int) => Some(*int as f64),
            Value::Float(float) => Some(*float),
            _ => None,
        }
    }

    #[must_use]
    pub fn words(&self, name: &str) -> Vec<&str> {
        match self.value(name) {
            Value::List(items) => items.iter().filter_map(Value::as_text).collect(),
            _ => Vec::new(),
        }
    }

    #[must_use]
    pub fn names(&self, name: &str) -> Vec<(&str, &str)> {
        match self.value(name) {
            Value::Map(pairs) => {
                pairs.iter().filter_map(|(key, to)| Some((key.as_str(), to.as_text()?))).collect()
            }
            _ => Vec::new(),
        }
    }
}

fn unknown_option_error(subject: &str, name: &str, table: &[Setting]) -> String {
    if table.is_empty() {
        return format!("{subject} has no option \"{name}\"; it takes none");
    }
    let names: Vec<&str> = table.iter().map(|setting| setting.name).collect();
    let suggestion = nearest(name, names.iter().copied());
    format!(
        "{subject} has no option \"{name}\"; did you mean \"{suggestion}\"? It takes {}",
        names.join(", ")
    )
}

#[cfg(test)]
mod tests {
    use super::*;

    const TABLE: &[Setting] = &[
        count("keys", 3, 1..=9, "Keys."),
        Setting {
            name: "model",
            value_type: SettingType::Choice { default: "set", choices: &["set", "queue"] },
            description: "Model.",
        },
        Setting { name: "strict", value_type: SettingType::Flag { default: true }, description: "Strict." },
        Setting { name: "at_most", value_type: SettingType::Limit, description: "At most." },
        Setting { name: "only", value_type: SettingType::Words, description: "Only." },
        Setting { name: "names", value_type: SettingType::NameMap, description: "Names." },
        Setting { name: "field", value_type: SettingType::Word { default: "term" }, description: "Field." },
    ];

    fn read(name: &str, json: &str) -> Result<Settings, String> {
        Settings::read("check \"x\"", TABLE, &[(name.to_owned(), Value::from_json(json).unwrap())])
    }

    #[test]
    fn an_omitted_setting_has_its_default() {
        let settings = Settings::read("check \"x\"", TABLE, &[]).unwrap();
        assert_eq!(
            (settings.count("keys"), settings.choice("model"), settings.word("field")),
            (3, "set", "term")
        );
        assert_eq!((settings.flag("strict"), settings.limit("at_most")), (true, None));
        assert!(settings.words("only").is_empty() && settings.names("names").is_empty());
    }

    #[test]
    fn each_type_of_setting_is_read() {
        assert_eq!(read("at_most", "1.5").unwrap().limit("at_most"), Some(1.5));
        assert_eq!(read("at_most", "2").unwrap().limit("at_most"), Some(2.0));
        assert_eq!(read("only", r#"["a", "b"]"#).unwrap().words("only"), ["a", "b"]);
        assert_eq!(read("names", r#"{"put": "write"}"#).unwrap().names("names"), [("put", "write")]);
        assert!(!read("strict", "false").unwrap().flag("strict"));
    }

    #[test]
    fn an_invalid_setting_is_rejected_with_the_valid_values() {
        let table = [
            ("keys", "10", "check \"x\": keys=10: it takes a whole number from 1 to 9"),
            (
                "model",
                "\"sett\"",
                "check \"x\": model=\"sett\": did you mean \"set\"? It takes one of set, queue",
            ),
            ("model", "1", "check \"x\": model=1: it takes one of set, queue"),
            ("strict", "1", "check \"x\": strict=1: it takes True or False"),
            ("at_most", "-1", "check \"x\": at_most=-1: it takes a number from 0 up"),
            ("at_most", "\"a\"", "check \"x\": at_most=\"a\": it takes a number from 0 up"),
            ("only", "[1]", "check \"x\": only=[1]: it takes a list of words"),
            ("names", "3", "check \"x\": names=3: it takes a dict of strings, such as {\"put\": \"write\"}"),
            ("field", "null", "check \"x\": field=null: it takes a word"),
            (
                "key",
                "1",
                "check \"x\" has no option \"key\"; did you mean \"keys\"? It takes keys, model, strict, at_most, only, names, field",
            ),
        ];
        for (name, json, expected) in table {
            assert_eq!(read(name, json).unwrap_err(), expected);
        }
    }
}
