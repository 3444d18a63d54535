//! Tracks the local names around an expression, so that a variable named `next` isn't taken for the built-in.

use crate::syntax::bindings::ScopeBindings;
use ruff_python_ast::visitor::Visitor;
use ruff_python_ast::{Comprehension, Expr, Parameters, Stmt};
use std::collections::BTreeSet;

#[derive(Default)]
pub struct ScopeStack(Vec<(ScopeKind, BTreeSet<String>)>);

#[derive(PartialEq, Eq)]
enum ScopeKind {
    Class,
    Function,
    Comprehension,
}

impl ScopeStack {
    pub fn binds(&self, name: &str) -> bool {
        let mut is_in_function = false;
        self.0.iter().rev().any(|(kind, names)| {
            is_in_function |= *kind == ScopeKind::Function;
            // A method doesn't see the names of its class.
            names.contains(name) && !(is_in_function && *kind == ScopeKind::Class)
        })
    }

    pub fn is_top_level(&self) -> bool {
        self.0.iter().all(|(kind, _)| *kind == ScopeKind::Comprehension)
    }

    /// Enters the statement's scope if it has one, and returns the depth for [`Self::leave`].
    pub fn enter_statement(&mut self, stmt: &Stmt) -> usize {
        let depth = self.0.len();
        match stmt {
            Stmt::FunctionDef(function) => {
                self.enter_function(ScopeBindings::of(&function.body), Some(&function.parameters));
            }
            Stmt::ClassDef(class) => self.0.push((ScopeKind::Class, ScopeBindings::of(&class.body).bound)),
            _ => {}
        }
        depth
    }

    /// Enters the expression's scope if it has one, and returns the depth for [`Self::leave`].
    pub fn enter_expression(&mut self, expr: &Expr) -> usize {
        let depth = self.0.len();
        let mut bindings = ScopeBindings::default();
        if let Expr::Lambda(lambda) = expr {
            bindings.visit_expr(&lambda.body);
            self.enter_function(bindings, lambda.parameters.as_deref());
        } else if let clauses @ [_, ..] = for_clauses(expr) {
            clauses.iter().for_each(|clause| bindings.visit_expr(&clause.target));
            self.0.push((ScopeKind::Comprehension, bindings.bound));
        }
        depth
    }

    pub fn leave(&mut self, depth: usize) {
        self.0.truncate(depth);
    }

    fn enter_function(&mut self, mut bindings: ScopeBindings, parameters: Option<&Parameters>) {
        bindings.bound.extend(parameters.into_iter().flatten().map(|parameter| parameter.name().to_string()));
        self.0.push((ScopeKind::Function, bindings.bound));
    }
}

/// Returns the clauses of a comprehension or generator expression, and none for other expressions.
pub fn for_clauses(expr: &Expr) -> &[Comprehension] {
    match expr {
        Expr::ListComp(comprehension) => &comprehension.generators,
        Expr::SetComp(comprehension) => &comprehension.generators,
        Expr::DictComp(comprehension) => &comprehension.generators,
        Expr::Generator(generator) => &generator.generators,
        _ => &[],
    }
}
