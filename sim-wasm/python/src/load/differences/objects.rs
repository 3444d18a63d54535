//! Finds code that depends on the identity of keys and numbers, or on details that the interpreter leaves out.

use super::ValueKind;
use super::{Difference, ExpressionSite, called_name};
use crate::syntax::scan::{last_name, words_of};
use ruff_python_ast::{CmpOp, ExceptHandler, Expr, ExprAttribute, ExprName, Stmt, StmtClassDef};
use ruff_text_size::{Ranged, TextRange};

const IDENTITY: Difference = Difference {
    message: "`is` compares identity, and equal values have the same identity only by chance",
    advice: "Use `==` or `!=`.",
};

const TRACEBACK: Difference = Difference {
    message: "the traceback that `__exit__` receives is always `None` here",
    advice: "Test the first argument, which is the type of the exception.",
};

const DOCSTRING: Difference = Difference {
    message: "a file's `__doc__` is always `None` here",
    advice: "Keep the text in a variable.",
};

const SLOTS: Difference = Difference {
    message: "this class has no slot for the field, so CPython raises `AttributeError` here",
    advice: "Declare the field in the class, or in its `__slots__`.",
};

const DELETED: Difference = Difference {
    message: "this variable was deleted, so CPython raises `NameError`, but here it holds `<deleted>`",
    advice: "Assign `None` instead of using `del`, and test for that.",
};

const REPLACED_OBJECT: Difference = Difference {
    message: "if this key equals one in the dict, it replaces that key here, but CPython keeps the first one",
    advice: "One of your classes compares only some of its fields. Use those fields as the key, and the object as the value.",
};

const EVALUATED: Difference = Difference {
    message: "this text runs without Netsplit's additions to the interpreter, such as base classes and `del`",
    advice: "Compute the value in an ordinary statement. To read data from text, use `json.loads`.",
};

impl<'a> ExpressionSite<'a> {
    pub(super) fn object_model(&self) -> Option<Difference> {
        match self.expr {
            Expr::Name(name) if name.id == "__doc__" && name.ctx.is_load() => Some(DOCSTRING),
            Expr::Name(name) if self.is_tested_traceback(name) => Some(TRACEBACK),
            Expr::Attribute(field) if field.ctx.is_store() && self.lacks_slot(field) => Some(SLOTS),
            Expr::Name(name) if name.ctx.is_load() && self.is_deleted() => Some(DELETED),
            Expr::Call(call) if matches!(self.kinds.standard_function(call), Some("eval" | "exec")) => {
                Some(EVALUATED)
            }
            _ if self.is_unedited_field() => Some(EVALUATED),
            _ if self.kinds.has_lookalike_keys() && self.may_store_object_key() => Some(REPLACED_OBJECT),
            Expr::Compare(test) if matches!(&*test.ops, [CmpOp::Is | CmpOp::IsNot]) => {
                let is_value = |side: &Expr| side.is_number_literal_expr() || side.is_string_literal_expr();
                test.operands.iter().any(is_value).then_some(IDENTITY)
            }
            _ => None,
        }
    }

    fn may_store_object_key(&self) -> bool {
        let may_be_object = |key: &Expr| match key {
            Expr::Name(_) => self.kinds.kind(key) == ValueKind::Unknown,
            Expr::Call(call) => called_name(call).starts_with(char::is_uppercase),
            _ => false,
        };
        let is_learners = self.file.source.file.is_none();
        is_learners
            && match self.expr {
                Expr::Subscript(item) => {
                    item.ctx.is_store()
                        && self.kinds.kind(&item.value) != ValueKind::List
                        && may_be_object(&item.slice)
                }
                Expr::DictComp(dict) => dict.key.as_deref().is_some_and(may_be_object),
                Expr::Dict(dict) => dict.len() > 1 && dict.iter_keys().flatten().any(may_be_object),
                Expr::Call(call) => {
                    matches!(called_name(call), "fromkeys" | "dict" | "Counter" | "update")
                        && !call.arguments.args.is_empty()
                }
                _ => false,
            }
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

    /// `f"{x=}"` prints its own source, so `polyfill` can't edit it if the source has one of these characters.
    fn is_unedited_field(&self) -> bool {
        self.ancestor(0).is_some_and(Expr::is_f_string_expr)
            && self.text_after().trim_start().starts_with('=')
            && self.text(self.expr).contains(['\\', '\n', '{'])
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
