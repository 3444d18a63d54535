//! Ranks the lines of the marked step. The points were fitted to the course's mistakes; `./dev bench stories` measures them.
//!
//! Architecture Invariant: this never looks at the text of the solution, because a learner's program has other lines.

use super::clues::StoryCause;
use super::steps::{CodeEdge, SteppedRun};
use python::CodeStatement;
use std::cmp::Reverse;

const LINES_MAX: usize = 3;
const POINTS_PER_SIGN: i64 = 10;
const POINTS_PER_DOUBLED_LENGTH: i64 = 6;
const POINTS_PER_DOUBLED_USE: i64 = -12;

const OPERATORS: [&str; 15] =
    ["<", ">", "<=", ">=", "==", "!=", "+", "-", "*", "//", "/", "%", "and", "or", "if"];

pub fn words(text: &str) -> impl Iterator<Item = &str> {
    text.split(|next: char| !next.is_alphanumeric() && next != '_').filter(|word| !word.is_empty())
}

/// The logarithm has quarter steps, and needs no floating point.
fn points_for_doublings(number: usize, points: i64) -> i64 {
    i64::from((number.max(1) as u128).pow(4).ilog2()) * points / 4
}

pub fn likeliest_lines(run: &SteppedRun, cause: &StoryCause, statements: &[CodeStatement<'_>]) -> Vec<u32> {
    let ranker = LineRanker { run, cause, statements };
    let mut ranked = Vec::new();
    for edge @ CodeEdge { line, .. } in run.steps[cause.step].edges() {
        if let Some(statement) = statements.iter().find(|statement| *statement.lines.start() == line) {
            let has_raised = cause.line.is_some_and(|raising| statement.lines.contains(&raising));
            ranked.push((Reverse((has_raised, ranker.points(statement, edge))), line));
        }
    }
    ranked.sort_unstable();
    ranked.into_iter().take(LINES_MAX).map(|(_, line)| line).collect()
}

struct LineRanker<'a> {
    run: &'a SteppedRun,
    cause: &'a StoryCause,
    statements: &'a [CodeStatement<'a>],
}

impl LineRanker<'_> {
    fn points(&self, statement: &CodeStatement<'_>, edge: CodeEdge) -> i64 {
        let line = statement.lines.start();
        let has_operator = statement.text.split_whitespace().any(|part| OPERATORS.contains(&part));
        let is_first_use = self.run.steps[..self.cause.step].iter().all(|step| !step.lines.contains(line));
        let signs = [
            self.has_name(statement.text),
            self.has_name(statement.target),
            self.guards_name(statement),
            has_operator,
            is_first_use,
        ];
        let uses = self.run.steps.iter().filter(|step| step.edges().any(|other| other == edge)).count();
        assert!(uses > 0, "the marked step takes this edge");
        POINTS_PER_SIGN * signs.into_iter().map(i64::from).sum::<i64>()
            + points_for_doublings(words(statement.text).count(), POINTS_PER_DOUBLED_LENGTH)
            + points_for_doublings(uses, POINTS_PER_DOUBLED_USE)
    }

    fn has_name(&self, code: &str) -> bool {
        words(code).any(|word| self.cause.names.iter().any(|name| name == word))
    }

    /// A condition decides about the lines of its block, but the head of a loop seldom does.
    fn guards_name(&self, head: &CodeStatement<'_>) -> bool {
        let Some(end) = head.block_end.filter(|_| head.target.is_empty()) else { return false };
        let block = head.lines.start() + 1..=end;
        self.statements.iter().any(|inner| block.contains(inner.lines.start()) && self.has_name(inner.target))
    }
}
