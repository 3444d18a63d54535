//! Reads the classes of the preludes, for the tests that compare them with the manual.

use crate::syntax::scan::for_each_expression;
use ruff_python_ast::{Expr, Stmt};
use std::collections::BTreeSet;

fn class_body(prelude: &str, name: &str) -> Vec<Stmt> {
    let module = ruff_python_parser::parse_module(prelude).expect("the prelude parses").into_syntax();
    let mut classes = module.body.into_iter().filter_map(Stmt::class_def_stmt);
    classes.find(|class| class.name.as_str() == name).expect("the prelude defines the class").body.to_vec()
}

pub fn public_methods(prelude: &str, class: &str) -> BTreeSet<String> {
    let methods = class_body(prelude, class).into_iter().filter_map(Stmt::function_def_stmt);
    methods.map(|method| method.name.to_string()).filter(|name| !name.starts_with('_')).collect()
}

/// Returns the public attributes that the methods of a class assign to `self`.
pub fn public_fields(prelude: &str, class: &str) -> BTreeSet<String> {
    let mut fields = BTreeSet::new();
    for_each_expression(&class_body(prelude, class), |expr: &Expr| {
        if let Expr::Attribute(field) = expr
            && field.ctx.is_store()
            && field.value.as_name_expr().is_some_and(|owner| owner.id == "self")
            && !field.attr.starts_with('_')
        {
            fields.insert(field.attr.to_string());
        }
    });
    fields
}
