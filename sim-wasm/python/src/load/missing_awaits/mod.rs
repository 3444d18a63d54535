//! Finds the calls in a learner's code that lack `await`, because the interpreter doesn't warn about them.
//!
//! - `lost_calls` lists them: `callees` knows that a call returns a coroutine, and `fate` that nothing can await it.
//!   Only their notes can lead a verdict.
//! - A call that is a whole statement gets an edit instead, whose note is an event of the trace.

mod callees;
mod fate;
mod lost_calls;

use crate::load::imports::ImportedName;
pub use lost_calls::{LostCall, plain_def_advice};

use crate::api::{ApiEntry, NODE_PAGE};
use crate::syntax::edits::{TextEdit, insert, location_arguments};
use crate::syntax::index::SyntaxIndex;
use crate::syntax::text::SourceText;
use callees::ProgramIndex;
use ruff_python_ast::visitor::{Visitor, walk_stmt};
use ruff_python_ast::{Expr, ExprCall, Stmt};
use ruff_text_size::{Ranged, TextRange};
use std::collections::BTreeSet;

/// Inserts a warning after each dropped call.
pub struct MissingAwaits<'a> {
    source: SourceText<'a>,
    awaitables: &'a BTreeSet<String>,
    lost_calls: &'a mut Vec<LostCall>,
    edits: Vec<TextEdit>,
}

/// Awaitable methods that the name alone identifies, because no built-in type has a method of that name.
const AWAITABLE_METHODS: [&str; 4] = ["sync", "pbkdf2", "slow_hash", "writable"];

impl<'a> MissingAwaits<'a> {
    /// Returns the edits for a source. `awaitables` comes from [`awaitable_names`]. A call that gets an edit is
    /// removed from `lost_calls`, so that it is reported once.
    pub fn collect(
        source: SourceText<'a>,
        body: &'a [Stmt],
        awaitables: &'a BTreeSet<String>,
        lost_calls: &'a mut Vec<LostCall>,
    ) -> Vec<TextEdit> {
        let mut workarounds = Self { source, awaitables, lost_calls, edits: Vec::new() };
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
            let is_proved = self.lost_calls.iter().any(|lost| lost.range == call.range() && lost.is_proved);
            self.lost_calls.retain(|lost| lost.range != call.range());
            let doubt = if is_proved { "" } else { ", is_proved=False" };
            let warning = format!(";_sim_unawaited(\"{name}\", {location}{doubt})");
            insert(&mut self.edits, stmt.range().end(), warning);
        }
        walk_stmt(self, stmt);
    }
}

/// Indexes a file without its `omitted` functions.
pub fn index_without<'a>(source: SourceText<'a>, body: &'a [Stmt], omitted: &[TextRange]) -> SyntaxIndex<'a> {
    let is_kept = |range: TextRange| !omitted.iter().any(|function| function.contains_range(range));
    let mut file = SyntaxIndex::new(source, body);
    file.statements.retain(|stmt| is_kept(stmt.range()));
    file.expressions.retain(|expr| is_kept(expr.range()));
    file.functions.retain(|function| is_kept(function.name.range));
    file
}

/// Returns the lost calls of each file. The first `module_count` files are the learner's modules.
pub fn find_lost_calls<'a>(
    files: &'a [SyntaxIndex<'a>],
    module_count: usize,
    local_names: &'a [ImportedName],
) -> Vec<Vec<LostCall>> {
    let program = ProgramIndex { files, module_count, sim_awaitables: sim_awaitables(local_names).collect() };
    files.iter().map(|file| lost_calls::lost_calls(&program, file)).collect()
}

fn sim_awaitables(local_names: &[ImportedName]) -> impl Iterator<Item = &str> {
    let is_awaited = |name: &str| NODE_PAGE.entry(name).is_some_and(ApiEntry::is_awaitable);
    local_names.iter().filter(move |name| is_awaited(&name.canonical)).map(|name| name.local.as_str())
}

/// Returns the functions whose result must be awaited: the program's own `async def`s, and those of `sim`
/// under their local names.
pub fn awaitable_names<'a>(
    files: impl IntoIterator<Item = &'a [Stmt]>,
    local_names: &[ImportedName],
) -> BTreeSet<String> {
    let mut functions = FunctionNames::default();
    files.into_iter().for_each(|body| functions.visit_body(body));
    let own = functions.asynchronous.difference(&functions.synchronous).map(|name| (*name).to_owned());
    sim_awaitables(local_names).map(str::to_owned).chain(own).collect()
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
