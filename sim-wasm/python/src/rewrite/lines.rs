//! Makes a source report the lines of its functions that run, for the story of a failure.

use super::loops::may_follow_semicolon;
use super::{TextEdit, apply, insert};
use crate::source::SourceText;
use ruff_python_ast::visitor::{Visitor, walk_stmt};
use ruff_python_ast::{Expr, Stmt};
use ruff_text_size::Ranged;
use trace::Origin;

/// Returns the source with `_sim_ran(line)` before each statement of a function. No line moves. A source with a syntax
/// error stays as it is.
#[must_use]
pub fn with_line_reports(text: &str) -> String {
    let text = &crate::without_invariants(text);
    let source = SourceText::new(text, Origin::Program);
    let Ok(module) = source.parse() else { return text.to_owned() };
    let mut instrumenter = LineInstrumenter { source, edits: Vec::new(), is_in_function: false };
    instrumenter.visit_body(&module.body);
    apply(text, instrumenter.edits)
}

struct LineInstrumenter<'a> {
    source: SourceText<'a>,
    edits: Vec<TextEdit>,
    is_in_function: bool,
}

impl LineInstrumenter<'_> {
    fn report(&self, node: &impl Ranged) -> String {
        format!("_sim_ran({})", self.source.position(node.start().to_usize()).0)
    }

    /// Reports the line whenever the expression is evaluated, without changing its value.
    fn wrap(&mut self, expression: &Expr) {
        let report = self.report(expression);
        insert(&mut self.edits, expression.start(), format!(" {report} or ("));
        insert(&mut self.edits, expression.end(), ")".to_owned());
    }

    fn instrument(&mut self, stmt: &Stmt) {
        match stmt {
            Stmt::If(block) => {
                self.wrap(&block.test);
                let tests = block.elif_else_clauses.iter().filter_map(|clause| clause.test.as_ref());
                tests.for_each(|test| self.wrap(test));
            }
            Stmt::While(block) => self.wrap(&block.test),
            Stmt::For(block) if !block.is_async => self.wrap(&block.iter),
            Stmt::Expr(statement) if statement.value.is_string_literal_expr() => {}
            _ if may_follow_semicolon(stmt) => {
                let report = self.report(stmt);
                insert(&mut self.edits, stmt.start(), format!("{report};"));
            }
            _ => {}
        }
    }
}

impl<'a> Visitor<'a> for LineInstrumenter<'a> {
    fn visit_stmt(&mut self, stmt: &'a Stmt) {
        let was_in_function = self.is_in_function;
        if was_in_function {
            self.instrument(stmt);
        }
        self.is_in_function = stmt.is_function_def_stmt() || (was_in_function && !stmt.is_class_def_stmt());
        walk_stmt(self, stmt);
        self.is_in_function = was_in_function;
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_statement_may_begin_with_a_variable_called_match() {
        let reporting = with_line_reports("def f():\n    match = []\n    match.append(1)\n    matches = 2\n");
        assert_eq!(reporting.matches("_sim_ran").count(), 3);
        assert!(SourceText::new(&reporting, Origin::Program).parse().is_ok(), "{reporting}");
    }

    #[test]
    fn only_statements_of_functions_report_their_lines() {
        let source = "x = 1\ndef f(a):\n    \"Doc.\"\n    if a: return 1\n    for b in a:\n        x = b\n";
        let expected = "x = 1\ndef f(a):\n    \"Doc.\"\n    if  _sim_ran(4) or (a): _sim_ran(4);return 1\n    \
                        for b in  _sim_ran(5) or (a):\n        _sim_ran(6);x = b\n";
        assert_eq!(with_line_reports(source), expected);
    }
}
