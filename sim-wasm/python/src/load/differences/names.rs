//! Says what the names of a file stand for: the values that it assigns, its classes, and what it imports.

use super::kinds::{FileKinds, TargetValue, ValueKind, assignments};
use super::{SyntaxIndex, called_name};
use ruff_python_ast::{Expr, ExprCall, Stmt, StmtClassDef};
use ruff_text_size::{Ranged, TextRange};
use std::collections::{BTreeMap, BTreeSet};

/// All keys but those of `classes` and `imports` are places (see [`FileKinds::place`]).
pub struct FileNames<'a> {
    kinds: &'a FileKinds,
    values: BTreeMap<&'a str, Vec<&'a Expr>>,
    deletions: BTreeMap<&'a str, Vec<TextRange>>,
    /// The lists that a loop over a set appends to.
    filled_from_set: BTreeSet<&'a str>,
    reordered: BTreeSet<&'a str>,
    classes: BTreeMap<&'a str, &'a StmtClassDef>,
    /// Maps `b` to `a.c` after `from a import c as b`.
    imports: BTreeMap<&'a str, String>,
}

impl<'a> FileNames<'a> {
    pub fn of(file: &SyntaxIndex<'a>, kinds: &'a FileKinds) -> Self {
        let mut names = Self {
            kinds,
            values: BTreeMap::new(),
            deletions: BTreeMap::new(),
            filled_from_set: BTreeSet::new(),
            reordered: BTreeSet::new(),
            classes: BTreeMap::new(),
            imports: BTreeMap::new(),
        };
        let mut loop_over_set = TextRange::default();
        for stmt in &file.statements {
            let is_in_loop = loop_over_set.contains_range(stmt.range());
            match stmt {
                Stmt::For(block) if kinds.kind(&block.iter) == ValueKind::Set && !is_in_loop => {
                    loop_over_set = block.range
                }
                Stmt::Expr(line) if let Expr::Call(call) = &*line.value => names.add_call(call, is_in_loop),
                _ => names.add_bindings(stmt),
            }
        }
        names
    }

    fn add_call(&mut self, call: &ExprCall, is_in_loop_over_set: bool) {
        let receiver = call.func.as_attribute_expr().and_then(|method| self.kinds.place(&method.value));
        match (called_name(call), &*call.arguments.args) {
            ("append", _) if is_in_loop_over_set => self.filled_from_set.extend(receiver),
            ("sort", _) => self.reordered.extend(receiver),
            ("heapify" | "shuffle", [items]) => self.reordered.extend(self.kinds.place(items)),
            _ => {}
        }
    }

    fn add_bindings(&mut self, stmt: &'a Stmt) {
        let kinds = self.kinds;
        for TargetValue { target, value } in assignments(stmt) {
            if let Some(place) = kinds.place(target)
                && !value.is_none_literal_expr()
            {
                self.values.entry(place).or_default().push(value);
            }
        }
        match stmt {
            Stmt::ClassDef(class) => self.classes.extend([(class.name.as_str(), class)]),
            Stmt::Delete(delete) => {
                let variables = delete.targets.iter().filter(|target| target.is_name_expr());
                for place in variables.filter_map(|variable| kinds.place(variable)) {
                    self.deletions.entry(place).or_default().push(delete.range);
                }
            }
            Stmt::Import(import) => {
                for alias in &import.names {
                    let package = alias.name.split('.').next().unwrap_or_default();
                    match &alias.asname {
                        Some(local) => self.imports.insert(local.as_str(), alias.name.to_string()),
                        None => self.imports.insert(package, package.to_owned()),
                    };
                }
            }
            Stmt::ImportFrom(import) => {
                let module = import.module.as_deref().unwrap_or_default();
                for alias in &import.names {
                    let local = alias.asname.as_ref().unwrap_or(&alias.name);
                    self.imports.insert(local.as_str(), format!("{module}.{}", alias.name));
                }
            }
            _ => {}
        }
    }

    fn values(&self, expr: &Expr) -> &[&'a Expr] {
        self.kinds.place(expr).and_then(|place| self.values.get(place)).map_or(&[], Vec::as_slice)
    }

    pub fn only_value(&self, expr: &Expr) -> Option<&'a Expr> {
        if let [only] = self.values(expr) { Some(only) } else { None }
    }

    /// Returns whether the expression passes a test, or is a variable or field whose values all do.
    pub fn holds(&self, expr: &'a Expr, test: impl Fn(&'a Expr) -> bool) -> bool {
        let values = self.values(expr);
        test(expr) || (!values.is_empty() && values.iter().all(|value| test(value)))
    }

    pub fn starts_as(&self, variable: &Expr, test: impl Fn(&'a Expr) -> bool) -> bool {
        self.values(variable).first().is_some_and(|value| test(value))
    }

    pub fn deletion_before(&self, variable: &Expr) -> Option<TextRange> {
        let deletions = self.deletions.get(self.kinds.place(variable)?)?;
        deletions.iter().rev().copied().find(|deletion| deletion.end() <= variable.start())
    }

    pub fn is_filled_from_set(&self, list: &Expr) -> bool {
        self.kinds.place(list).is_some_and(|place| self.filled_from_set.contains(place))
    }

    pub fn is_reordered(&self, list: &Expr) -> bool {
        self.kinds.place(list).is_some_and(|place| self.reordered.contains(place))
    }

    pub fn class(&self, name: &Expr) -> Option<&'a StmtClassDef> {
        self.classes.get(name.as_name_expr()?.id.as_str()).copied()
    }

    pub fn imports(&self, path: &str) -> bool {
        self.imports.values().any(|imported| imported == path)
    }

    /// Returns the full name of something imported, such as `math.exp`. A call has the name of its function.
    pub fn path(&self, expr: &Expr) -> Option<String> {
        let mut expr = expr.as_call_expr().map_or(expr, |call| &call.func);
        let mut attributes = Vec::new();
        while let Expr::Attribute(attribute) = expr {
            attributes.push(attribute.attr.as_str());
            expr = &attribute.value;
        }
        // A local variable may have the name of a module.
        let name = self.kinds.place(expr).filter(|_| expr.is_name_expr())?;
        let (name, is_local) = name.split_once('@').map_or((name, false), |(name, _)| (name, true));
        attributes.push(self.imports.get(name).filter(|_| !is_local || self.values(expr).is_empty())?);
        attributes.reverse();
        Some(attributes.join("."))
    }
}
