//! The arguments of a director's call, bound to the signature that its entry states. What is wrong with
//! them is told with what was given, what is wanted, the signature and an example.

use crate::api::ApiEntry;
use crate::values::{describe_value, from_python};
use engine::{Bandwidth, Latency, Probability};
use monty_types::{CallArgs, ExcType, ObjectRef};
use std::collections::BTreeMap;
use std::fmt::Display;
use trace::{Time, Value};

/// An exception to be raised at the author's line.
pub type PyError = (ExcType, String);

/// The longest time that a call may name: a day of simulated time, in ms.
const MS_MAX: f64 = 86_400_000.0;

/// The farthest that a clock may be set: some thirty years, in ms.
const SHIFT_MS_MAX: f64 = 1_000_000_000_000.0;

/// A parameter of a signature.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
struct PyParameter {
    name: &'static str,
    is_required: bool,
    /// Whether it may be given without its name.
    is_positional: bool,
}

/// A signature as it stands in an entry.
#[derive(Debug, Default, PartialEq, Eq)]
struct PySignature {
    parameters: Vec<PyParameter>,
    /// Whether it takes any number of positional ones (`*groups`) ...
    takes_rest: bool,
    /// ... or of named ones (`**options`).
    takes_options: bool,
}

impl PySignature {
    fn of(entry: &ApiEntry) -> Self {
        let mut signature = Self::default();
        for part in split_parameters(entry.signature) {
            match part.strip_prefix("**") {
                Some(_) => signature.takes_options = true,
                None if part.starts_with('*') => signature.takes_rest = true,
                None => signature.parameters.push(PyParameter {
                    name: part.split('=').next().unwrap_or(part),
                    is_required: !part.contains('='),
                    is_positional: !signature.takes_rest,
                }),
            }
        }
        signature
    }
}

/// The parameters of a signature, apart: a comma inside brackets is a default's.
fn split_parameters(call: &'static str) -> Vec<&'static str> {
    let inside = call.split_once('(').map_or("", |(_, inside)| inside.strip_suffix(')').unwrap_or(inside));
    let (mut parts, mut depth, mut begin) = (Vec::new(), 0_i32, 0);
    for (at, character) in inside.char_indices() {
        match character {
            '(' | '[' => depth += 1,
            ')' | ']' => depth -= 1,
            ',' if depth == 0 => {
                parts.push(inside[begin..at].trim());
                begin = at + 1;
            }
            _ => {}
        }
    }
    parts.push(inside[begin..].trim());
    parts.retain(|part| !part.is_empty());
    parts
}

/// How a call is read: its entry, with the signature taken apart.
#[derive(Debug)]
pub struct CallSpec {
    entry: &'static ApiEntry,
    signature: PySignature,
    /// Whether the name or number of the object that it is a method of stands in front.
    has_receiver: bool,
}

impl CallSpec {
    /// The form of an entry's calls.
    pub fn new(entry: &'static ApiEntry, has_receiver: bool) -> Self {
        Self { entry, signature: PySignature::of(entry), has_receiver }
    }

    /// What scenarios call it.
    pub const fn name(&self) -> &'static str {
        self.entry.name
    }
}

/// What was given to a call.
#[derive(Debug)]
pub struct Arguments<'a> {
    spec: &'a CallSpec,
    values: BTreeMap<&'static str, ObjectRef<'a>>,
    /// What was given without a name beyond the parameters.
    pub rest: Vec<ObjectRef<'a>>,
    /// What was given under names that the signature leaves open.
    options: Vec<(String, ObjectRef<'a>)>,
    /// On whose behalf the call is: a client's name, a number of the host's.
    pub receiver: Option<ObjectRef<'a>>,
}

impl<'a> Arguments<'a> {
    /// Binds arguments to a signature.
    pub fn bind(spec: &'a CallSpec, raw_args: &'a CallArgs) -> Result<Self, PyError> {
        let signature = &spec.signature;
        let mut positional = raw_args.args();
        let receiver = if spec.has_receiver { positional.next() } else { None };
        let mut arguments =
            Self { spec, values: BTreeMap::new(), rest: Vec::new(), options: Vec::new(), receiver };
        let mut places = signature.parameters.iter().filter(|parameter| parameter.is_positional);
        for value in positional {
            match places.next() {
                Some(parameter) => drop(arguments.values.insert(parameter.name, value)),
                None if signature.takes_rest => arguments.rest.push(value),
                None => {
                    return Err(arguments.type_error(&format!("{} is one too many", describe_value(value))));
                }
            }
        }
        for (name, value) in raw_args.kwargs() {
            arguments.bind_keyword(name.as_str().unwrap_or_default(), value)?;
        }
        arguments.values.retain(|_, value| value.type_name() != "NoneType");
        let missing =
            signature.parameters.iter().find(|item| item.is_required && arguments.get(item.name).is_none());
        match missing {
            Some(parameter) => Err(arguments.type_error(&format!("`{}` is missing", parameter.name))),
            None => Ok(arguments),
        }
    }

    fn bind_keyword(&mut self, name: &str, value: ObjectRef<'a>) -> Result<(), PyError> {
        let signature = &self.spec.signature;
        match signature.parameters.iter().find(|parameter| parameter.name == name) {
            Some(parameter) if self.values.contains_key(parameter.name) => {
                Err(self.type_error(&format!("`{name}` is given twice")))
            }
            Some(parameter) => {
                self.values.insert(parameter.name, value);
                Ok(())
            }
            None if signature.takes_options => {
                self.options.push((name.to_owned(), value));
                Ok(())
            }
            None => Err(self.type_error(&format!("it has no `{name}`"))),
        }
    }

    // ---- complaints ----------------------------------------------------------------------------

    fn type_error(&self, message: &str) -> PyError {
        (ExcType::TypeError, self.with_signature(message))
    }

    /// What was given under names that the signature leaves open, as `read` reads a value.
    pub fn options(
        &self,
        read: impl Fn(ObjectRef<'_>) -> Result<Value, String>,
    ) -> Result<Vec<(String, Value)>, PyError> {
        let option = |(name, value): &(String, ObjectRef<'_>)| {
            let value =
                read(*value).map_err(|reason| self.value_error(format!("`{name}` cannot be {reason}")))?;
            Ok((name.clone(), value))
        };
        self.options.iter().map(option).collect()
    }

    /// A complaint about a value.
    pub fn value_error(&self, message: impl Display) -> PyError {
        (ExcType::ValueError, self.with_signature(&message.to_string()))
    }

    fn with_signature(&self, message: &str) -> String {
        const CALL_CHARS_MAX: usize = 200;
        let ApiEntry { name, example, .. } = self.spec.entry;
        let code = self.spec.entry.usage();
        // Of the longest ones the example tells more.
        let code = if code.len() > CALL_CHARS_MAX { format!("{name}(...)") } else { code };
        let example = example.map_or(String::new(), |example| format!(", for example {example}"));
        format!("{name}: {message}. It is {code}{example}")
    }

    /// A complaint about the value of one argument: what is wanted, and what was given.
    pub fn expected_error(&self, name: &str, expected: impl Display) -> PyError {
        let actual = self.get(name).map_or("nothing".to_owned(), describe_value);
        self.value_error(format!("`{name}` is {expected}, and was {actual}"))
    }

    // ---- values --------------------------------------------------------------------------------

    /// An argument that is neither missing nor None.
    pub fn get(&self, name: &str) -> Option<ObjectRef<'a>> {
        self.values.get(name).copied()
    }

    /// Text that must be there.
    pub fn text(&self, name: &str) -> Result<&'a str, PyError> {
        self.optional_text(name)?.ok_or_else(|| self.expected_error(name, "a str"))
    }

    /// Text.
    pub fn optional_text(&self, name: &str) -> Result<Option<&'a str>, PyError> {
        self.get(name)
            .map(|value| value.as_str().ok_or_else(|| self.expected_error(name, "a str")))
            .transpose()
    }

    /// True or False; `otherwise` when nothing was said.
    pub fn flag(&self, name: &str, default: bool) -> Result<bool, PyError> {
        let Some(value) = self.get(name) else { return Ok(default) };
        value.as_bool().ok_or_else(|| self.expected_error(name, "True or False"))
    }

    /// A whole number between two, if one was given.
    pub fn integer(&self, name: &str, min: i64, max: i64) -> Result<Option<i64>, PyError> {
        let Some(value) = self.get(name) else { return Ok(None) };
        let number = value.as_int().filter(|number| (min..=max).contains(number));
        number.map(Some).ok_or_else(|| self.expected_error(name, format!("a whole number, {min} to {max}")))
    }

    /// A count between two, if one was given.
    pub fn count(&self, name: &str, min: u32, max: u32) -> Result<Option<u32>, PyError> {
        let number = self.integer(name, i64::from(min), i64::from(max))?;
        Ok(number.map(|number| u32::try_from(number).expect("it is between two of them")))
    }

    /// A span of ms, a fraction allowed, if one was given.
    pub fn duration(&self, name: &str) -> Result<Option<Time>, PyError> {
        let Some(value) = self.get(name) else { return Ok(None) };
        let duration = parse_duration(value);
        duration.map(Some).ok_or_else(|| self.expected_error(name, "a number of milliseconds, 0 to a day"))
    }

    /// A span of ms that must be there and be at least one.
    pub fn positive_duration(&self, name: &str) -> Result<Time, PyError> {
        let duration = self.duration(name)?.filter(|duration| *duration >= Time::from_ms(1));
        duration.ok_or_else(|| self.expected_error(name, "a number of milliseconds, 1 to a day"))
    }

    /// A shift in microseconds, forward or back, that must be there.
    pub fn clock_offset(&self, name: &str) -> Result<i64, PyError> {
        let ms = self.get(name).and_then(|value| value.as_float());
        match ms {
            Some(ms) if ms.abs() <= SHIFT_MS_MAX => Ok((ms * 1_000.0) as i64),
            _ => Err(self.expected_error(
                name,
                "a number of milliseconds, forward or (negative) back, up to 30 years",
            )),
        }
    }

    /// So many in so many, as one argument `(k, n)`.
    pub fn probability(&self, name: &str) -> Result<Option<Probability>, PyError> {
        let Some(pair) = self.get(name) else { return Ok(None) };
        let parts = pair.items().unwrap_or_default();
        let read = |at: usize| parts.get(at).copied().and_then(parse_u32);
        match (read(0), read(1), parts.len()) {
            (Some(numerator), Some(denominator), 2) if numerator <= denominator && denominator > 0 => {
                Ok(Some(Probability { numerator, denominator }))
            }
            _ => Err(self.expected_error(name, "a chance: two whole numbers, (1, 4) is one in four")),
        }
    }

    /// So many in so many, as the arguments `chance` and `of`; `None` when the chance is 0.
    pub fn split_probability(&self) -> Result<Option<Probability>, PyError> {
        let read = |name: &str| self.get(name).and_then(parse_u32);
        match (read("chance"), read("of")) {
            (Some(numerator), Some(denominator)) if numerator <= denominator && denominator > 0 => {
                Ok((numerator > 0).then_some(Probability { numerator, denominator }))
            }
            _ => {
                let actual = ["chance", "of"]
                    .map(|name| self.get(name).map_or(String::new(), describe_value))
                    .join(", ");
                Err(self.value_error(format!(
                    "a chance is two whole numbers, so many in so many: 1, 4 is one in four; {actual} is none"
                )))
            }
        }
    }

    /// A latency, if one was given.
    pub fn latency(&self, name: &str) -> Result<Option<Latency>, PyError> {
        let Some(value) = self.get(name) else { return Ok(None) };
        let error = || {
            self.expected_error(
                name,
                "a latency: constant(ms), uniform(low, high) or exponential(mean), of 0 ms to a day",
            )
        };
        parse_latency(value).map(Some).ok_or_else(error)
    }

    /// A bandwidth, named in bytes a ms or in messages a second.
    pub fn bandwidth(&self, bytes: &str, messages: &str) -> Result<Option<Bandwidth>, PyError> {
        match (self.count(bytes, 1, 1_000_000)?, self.count(messages, 1, 1_000_000)?) {
            (Some(_), Some(_)) => Err(self.value_error(format!("`{bytes}` or `{messages}`, not both"))),
            (Some(bytes), None) => Ok(Some(Bandwidth::Bytes(u64::from(bytes)))),
            (None, messages) => Ok(messages.map(|messages| Bandwidth::Messages(u64::from(messages)))),
        }
    }

    /// One of some words, if one was given.
    pub fn choice<T: Copy>(&self, name: &str, choices: &[(&str, T)]) -> Result<Option<T>, PyError> {
        let Some(value) = self.get(name) else { return Ok(None) };
        let found = choices.iter().find(|(word, _)| value.as_str() == Some(word));
        let listed = || choices.iter().map(|(word, _)| format!("{word:?}")).collect::<Vec<_>>().join(", ");
        found
            .map(|(_, choice)| Some(*choice))
            .ok_or_else(|| self.expected_error(name, format!("one of {}", listed())))
    }

    /// The items of a list or tuple, if one was given.
    pub fn items(&self, name: &str, expected: &str) -> Result<Option<Vec<ObjectRef<'a>>>, PyError> {
        let Some(value) = self.get(name) else { return Ok(None) };
        let is_list = matches!(value.type_name(), "list" | "tuple");
        value.items().filter(|_| is_list).map(Some).ok_or_else(|| self.expected_error(name, expected))
    }

    /// What a message may hold.
    pub fn value(&self, name: &str) -> Result<Value, PyError> {
        let object = self.get(name).ok_or_else(|| self.expected_error(name, "a dict"))?;
        from_python(object).map_err(|reason| self.value_error(format!("`{name}` cannot hold {reason}")))
    }
}

/// A span of ms as it is given.
fn parse_duration(value: ObjectRef<'_>) -> Option<Time> {
    let ms = value.as_float().filter(|ms| (0.0..=MS_MAX).contains(ms))?;
    Some(Time((ms * 1_000.0) as u64))
}

fn parse_u32(value: ObjectRef<'_>) -> Option<u32> {
    value.as_int().and_then(|number| u32::try_from(number).ok())
}

/// A latency as `constant`, `uniform` and `exponential` make it.
fn parse_latency(value: ObjectRef<'_>) -> Option<Latency> {
    let parts = value.items()?;
    let [kind, low, high] = parts.as_slice() else { return None };
    let (low, high) = (parse_duration(*low)?, parse_duration(*high)?);
    match kind.as_str()? {
        "constant" => Some(Latency::Constant(low)),
        "uniform" if low <= high => Some(Latency::Uniform(low, high)),
        "exponential" => Some(Latency::Exponential(low)),
        _ => None,
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    const ENTRY: ApiEntry = ApiEntry {
        name: "net.flap",
        signature: "(*groups, on, off=(1, 2))",
        description: "",
        example: Some("net.flap(1)"),
    };

    #[test]
    fn signatures_are_read_as_they_are_written() {
        let signature = PySignature::of(&ENTRY);
        assert!(signature.takes_rest && !signature.takes_options);
        let parameters: Vec<_> =
            signature.parameters.iter().map(|item| (item.name, item.is_required)).collect();
        assert_eq!(parameters, [("on", true), ("off", false)]);
        assert_eq!(split_parameters("()"), [""; 0]);
    }

    #[test]
    fn a_wrong_call_quotes_the_signature_and_an_example() {
        let (_, message) = Arguments::bind(&CallSpec::new(&ENTRY, false), &CallArgs::new()).unwrap_err();
        assert_eq!(
            message,
            "net.flap: `on` is missing. It is net.flap(*groups, on, off=(1, 2)), for example net.flap(1)"
        );
    }
}
