//! Explains a call whose arguments don't fit the function. The interpreter reports the `def` and drops the
//! frame of the call, so the call is searched for in the source.

use super::RaisedError;
use super::own_files::is_module;
use crate::api::{DIRECTOR_PAGE, NODE, NODE_PAGE};
use crate::syntax::index::{CodeSpan, SyntaxIndex};
use crate::syntax::scan::similar;
use ruff_python_ast::{Expr, ExprCall, Stmt, StmtFunctionDef};
use ruff_text_size::Ranged;

/// The function that rejected its arguments.
struct Callee<'a> {
    /// The name by which it is called, which is the class for `__init__`.
    name: String,
    /// This is `None` for a function of `sim` or Python.
    definition: Option<(&'a SyntaxIndex<'a>, &'a StmtFunctionDef)>,
    is_method: bool,
    /// Whether it can be called as `module.function(...)`.
    is_in_module: bool,
}

impl<'a> Callee<'a> {
    fn of(error: &RaisedError<'a>) -> Option<Self> {
        let (name, _) = error.text.split_once("() ").filter(|(_, rest)| rest.contains("argument"))?;
        let functions =
            error.files.iter().flat_map(|file| file.functions.iter().map(move |function| (file, *function)));
        let mut named: Vec<Self> = functions
            .filter(|(_, function)| function.name.as_str() == name)
            .map(|(file, function)| Self::defined(file, function, error))
            .collect();
        let is_marked = |callee: &Self| {
            let is_call = |span: CodeSpan<'_>| span.expressions().any(|expr| callee.rejects(expr, error));
            callee.is_reported(error) || error.span().is_some_and(is_call)
        };
        Some(match named.iter().rposition(is_marked) {
            Some(index) => named.swap_remove(index),
            None => Self { name: name.to_owned(), definition: None, is_method: false, is_in_module: false },
        })
    }

    fn defined(file: &'a SyntaxIndex<'a>, function: &'a StmtFunctionDef, error: &RaisedError<'_>) -> Self {
        let class = file.span(function.name.range).statements().nth(1).and_then(Stmt::as_class_def_stmt);
        let name = class.filter(|_| &function.name == "__init__").map_or(&function.name, |class| &class.name);
        let is_in_module = is_module(error, file);
        Self {
            name: name.to_string(),
            definition: Some((file, function)),
            is_method: class.is_some(),
            is_in_module,
        }
    }

    /// Returns whether the traceback ends at the function's `def`.
    fn is_reported(&self, error: &RaisedError<'_>) -> bool {
        self.definition.zip(error.span()).is_some_and(|((file, function), span)| {
            std::ptr::eq(file, span.file) && span.range.contains_range(function.name.range)
        })
    }

    /// Returns whether the expression is a call of this function that causes exactly this error.
    fn rejects(&self, expr: &Expr, error: &RaisedError<'_>) -> bool {
        let Some(call) = expr.as_call_expr().filter(|call| self.is_called_by(call)) else { return false };
        let has_self = self.is_method || (call.func.is_attribute_expr() && !self.is_in_module);
        let given = call.arguments.args.len() + usize::from(has_self);
        let has_keyword = |name: &str| call.arguments.find_keyword(name).is_some();
        if let Some((_, rest)) = error.text.split_once(" but ") {
            return rest.starts_with(&format!("{given} "));
        }
        let Some(name) = error.quoted(0) else { return false };
        let position = self.definition.and_then(|(_, function)| function.parameters.index(name));
        let is_positional = position.is_some_and(|position| position < given);
        if error.text.contains("() missing ") {
            self.definition.is_some() && !has_keyword(name) && !is_positional && !unpacks_arguments(call)
        } else {
            has_keyword(name) && (position.is_none() || is_positional)
        }
    }

    fn is_called_by(&self, call: &ExprCall) -> bool {
        match &*call.func {
            Expr::Name(name) => name.id == self.name,
            Expr::Attribute(method) => {
                method.attr.as_str() == self.name
                    && (self.is_method || self.is_in_module || self.definition.is_none())
            }
            _ => false,
        }
    }
}

fn unpacks_arguments(call: &ExprCall) -> bool {
    call.arguments.args.iter().any(Expr::is_starred_expr)
        || call.arguments.keywords.iter().any(|keyword| keyword.arg.is_none())
}

/// Makes the traceback end at the call, if the source has one that causes the error.
pub fn mark_call(error: &mut RaisedError<'_>) -> Option<()> {
    let callee = Callee::of(error)?;
    let is_reported = callee.is_reported(error);
    let reported = error.span().filter(|_| !is_reported);
    let is_in_reported = |span: CodeSpan<'_>| span.text().contains(&format!("{}(", callee.name));
    if callee.definition.is_none() && reported.is_some_and(is_in_reported) {
        return None;
    }
    let mut calls = Vec::new();
    for file in error.files.iter().rev() {
        let rejected = file.expressions.iter().filter(|expr| callee.rejects(expr, error));
        calls.extend(rejected.map(|call| file.span(call.range())));
    }
    // The frame before the dropped one names the function that contains the call.
    let outer = error.spans.iter().rev().nth(usize::from(is_reported)).map_or("", |span| span.text());
    let is_reached =
        |call: &&CodeSpan<'_>| call.functions().any(|function| outer.contains(function.name.as_str()));
    let is_at = |span: &CodeSpan<'_>, call: &CodeSpan<'_>| {
        std::ptr::eq(span.file, call.file) && span.range.contains(call.range.start())
    };
    let known = calls.iter().find(|call| reported.is_some_and(|span| is_at(&span, call)));
    let call = *known.or(calls.iter().find(is_reached)).or(calls.first())?;
    error.spans.pop_if(|_| is_reported);
    error.spans.pop_if(|span| is_at(span, &call));
    error.spans.push(call);
    // The author can't change a call in given code, so their `def` is the line to fix.
    let own =
        callee.definition.filter(|(file, _)| file.source.file.is_none() && call.file.source.file.is_some());
    error.spans.extend(own.map(|(file, function)| file.span(function.name.range)));
    Some(())
}

/// Returns `on` for a function under `@node.on(...)`, `start` under `@node.start`, and so on.
pub fn registration<'a>(file: &SyntaxIndex<'a>, function: &StmtFunctionDef) -> Option<&'a str> {
    let mut decorators = function.decorator_list.iter().map(|decorator| &file.source.text[decorator.range]);
    decorators.find_map(|text| text.strip_prefix("@node.")?.split('(').next())
}

pub fn argument_advice(error: &RaisedError<'_>) -> Option<String> {
    let callee = Callee::of(error)?;
    let (file, function) = callee.definition?;
    let name = &function.name;
    let parameters: Vec<&str> =
        function.parameters.iter().map(|parameter| parameter.name().as_str()).collect();
    if callee.is_method && function.decorator_list.is_empty() && parameters.first() != Some(&"self") {
        let parameters = [&["self"], &parameters[..]].concat().join(", ");
        return Some(format!("A method gets its object first: `def {name}({parameters}):`."));
    }
    if callee.is_reported(error) {
        return Some(definition_advice(error, file, function));
    }
    if error.text.contains("unexpected keyword")
        && let Some(parameter) = similar(error.quoted(0)?, &parameters)
    {
        return Some(format!("Did you mean `{parameter}`?"));
    }
    let parameters = parameters.get(usize::from(parameters.first() == Some(&"self"))..)?.join(", ");
    let place =
        file.source.file.map_or_else(|| format!("line {}", file.span(name.range).line()), str::to_owned);
    Some(format!("Make the call match the `def` in {place}: `{}({parameters})`.", callee.name))
}

/// Returns advice for a function that the author doesn't call by name.
fn definition_advice(error: &RaisedError<'_>, file: &SyntaxIndex<'_>, function: &StmtFunctionDef) -> String {
    let name = function.name.as_str();
    if let Some(kind) = registration(file, function) {
        let (gets, parameter) = match kind {
            "start" | "view" => ("no arguments", ""),
            "accept" => ("the connection", "conn"),
            "raw" => ("one line of text", "line"),
            _ => ("the message", "msg"),
        };
        return format!("A function under `@node.{kind}` gets {gets}: `def {name}({parameter}):`.");
    }
    let text = |expr: &Expr| &file.source.text[expr.range()];
    let is_timer = file.expressions.iter().filter_map(|expr| expr.as_call_expr()).any(|call| {
        matches!(text(&call.func), "every" | "after")
            && call.arguments.args.iter().any(|arg| text(arg) == name)
    });
    if is_timer {
        return format!("A timer passes no arguments. Remove the parameters, or pass `lambda: {name}(...)`.");
    }
    match error.spans.iter().rev().nth(1).filter(|call| call.text().starts_with(name)) {
        Some(call) => {
            format!(
                "Give `{name}` the parameters for this call: `{}`.",
                crate::syntax::scan::shorten_line(call.text())
            )
        }
        None => format!("Give `{name}` one parameter for each argument that its caller passes."),
    }
}

/// Shows the signature of the function of `sim` whose name starts the error message.
pub fn usage_advice(error: &RaisedError<'_>) -> Option<String> {
    let name = error.text.split([':', ' ', '(']).next()?;
    let is_binding = error.text.contains("positional argument");
    // The director's host puts an example into its own messages.
    let page = if error.exports == NODE { NODE_PAGE } else { is_binding.then_some(DIRECTOR_PAGE)? };
    let mut methods = page.entries().filter(|entry| is_binding && entry.name.split('.').nth(1) == Some(name));
    let entry = page.entry(name).or_else(|| methods.next().filter(|_| methods.next().is_none()))?;
    Some(format!("Call it like this: `{}`.", entry.usage()))
}
