//! What is put into an author's text before it runs, always without moving a line, so that every error
//! points at what its author wrote.

use crate::api::{ApiEntry, NODE_PAGE};
use crate::source::SourceText;
use ruff_python_ast::visitor::{Visitor, walk_expr, walk_stmt};
use ruff_python_ast::{Expr, ExprCall, Stmt};
use ruff_text_size::{Ranged, TextRange, TextSize};
use std::collections::BTreeSet;

/// A range of the text, and what comes in its place.
pub type TextEdit = (TextRange, String);

/// The source with each range replaced; ranges are apart from each other.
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

/// The edits with these ranges blanked out, line for line.
pub fn blank_out(text: &str, ranges: &[TextRange], mut edits: Vec<TextEdit>) -> Vec<TextEdit> {
    edits.retain(|(edited, _)| !ranges.iter().any(|range| range.contains_range(*edited)));
    edits.extend(ranges.iter().map(|range| (*range, "\n".repeat(text[*range].matches('\n').count()))));
    edits
}

fn insert(edits: &mut Vec<TextEdit>, at: TextSize, text: String) {
    edits.push((TextRange::empty(at), text));
}

/// A place in the source as it is told to the host: its line, from 1, and the name of a given file.
fn location_arguments(source: SourceText<'_>, at: TextSize) -> String {
    let line = source.position(at.to_usize()).0;
    source.file.map_or_else(|| line.to_string(), |file| format!("{line}, {file:?}"))
}

// ---- loops that count their rounds -----------------------------------------------------------------

/// Puts a call of `_sim_tick(line)` into every round of every loop: slow, and good for one thing,
/// finding the loop that does not end.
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

    /// Ticks whenever the expression is evaluated, which keeps its value.
    fn wrap(&mut self, expression: &Expr, tick: &str) {
        insert(&mut self.edits, expression.range().start(), format!("{tick} or ("));
        insert(&mut self.edits, expression.range().end(), ")".to_owned());
    }

    /// Ticks whenever a body begins.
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

/// Whether a statement may follow another on the same line.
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

// ---- what the interpreter lacks or would not tell --------------------------------------------------

/// Makes up for what the interpreter cannot do: exceptions take one text there, so whatever else they
/// are given becomes one; and a call that should have been awaited is told of.
pub struct Workarounds<'a> {
    source: SourceText<'a>,
    awaitables: &'a BTreeSet<String>,
    edits: Vec<TextEdit>,
}

/// Methods that give something to await, and whose names nothing else has.
const AWAITABLE_METHODS: [&str; 3] = ["sync", "slow_hash", "writable"];

/// Exceptions that the interpreter has built in.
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
    /// The repairs of a source with these statements; `awaited` as from [`awaited`].
    pub fn collect(
        source: SourceText<'a>,
        body: &'a [Stmt],
        awaitables: &'a BTreeSet<String>,
    ) -> Vec<TextEdit> {
        let mut workarounds = Self { source, awaitables, edits: Vec::new() };
        workarounds.visit_body(body);
        workarounds.edits
    }

    /// What is called, if it gives something to await.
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

/// What a program of these files must await: the functions of `sim` that wait, by the names that `known_as` gives them,
/// and the program's own `async def`s.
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

/// The functions of a source by name: those that wait, and the others.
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

/// Lets the timers that given code starts at its top level find their function by name when they fire, so that a later
/// file may define it: `every(100, gossip)` becomes `every(100, lambda: gossip())`.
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

/// What an import leaves behind, on as many lines as it took.
pub fn replace_import(source: &str, range: TextRange, mut assignments: Vec<String>) -> TextEdit {
    let lines = "\n".repeat(source[range].matches('\n').count());
    let has_next_statement =
        source[range.end().to_usize()..].trim_start_matches([' ', '\t']).starts_with(';');
    if has_next_statement
        && let Some((name, value)) = assignments.last().and_then(|last| last.split_once('='))
    {
        // The lines are kept inside brackets, or what follows would begin one of its own.
        let last = format!("{name}=({value}{lines})");
        assignments.pop();
        assignments.push(last);
        return (range, assignments.join(";"));
    }
    let text = if assignments.is_empty() { "pass".to_owned() } else { assignments.join(";") };
    (range, text + &lines)
}
