//! Finds code that depends on the identity of methods and numbers, or on details that the interpreter leaves out.

use super::{Difference, ExpressionSite, called_name};
use ruff_python_ast::{CmpOp, Expr, ExprAttribute, ExprName, Stmt};
use ruff_text_size::Ranged;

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

impl ExpressionSite<'_> {
    pub(super) fn object_model(&self) -> Option<Difference> {
        match self.expr {
            Expr::Attribute(attribute) if self.is_compared() && self.is_method(attribute) => {
                Some(BOUND_METHOD)
            }
            Expr::Name(name) if name.id == "__doc__" && name.ctx.is_load() => Some(DOCSTRING),
            Expr::Name(name) if self.is_tested_traceback(name) => Some(TRACEBACK),
            Expr::Compare(test) if matches!(&*test.ops, [CmpOp::Is | CmpOp::IsNot]) => {
                let is_value = |side: &Expr| side.is_number_literal_expr() || side.is_string_literal_expr();
                test.operands.iter().any(is_value).then_some(IDENTITY)
            }
            _ => None,
        }
    }

    fn is_compared(&self) -> bool {
        match self.ancestor(0) {
            Some(Expr::Compare(test)) => !test.operands.iter().any(Expr::is_literal_expr),
            Some(Expr::Call(call)) if !self.is(&call.func) => {
                let name = called_name(call);
                matches!(name, "count" | "discard" | "index" | "off" | "unregister" | "unsubscribe")
                    || name.starts_with("remove")
            }
            _ => false,
        }
    }

    /// A property or a field of the same name could be meant instead, and a class gives the plain function.
    fn is_method(&self, attribute: &ExprAttribute) -> bool {
        let classes = self.file.statements.iter().filter_map(|stmt| stmt.as_class_def_stmt());
        let mut methods = classes.flat_map(|class| &class.body).filter_map(Stmt::as_function_def_stmt);
        let is_field = |expr: &&Expr| {
            expr.as_attribute_expr()
                .is_some_and(|other| other.ctx.is_store() && other.attr.id == attribute.attr.id)
        };
        methods.any(|method| method.name.id == attribute.attr.id && method.decorator_list.is_empty())
            && !self.file.expressions.iter().any(is_field)
            && !self.text(&*attribute.value).starts_with(char::is_uppercase)
            && !attribute.attr.starts_with("__")
    }

    fn is_tested_traceback(&self, name: &ExprName) -> bool {
        let exits = self.file.functions.iter().filter(|function| &function.name == "__exit__");
        let mut around = exits.filter(|function| function.range().contains_range(name.range()));
        around
            .any(|exit| exit.parameters.iter().nth(3).is_some_and(|traceback| traceback.name().id == name.id))
            && match self.ancestor(0) {
                Some(parent) => parent.is_compare_expr() || parent.is_unary_op_expr(),
                None => self.statements().next().is_some_and(Stmt::is_if_stmt),
            }
    }
}
