//! Generates mutants: copies of a program with one small change. Task authors use them to find bugs that no
//! scenario detects.
//!
//! The operators come from mutation testing (DeMillo, Lipton, Sayward, Hints on Test Data Selection, 1978)
//! and suit programs that wait and retry. They negate a condition, shift a boundary, change a constant by
//! one, remove or swap lines, drop an `await`, or run a loop once. Those of [`limits`] add something instead.

mod limits;

use crate::syntax::text::SourceText;
use ruff_python_ast::visitor::{Visitor, walk_body, walk_expr, walk_stmt};
use ruff_python_ast::{BoolOp, CmpOp, Expr, ModModule, Number, Operator, Stmt};
use ruff_text_size::{Ranged, TextRange};
use trace::{Diagnostic, Origin};

/// A program with one mutation applied.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Mutant {
    /// The changed line, counted from 1.
    pub line: u32,
    /// The top-level function that contains the change.
    pub function: String,
    /// The change in words, such as `not (left > 0)` or `without await`.
    pub description: String,
    /// The complete mutated program.
    pub source: String,
    /// The change adds a limit or shares state. If it alters no run, the scenarios may be too small.
    pub is_limit: bool,
}

/// Returns all mutants of these top-level functions in order, except those that don't parse.
#[must_use]
pub fn mutants(source: &str, functions: &[&str]) -> Vec<Mutant> {
    let Ok(module) = parse(source) else { return Vec::new() };
    let mut found = Vec::new();
    for stmt in &module.body {
        if let Stmt::FunctionDef(function) = stmt
            && functions.contains(&function.name.as_str())
        {
            let mut collector = MutationCollector { source, mutations: Vec::new() };
            collector.visit_body(&function.body);
            let name = function.name.as_str();
            found.extend(collector.mutations.into_iter().map(|mutation| mutation.apply(source, name)));
            let limits = limits::mutations(source, function).into_iter();
            found.extend(limits.map(|mutation| Mutant { is_limit: true, ..mutation.apply(source, name) }));
        }
    }
    found.retain(|mutant| mutant.source != source && parse(&mutant.source).is_ok());
    found
}

fn parse(source: &str) -> Result<ModModule, Diagnostic> {
    SourceText::new(source, Origin::Program).parse()
}

struct SourceMutation {
    range: TextRange,
    replacement: String,
    description: String,
}

impl SourceMutation {
    fn apply(self, source: &str, function: &str) -> Mutant {
        let start = self.range.start().to_usize();
        let end = self.range.end().to_usize();
        let line = source[..start].matches('\n').count() + 1;
        Mutant {
            line: u32::try_from(line).unwrap_or(u32::MAX),
            function: function.to_owned(),
            is_limit: false,
            description: self.description,
            source: format!("{}{}{}", &source[..start], self.replacement, &source[end..]),
        }
    }
}

struct MutationCollector<'a> {
    source: &'a str,
    mutations: Vec<SourceMutation>,
}

impl<'a> Visitor<'a> for MutationCollector<'a> {
    fn visit_body(&mut self, body: &'a [Stmt]) {
        for pair in body.windows(2) {
            self.swap(&pair[0], &pair[1]);
        }
        walk_body(self, body);
    }

    fn visit_stmt(&mut self, stmt: &'a Stmt) {
        match stmt {
            Stmt::If(conditional) => self.negate(&conditional.test),
            Stmt::While(while_loop) => {
                self.negate(&while_loop.test);
                self.run_loop_once(while_loop.range(), &while_loop.test);
            }
            Stmt::Expr(line) if line.value.is_string_literal_expr() => return,
            _ if is_simple(stmt) => {
                let description = format!("without `{}`", self.text(stmt.range()));
                self.push(stmt.range(), "pass".to_owned(), description);
            }
            _ => {}
        }
        walk_stmt(self, stmt);
    }

    fn visit_expr(&mut self, expr: &'a Expr) {
        match expr {
            Expr::If(conditional) => self.negate(&conditional.test),
            Expr::Await(await_expr) => {
                let operand = self.text(await_expr.value.range()).to_owned();
                self.push(expr.range(), operand.clone(), format!("`{operand}` without await"));
            }
            Expr::BoolOp(boolean) => self.swap_boolean_operator(expr, boolean.op),
            Expr::Compare(compare) if compare.ops.len() == 1 => self.shift_boundary(expr, compare.ops[0]),
            Expr::BinOp(binary) => self.swap_arithmetic_operator(expr, binary.op),
            Expr::NumberLiteral(number) => self.off_by_one(expr, &number.value),
            _ => {}
        }
        walk_expr(self, expr);
    }
}

impl MutationCollector<'_> {
    fn text(&self, range: TextRange) -> &str {
        &self.source[range.start().to_usize()..range.end().to_usize()]
    }

    fn push(&mut self, range: TextRange, replacement: String, description: String) {
        self.mutations.push(SourceMutation { range, replacement, description });
    }

    fn replace(&mut self, range: TextRange, replacement: String) {
        let description = format!("`{replacement}` for `{}`", self.text(range));
        self.push(range, replacement, description);
    }

    fn negate(&mut self, test: &Expr) {
        self.replace(test.range(), format!("not ({})", self.text(test.range())));
    }

    /// Replaces `while` with a loop of at most one iteration.
    fn run_loop_once(&mut self, statement: TextRange, test: &Expr) {
        let head = TextRange::new(statement.start(), test.range().end());
        let replacement = format!("for _once in range(1 if {} else 0)", self.text(test.range()));
        let description = format!("`while {}` goes round once", self.text(test.range()));
        self.push(head, replacement, description);
    }

    fn swap(&mut self, first: &Stmt, second: &Stmt) {
        if is_simple(first) && is_simple(second) {
            let range = TextRange::new(first.range().start(), second.range().end());
            let between = TextRange::new(first.range().end(), second.range().start());
            let first_text = self.text(first.range());
            let second_text = self.text(second.range());
            let replacement = format!("{second_text}{}{first_text}", self.text(between));
            let description = format!("`{second_text}` before `{first_text}`");
            self.push(range, replacement, description);
        }
    }

    /// Replaces the operator between the `left` and `right` operands.
    fn replace_operator(&mut self, expr: &Expr, left: TextRange, right: TextRange, old: &str, new: &str) {
        let middle = TextRange::new(left.end(), right.start());
        let replacement = self.text(middle).replacen(old, new, 1);
        let description = format!("`{new}` for `{old}` in `{}`", self.text(expr.range()));
        self.push(middle, replacement, description);
    }

    fn swap_boolean_operator(&mut self, expr: &Expr, op: BoolOp) {
        let Expr::BoolOp(boolean) = expr else { return };
        let (old, new) = if op == BoolOp::And { ("and", "or") } else { ("or", "and") };
        if let [left, right] = boolean.values.as_slice() {
            self.replace_operator(expr, left.range(), right.range(), old, new);
        }
    }

    fn shift_boundary(&mut self, expr: &Expr, op: CmpOp) {
        let Expr::Compare(compare) = expr else { return };
        let [left, right] = &*compare.operands else { return };
        let (old, new) = match op {
            CmpOp::Lt => ("<", "<="),
            CmpOp::LtE => ("<=", "<"),
            CmpOp::Gt => (">", ">="),
            CmpOp::GtE => (">=", ">"),
            _ => return,
        };
        self.replace_operator(expr, left.range(), right.range(), old, new);
    }

    fn swap_arithmetic_operator(&mut self, expr: &Expr, op: Operator) {
        let Expr::BinOp(binary) = expr else { return };
        let (old, new) = match op {
            Operator::Add => ("+", "-"),
            Operator::Sub => ("-", "+"),
            Operator::Mult => ("*", "+"),
            _ => return,
        };
        self.replace_operator(expr, binary.left.range(), binary.right.range(), old, new);
    }

    fn off_by_one(&mut self, expr: &Expr, number: &Number) {
        let Number::Int(number) = number else { return };
        let Some(number) = number.as_i64() else { return };
        self.replace(expr.range(), (number + 1).to_string());
        if number > 0 {
            self.replace(expr.range(), (number - 1).to_string());
        }
    }
}

/// Returns whether a statement has an effect and contains no block.
const fn is_simple(stmt: &Stmt) -> bool {
    matches!(
        stmt,
        Stmt::Expr(_)
            | Stmt::Assign(_)
            | Stmt::AugAssign(_)
            | Stmt::Return(_)
            | Stmt::Raise(_)
            | Stmt::Break(_)
            | Stmt::Continue(_)
    )
}

#[cfg(test)]
mod tests {
    use super::*;

    const SOURCE: &str = "\
async def call(left):
    \"\"\"Asks.\"\"\"
    while left > 0 and ready():
        left -= 1
        answer = await ask(left + 1)
        if answer:
            return answer
    return None


def scaffold():
    return 5
";

    fn descriptions() -> Vec<(u32, String)> {
        mutants(SOURCE, &["call"]).into_iter().map(|mutant| (mutant.line, mutant.description)).collect()
    }

    #[test]
    fn every_mutation_operator_is_applied_wherever_it_fits() {
        let expected = [
            (3, "`not (left > 0 and ready())` for `left > 0 and ready()`"),
            (3, "`while left > 0 and ready()` goes round once"),
            (3, "`or` for `and` in `left > 0 and ready()`"),
            (3, "`>=` for `>` in `left > 0`"),
            (3, "`1` for `0`"),
            (4, "`answer = await ask(left + 1)` before `left -= 1`"),
            (4, "without `left -= 1`"),
            (4, "`2` for `1`"),
            (4, "`0` for `1`"),
            (5, "without `answer = await ask(left + 1)`"),
            (5, "`ask(left + 1)` without await"),
            (5, "`-` for `+` in `left + 1`"),
            (6, "`not (answer)` for `answer`"),
            (7, "without `return answer`"),
            (8, "without `return None`"),
        ];
        let actual = descriptions();
        for (line, description) in expected {
            assert!(
                actual.contains(&(line, description.to_owned())),
                "{description} is not among {actual:#?}"
            );
        }
    }

    #[test]
    fn mutants_parse_and_change_only_the_chosen_function() {
        let all = mutants(SOURCE, &["call"]);
        for mutant in &all {
            assert!(mutant.function == "call" && mutant.source.ends_with("    return 5\n"), "{mutant:?}");
            assert!(parse(&mutant.source).is_ok());
        }
        assert!(
            all.iter().any(|mutant| mutant
                .source
                .contains("for _once in range(1 if left > 0 and ready() else 0):"))
        );
        assert!(mutants("def f(:", &["f"]).is_empty());
    }
}
