//! Advice for an exception inside given code. The learner can't change that line, and a guard there would hide the
//! cause. So the advice says how the line is connected to the learner's code, as far as the source shows that.

use super::{NO_SUCH_KEY, RaisedError, is_about_coroutine};
use crate::interpreter::error::CONNECTION_ERROR;
use crate::syntax::index::CodeSpan;
use monty_types::ExcType;
use ruff_python_ast::{Expr, Stmt};
use ruff_text_size::Ranged;
use trace::Origin;

/// Returns whether the usual advice would ask for a change in given code.
pub fn applies(error: &RaisedError<'_>) -> bool {
    let is_about_program = match error.kind {
        ExcType::NameError | ExcType::RecursionError => true,
        // The learner's call can catch these.
        ExcType::TimeoutError | CONNECTION_ERROR => own_span(error).is_some(),
        _ => false,
    };
    error.origin == Origin::Program && error.span().is_some_and(is_given) && !is_about_program
}

pub fn advice(error: &RaisedError<'_>) -> Option<String> {
    // A fault can cause these in any program.
    if matches!(error.kind, ExcType::TimeoutError | ExcType::OSError | CONNECTION_ERROR) {
        return None;
    }
    let span = error.span()?;
    let place = span.functions().next().map_or("code".to_owned(), |function| format!("`{}`", function.name));
    let connection = match (own_result_in(span, error), own_span(error)) {
        (Some(function), _) => {
            format!("The given {place} failed while it used what your `{function}` returned.")
        }
        (None, Some(own)) => format!(
            "The given {place} failed during your call in line {}. Look at that call's arguments, and at what your code stored before it.",
            own.line()
        ),
        (None, None) => format!(
            "The given {place} failed, and none of your functions was running. Look at what they returned, stored or sent before."
        ),
    };
    Some(match error.kind {
        ExcType::KeyError => format!("{NO_SUCH_KEY} {connection}"),
        _ if is_about_coroutine(&error.text) => {
            format!("{connection} A coroutine comes from a call that lacks `await`.")
        }
        _ => connection,
    })
}

fn is_given(span: CodeSpan<'_>) -> bool {
    span.file.source.file.is_some()
}

fn own_span<'a>(error: &RaisedError<'a>) -> Option<CodeSpan<'a>> {
    error.spans.iter().copied().rfind(|span| !is_given(*span))
}

/// Returns the learner's function whose result the failed code uses, directly or through a local variable.
fn own_result_in<'a>(span: CodeSpan<'a>, error: &RaisedError<'a>) -> Option<&'a str> {
    let is_own = |name: &&str| {
        let own_files = error.files.iter().filter(|file| file.source.file.is_none());
        own_files
            .flat_map(|file| file.body)
            .filter_map(Stmt::as_function_def_stmt)
            .any(|own| &own.name == *name)
    };
    let origin = |expr: &'a Expr| match expr {
        Expr::Name(name) => called_function(only_value(span, &name.id)?),
        // If the call itself has failed, it has returned nothing.
        _ => called_function(expr).filter(|_| expr.range() != span.range),
    };
    span.expressions().filter_map(origin).find(is_own)
}

/// Returns the value of a local variable that is assigned only once.
fn only_value<'a>(span: CodeSpan<'a>, name: &str) -> Option<&'a Expr> {
    let function = span.functions().next().filter(|function| !function.parameters.includes(name))?;
    let mut stores = span
        .file
        .names()
        .filter(|used| used.id == name && used.ctx.is_store() && function.range.contains_range(used.range));
    let store = stores.next().filter(|_| stores.next().is_none())?;
    Some(&span.file.span(store.range).statements().next()?.as_assign_stmt()?.value)
}

fn called_function(expr: &Expr) -> Option<&str> {
    let call = expr.as_await_expr().map_or(expr, |wait| &wait.value).as_call_expr()?;
    Some(&call.func.as_name_expr()?.id)
}
