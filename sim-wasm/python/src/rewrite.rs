//! Rewrites a source before it runs. No edit moves a line, so every error points at the line that the author
//! wrote.

use crate::api::{ApiEntry, NODE_PAGE};
use crate::source::SourceText;
use ruff_python_ast::visitor::{Visitor, walk_expr, walk_stmt};
use ruff_python_ast::{Expr, ExprCall, Stmt};
use ruff_text_size::{Ranged, TextRange, TextSize};
use std::collections::BTreeSet;

/// A range of the text and its replacement.
pub type TextEdit = (TextRange, String);

/// Applies the edits, which must not overlap.
pub fn apply(source: &str, mut edits: Vec<TextEdit>) -> String {
    edits.sort_by_key(|(range, _)| (range.start(), range.end()));
    let mut text = String::with_capacity(source.len());
    let mut copied = 0;
    for (range, replacement) in &edits {
        text.push_str(&source[copied..range.start().to_usize()]);
        text.push_str(replacement);
        copied = range.end().to_usize();
    }
    text.push_str(&source[copied..]);
    text
}

/// Adds edits that replace `ranges` with empty lines, and drops the edits inside those ranges.
pub fn blank_out(text: &str, ranges: &[TextRange], mut edits: Vec<TextEdit>) -> Vec<TextEdit> {
    edits.retain(|(edited, _)| !ranges.iter().any(|range| range.contains_range(*edited)));
    edits.extend(ranges.iter().map(|range| (*range, "\n".repeat(text[*range].matches('\n').count()))));
    edits
}

fn insert(edits: &mut Vec<TextEdit>, at: TextSize, text: String) {
    edits.push((TextRange::empty(at), text));
}

/// Formats a location as arguments of a host call: the line, counted from 1, and the name of a given file.
fn location_arguments(source: SourceText<'_>, at: TextSize) -> String {
    let line = source.position(at.to_usize()).0;
    source.file.map_or_else(|| line.to_string(), |file| format!("{line}, {file:?}"))
}

/// Inserts `_sim_tick(line)` into every loop iteration. This is slow, so only the replay that locates an
/// endless loop uses it.
pub struct LoopInstrumenter<'a> {
    source: SourceText<'a>,
    pub edits: Vec<TextEdit>,
}

impl<'a> LoopInstrumenter<'a> {
    pub const fn new(source: SourceText<'a>) -> Self {
        Self { source, edits: Vec::new() }
    }

    fn tick(&self, stmt: &Stmt) -> String {
        format!("_sim_tick({})", location_arguments(self.source, stmt.range().start()))
    }

    /// Ticks whenever the expression is evaluated, without changing its value.
    fn wrap(&mut self, expression: &Expr, tick: &str) {
        insert(&mut self.edits, expression.range().start(), format!("{tick} or ("));
        insert(&mut self.edits, expression.range().end(), ")".to_owned());
    }

    /// Ticks whenever execution enters the body.
    fn instrument_body(&mut self, body: &[Stmt], tick: &str) {
        match body.first() {
            Some(Stmt::If(block)) => self.wrap(&block.test, tick),
            Some(Stmt::While(block)) => self.wrap(&block.test, tick),
            Some(Stmt::For(block)) if !block.is_async => self.wrap(&block.iter, tick),
            Some(Stmt::Match(block)) => self.wrap(&block.subject, tick),
            Some(Stmt::Try(block)) => self.instrument_body(&block.body, tick),
            Some(first) if may_follow_semicolon(first) => {
                insert(&mut self.edits, first.range().start(), format!("{tick};"));
            }
            _ => {}
        }
    }
}

impl<'a> Visitor<'a> for LoopInstrumenter<'a> {
    fn visit_stmt(&mut self, stmt: &'a Stmt) {
        match stmt {
            Stmt::While(block) => {
                let tick = self.tick(stmt);
                self.wrap(&block.test, &tick);
            }
            Stmt::For(block) => {
                let tick = self.tick(stmt);
                self.instrument_body(&block.body, &tick);
            }
            _ => {}
        }
        walk_stmt(self, stmt);
    }
}

const fn may_follow_semicolon(stmt: &Stmt) -> bool {
    matches!(
        stmt,
        Stmt::Expr(_)
            | Stmt::Assign(_)
            | Stmt::AugAssign(_)
            | Stmt::AnnAssign(_)
            | Stmt::Return(_)
            | Stmt::Pass(_)
            | Stmt::Break(_)
            | Stmt::Continue(_)
            | Stmt::Raise(_)
            | Stmt::Assert(_)
    )
}

/// Works around two gaps in the interpreter. Its exceptions accept only one string, so other arguments are
/// converted. It also doesn't warn about a missing `await`, so a warning is inserted.
pub struct Workarounds<'a> {
    source: SourceText<'a>,
    awaitables: &'a BTreeSet<String>,
    edits: Vec<TextEdit>,
}

/// Awaitable methods that the name alone identifies, because no built-in type has a method of that name.
const AWAITABLE_METHODS: [&str; 4] = ["sync", "pbkdf2", "slow_hash", "writable"];

/// The interpreter's built-in exceptions.
const EXCEPTIONS: &[&str] = &[
    "ArithmeticError",
    "AssertionError",
    "AttributeError",
    "BaseException",
    "ConnectionError",
    "ConnectionRefusedError",
    "ConnectionResetError",
    "Exception",
    "FileNotFoundError",
    "ImportError",
    "IndexError",
    "KeyError",
    "KeyboardInterrupt",
    "LookupError",
    "NameError",
    "NotImplementedError",
    "OSError",
    "OverflowError",
    "PermissionError",
    "RecursionError",
    "RuntimeError",
    "StopIteration",
    "SystemExit",
    "TimeoutError",
    "TypeError",
    "ValueError",
    "ZeroDivisionError",
];

impl<'a> Workarounds<'a> {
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

    fn stringify_exception_arguments(&mut self, call: &ExprCall) {
        let Expr::Name(name) = &*call.func else { return };
        let arguments = &call.arguments;
        let is_text = matches!(&*arguments.args, [Expr::StringLiteral(_) | Expr::FString(_)]);
        if is_text || arguments.args.is_empty() || !arguments.keywords.is_empty() {
            return;
        }
        if EXCEPTIONS.contains(&name.id.as_str()) {
            let parentheses = arguments.range();
            insert(&mut self.edits, parentheses.start() + TextSize::from(1), "_sim_text(".to_owned());
            insert(&mut self.edits, parentheses.end() - TextSize::from(1), ")".to_owned());
        }
    }
}

impl<'a> Visitor<'a> for Workarounds<'a> {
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

    fn visit_expr(&mut self, expr: &'a Expr) {
        if let Expr::Call(call) = expr {
            self.stringify_exception_arguments(call);
        }
        walk_expr(self, expr);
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

/// Rewrites a top-level `every(100, gossip)` in given code to `every(100, lambda: gossip())`, so that a later
/// file can define the function.
pub fn late_bind_timers(body: &[Stmt]) -> Vec<TextEdit> {
    let mut edits = Vec::new();
    for stmt in body {
        if let Stmt::Expr(statement) = stmt
            && let Expr::Call(call) = &*statement.value
            && let Expr::Name(timer) = &*call.func
            && ["every", "after"].contains(&timer.id.as_str())
            && let [_, function @ Expr::Name(_)] = &*call.arguments.args
        {
            insert(&mut edits, function.range().start(), "lambda: ".to_owned());
            insert(&mut edits, function.range().end(), "()".to_owned());
        }
    }
    edits
}

/// Replaces an import with assignments that span the same number of lines.
pub fn replace_import(source: &str, range: TextRange, mut assignments: Vec<String>) -> TextEdit {
    let lines = "\n".repeat(source[range].matches('\n').count());
    let has_next_statement =
        source[range.end().to_usize()..].trim_start_matches([' ', '\t']).starts_with(';');
    if has_next_statement
        && let Some((name, value)) = assignments.last().and_then(|last| last.split_once('='))
    {
        // The line breaks go inside brackets, or the following `;` would start a line.
        let last = format!("{name}=({value}{lines})");
        assignments.pop();
        assignments.push(last);
        return (range, assignments.join(";"));
    }
    let text = if assignments.is_empty() { "pass".to_owned() } else { assignments.join(";") };
    (range, text + &lines)
}
