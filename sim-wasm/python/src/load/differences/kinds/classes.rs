//! Collects facts about the instances of a class from its definition.

use super::ProgramKinds;
use crate::syntax::scan::{for_each_expression, last_name, methods_of};
use ruff_python_ast::{Expr, Stmt, StmtClassDef};
use std::collections::BTreeSet;

impl ProgramKinds {
    pub(super) fn add_class(&mut self, class: &StmtClassDef) {
        self.has_lookalike_keys |= is_hashable(class) && compares_only_some_fields(class);
    }
}

fn has_option(call: &Expr, name: &str, value: bool) -> bool {
    let option = call.as_call_expr().and_then(|call| call.arguments.find_keyword(name));
    option.is_some_and(|option| matches!(&option.value, Expr::BooleanLiteral(flag) if flag.value == value))
}

fn is_hashable(class: &StmtClassDef) -> bool {
    let mut decorators = class.decorator_list.iter().map(|decorator| &decorator.expression);
    methods_of(class).any(|method| &method.name == "__hash__")
        || decorators.any(|call| has_option(call, "frozen", true) || has_option(call, "unsafe_hash", true))
}

fn compares_only_some_fields(class: &StmtClassDef) -> bool {
    let mut declared = class.body.iter().filter_map(Stmt::as_ann_assign_stmt);
    let Some(equality) = methods_of(class).find(|method| &method.name == "__eq__") else {
        return declared
            .any(|field| field.value.as_ref().is_some_and(|value| has_option(value, "compare", false)));
    };
    let mut ignored: BTreeSet<String> =
        declared.filter_map(|field| last_name(&field.target)).map(str::to_owned).collect();
    for_each_expression(&class.body, |expr| {
        ignored.extend(
            expr.as_attribute_expr().filter(|field| field.ctx.is_store()).map(|field| field.attr.to_string()),
        );
    });
    let mut folds_case = false;
    for_each_expression(&equality.body, |expr| {
        if let Expr::Attribute(field) = expr {
            ignored.remove(field.attr.as_str());
            folds_case |= matches!(&*field.attr, "lower" | "upper" | "casefold");
        }
    });
    folds_case || !ignored.is_empty()
}
