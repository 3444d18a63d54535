//! Makes the statements of functions report themselves. These edits come after all others, so the program behaves as
//! it does without them. They move no line, because tracebacks don't count a "\r" as a line break.

use super::recorder::RecorderScope;
use crate::load::own_files::variable_expression;
use crate::load::script::PythonScript;
use crate::run::node_program::NodeProgram;
use crate::syntax::bindings::ScopeBindings;
use crate::syntax::edits::{TextEdit, apply, insert, may_follow_semicolon};
use crate::syntax::scan::{for_each_expression, line_before};
use ruff_python_ast::helpers::{any_over_expr, is_docstring_stmt};
use ruff_python_ast::visitor::{Visitor, walk_stmt};
use ruff_python_ast::{Expr, Stmt, StmtFunctionDef, UnaryOp};
use ruff_python_parser::parse_module;
use ruff_text_size::{Ranged, TextRange, TextSize};
use std::collections::BTreeSet;
use worker_api::debug::CodeLine;

/// These local variables hold the number of a statement's first report, its value, and the operands of a condition.
pub const TOKEN: &str = "_sim_token";
pub const VALUE: &str = "_sim_value";
pub const OPERAND: &str = "_sim_operand_";

/// The top level of a module has become a function with this name.
pub const MODULE_BODY: &str = "_sim_body";

/// The second argument of `_sim_mark`.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum MarkKind {
    Before,
    After,
    /// The only report of a line such as `def` or `for`.
    Single,
}

/// A statement that reports itself.
#[derive(Debug, Clone)]
pub struct Site {
    pub place: CodeLine,
    pub code: String,
    pub shape: SiteShape,
}

#[derive(Debug, Clone)]
pub enum SiteShape {
    /// Holds the names that the statement assigns.
    Statement(Vec<String>),
    /// Holds the condition with `{}` for each operand.
    Condition(String),
    Return,
}

pub struct InstrumentedSites {
    pub sites: Vec<Site>,
    /// The source that must load before the program.
    pub tracer: String,
}

/// Instruments the statements in a scope.
pub fn instrument(program: &mut NodeProgram, scope: &RecorderScope) -> InstrumentedSites {
    let only = if let RecorderScope::Line(line) = scope { Some(line) } else { None };
    let has_given_code = !matches!(scope, RecorderScope::OwnCode(_));
    let variables: BTreeSet<String> = program.code.variables().into_iter().map(str::to_owned).collect();
    let mut sites = Vec::new();
    let mut scopes = Vec::new();
    for script in program.code.files.iter_mut().filter(|script| has_given_code || script.file.is_none()) {
        let Ok(module) = parse_module(&script.text) else { continue };
        let mut finder = SiteFinder {
            script,
            only,
            variables: &variables,
            sites: &mut sites,
            scopes: &mut scopes,
            function: None,
            edits: Vec::new(),
        };
        finder.visit_body(&module.syntax().body);
        script.text = apply(&script.text, finder.edits).into();
    }
    let reader = |name: &String| format!("'{name}': lambda: {}", variable_expression(name));
    let readers: Vec<_> = variables.iter().map(reader).collect();
    let tracer = format!(
        "{}\n_sim_scopes = [{}]\n_sim_readers = {{{}}}\n",
        include_str!("tracer.py"),
        scopes.join(","),
        readers.join(",")
    );
    InstrumentedSites { sites, tracer }
}

struct SiteFinder<'a> {
    script: &'a PythonScript,
    only: Option<&'a CodeLine>,
    variables: &'a BTreeSet<String>,
    sites: &'a mut Vec<Site>,
    /// Each is a Python pair of the local names and the top-level names that a report reads.
    scopes: &'a mut Vec<String>,
    function: Option<&'a StmtFunctionDef>,
    edits: Vec<TextEdit>,
}

/// Holds the arguments that all reports of one site share.
struct SiteMarks {
    site: usize,
    scope: usize,
}

impl SiteMarks {
    fn call(&self, kind: MarkKind) -> String {
        format!("_sim_mark({},{},{},_sim_locals())", self.site, kind as u8, self.scope)
    }

    fn if_tracing(&self, kind: MarkKind) -> String {
        format!("_sim_tracing and {}", self.call(kind))
    }
}

impl<'a> SiteFinder<'a> {
    /// Adds a site for `stmt` whose own code is `range`, unless another line is wanted.
    fn add_site(&mut self, stmt: &Stmt, range: TextRange, shape: SiteShape) -> Option<SiteMarks> {
        let function = self.function?;
        let lines = line_at(&self.script.text, range.start())..=line_at(&self.script.text, range.end());
        let place = CodeLine { file: self.script.file.as_deref().map(str::to_owned), line: *lines.start() };
        if self.only.is_some_and(|only| only.file != place.file || !lines.contains(&only.line)) {
            return None;
        }
        let operands = if let SiteShape::Condition(text) = &shape { text.matches("{}").count() } else { 0 };
        let body = if self.only.is_some() { std::slice::from_ref(stmt) } else { &function.body };
        let scope = scope_source(function, body, operands, self.variables);
        let scope = self.scopes.iter().rposition(|known| *known == scope).unwrap_or_else(|| {
            self.scopes.push(scope);
            self.scopes.len() - 1
        });
        let code = crate::syntax::scan::shorten_line(self.script.line(place.line));
        self.sites.push(Site { place, code, shape });
        Some(SiteMarks { site: self.sites.len() - 1, scope })
    }

    fn insert_before(&mut self, stmt: &Stmt, statement: &str) {
        insert_before(&mut self.edits, &self.script.text, stmt, statement);
    }

    /// Reports `header` once, just before `next` runs.
    fn trace_header(&mut self, stmt: &Stmt, header: TextRange, targets: Vec<String>, next: Option<&Stmt>) {
        let Some(next) = next else { return };
        if let Some(marks) = self.add_site(stmt, header, SiteShape::Statement(targets)) {
            self.insert_before(next, &marks.if_tracing(MarkKind::Single));
        }
    }

    fn trace_simple(&mut self, stmt: &Stmt) {
        let Some(marks) = self.add_site(stmt, stmt.range(), SiteShape::Statement(assigned_by(stmt))) else {
            return;
        };
        self.insert_before(stmt, &format!("{TOKEN}={}", marks.if_tracing(MarkKind::Before)));
        // A `raise` has no end, and the parser refuses a bare one before a semicolon.
        if !stmt.is_raise_stmt() {
            insert(&mut self.edits, stmt.end(), format!(";{}", marks.if_tracing(MarkKind::After)));
        }
    }

    fn trace_return(&mut self, stmt: &Stmt, value: &Expr) {
        let Some(marks) = self.add_site(stmt, stmt.range(), SiteShape::Return) else { return };
        let before = marks.if_tracing(MarkKind::Before);
        let after = marks.if_tracing(MarkKind::After);
        insert(&mut self.edits, value.start(), format!("(({TOKEN}:={before}),({VALUE}:=("));
        insert(&mut self.edits, value.end(), format!(")),{after})[1]"));
    }

    /// An operand stays `...` if `and` or `or` skips it.
    fn trace_condition(&mut self, stmt: &Stmt, test: &Expr) {
        let mut operands = Vec::new();
        let shape = SiteShape::Condition(condition_pattern(test, &mut operands, false));
        let Some(marks) = self.add_site(stmt, test.range(), shape) else { return };
        let resets: String = (0..operands.len()).map(|index| format!("({OPERAND}{index}:=...),")).collect();
        let before = format!("_sim_tracing and ({resets}{},)[-1]", marks.call(MarkKind::Before));
        insert(&mut self.edits, test.start(), format!("(({TOKEN}:={before}),({VALUE}:=True if ("));
        for (index, operand) in operands.into_iter().enumerate() {
            insert(&mut self.edits, operand.start(), format!("({OPERAND}{index}:=("));
            insert(&mut self.edits, operand.end(), "))".to_owned());
        }
        insert(
            &mut self.edits,
            test.end(),
            format!(") else False),{})[1]", marks.if_tracing(MarkKind::After)),
        );
    }

    fn trace(&mut self, stmt: &'a Stmt) {
        match stmt {
            Stmt::If(block) => {
                let others = block.elif_else_clauses.iter().filter_map(|clause| clause.test.as_ref());
                std::iter::once(&*block.test).chain(others).for_each(|test| self.trace_condition(stmt, test));
            }
            Stmt::While(block) => self.trace_condition(stmt, &block.test),
            Stmt::For(block) => {
                let header = TextRange::new(stmt.start(), block.iter.end());
                self.trace_header(stmt, header, names_in(&block.target), block.body.first());
            }
            Stmt::With(_) | Stmt::Match(_) => {
                self.trace_header(stmt, TextRange::empty(stmt.start()), Vec::new(), Some(stmt));
            }
            Stmt::Return(statement) if let Some(value) = &statement.value => self.trace_return(stmt, value),
            Stmt::Return(_) | Stmt::Break(_) | Stmt::Continue(_) => {
                self.trace_header(stmt, stmt.range(), Vec::new(), Some(stmt));
            }
            _ if may_follow_semicolon(stmt) && !is_docstring_stmt(stmt) => self.trace_simple(stmt),
            _ => {}
        }
    }
}

impl<'a> Visitor<'a> for SiteFinder<'a> {
    fn visit_stmt(&mut self, stmt: &'a Stmt) {
        let outer = self.function;
        match stmt {
            Stmt::FunctionDef(function) if function.name.as_str() != MODULE_BODY => {
                self.function = Some(function);
                let header = TextRange::new(function.name.start(), function.parameters.end());
                let first = function.body.iter().find(|stmt| !is_docstring_stmt(stmt));
                self.trace_header(stmt, header, parameters(function).collect(), first);
            }
            Stmt::ClassDef(_) => self.function = None,
            _ => self.trace(stmt),
        }
        walk_stmt(self, stmt);
        self.function = outer;
    }
}

pub fn line_at(text: &str, offset: TextSize) -> u32 {
    u32::try_from(text[..offset.to_usize()].matches('\n').count() + 1).unwrap_or(u32::MAX)
}

pub fn insert_before(edits: &mut Vec<TextEdit>, text: &str, stmt: &Stmt, statement: &str) {
    let indentation = line_before(text, stmt.start());
    let separator = if indentation.trim().is_empty() { format!("\r{indentation}") } else { ";".to_owned() };
    insert(edits, stmt.start(), format!("{statement}{separator}"));
}

fn parameters(function: &StmtFunctionDef) -> impl Iterator<Item = String> {
    function.parameters.iter().map(|parameter| parameter.name().to_string())
}

/// Returns the names that the reports of a function read: its parameters, and the names that `body` uses.
fn scope_source(
    function: &StmtFunctionDef,
    body: &[Stmt],
    operands: usize,
    variables: &BTreeSet<String>,
) -> String {
    let mut names = parameters(function).collect::<Vec<_>>();
    let mut attributes = BTreeSet::new();
    for_each_expression(body, |expr| match expr {
        Expr::Name(name) if !names.iter().any(|known| *known == name.id) => names.push(name.id.to_string()),
        Expr::Attribute(attribute) => _ = attributes.insert(attribute.attr.to_string()),
        _ => {}
    });
    let ScopeBindings { mut bound, globals, .. } = ScopeBindings::of(&function.body);
    bound.extend(parameters(function));
    let is_global =
        |name: &String| variables.contains(name) && (globals.contains(name) || !bound.contains(name));
    names.retain(|name| !name.starts_with("_sim_"));
    let (mut shared, mut own): (Vec<_>, Vec<_>) = names.into_iter().partition(is_global);
    let is_in_module =
        |name: &&String| name.rsplit_once('.').is_some_and(|(_, last)| attributes.contains(last));
    shared.extend(variables.iter().filter(is_in_module).cloned());
    shared.sort_by_key(|name| crate::interpreter::snapshot::is_constant(name));
    own.extend([TOKEN.to_owned(), VALUE.to_owned()]);
    own.extend((0..operands).map(|index| format!("{OPERAND}{index}")));
    let list = |names: Vec<String>| names.iter().map(|name| format!("'{name}',")).collect::<String>();
    format!("([{}],[{}])", list(own), list(shared))
}

fn assigned_by(stmt: &Stmt) -> Vec<String> {
    match stmt {
        Stmt::Assign(assignment) => assignment.targets.iter().flat_map(names_in).collect(),
        Stmt::AugAssign(assignment) => names_in(&assignment.target),
        Stmt::AnnAssign(assignment) => names_in(&assignment.target),
        _ => Vec::new(),
    }
}

pub fn names_in(target: &Expr) -> Vec<String> {
    let mut names = Vec::new();
    any_over_expr(target, |expr| {
        names.extend(expr.as_name_expr().filter(|name| name.ctx.is_store()).map(|name| name.id.to_string()));
        false
    });
    names
}

/// Returns a condition with `{}` for each operand, and collects the ranges of the operands.
fn condition_pattern(test: &Expr, operands: &mut Vec<TextRange>, is_nested: bool) -> String {
    match test {
        Expr::BoolOp(operation) => {
            let parts: Vec<_> =
                operation.values.iter().map(|part| condition_pattern(part, operands, true)).collect();
            let text = parts.join(&format!(" {} ", operation.op.as_str()));
            if is_nested { format!("({text})") } else { text }
        }
        Expr::UnaryOp(operation) if operation.op == UnaryOp::Not => {
            format!("not {}", condition_pattern(&operation.operand, operands, true))
        }
        Expr::Compare(comparison) => {
            operands.extend(comparison.operands.iter().map(Ranged::range));
            let rest: String =
                comparison.ops.iter().map(|operator| format!(" {} {{}}", operator.as_str())).collect();
            format!("{{}}{rest}")
        }
        other => {
            operands.push(other.range());
            "{}".to_owned()
        }
    }
}
