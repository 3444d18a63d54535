//! Makes each statement report its beginning. Like `sites`, this edits the final text of a program,
//! and moves no line.

use super::code::{
    AssignedValue, FlowCode, FlowProbe, FlowProbeKind, FlowSite, FlowSiteKind, ProbeId, ScopedName, SiteId,
};
use crate::load::script::PythonScript;
use crate::run::node_program::NodeProgram;
use crate::run::record::sites::{insert_before, line_at};
use crate::syntax::bindings::{captured_name, exception_name};
use crate::syntax::edits::{TextEdit, apply, insert, may_follow_semicolon};
use ruff_python_ast::helpers::is_docstring_stmt;
use ruff_python_ast::visitor::{Visitor, walk_pattern, walk_stmt};
use ruff_python_ast::{self as ast, ExceptHandler, Expr, Pattern, Stmt};
use ruff_python_parser::parse_module;
use ruff_text_size::{Ranged, TextRange, TextSize};
use std::collections::BTreeSet;
use worker_api::debug::CodeLine;

pub fn instrument(program: &mut NodeProgram) -> FlowCode {
    let mut code = FlowCode::default();
    for script in &mut program.code.files {
        // The interpreter reports the syntax error when the node starts.
        let Ok(module) = parse_module(&script.text) else { continue };
        let mut prober = FlowProber {
            script,
            code: &mut code,
            site: SiteId(0),
            functions: Vec::new(),
            hidden: Vec::new(),
            loop_end: TextSize::default(),
            edits: Vec::new(),
        };
        prober.block(&module.syntax().body);
        script.text = apply(&script.text, prober.edits).into();
    }
    code
}

pub struct FlowProber<'a> {
    pub script: &'a PythonScript,
    pub code: &'a mut FlowCode,
    /// New probes belong to this site.
    pub site: SiteId,
    /// The enclosing functions, outermost first.
    pub functions: Vec<ProbedFunction>,
    /// The variables of the enclosing comprehensions and lambdas, whose assignments aren't recorded.
    pub hidden: Vec<String>,
    loop_end: TextSize,
    pub edits: Vec<TextEdit>,
}

pub struct ProbedFunction {
    pub header: SiteId,
    pub locals: BTreeSet<String>,
    pub end: TextSize,
    pub is_module: bool,
}

impl FlowProber<'_> {
    /// Returns the variable that holds the number of the current call.
    pub fn frame(&self) -> String {
        format!("_sim_frame{}", self.functions.len())
    }

    pub fn scoped(&self, name: &str) -> ScopedName {
        let distance = self.functions.iter().rev().position(|function| function.locals.contains(name));
        ScopedName { name: name.to_owned(), distance }
    }

    pub fn add_probe(&mut self, kind: FlowProbeKind) -> ProbeId {
        let site = self.site;
        let probe = ProbeId(self.code.probes.len());
        self.code.probes.push(FlowProbe { site, kind });
        self.code.sites[site].last_probe = probe;
        probe
    }

    pub fn add_site(&mut self, range: TextRange, kind: FlowSiteKind) -> ProbeId {
        let line = line_at(&self.script.text, range.start());
        let function = self.functions.last();
        self.site = SiteId(self.code.sites.len());
        self.code.sites.push(FlowSite {
            place: CodeLine { file: self.script.file.as_deref().map(str::to_owned), line },
            last_line: line_at(&self.script.text, range.end()),
            code: crate::syntax::scan::shorten_line(self.script.line(line)),
            start: range.start(),
            function: function.map(|function| function.header),
            kind,
            last_probe: ProbeId(self.code.probes.len()),
            has_steps: function.is_some_and(|function| !function.is_module),
        });
        self.add_probe(FlowProbeKind::Begin)
    }

    /// Adds a site, and returns the call that reports its beginning.
    fn begin(&mut self, range: TextRange, kind: FlowSiteKind) -> String {
        let probe = self.add_site(range, kind);
        format!("_sim_flow_begin({},{})", self.frame(), probe.0)
    }

    fn begin_before(&mut self, stmt: &Stmt, range: TextRange, kind: FlowSiteKind) {
        let call = self.begin(range, kind);
        insert_before(&mut self.edits, &self.script.text, stmt, &call);
    }

    pub fn omit_steps(&mut self) {
        self.code.sites[self.site].has_steps = false;
    }

    /// Instruments a block that begins with these calls.
    pub fn block_after(&mut self, calls: &[String], body: &[Stmt]) {
        if let Some(first) = body.iter().find(|stmt| !is_docstring_stmt(stmt))
            && !calls.is_empty()
        {
            insert_before(&mut self.edits, &self.script.text, first, &calls.join(";"));
        }
        self.block(body);
    }

    fn block(&mut self, body: &[Stmt]) {
        for stmt in body {
            let function_end = self.functions.last().map_or(stmt.end(), |function| function.end);
            match stmt {
                Stmt::FunctionDef(function) => self.function(function),
                Stmt::ClassDef(class) => self.class(class),
                Stmt::If(block) => self.branches(stmt, block),
                Stmt::While(block) => {
                    self.condition(stmt, &block.test, &block.body);
                    self.loop_body(&[], &block.body, &block.orelse);
                }
                Stmt::For(block) => self.for_loop(stmt, block),
                Stmt::With(block) => self.with_block(stmt, block),
                Stmt::Match(block) => self.cases(stmt, block),
                Stmt::Try(block) => self.try_block(block),
                Stmt::Return(_) | Stmt::Raise(_) => self.jump(stmt, function_end),
                Stmt::Break(_) | Stmt::Continue(_) => self.jump(stmt, self.loop_end.max(stmt.end())),
                _ if may_follow_semicolon(stmt) && !is_docstring_stmt(stmt) => self.simple(stmt),
                _ => {}
            }
        }
    }

    /// The body of a class can't hold other statements than its members.
    fn class(&mut self, class: &ast::StmtClassDef) {
        let mut fields = Vec::new();
        for member in &class.body {
            match member {
                Stmt::FunctionDef(method) => self.function(method),
                Stmt::ClassDef(inner) => self.class(inner),
                Stmt::AnnAssign(field) => {
                    fields.extend(field.target.as_name_expr().map(|name| name.id.to_string()))
                }
                _ => {}
            }
        }
        self.code.fields.extend(fields.iter().cloned());
        self.code.classes.insert(class.name.to_string(), fields);
    }

    fn branches(&mut self, stmt: &Stmt, block: &ast::StmtIf) {
        self.condition(stmt, &block.test, &block.body);
        self.block(&block.body);
        for clause in &block.elif_else_clauses {
            if let Some(test) = &clause.test {
                self.condition(stmt, test, &clause.body);
            }
            self.block(&clause.body);
        }
    }

    fn condition(&mut self, stmt: &Stmt, test: &Expr, body: &[Stmt]) {
        let is_loop = stmt.is_while_stmt();
        let is_constant = is_loop && test.is_literal_expr();
        let if_true = span(body);
        let if_false = TextRange::new(if_true.end(), stmt.end());
        let begin =
            self.begin(test.range(), FlowSiteKind::Condition { if_true, if_false, is_loop, is_constant });
        insert(&mut self.edits, test.start(), format!("({begin} or _sim_flow_see((True if ("));
        self.visit_expr(test);
        insert(&mut self.edits, test.end(), ") else False".to_owned());
        self.close(test, FlowProbeKind::Other, "");
    }

    fn for_loop(&mut self, stmt: &Stmt, block: &ast::StmtFor) {
        let header = TextRange::new(stmt.start(), block.iter.end());
        let body = span(&block.body);
        self.begin_before(stmt, header, FlowSiteKind::Choice { body });
        self.omit_steps();
        let choice = self.site;
        let item = self.assigned_item(&block.iter);
        let mut calls = vec![self.begin(header, FlowSiteKind::Iteration { choice, body })];
        calls.extend(self.assign(&block.target, item));
        self.loop_body(&calls, &block.body, &block.orelse);
    }

    fn loop_body(&mut self, calls: &[String], body: &[Stmt], otherwise: &[Stmt]) {
        let outer_end = std::mem::replace(&mut self.loop_end, span(body).end());
        self.block_after(calls, body);
        self.loop_end = outer_end;
        self.block(otherwise);
    }

    fn with_block(&mut self, stmt: &Stmt, block: &ast::StmtWith) {
        self.begin_before(stmt, TextRange::empty(stmt.start()), FlowSiteKind::With);
        let mut calls = Vec::new();
        for item in &block.items {
            self.visit_expr(&item.context_expr);
            if let Some(target) = &item.optional_vars {
                calls.extend(self.assign(target, AssignedValue::Other));
            }
        }
        self.block_after(&calls, &block.body);
    }

    fn cases(&mut self, stmt: &Stmt, block: &ast::StmtMatch) {
        let body = TextRange::new(block.subject.end(), block.end());
        self.begin_before(stmt, TextRange::new(stmt.start(), body.start()), FlowSiteKind::Choice { body });
        let item = self.assigned_item(&block.subject);
        // The captures belong to the header, so they get their probes before any body does.
        let mut calls_by_case = Vec::new();
        for case in &block.cases {
            let mut captures = PatternCaptures::default();
            captures.visit_pattern(&case.pattern);
            let calls = captures.0.iter().filter_map(|name| self.bind(name, item.clone()));
            calls_by_case.push(calls.collect::<Vec<_>>());
        }
        for (case, calls) in block.cases.iter().zip(calls_by_case) {
            self.block_after(&calls, &case.body);
        }
    }

    fn try_block(&mut self, block: &ast::StmtTry) {
        self.block(&block.body);
        for handler in &block.handlers {
            let ExceptHandler::ExceptHandler(clause) = handler;
            let mut calls = vec![self.begin(TextRange::empty(clause.start()), FlowSiteKind::Plain)];
            self.omit_steps();
            calls.extend(exception_name(handler).and_then(|name| self.bind(name, AssignedValue::Other)));
            self.block_after(&calls, &clause.body);
        }
        self.block(&block.orelse);
        self.block(&block.finalbody);
    }

    fn jump(&mut self, stmt: &Stmt, target: TextSize) {
        let result = stmt.as_return_stmt().and_then(|statement| statement.value.as_deref());
        let skipped = TextRange::new(stmt.end(), target);
        self.begin_before(stmt, stmt.range(), FlowSiteKind::Jump { skipped, has_result: result.is_some() });
        match result {
            Some(result) => _ = self.probe_always(result),
            None => walk_stmt(self, stmt),
        }
    }

    fn simple(&mut self, stmt: &Stmt) {
        self.begin_before(stmt, stmt.range(), FlowSiteKind::Plain);
        let mut calls = match stmt {
            Stmt::Assign(assignment) => self.assignment(&assignment.targets, &assignment.value),
            Stmt::AnnAssign(ast::StmtAnnAssign { target, value: Some(value), .. }) => {
                self.assignment(std::slice::from_ref(target), value)
            }
            Stmt::AugAssign(update) => {
                let operand = self.probe(&update.value);
                self.assign(&update.target, AssignedValue::Update(operand))
            }
            _ => {
                walk_stmt(self, stmt);
                Vec::new()
            }
        };
        if calls.is_empty() {
            let probe = self.add_probe(FlowProbeKind::Other);
            calls.push(format!("_sim_flow_see(None,{},{})", self.frame(), probe.0));
        }
        insert(&mut self.edits, stmt.end(), format!(";{}", calls.join(";")));
    }
}

fn span(body: &[Stmt]) -> TextRange {
    body.iter().map(Ranged::range).reduce(TextRange::cover).expect("a block has a statement")
}

#[derive(Default)]
struct PatternCaptures(Vec<String>);

impl Visitor<'_> for PatternCaptures {
    fn visit_pattern(&mut self, pattern: &Pattern) {
        self.0.extend(captured_name(pattern).map(ToString::to_string));
        walk_pattern(self, pattern);
    }

    fn visit_expr(&mut self, _: &Expr) {}
}
