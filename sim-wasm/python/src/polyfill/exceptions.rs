//! The interpreter's exceptions hold one text and have no subclasses. A program that needs more creates, raises and
//! catches all its exceptions through `library/exceptions.py`. In other programs, the arguments only become text.

use super::Polyfiller;
use super::library::PREFIX;
use super::object_features::{ObjectFeature, last_name};
use crate::scan::has_word;
use ruff_python_ast::{Arguments, ExceptHandlerExceptHandler, Expr, ExprCall, StmtRaise};
use ruff_text_size::{Ranged, TextRange, TextSize};

const EXCEPTIONS: &str = "ArithmeticError AssertionError AttributeError BaseException ConnectionError \
    ConnectionRefusedError ConnectionResetError Exception FileExistsError FileNotFoundError ImportError IndexError \
    KeyError KeyboardInterrupt LookupError MemoryError ModuleNotFoundError NameError NotImplementedError OSError \
    OverflowError PermissionError RecursionError RuntimeError StopIteration SystemExit TimeoutError TypeError \
    UnboundLocalError ValueError ZeroDivisionError";

/// A carrier's text starts with this, and goes on with a number, the name of a class, and `>`.
const CARRIER_MARK: &str = "<_sim_raised ";

pub fn is_builtin_exception(name: &str) -> bool {
    name.starts_with(char::is_uppercase) && has_word(EXCEPTIONS, name)
}

/// Returns whether the arguments are certainly something else than one text.
pub fn needs_own_arguments(arguments: &Arguments) -> bool {
    match &*arguments.args {
        [only] => matches!(only, Expr::NumberLiteral(_) | Expr::Starred(_) | Expr::Tuple(_) | Expr::Dict(_)),
        several => !several.is_empty(),
    }
}

/// Returns the class and the text of the program's own exception, if this is the text of its carrier.
pub fn carried_exception(text: &str) -> Option<(&str, &str)> {
    let (before, rest) = text.split_once(CARRIER_MARK)?;
    // A `KeyError` shows its text in quotes.
    let (header, text) = rest.strip_suffix(before)?.split_once('>')?;
    Some((header.split_once(' ')?.1, text))
}

impl Polyfiller<'_> {
    pub(super) fn redirect_exception_call(&mut self, call: &ExprCall) {
        let arguments = &call.arguments;
        if !self.builtin_name(&call.func).is_some_and(is_builtin_exception) {
            return;
        }
        let is_text = matches!(&*arguments.args, [] | [Expr::StringLiteral(_) | Expr::FString(_)]);
        if self.has(ObjectFeature::Exceptions) {
            self.edits.wrap(&*call.func, "exceptions.create");
        } else if !is_text && arguments.keywords.is_empty() {
            self.edits.wrap(arguments.inner_range(), "builtins.exception_text");
        }
    }

    /// `raise a from b` becomes `raise carry(a, b)`.
    pub(super) fn redirect_raise(&mut self, raise: &StmtRaise) {
        let Some(exception) = raise.exc.as_ref().filter(|_| self.has(ObjectFeature::Exceptions)) else {
            return;
        };
        self.edits
            .wrap(TextRange::new(raise.start() + TextSize::of("raise"), raise.end()), "exceptions.carry");
        if raise.cause.is_some() {
            self.edits.replace_with_comma(&**exception, "from");
        }
    }

    /// `except A as e:` becomes `except matching(A) as e: e=unwrap(e)`.
    pub(super) fn redirect_handler(&mut self, handler: &ExceptHandlerExceptHandler) {
        let Some(kind) = handler.type_.as_deref().filter(|_| self.has(ObjectFeature::Exceptions)) else {
            return;
        };
        self.edits.surround(kind, &format!("{PREFIX}exceptions.matching(("), "))");
        if let (Some(name), Some(first)) = (&handler.name, handler.body.first()) {
            self.edits.insert_statement(first.start(), &format!("{name}={PREFIX}exceptions.unwrap({name})"));
        }
    }

    /// Records each key that is looked up, because the interpreter's `KeyError` holds only its text.
    pub(super) fn record_key(&mut self, expr: &Expr) {
        let key = match expr {
            _ if !self.has(ObjectFeature::MissingKeys) => return,
            Expr::Subscript(item) => &*item.slice,
            Expr::Call(call)
                if call.func.is_attribute_expr()
                    && matches!(last_name(&call.func), Some("pop" | "remove")) =>
            {
                let [key] = &*call.arguments.args else { return };
                key
            }
            _ => return,
        };
        let is_slice = |expr: &Expr| expr.is_slice_expr() || expr.is_starred_expr();
        if !is_slice(key) && !key.as_tuple_expr().is_some_and(|keys| keys.iter().any(is_slice)) {
            self.edits.surround(key, &format!("{PREFIX}exceptions.key(("), "))");
        }
    }
}
