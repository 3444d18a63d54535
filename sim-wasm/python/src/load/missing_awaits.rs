//! Finds the calls in a learner's code that lack `await`.

use crate::api::{ApiEntry, NODE_PAGE};
use crate::syntax::edits::{TextEdit, insert, location_arguments};
use crate::syntax::text::SourceText;
use ruff_python_ast::visitor::{Visitor, walk_stmt};
use ruff_python_ast::{Expr, ExprCall, Stmt};
use ruff_text_size::Ranged;
use std::collections::BTreeSet;

/// The interpreter doesn't warn about a missing `await`, so a warning is inserted.
pub struct MissingAwaits<'a> {
    source: SourceText<'a>,
    awaitables: &'a BTreeSet<String>,
    edits: Vec<TextEdit>,
}

/// Awaitable methods that the name alone identifies, because no built-in type has a method of that name.
const AWAITABLE_METHODS: [&str; 4] = ["sync", "pbkdf2", "slow_hash", "writable"];

impl<'a> MissingAwaits<'a> {
    /// Returns the edits for a source. `awaitables` comes from [`awaitable_names`].
    pub fn collect(
        source: SourceText<'a>,
        body: &'a [Stmt],
        awaitables: &'a BTreeSet<String>,
    ) -> Vec<TextEdit> {
        let mut workarounds = Self { source, awaitables, edits: Vec::new() };
        workarounds.visit_body(body);
        workarounds.edits
    }

    /// Returns the name of the called function if its result must be awaited.
    fn awaitable_name(&self, call: &'a ExprCall) -> Option<&'a str> {
        match &*call.func {
            Expr::Name(name) => Some(name.id.as_str()).filter(|name| self.awaitables.contains(*name)),
            Expr::Attribute(attribute) => {
                Some(attribute.attr.as_str()).filter(|name| AWAITABLE_METHODS.contains(name))
            }
            _ => None,
        }
    }
}

impl<'a> Visitor<'a> for MissingAwaits<'a> {
    fn visit_stmt(&mut self, stmt: &'a Stmt) {
        if let Stmt::Expr(statement) = stmt
            && let Expr::Call(call) = &*statement.value
            && let Some(name) = self.awaitable_name(call)
        {
            let location = location_arguments(self.source, stmt.range().start());
            insert(&mut self.edits, stmt.range().end(), format!(";_sim_unawaited(\"{name}\", {location})"));
        }
        walk_stmt(self, stmt);
    }
}

/// Returns the functions whose result must be awaited: the program's own `async def`s, and those of `sim`
/// under their local names.
pub fn awaitable_names<'a>(
    files: impl IntoIterator<Item = &'a [Stmt]>,
    local_names: &[(String, String)],
) -> BTreeSet<String> {
    let is_awaited = |name: &str| NODE_PAGE.entry(name).is_some_and(ApiEntry::is_awaitable);
    let imported = local_names.iter().filter(|(name, _)| is_awaited(name));
    let mut functions = FunctionNames::default();
    files.into_iter().for_each(|body| functions.visit_body(body));
    let own = functions.asynchronous.difference(&functions.synchronous).map(|name| (*name).to_owned());
    imported.map(|(_, local_name)| local_name.clone()).chain(own).collect()
}

#[derive(Default)]
struct FunctionNames<'a> {
    asynchronous: BTreeSet<&'a str>,
    synchronous: BTreeSet<&'a str>,
}

impl<'a> Visitor<'a> for FunctionNames<'a> {
    fn visit_stmt(&mut self, stmt: &'a Stmt) {
        if let Stmt::FunctionDef(function) = stmt {
            let names = if function.is_async { &mut self.asynchronous } else { &mut self.synchronous };
            names.insert(function.name.id.as_str());
        }
        walk_stmt(self, stmt);
    }
}
