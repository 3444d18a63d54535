//! Converts the arguments of node functions. Errors address learners, so they describe a parameter with a
//! `label` such as "a file's name".
//!
//! These errors become events of the trace, so changing their text changes the digests of recorded runs.

use super::Arguments;
use super::typed::parse_duration;
use crate::interpreter::host::PyError;
use crate::interpreter::values::{bytes_of, data_of, describe_value};
use monty_types::unstable::{MontyNode, node};
use monty_types::{CallArgs, ExcType, ObjectRef};
use std::ops::RangeInclusive;
use trace::Time;

/// Larger offsets and lengths are clamped to this. It exceeds every disk, and fits a 32-bit `usize`.
const BYTE_COUNT_MAX: i64 = 1 << 30;

impl<'a> Arguments<'a> {
    fn wrong_type(&self, name: &str, label: &str, expected: &str) -> PyError {
        self.type_error(format!("{label} is {expected}, not {}", self.describe(name)))
    }

    pub fn labelled_text(&self, name: &str, label: &str) -> Result<&'a str, PyError> {
        self.get(name).and_then(|value| value.as_str()).ok_or_else(|| self.wrong_type(name, label, "text"))
    }

    /// Reads bytes, or text as its UTF-8. Without a `default`, the argument is required.
    pub fn data(&self, name: &str, label: &str, default: Option<&'a [u8]>) -> Result<&'a [u8], PyError> {
        self.get(name).map_or(default, data_of).ok_or_else(|| self.wrong_type(name, label, "text or bytes"))
    }

    /// Reads bytes, and rejects text.
    pub fn bytes(&self, name: &str, label: &str) -> Result<&'a [u8], PyError> {
        self.get(name).and_then(bytes_of).ok_or_else(|| self.wrong_type(name, label, "bytes"))
    }

    /// Reads an integer. Without a `default`, the argument is required.
    pub fn integer_in(
        &self,
        name: &str,
        label: &str,
        range: RangeInclusive<i64>,
        default: Option<i64>,
    ) -> Result<i64, PyError> {
        let Some(value) = self.get(name) else {
            return default.ok_or_else(|| self.wrong_type(name, label, "a whole number"));
        };
        if value.type_name() != "int" {
            return Err(self.wrong_type(name, label, "a whole number"));
        }
        let min = *range.start();
        let max = *range.end();
        value.as_int().filter(|number| range.contains(number)).ok_or_else(|| {
            // Formatting a huge integer would be slow.
            if matches!(node(value), MontyNode::BigInt(_)) {
                return self.value_error(format!("{label} is out of range: it has 64 bits or more"));
            }
            let expected = if max == i64::MAX { format!("{min} or more") } else { format!("{min} to {max}") };
            let actual = describe_value(value);
            self.value_error(format!("{label} is {expected}, not {actual}"))
        })
    }

    /// Reads an optional offset or length.
    pub fn byte_count(&self, name: &str, label: &str) -> Result<Option<usize>, PyError> {
        if self.get(name).is_none() {
            return Ok(None);
        }
        let count = match self.get(name).and_then(|value| value.as_int()) {
            Some(count) if count > BYTE_COUNT_MAX => BYTE_COUNT_MAX,
            _ => self.integer_in(name, label, 0..=i64::MAX, None)?,
        };
        Ok(usize::try_from(count).ok())
    }

    /// Reads milliseconds. Without a `default`, the argument is required.
    pub fn duration_or(&self, name: &str, default: Option<Time>) -> Result<Time, PyError> {
        match (self.get(name), default) {
            (Some(value), _) => duration_of(value, name),
            (None, Some(default)) => Ok(default),
            (None, None) => Err(self.type_error(format!("{name} is missing: how many milliseconds?"))),
        }
    }
}

/// Reads an integer by position, for internal calls that have no signature.
pub fn integer_at(raw_args: &CallArgs, at: usize, function: &str) -> Result<i64, PyError> {
    raw_args.arg(at).and_then(|number| number.as_int()).ok_or_else(|| PyError {
        kind: ExcType::TypeError,
        message: format!("{function} takes a whole number here"),
    })
}

pub fn duration_of(value: ObjectRef<'_>, name: &str) -> Result<Time, PyError> {
    parse_duration(value).ok_or_else(|| {
        let actual = describe_value(value);
        PyError {
            kind: ExcType::ValueError,
            message: format!("{name} is a number of milliseconds, 0 to a day, not {actual}"),
        }
    })
}
