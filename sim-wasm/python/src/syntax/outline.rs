//! Finds the names that a source defines and uses at its top level. [`crate::load::program`] needs them to combine
//! files.

use ruff_python_ast::visitor::{Visitor, walk_expr, walk_stmt};
use ruff_python_ast::{Expr, ExprContext, Parameters, Stmt, StmtFunctionDef};
use ruff_text_size::TextRange;
use std::collections::BTreeSet;

#[derive(Debug, Default)]
pub struct Outline<'a> {
    /// Each function's name and text range, including its decorators.
    pub functions: Vec<(&'a str, TextRange)>,
    /// The handlers and timers that the source registers, such as `on("read")`, `start` and `every`.
    pub registrations: BTreeSet<String>,
    /// The names bound at the top level.
    pub definitions: BTreeSet<String>,
    /// The names that the source uses but never binds.
    pub free_names: BTreeSet<&'a str>,
}

impl<'a> Outline<'a> {
    pub fn of(body: &'a [Stmt]) -> Self {
        let mut outline = Self { definitions: assigned_names(body), ..Self::default() };
        for stmt in body {
            let mut uses = NameUses::default();
            uses.visit_stmt(stmt);
            outline.free_names.extend(uses.unbound());
            match stmt {
                Stmt::FunctionDef(function) => outline.add_function(function),
                Stmt::ClassDef(class) => _ = outline.definitions.insert(class.name.id.to_string()),
                Stmt::Import(import) => import.names.iter().for_each(|alias| outline.add_import(alias)),
                Stmt::ImportFrom(import) => import.names.iter().for_each(|alias| outline.add_import(alias)),
                Stmt::Expr(statement) => outline.registrations.extend(timer_name(&statement.value)),
                _ => {}
            }
        }
        outline.free_names.retain(|name| !outline.definitions.contains(*name));
        outline
    }

    fn add_function(&mut self, function: &'a StmtFunctionDef) {
        self.functions.push((function.name.as_str(), function.range));
        self.definitions.insert(function.name.id.to_string());
        for decorator in &function.decorator_list {
            self.registrations.extend(registration(&decorator.expression));
        }
    }

    fn add_import(&mut self, alias: &ruff_python_ast::Alias) {
        self.definitions.insert(alias.asname.as_ref().unwrap_or(&alias.name).id.to_string());
    }
}

/// Returns `on("read")` for `@node.on("read")`, and `start` for `@node.start`.
fn registration(decorator: &Expr) -> Option<String> {
    match decorator {
        Expr::Attribute(attribute) => Some(attribute.attr.to_string()),
        Expr::Call(call) => {
            let kind = registration(&call.func)?;
            let Some(Expr::StringLiteral(message_type)) = call.arguments.args.first() else {
                return Some(kind);
            };
            Some(format!("{kind}({:?})", message_type.value.to_str()))
        }
        _ => None,
    }
}

/// Returns `every` or `after` if the statement calls that function.
fn timer_name(statement: &Expr) -> Option<String> {
    let Expr::Call(call) = statement else { return None };
    let Expr::Name(name) = &*call.func else { return None };
    ["every", "after"].contains(&name.id.as_str()).then(|| name.id.to_string())
}

/// The names that a statement uses and binds, including those in nested functions.
#[derive(Default)]
struct NameUses<'a> {
    used: BTreeSet<&'a str>,
    bound: BTreeSet<&'a str>,
    global: BTreeSet<&'a str>,
}

impl<'a> NameUses<'a> {
    fn unbound(self) -> impl Iterator<Item = &'a str> {
        let Self { used, bound, global } = self;
        let is_free = move |name: &&str| global.contains(name) || !bound.contains(name);
        used.into_iter().filter(is_free)
    }

    fn parameters(&mut self, parameters: &'a Parameters) {
        self.bound.extend(parameters.iter().map(|parameter| parameter.name().as_str()));
    }
}

impl<'a> Visitor<'a> for NameUses<'a> {
    fn visit_stmt(&mut self, stmt: &'a Stmt) {
        match stmt {
            Stmt::FunctionDef(function) => {
                self.bound.insert(function.name.as_str());
                self.parameters(&function.parameters);
            }
            Stmt::Global(global) => {
                self.global.extend(global.names.iter().map(|name| name.as_str()));
                self.used.extend(global.names.iter().map(|name| name.as_str()));
            }
            Stmt::Import(import) => {
                let names = import.names.iter().map(|alias| alias.asname.as_ref().unwrap_or(&alias.name));
                self.bound.extend(names.map(|name| name.as_str()));
            }
            Stmt::ImportFrom(import) => {
                let names = import.names.iter().map(|alias| alias.asname.as_ref().unwrap_or(&alias.name));
                self.bound.extend(names.map(|name| name.as_str()));
            }
            Stmt::Try(block) => {
                for handler in &block.handlers {
                    let ruff_python_ast::ExceptHandler::ExceptHandler(handler) = handler;
                    self.bound.extend(handler.name.as_ref().map(|name| name.as_str()));
                }
            }
            _ => {}
        }
        walk_stmt(self, stmt);
    }

    fn visit_expr(&mut self, expr: &'a Expr) {
        match expr {
            Expr::Name(name) if name.ctx == ExprContext::Store => _ = self.bound.insert(name.id.as_str()),
            Expr::Name(name) => _ = self.used.insert(name.id.as_str()),
            Expr::Lambda(lambda) => {
                if let Some(parameters) = &lambda.parameters {
                    self.parameters(parameters);
                }
            }
            _ => {}
        }
        walk_expr(self, expr);
    }
}

/// Returns the variables assigned in a body and its nested blocks, but not in functions or classes.
pub fn assigned_names(body: &[Stmt]) -> BTreeSet<String> {
    let mut names = AssignedNames(BTreeSet::new());
    names.visit_body(body);
    names.0
}

struct AssignedNames(BTreeSet<String>);

impl<'a> Visitor<'a> for AssignedNames {
    fn visit_stmt(&mut self, stmt: &'a Stmt) {
        match stmt {
            Stmt::FunctionDef(_) | Stmt::ClassDef(_) => {}
            Stmt::Assign(assign) => assign.targets.iter().for_each(|target| self.target(target)),
            Stmt::AnnAssign(assign) => self.target(&assign.target),
            Stmt::AugAssign(assign) => self.target(&assign.target),
            Stmt::For(block) => {
                self.target(&block.target);
                walk_stmt(self, stmt);
            }
            _ => walk_stmt(self, stmt),
        }
    }
}

impl AssignedNames {
    fn target(&mut self, target: &Expr) {
        match target {
            Expr::Name(name) => {
                self.0.insert(name.id.to_string());
            }
            Expr::Tuple(tuple) => tuple.elts.iter().for_each(|item| self.target(item)),
            Expr::List(list) => list.elts.iter().for_each(|item| self.target(item)),
            _ => {}
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use ruff_python_parser::parse_module;

    #[test]
    fn free_names_are_used_but_not_bound() {
        let source = "from sim import node, send\nseen = []\n\n\n@node.on(\"gossip\")\n@node.start\ndef gossip(msg):\n    global total\n    total = 1\n    seen.append(msg)\n    for peer in peers():\n        send(peer, [part for part in parts])\n\n\nevery(5, gossip)\n";
        let module = parse_module(source).unwrap().into_syntax();
        let outline = Outline::of(&module.body);
        assert_eq!(
            outline.free_names.iter().copied().collect::<Vec<_>>(),
            ["every", "parts", "peers", "total"]
        );
        assert_eq!(outline.registrations.iter().collect::<Vec<_>>(), ["every", "on(\"gossip\")", "start"]);
        let (_, range) = outline.functions[0];
        assert!(source[range].starts_with("@node.on") && source[range].ends_with("parts])"));
    }
}
