//! Finds code that depends on the identity of methods and numbers, or on details that the interpreter leaves out.

use super::{Difference, ExpressionSite, called_name};
use crate::polyfill::{ValueKind, last_name};
use crate::scan::{methods_of, words_of};
use ruff_python_ast::{CmpOp, ExceptHandler, Expr, ExprAttribute, ExprCall, ExprName, Stmt, StmtClassDef};
use ruff_text_size::{Ranged, TextRange};

const BOUND_METHOD: Difference = (
    "each mention of a method makes a new object here, so this one equals no other",
    "Store the method in a variable once, and use that variable everywhere.",
);

const IDENTITY: Difference =
    ("`is` compares identity, and equal values have the same identity only by chance", "Use `==` or `!=`.");

const TRACEBACK: Difference = (
    "the traceback that `__exit__` receives is always `None` here",
    "Test the first argument, which is the type of the exception.",
);

const DOCSTRING: Difference = ("a file's `__doc__` is always `None` here", "Keep the text in a variable.");

const SLOTS: Difference = (
    "this class has no slot for the field, so CPython raises `AttributeError` here",
    "Declare the field in the class, or in its `__slots__`.",
);

const DELETED: Difference = (
    "this variable was deleted, so CPython raises `NameError`, but here it holds `<deleted>`",
    "Assign `None` instead of using `del`, and test for that.",
);

const EQUAL_FUNCTIONS: Difference = (
    "two functions from the same `def` or `lambda` are equal here, unless they use a variable of the function around them",
    "Keep each function in a dict, under a key of its own.",
);

const METHOD_BY_NAME: Difference = (
    "`hasattr` and `getattr` find a method of a built-in type here only if its name is a literal",
    "Use `isinstance`, or write the name in quotes.",
);

const EVALUATED: Difference = (
    "this text runs without Netsplit's additions to the interpreter, such as properties and `__lt__`",
    "Compute the value in an ordinary statement. To read data from text, use `json.loads`.",
);

impl<'a> ExpressionSite<'a> {
    pub(super) fn object_model(&self) -> Option<Difference> {
        match self.expr {
            Expr::Attribute(attribute) if self.is_compared() && self.is_method(attribute) => {
                Some(BOUND_METHOD)
            }
            Expr::Name(name) if name.id == "__doc__" && name.ctx.is_load() => Some(DOCSTRING),
            Expr::Name(name) if self.is_tested_traceback(name) => Some(TRACEBACK),
            Expr::Attribute(field) if field.ctx.is_store() && self.lacks_slot(field) => Some(SLOTS),
            Expr::Name(name) if name.ctx.is_load() && self.is_deleted() => Some(DELETED),
            Expr::Call(call) if matches!(self.kinds.standard_function(call), Some("eval" | "exec")) => {
                Some(EVALUATED)
            }
            Expr::Call(call) if self.asks_for_method(call) => Some(METHOD_BY_NAME),
            _ if self.is_unedited_field() => Some(EVALUATED),
            _ if self.is_compared()
                && self.names.holds(self.expr, |value| self.makes_plain_function(value)) =>
            {
                Some(EQUAL_FUNCTIONS)
            }
            Expr::Compare(test) if matches!(&*test.ops, [CmpOp::Is | CmpOp::IsNot]) => {
                let is_value = |side: &Expr| side.is_number_literal_expr() || side.is_string_literal_expr();
                test.operands.iter().any(is_value).then_some(IDENTITY)
            }
            _ => None,
        }
    }

    /// A property or a field of the same name could be meant instead, and a class gives the plain function.
    fn is_method(&self, attribute: &ExprAttribute) -> bool {
        let classes = self.file.statements.iter().filter_map(|stmt| stmt.as_class_def_stmt());
        let mut methods = classes.flat_map(methods_of);
        let is_field = |expr: &&Expr| {
            expr.as_attribute_expr()
                .is_some_and(|other| other.ctx.is_store() && other.attr.id == attribute.attr.id)
        };
        methods.any(|method| method.name.id == attribute.attr.id && method.decorator_list.is_empty())
            && !self.file.expressions.iter().any(is_field)
            && !self.text(&*attribute.value).starts_with(char::is_uppercase)
            && !attribute.attr.starts_with("__")
    }

    fn lacks_slot(&self, field: &'a ExprAttribute) -> bool {
        let class = self.class_of(&field.value).filter(|class| class.bases().is_empty());
        class.is_some_and(|class| self.has_slots(class) && !self.declares(class, &field.attr))
    }

    fn has_slots(&self, class: &StmtClassDef) -> bool {
        class.decorator_list.iter().any(|decorator| self.text(decorator).contains("slots=True"))
            || class.body.iter().filter_map(Stmt::as_assign_stmt).any(|assignment| {
                let names = self.text(&*assignment.value);
                self.text(&assignment.targets[0]) == "__slots__"
                    && names.contains(['"', '\''])
                    && !names.contains("__dict__")
            })
    }

    /// A method of this name may be a property, and `__setattr__` accepts any name.
    fn declares(&self, class: &StmtClassDef, field: &str) -> bool {
        class.body.iter().any(|member| match member {
            Stmt::FunctionDef(method) => &method.name == field || &method.name == "__setattr__",
            Stmt::Expr(_) => false,
            _ => words_of(self.text(member)).any(|word| word == field),
        })
    }

    /// Accepts a `del` that runs before this line whenever the line runs, or a program that expects the error.
    fn is_deleted(&self) -> bool {
        let Some(deletion) = self.names.deletion_before(self.expr) else { return false };
        let between = TextRange::new(deletion.end(), self.expr.start());
        let name = self.text(self.expr);
        let assigns =
            |other: &Expr| matches!(other, Expr::Name(other) if other.id == name && other.ctx.is_store());
        let is_bound_again = self.expressions_in(between).any(assigns)
            || self.statements_in(between).any(|stmt| stmt.is_function_def_stmt() || stmt.is_import_stmt());
        let is_deletion = |stmt: &Stmt| stmt.is_delete_stmt() && stmt.range().contains_range(deletion);
        let runs_this = |stmt: &Stmt| {
            stmt.range().contains_range(self.expr.range())
                && !matches!(stmt, Stmt::FunctionDef(_) | Stmt::ClassDef(_))
        };
        let has_both = |body: &[Stmt]| body.iter().skip_while(|stmt| !is_deletion(stmt)).any(runs_this);
        let expects_error = |ExceptHandler::ExceptHandler(clause): &ExceptHandler| {
            matches!(clause.type_.as_deref().and_then(last_name), Some("NameError" | "UnboundLocalError"))
        };
        let is_certain = |stmt: &Stmt| match stmt {
            Stmt::FunctionDef(block) => has_both(&block.body),
            Stmt::If(block) => {
                has_both(&block.body) || block.elif_else_clauses.iter().any(|clause| has_both(&clause.body))
            }
            Stmt::For(block) => has_both(&block.body),
            Stmt::While(block) => has_both(&block.body),
            Stmt::With(block) => has_both(&block.body),
            Stmt::Try(block) => has_both(&block.body) || block.handlers.iter().any(expects_error),
            _ => false,
        };
        !is_bound_again && (has_both(self.file.body) || self.statements().any(is_certain))
    }

    fn asks_for_method(&self, call: &ExprCall) -> bool {
        let [value, name, ..] = &*call.arguments.args else { return false };
        matches!(self.kinds.standard_function(call), Some("getattr" | "hasattr"))
            && !name.is_string_literal_expr()
            && !matches!(self.kinds.kind(value), ValueKind::Unknown | ValueKind::Function)
    }

    /// `f"{x=}"` prints its own source, so `polyfill` can't edit it if the source has one of these characters.
    fn is_unedited_field(&self) -> bool {
        self.ancestor(0).is_some_and(Expr::is_f_string_expr)
            && self.text_after().trim_start().starts_with('=')
            && self.text(self.expr).contains(['\\', '\n', '{'])
    }

    /// Recognizes the call of a function that returns a new function, which uses none of its variables.
    fn makes_plain_function(&self, value: &Expr) -> bool {
        let Some(name) = value.as_call_expr().map(called_name) else { return false };
        let Some(factory) = self.file.functions.iter().find(|function| &function.name == name) else {
            return false;
        };
        let result = factory.body.last().and_then(|last| last.as_return_stmt()?.value.as_deref());
        let mut inner = factory.body.iter().filter_map(Stmt::as_function_def_stmt);
        let body = match result {
            Some(Expr::Lambda(lambda)) => Some(lambda.body.range()),
            Some(Expr::Name(name)) => {
                inner.find(|inner| inner.name.id == name.id).map(|inner| super::range_of(&inner.body))
            }
            _ => None,
        };
        let scope = format!("@{}", factory.start().to_u32());
        let is_captured = |part: &Expr| self.kinds.place(part).is_some_and(|place| place.ends_with(&scope));
        body.is_some_and(|body| !self.expressions_in(body).any(is_captured))
    }

    fn is_tested_traceback(&self, name: &ExprName) -> bool {
        let exits = self.file.functions.iter().filter(|function| &function.name == "__exit__");
        let around = exits.filter(|function| function.range().contains_range(name.range()));
        let mut tracebacks = around.filter_map(|exit| exit.parameters.iter().nth(3));
        if !tracebacks.any(|traceback| traceback.name().id == name.id) {
            return false;
        }
        match self.ancestor(0) {
            Some(parent) => parent.is_compare_expr() || parent.is_unary_op_expr(),
            None => self.statements().next().is_some_and(Stmt::is_if_stmt),
        }
    }
}
