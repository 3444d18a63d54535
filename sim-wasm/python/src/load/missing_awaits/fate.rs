//! Follows a coroutine through the source, to prove that nothing can await it.
//!
//! It is lost if it is dropped, tested, compared, computed with or sent. The proof follows local variables, arguments and
//! returned values. Any other use may end in an `await`, such as an argument of `gather` or an item of a shared list.

use super::callees::{FunctionInFile, ProgramIndex};
use crate::syntax::index::{CodeSpan, SyntaxIndex};
use crate::syntax::scan::{has_word, last_name};
use ruff_python_ast::{Expr, ExprCall, ExprGenerator, ExprListComp, Stmt};
use ruff_text_size::Ranged;

/// A proof gives up after this many expressions, so it also ends in a recursion.
const STEPS_MAX: u32 = 100;

/// These neither await their arguments nor return them.
const CONSUMERS: &str = "all any bool emit float int len log print reply rpc send str";

const COROUTINE_METHODS: &str = "__await__ close send throw";

#[derive(Clone, Copy, PartialEq, Eq)]
enum Carried {
    Coroutine,
    /// A list or dict with the coroutine in it, from which a loop or an index can take it again.
    Collection,
}

struct Proof<'a, 'p> {
    program: &'p ProgramIndex<'a>,
    step_count: u32,
}

/// Returns whether nothing can await the result of this call.
pub fn is_lost<'a>(program: &ProgramIndex<'a>, file: &'a SyntaxIndex<'a>, call: &'a Expr) -> bool {
    Proof { program, step_count: 0 }.is_lost(file.span(call.range()), Carried::Coroutine)
}

/// Returns whether an `async def` returns the call, or stores it under a name that the function doesn't await.
pub fn is_taken_for_result(call: CodeSpan<'_>) -> bool {
    let Some(function) = call.functions().next().filter(|function| function.is_async) else { return false };
    let is_awaited = |target: &Expr| {
        let text = |expr: &Expr| call.file.span(expr.range()).text();
        let mut waits = call.file.span(function.range).expressions().filter_map(Expr::as_await_expr);
        waits.any(|wait| text(&wait.value) == text(target))
    };
    let is_taken = match call.statements().next() {
        Some(Stmt::Assign(assign)) => !assign.targets.iter().any(is_awaited),
        other => other.is_some_and(Stmt::is_return_stmt),
    };
    is_taken && enclosing(call).all(|outer| matches!(outer, Expr::If(_) | Expr::BoolOp(_)))
}

/// Returns the expressions around a span, innermost first.
pub fn enclosing<'a>(span: CodeSpan<'a>) -> impl Iterator<Item = &'a Expr> {
    let all = span.file.expressions.iter().rev().copied();
    all.filter(move |outer| outer.range() != span.range && outer.range().contains_range(span.range))
}

impl<'a> Proof<'a, '_> {
    fn is_lost(&mut self, value: CodeSpan<'a>, carried: Carried) -> bool {
        self.step_count += 1;
        match enclosing(value).next() {
            _ if self.step_count > STEPS_MAX => false,
            Some(outer) => self.is_lost_in(outer, value, carried),
            None => self.is_lost_in_statement(value, carried),
        }
    }

    fn is_lost_in(&mut self, outer: &'a Expr, value: CodeSpan<'a>, carried: Carried) -> bool {
        let whole = value.file.span(outer.range());
        let is_bare = carried == Carried::Coroutine;
        // In `await f()[key]`, only brackets are missing. Its exception says that.
        let is_read = || is_bare && !enclosing(value).any(Expr::is_await_expr);
        match outer {
            Expr::UnaryOp(_) | Expr::Compare(_) | Expr::FString(_) => true,
            Expr::If(choice) if choice.test.range() == value.range => true,
            Expr::If(_) | Expr::BoolOp(_) => self.is_lost(whole, carried),
            Expr::Named(named) => {
                let variable = FunctionInFile::around(value).zip(last_name(&named.target));
                variable.is_some_and(|(scope, name)| self.is_lost_in_variable(scope, name, carried))
                    && self.is_lost(whole, carried)
            }
            Expr::BinOp(_) => is_bare,
            Expr::Subscript(lookup) => lookup.value.range() == value.range && is_read(),
            Expr::Attribute(field) => !has_word(COROUTINE_METHODS, &field.attr) && is_read(),
            Expr::List(_) | Expr::Tuple(_) | Expr::Set(_) | Expr::Dict(_) => {
                self.is_lost(whole, Carried::Collection)
            }
            Expr::ListComp(ExprListComp { elt, .. }) | Expr::Generator(ExprGenerator { elt, .. }) => {
                if elt.range() == value.range { self.is_lost(whole, Carried::Collection) } else { is_bare }
            }
            Expr::Call(call) => self.is_lost_as_argument(call, value, carried),
            _ => false,
        }
    }

    fn is_lost_in_statement(&mut self, value: CodeSpan<'a>, carried: Carried) -> bool {
        let is_bare = carried == Carried::Coroutine;
        let Some(stmt) = value.statements().next() else { return false };
        let target = match stmt {
            Stmt::Expr(_) | Stmt::If(_) | Stmt::While(_) | Stmt::Assert(_) => return true,
            Stmt::For(_) | Stmt::AugAssign(_) => return is_bare,
            Stmt::Return(_) => {
                return FunctionInFile::around(value)
                    .is_some_and(|from| self.is_lost_as_result(from, carried));
            }
            Stmt::Assign(assign) if assign.targets.len() == 1 => &assign.targets[0],
            Stmt::AnnAssign(assign) => &*assign.target,
            _ => return false,
        };
        match (target, FunctionInFile::around(value)) {
            (Expr::Name(name), Some(scope)) => self.is_lost_in_variable(scope, &name.id, carried),
            _ => target.is_tuple_expr() && is_bare,
        }
    }

    fn is_lost_in_variable(&mut self, scope: FunctionInFile<'a>, name: &str, carried: Carried) -> bool {
        let FunctionInFile { file, function } = scope;
        let mut reads = file.names().filter(|used| {
            used.id == name && used.ctx.is_load() && function.range.contains_range(used.range)
        });
        !file.declares(function, name) && reads.all(|used| self.is_lost(file.span(used.range), carried))
    }

    fn is_lost_as_argument(&mut self, call: &'a ExprCall, value: CodeSpan<'a>, carried: Carried) -> bool {
        let arguments = &call.arguments.args;
        let Some(position) = arguments.iter().position(|argument| argument.range() == value.range) else {
            return false;
        };
        let name = value.file.span(call.func.range());
        // With a second argument, `sum` can join lists.
        let is_sum = name.text() == "sum" && call.arguments.len() == 1;
        if is_sum || name.text() == "json.dumps" || has_word(CONSUMERS, name.text()) {
            return self.program.is_undefined(name);
        }
        let Some(callee) = self.program.function_called(name) else { return false };
        let parameters = &callee.function.parameters;
        let parameter = parameters.posonlyargs.iter().chain(&parameters.args).nth(position);
        !arguments.iter().any(Expr::is_starred_expr)
            && parameter.is_some_and(|known| self.is_lost_in_variable(callee, &known.parameter.name, carried))
    }

    /// The node awaits what a plain handler returns, but it drops the result of an `async` one.
    fn is_lost_as_result(&mut self, from: FunctionInFile<'a>, carried: Carried) -> bool {
        let function = from.function;
        let is_handler = function
            .decorator_list
            .iter()
            .any(|decorator| from.file.span(decorator.range).text().starts_with("@node."));
        let uses = self.uses_of(from);
        let is_known = if is_handler { function.is_async } else { !uses.is_empty() };
        is_known
            && from.is_unwrapped()
            && !self.program.is_module(from.file)
            && uses.into_iter().all(|used| {
                result_of(used, function.is_async).is_some_and(|result| self.is_lost(result, carried))
            })
    }

    fn uses_of(&self, callee: FunctionInFile<'a>) -> Vec<CodeSpan<'a>> {
        let is_method = callee.is_method();
        let is_use = |expr: &Expr| {
            let has_form = if is_method { expr.is_attribute_expr() } else { expr.is_name_expr() };
            has_form && last_name(expr) == Some(callee.function.name.as_str())
        };
        let mut uses = Vec::new();
        for file in self.program.files {
            let named = file.expressions.iter().filter(|expr| is_use(expr));
            uses.extend(named.map(|expr| file.span(expr.range())));
        }
        uses
    }
}

/// Returns the expression that has a function's result, if this mention of the function is a whole call.
fn result_of(name: CodeSpan<'_>, is_async: bool) -> Option<CodeSpan<'_>> {
    let mut around = enclosing(name);
    let call = around
        .next()
        .filter(|outer| outer.as_call_expr().is_some_and(|call| call.func.range() == name.range))?;
    let result = if is_async { around.next().filter(|outer| outer.is_await_expr())? } else { call };
    Some(name.file.span(result.range()))
}
