//! Gives each call of a function a number, which tells its variables from those of other calls.

use super::code::{AssignedValue, FlowProbeKind, FlowSiteKind, SiteId};
use super::statements::{FlowProber, ProbedFunction};
use crate::run::record::sites::{MODULE_BODY, line_at};
use crate::syntax::bindings::ScopeBindings;
use crate::syntax::edits::insert;
use ruff_python_ast::visitor::{Visitor, walk_stmt};
use ruff_python_ast::{self as ast, Expr, Stmt};
use ruff_text_size::{Ranged, TextRange};
use std::collections::BTreeSet;

impl FlowProber<'_> {
    pub fn function(&mut self, function: &ast::StmtFunctionDef) {
        let mut locals = ScopeBindings::of(&function.body).bound;
        locals.extend(function.parameters.iter().map(|parameter| parameter.name().to_string()));
        OuterNameRemover(&mut locals).visit_body(&function.body);
        let outer = self.frame();
        let is_module = function.name.as_str() == MODULE_BODY;
        let header = SiteId(self.code.sites.len());
        self.functions.push(ProbedFunction { header, locals, end: function.end(), is_module });
        let kind = FlowSiteKind::Function {
            name: function.name.to_string(),
            is_async: function.is_async,
            is_generator: false,
        };
        let probe = self.add_site(TextRange::new(function.name.start(), function.parameters.end()), kind);
        let mut calls = vec![format!("{}=_sim_flow_enter({outer},{})", self.frame(), probe.0)];
        if is_module {
            calls.push("_sim_flow_module(_sim_namespace)".to_owned());
        }
        for (position, parameter) in function.parameters.iter().enumerate() {
            calls.extend(self.bind(parameter.name(), AssignedValue::Parameter { position }));
        }
        self.block_after(&calls, &function.body);
        self.functions.pop();
    }

    /// Probes the operand of `yield`.
    pub fn yielded(&mut self, item: &Expr) {
        if let Some(function) = self.functions.last()
            && let FlowSiteKind::Function { is_generator, .. } = &mut self.code.sites[function.header].kind
        {
            *is_generator = true;
        }
        self.open(item, "see");
        let operand = self.probe(item);
        self.close(item, FlowProbeKind::Yielded(operand), "");
    }

    /// A lambda that only makes a call mostly runs later, as a callback, so it gets a frame. Any other lambda is a part of
    /// its statement, and so are those of the polyfills.
    pub fn is_callback(&self, lambda: &ast::ExprLambda) -> bool {
        lambda.body.is_call_expr()
            && self.script.line(line_at(&self.script.text, lambda.start())).contains("lambda")
    }

    /// `lambda x: f(x)` becomes `lambda x: (lambda frame: (see(x), f(x))[-1])(enter())`.
    pub fn callback(&mut self, lambda: &ast::ExprLambda) -> FlowProbeKind {
        let parameters = lambda.parameters.iter().flat_map(|parameters| parameters.iter());
        let names: Vec<String> = parameters.map(|parameter| parameter.name().to_string()).collect();
        let outer_frame = self.frame();
        let outer_site = self.site;
        let header = SiteId(self.code.sites.len());
        let locals = names.iter().cloned().collect();
        self.functions.push(ProbedFunction { header, locals, end: lambda.end(), is_module: false });
        let probe = self.add_site(lambda.range(), FlowSiteKind::Callback { definition: outer_site });
        self.omit_steps();
        let mut opening = format!("(lambda {}:(0,", self.frame());
        for (position, name) in names.iter().enumerate() {
            opening.extend(self.bind(name, AssignedValue::Parameter { position }).map(|call| call + ","));
        }
        insert(&mut self.edits, lambda.body.start(), opening);
        self.probe_always(&lambda.body);
        insert(
            &mut self.edits,
            lambda.body.end(),
            format!(")[-1])(_sim_flow_enter({outer_frame},{}))", probe.0),
        );
        self.functions.pop();
        self.site = outer_site;
        FlowProbeKind::Other
    }
}

/// Removes the names that a function declares `global` or `nonlocal`.
struct OuterNameRemover<'a>(&'a mut BTreeSet<String>);

impl Visitor<'_> for OuterNameRemover<'_> {
    fn visit_stmt(&mut self, stmt: &Stmt) {
        match stmt {
            Stmt::Global(ast::StmtGlobal { names, .. }) | Stmt::Nonlocal(ast::StmtNonlocal { names, .. }) => {
                self.0.retain(|local| names.iter().all(|name| name.as_str() != local));
            }
            Stmt::FunctionDef(_) | Stmt::ClassDef(_) => {}
            _ => walk_stmt(self, stmt),
        }
    }

    fn visit_expr(&mut self, _: &Expr) {}
}
