//! An exception as the host sees it.

use monty_types::{ExcType, MontyException};
use std::ops::Deref;

/// The interpreter lacks `ConnectionError`, so this otherwise unused subclass of `OSError` replaces it. The preludes
/// rename its class.
pub const CONNECTION_ERROR: ExcType = ExcType::IsADirectoryError;

/// The type of the interpreter's exception is the built-in one from which the class inherits.
#[derive(Debug, Clone, PartialEq)]
pub struct PythonError {
    exception: MontyException,
    /// The name of the class, unless that is built in.
    pub own_class: Option<String>,
}

impl PythonError {
    pub fn new(kind: ExcType, message: Option<String>) -> Self {
        MontyException::new(kind, message).into()
    }

    #[must_use]
    pub fn with_own_class(self, own_class: Option<String>) -> Self {
        Self { own_class, ..self }
    }

    /// Takes the name of the class as the program sees it.
    #[must_use]
    pub fn of_class(self, name: &str) -> Self {
        let is_own = builtin_name(self.exc_type()) != name;
        self.with_own_class(is_own.then(|| name.to_owned()))
    }

    pub fn class_name(&self) -> &str {
        self.own_class.as_deref().unwrap_or_else(|| builtin_name(self.exc_type()))
    }
}

/// The interpreter qualifies some names with their module, such as `json.JSONDecodeError`.
fn builtin_name(kind: ExcType) -> &'static str {
    let qualified: &'static str = if kind == CONNECTION_ERROR { "ConnectionError" } else { kind.into() };
    qualified.rsplit_once('.').map_or(qualified, |(_, name)| name)
}

impl From<MontyException> for PythonError {
    fn from(exception: MontyException) -> Self {
        Self { exception, own_class: None }
    }
}

impl Deref for PythonError {
    type Target = MontyException;

    fn deref(&self) -> &MontyException {
        &self.exception
    }
}
