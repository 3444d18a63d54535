//! Reading the arguments of a call, with complaints that say what was wanted. The names of arguments
//! are those of the reference page.

use crate::api::ApiEntry;
use crate::values::describe_value;
use engine::{DiskError, Limits};
use monty_types::unstable::{MontyNode, node};
use monty_types::{CallArgs, ExcType, MontyObject, ObjectRef};
use std::ops::RangeInclusive;
use trace::Time;

/// What a call is answered with when it asks for something that cannot be.
pub type NodePyError = (ExcType, String);

/// Stands for `ConnectionError`, which the interpreter has not: a kind of `OSError` that nothing else
/// here ever is. The prelude gives it its names; [`crate::explain`] shows them.
pub const CONNECTION_ERROR: ExcType = ExcType::IsADirectoryError;

/// Places and lengths beyond this mean the same as this: it is more than any disk holds, and fits a
/// `usize` everywhere.
const PLACE_MAX: i64 = 1 << 30;

/// Longest span a program may name: a day.
const SPAN_MS_MAX: f64 = 86_400_000.0;

pub fn text(text: &str) -> MontyObject {
    MontyObject::string(text)
}

/// The bytes of a value, when it is bytes.
pub fn bytes_of<'a>(object: ObjectRef<'a>) -> Option<&'a [u8]> {
    match node(object) {
        MontyNode::Bytes(bytes) => Some(bytes),
        _ => None,
    }
}

/// The bytes of a value, when it is bytes or text.
pub fn data_of<'a>(object: ObjectRef<'a>) -> Option<&'a [u8]> {
    bytes_of(object).or_else(|| object.as_str().map(str::as_bytes))
}

pub fn disk_error(error: DiskError) -> NodePyError {
    let kind = match error {
        DiskError::Missing(_) => ExcType::FileNotFoundError,
        DiskError::Full | DiskError::Unreadable(_) | DiskError::OutOfRange { .. } => ExcType::OSError,
    };
    (kind, error.to_string())
}

/// What one step may ask for at most, in the learner's words.
pub fn too_many_effects() -> NodePyError {
    let max = Limits::default().effects_per_handler_max;
    (ExcType::RuntimeError, format!("one handler did more than {max} things at once"))
}

/// A whole number among the arguments of a call that no entry tells of.
pub fn integer_at(raw_args: &CallArgs, at: usize, of: &str) -> Result<i64, NodePyError> {
    raw_args
        .arg(at)
        .and_then(|number| number.as_int())
        .ok_or_else(|| (ExcType::TypeError, format!("{of} takes a whole number here")))
}

/// A span in milliseconds.
pub fn duration_of(value: ObjectRef<'_>, name: &str) -> Result<Time, NodePyError> {
    match value.as_float() {
        Some(ms) if (0.0..=SPAN_MS_MAX).contains(&ms) => Ok(Time((ms * 1_000.0) as u64)),
        _ => {
            let actual = describe_value(value);
            Err((
                ExcType::ValueError,
                format!("{name} is a number of milliseconds, 0 to a day, not {actual}"),
            ))
        }
    }
}

/// The arguments of a call, as its entry names them.
#[derive(Debug, Clone, Copy)]
pub struct NodeArguments<'a> {
    pub entry: &'static ApiEntry,
    raw_args: &'a CallArgs,
    /// Arguments in front that the entry does not name.
    hidden: usize,
}

impl<'a> NodeArguments<'a> {
    /// The arguments of a call.
    ///
    /// # Errors
    /// When there are some that its entry does not name.
    pub fn new(entry: &'static ApiEntry, raw_args: &'a CallArgs, hidden: usize) -> Result<Self, NodePyError> {
        let arguments = Self { entry, raw_args, hidden };
        let Some(names) = entry.arguments() else { return Ok(arguments) };
        let (max, count) = (names.count(), raw_args.args().len().saturating_sub(hidden));
        if count > max {
            let plural = if max == 1 { "" } else { "s" };
            return Err(arguments.type_error(format!(" takes {max} argument{plural}, not {count}")));
        }
        for key in raw_args.kwargs().filter_map(|(key, _)| key.as_str()) {
            match arguments.position(key) {
                None => return Err(arguments.type_error(format!(" has no argument called {key:?}"))),
                Some(at) if at < count => {
                    return Err(arguments.type_error(format!(" was given {key:?} twice")));
                }
                Some(_) => {}
            }
        }
        Ok(arguments)
    }

    /// An argument in front that the entry does not name.
    pub fn hidden(&self) -> Option<ObjectRef<'a>> {
        self.raw_args.arg(0).filter(|_| self.hidden > 0)
    }

    fn position(&self, name: &str) -> Option<usize> {
        self.entry.arguments()?.position(|known| known == name)
    }

    fn type_error(&self, message: String) -> NodePyError {
        (ExcType::TypeError, format!("{}{message}", self.entry.name))
    }

    fn value_error(&self, message: String) -> NodePyError {
        (ExcType::ValueError, format!("{}{message}", self.entry.name))
    }

    /// An argument, if it was given; `None` too for Python's `None`.
    pub fn get(&self, name: &str) -> Option<ObjectRef<'a>> {
        let by_place = self.position(name).and_then(|at| self.raw_args.arg(at + self.hidden));
        by_place.or_else(|| self.raw_args.kwarg(name)).filter(|object| object.type_name() != "NoneType")
    }

    fn actual(&self, name: &str) -> String {
        self.get(name).map_or_else(|| "nothing".to_owned(), describe_value)
    }

    /// A text; `what` says what it is, as in "a file's name".
    pub fn labelled_text(&self, name: &str, label: &str) -> Result<&'a str, NodePyError> {
        let text = self.get(name).and_then(|arguments| arguments.as_str());
        text.ok_or_else(|| self.type_error(format!(": {label} is text, not {}", self.actual(name))))
    }

    /// Bytes, or text for its UTF-8; `default` when it was not given.
    pub fn data(&self, name: &str, label: &str, default: Option<&'a [u8]>) -> Result<&'a [u8], NodePyError> {
        let Some(arguments) = self.get(name) else {
            return default
                .ok_or_else(|| self.type_error(format!(": {label} is text or bytes, not nothing")));
        };
        data_of(arguments).ok_or_else(|| {
            self.type_error(format!(": {label} is text or bytes, not {}", describe_value(arguments)))
        })
    }

    /// Bytes that no text stands for.
    pub fn bytes(&self, name: &str, label: &str) -> Result<&'a [u8], NodePyError> {
        let bytes = self.get(name).and_then(bytes_of);
        bytes.ok_or_else(|| self.type_error(format!(": {label} is bytes, not {}", self.actual(name))))
    }

    /// A whole number in a range; `default` when it was not given.
    pub fn integer_in(
        &self,
        name: &str,
        label: &str,
        range: RangeInclusive<i64>,
        default: Option<i64>,
    ) -> Result<i64, NodePyError> {
        let Some(arguments) = self.get(name) else {
            return default
                .ok_or_else(|| self.type_error(format!(": {label} is a whole number, not nothing")));
        };
        if arguments.type_name() != "int" {
            return Err(
                self.type_error(format!(": {label} is a whole number, not {}", describe_value(arguments)))
            );
        }
        let (min, max) = (*range.start(), *range.end());
        arguments.as_int().filter(|number| range.contains(number)).ok_or_else(|| {
            let expected = if max == i64::MAX { format!("{min} or more") } else { format!("{min} to {max}") };
            // Writing a very wide one out would take a while.
            let wide = matches!(node(arguments), MontyNode::BigInt(_));
            let actual = if wide { "one of more than 64 bits".to_owned() } else { describe_value(arguments) };
            self.value_error(format!(": {label} is {expected}, not {actual}"))
        })
    }

    /// A place or a length in bytes; `None` when it was not given.
    pub fn byte_count(&self, name: &str, label: &str) -> Result<Option<usize>, NodePyError> {
        if self.get(name).is_none() {
            return Ok(None);
        }
        let count = match self.get(name).and_then(|arguments| arguments.as_int()) {
            Some(count) if count > PLACE_MAX => PLACE_MAX,
            _ => self.integer_in(name, label, 0..=i64::MAX, None)?,
        };
        Ok(usize::try_from(count).ok())
    }

    /// A span in milliseconds.
    pub fn duration_or(&self, name: &str, default: Option<Time>) -> Result<Time, NodePyError> {
        match (self.get(name), default) {
            (Some(arguments), _) => duration_of(arguments, name),
            (None, Some(default)) => Ok(default),
            (None, None) => Err(self.type_error(format!(": {name} is missing: how many milliseconds?"))),
        }
    }

    /// The arguments by their place, however many.
    pub fn all(&self) -> impl Iterator<Item = ObjectRef<'a>> {
        self.raw_args.args()
    }
}
