//! Decides from the source whether a call surely returns something that must be awaited.
//!
//! A name proves that only if nothing else in the program can have it. In doubt, the answer is no.

use crate::api::NODE_PAGE;
use crate::syntax::index::{CodeSpan, SyntaxIndex};
use crate::syntax::scan::last_name;
use ruff_python_ast::{Expr, ExprCall, Stmt, StmtFunctionDef};
use ruff_text_size::Ranged;
use std::collections::BTreeSet;

/// The files of a program in load order, without the functions that another file overrides.
pub struct ProgramIndex<'a> {
    pub files: &'a [SyntaxIndex<'a>],
    /// The first files are the learner's modules. All others share one namespace.
    pub module_count: usize,
    /// The local names of the functions of `sim` that must be awaited.
    pub sim_awaitables: BTreeSet<&'a str>,
}

/// A `def` together with its file.
#[derive(Clone, Copy)]
pub struct FunctionInFile<'a> {
    pub file: &'a SyntaxIndex<'a>,
    pub function: &'a StmtFunctionDef,
}

impl<'a> FunctionInFile<'a> {
    pub fn around(span: CodeSpan<'a>) -> Option<Self> {
        Some(Self { file: span.file, function: span.functions().next()? })
    }

    pub fn name(self) -> CodeSpan<'a> {
        self.file.span(self.function.name.range)
    }

    pub fn is_method(self) -> bool {
        self.name().statements().nth(1).is_some_and(Stmt::is_class_def_stmt)
    }

    /// Any other decorator can replace the function, for example with one that starts a task.
    pub fn is_unwrapped(self) -> bool {
        self.function.decorator_list.iter().all(|decorator| {
            let text = self.file.span(decorator.range).text();
            text.starts_with("@node.") || matches!(text, "@staticmethod" | "@classmethod")
        })
    }
}

/// A function whose result must be awaited.
pub enum AwaitedCallee<'a> {
    OfSim,
    Defined(FunctionInFile<'a>),
}

impl<'a> ProgramIndex<'a> {
    pub fn awaited_callee(&self, file: &'a SyntaxIndex<'a>, call: &'a ExprCall) -> Option<AwaitedCallee<'a>> {
        match &*call.func {
            Expr::Name(name) => self.awaited_function(file.span(name.range)),
            Expr::Attribute(method) => self.awaited_method(file.span(method.value.range()), &method.attr),
            _ => None,
        }
    }

    fn awaited_function(&self, name: CodeSpan<'a>) -> Option<AwaitedCallee<'a>> {
        if self.sim_awaitables.contains(name.text()) {
            return self.is_undefined(name).then_some(AwaitedCallee::OfSim);
        }
        self.function_called(name).filter(|found| found.function.is_async).map(AwaitedCallee::Defined)
    }

    fn awaited_method(&self, receiver: CodeSpan<'a>, name: &str) -> Option<AwaitedCallee<'a>> {
        let methods = self.definitions(name);
        let is_awaited = |found: &FunctionInFile<'_>| found.function.is_async && found.is_unwrapped();
        if !methods.iter().all(is_awaited) {
            return None;
        }
        let class = receiver.statements().find(|stmt| stmt.is_class_def_stmt());
        let own = methods.iter().find(|found| {
            receiver.text() == "self"
                && std::ptr::eq(found.file, receiver.file)
                && class.is_some_and(|class| class.range().contains_range(found.function.range))
        });
        let callee = match own.or(methods.first()) {
            _ if own.is_none() && is_plain_member(name) => return None,
            Some(found) => AwaitedCallee::Defined(*found),
            None => is_awaited_member(name).then_some(AwaitedCallee::OfSim)?,
        };
        (!self.is_field(name)).then_some(callee)
    }

    /// Returns the function that a name stands for, if it can stand for nothing else.
    pub fn function_called(&self, name: CodeSpan<'a>) -> Option<FunctionInFile<'a>> {
        let [found] = self.functions(name.text())[..] else { return None };
        let is_visible = match found.name().functions().nth(1) {
            Some(outer) => std::ptr::eq(found.file, name.file) && outer.range.contains_range(name.range),
            None => {
                std::ptr::eq(found.file, name.file)
                    || !(self.is_module(found.file) || self.is_module(name.file))
            }
        };
        (is_visible && found.is_unwrapped() && !self.is_variable(name)).then_some(found)
    }

    /// Returns whether a name can only be a built-in or an import.
    pub fn is_undefined(&self, name: CodeSpan<'a>) -> bool {
        self.functions(name.text()).is_empty() && !self.is_variable(name)
    }

    pub fn is_module(&self, file: &SyntaxIndex<'_>) -> bool {
        self.files[..self.module_count].iter().any(|module| std::ptr::eq(module, file))
    }

    fn definitions(&self, name: &str) -> Vec<FunctionInFile<'a>> {
        let mut found = Vec::new();
        for file in self.files {
            let named = file.functions.iter().filter(|function| function.name.as_str() == name);
            found.extend(named.map(|function| FunctionInFile { file, function }));
        }
        found
    }

    fn functions(&self, name: &str) -> Vec<FunctionInFile<'a>> {
        self.definitions(name).into_iter().filter(|found| !found.is_method()).collect()
    }

    fn is_variable(&self, span: CodeSpan<'a>) -> bool {
        let name = span.text();
        let mut lambdas = span.file.expressions.iter().filter_map(|expr| expr.as_lambda_expr());
        let is_top_level = |stored: &CodeSpan<'_>| {
            stored.functions().next().is_none_or(|function| stored.file.declares(function, name))
        };
        span.functions().any(|function| span.file.locals(function).contains(&name))
            || lambdas.any(|lambda| lambda.parameters.as_ref().is_some_and(|known| known.includes(name)))
            || self.assignments(name).iter().any(is_top_level)
    }

    /// A field can hold any function.
    fn is_field(&self, name: &str) -> bool {
        let mut attributes =
            self.files.iter().flat_map(|file| &file.expressions).filter_map(|expr| expr.as_attribute_expr());
        attributes.any(|field| field.ctx.is_store() && field.attr.as_str() == name)
            || self.assignments(name).iter().any(|stored| stored.functions().next().is_none())
    }

    fn assignments(&self, name: &str) -> Vec<CodeSpan<'a>> {
        let mut found = Vec::new();
        for file in self.files {
            let stored = file.names().filter(|used| used.ctx.is_store() && used.id == name);
            found.extend(stored.map(|used| file.span(used.range)));
        }
        found
    }
}

/// Returns whether Python or `sim` has something of this name that needs no `await`.
fn is_plain_member(name: &str) -> bool {
    let is_plain =
        |entry: &crate::api::ApiEntry| !entry.is_awaitable() && entry.name.ends_with(&format!(".{name}"));
    !is_awaited_member(name)
        && (NODE_PAGE.entries().any(is_plain)
            || monty::cpython::members().iter().any(|known| known.name == name))
}

fn is_awaited_member(name: &str) -> bool {
    name == "take" || super::AWAITABLE_METHODS.contains(&name)
}

/// Returns the calls that lack `await` and have the name of something that may need it.
pub fn suspect_calls<'a>(program: &ProgramIndex<'a>, file: &'a SyntaxIndex<'a>) -> Vec<&'a Expr> {
    let functions = program.files.iter().flat_map(|file| &file.functions);
    let mut names = program.sim_awaitables.clone();
    names.extend(functions.filter(|function| function.is_async).map(|function| function.name.as_str()));
    let is_suspect = |expr: &&Expr| {
        let name = expr.as_call_expr().and_then(|call| last_name(&call.func));
        name.is_some_and(|name| names.contains(name) || is_awaited_member(name))
    };
    // The operand of an `await` follows it in the list.
    let is_awaited = |index: usize| index > 0 && file.expressions[index - 1].is_await_expr();
    let unawaited = file.expressions.iter().enumerate().filter(|(index, _)| !is_awaited(*index));
    unawaited.map(|(_, expr)| *expr).filter(is_suspect).collect()
}
