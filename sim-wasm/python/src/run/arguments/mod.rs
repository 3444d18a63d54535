//! Binds the arguments of a host call to its signature, for node programs and scenarios alike.
//!
//! `typed` and `labelled` convert the arguments. Binding doesn't allocate, because every `send` goes through it.

mod labelled;
mod signature;
mod typed;

pub use labelled::{duration_of, integer_at};
pub use signature::PySignature;

use crate::api::aliases::canonical_keyword;
use crate::interpreter::host::PyError;
use crate::interpreter::values::{Unsendable, unwrapped};
use monty_types::{CallArgs, ExcType, ObjectRef};
use std::fmt::Display;
use trace::Value;

/// Errors abbreviate a longer signature, because the example is more helpful.
const USAGE_CHARS_MAX: usize = 200;

#[derive(Debug, Clone, Copy)]
pub struct Arguments<'a> {
    signature: &'a PySignature,
    raw_args: &'a CallArgs,
}

impl<'a> Arguments<'a> {
    /// Rejects surplus, unknown and repeated arguments.
    pub fn bind(signature: &'a PySignature, raw_args: &'a CallArgs) -> Result<Self, PyError> {
        let arguments = Self { signature, raw_args };
        let max = signature.positional_count;
        let count = arguments.positional().count();
        if count > max && !signature.takes_rest {
            let plural = if max == 1 { "" } else { "s" };
            return Err(arguments.call_error(format!("takes {max} argument{plural}, not {count}")));
        }
        for (position, (keyword, _)) in arguments.keywords().enumerate() {
            let is_repeated = || arguments.keywords().take(position).any(|(other, _)| other == keyword);
            match signature.index_of(keyword) {
                None if !signature.takes_options => {
                    return Err(arguments.call_error(format!("has no argument called {keyword:?}")));
                }
                Some(index) if index < count.min(max) || is_repeated() => {
                    return Err(arguments.call_error(format!("was given {keyword:?} twice")));
                }
                _ => {}
            }
        }
        Ok(arguments)
    }

    /// Fails if a parameter without a default is missing or `None`.
    pub fn check_required(&self) -> Result<(), PyError> {
        let mut required = self.signature.parameters.iter().filter(|parameter| parameter.is_required);
        match required.find(|parameter| self.get(parameter.name).is_none()) {
            Some(parameter) => Err(self.type_error(format!("`{}` is missing", parameter.name))),
            None => Ok(()),
        }
    }

    pub const fn function_name(&self) -> &'static str {
        self.signature.entry.name
    }

    /// Returns the name or handle of the object whose method was called.
    pub fn receiver(&self) -> Option<ObjectRef<'a>> {
        self.raw_args.arg(0).filter(|_| self.signature.has_receiver)
    }

    /// Returns an argument, unless it is missing or Python's `None`. An `IntEnum` or the like becomes its plain value.
    pub fn get(&self, name: &str) -> Option<ObjectRef<'a>> {
        let index = self.signature.index_of(name)?;
        let by_position = self.positional().take(self.signature.positional_count).nth(index);
        let by_keyword = || self.keywords().find(|(keyword, _)| *keyword == name).map(|(_, value)| value);
        by_position.or_else(by_keyword).filter(|value| value.type_name() != "NoneType").map(unwrapped)
    }

    /// Returns the arguments that a parameter like `*groups` collects.
    pub fn rest(&self) -> Vec<ObjectRef<'a>> {
        self.positional().skip(self.signature.positional_count).map(unwrapped).collect()
    }

    /// Converts the arguments that `**options` collects.
    pub fn options(
        &self,
        convert: impl Fn(ObjectRef<'_>) -> Result<Value, Unsendable>,
    ) -> Result<Vec<(String, Value)>, PyError> {
        let option = |(name, value): (&str, ObjectRef<'_>)| match convert(value) {
            Ok(value) => Ok((name.to_owned(), value)),
            Err(reason) => Err(self.value_error(format!("`{name}` cannot be {reason}"))),
        };
        self.keywords().filter(|(name, _)| self.signature.index_of(name).is_none()).map(option).collect()
    }

    fn positional(self) -> impl Iterator<Item = ObjectRef<'a>> {
        self.raw_args.args().skip(usize::from(self.signature.has_receiver))
    }

    fn keywords(self) -> impl Iterator<Item = (&'a str, ObjectRef<'a>)> {
        self.raw_args.kwargs().map(move |(keyword, value)| {
            (canonical_keyword(self.function_name(), keyword.as_str().unwrap_or_default()), value)
        })
    }

    pub fn value_error(&self, message: impl Display) -> PyError {
        PyError {
            kind: ExcType::ValueError,
            message: format!("{}: {message}{}", self.function_name(), self.usage_hint()),
        }
    }

    fn type_error(&self, message: impl Display) -> PyError {
        PyError {
            kind: ExcType::TypeError,
            message: format!("{}: {message}{}", self.function_name(), self.usage_hint()),
        }
    }

    /// Builds a sentence whose subject is the function, such as "send takes 3 arguments".
    fn call_error(&self, predicate: impl Display) -> PyError {
        PyError {
            kind: ExcType::TypeError,
            message: format!("{} {predicate}{}", self.function_name(), self.usage_hint()),
        }
    }

    /// Node functions have no example, and [`crate::explain`] shows their usage as advice instead.
    fn usage_hint(&self) -> String {
        let entry = self.signature.entry;
        let Some(example) = entry.example else { return String::new() };
        let usage = entry.usage();
        let usage = if usage.len() > USAGE_CHARS_MAX { format!("{}(...)", entry.name) } else { usage };
        format!(". Usage: {usage}, for example {example}")
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::api::ApiEntry;

    const ENTRY: ApiEntry = ApiEntry {
        name: "net.flap",
        signature: "(*groups, on, off=(1, 2))",
        description: "",
        example: Some("net.flap(1)"),
    };

    #[test]
    fn parameters_after_a_star_are_keyword_only_and_defaults_may_contain_commas() {
        let signature = PySignature::parse(&ENTRY, false);
        assert!(signature.takes_rest && !signature.takes_options);
        assert_eq!(signature.positional_count, 0);
        let parameters: Vec<_> =
            signature.parameters.iter().map(|item| (item.name, item.is_required)).collect();
        assert_eq!(parameters, [("on", true), ("off", false)]);
    }

    #[test]
    fn an_error_quotes_the_signature_and_the_example() {
        let signature = PySignature::parse(&ENTRY, false);
        let raw_args = CallArgs::new();
        let message = Arguments::bind(&signature, &raw_args).unwrap().check_required().unwrap_err().message;
        assert_eq!(
            message,
            "net.flap: `on` is missing. Usage: net.flap(*groups, on, off=(1, 2)), for example net.flap(1)"
        );
    }
}
