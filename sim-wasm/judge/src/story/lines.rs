//! Ranks the lines of the marked step. The points were fitted to the course's mistakes; `./dev bench stories` measures them.
//!
//! Architecture Invariant: this never looks at the text of the solution, because a learner's program has other lines.

use super::cause::StoryCause;
use super::steps::{CodeEdge, SteppedRun};
use python::CodeStatement;
use std::cmp::Reverse;

const LINES_MAX: usize = 3;
const POINTS_PER_SIGN: i64 = 10;
const POINTS_PER_DOUBLED_LENGTH: i64 = 6;
const POINTS_PER_DOUBLED_USE: i64 = -12;

const OPERATORS: [&str; 15] =
    ["<", ">", "<=", ">=", "==", "!=", "+", "-", "*", "//", "/", "%", "and", "or", "if"];
const KEYWORDS: [&str; 8] = ["and", "for", "if", "in", "is", "not", "or", "return"];

pub fn words(text: &str) -> impl Iterator<Item = &str> {
    text.split(|next: char| !next.is_alphanumeric() && next != '_').filter(|word| !word.is_empty())
}

/// The logarithm has quarter steps, and needs no floating point.
fn points_for_doublings(number: usize, points: i64) -> i64 {
    i64::from((number.max(1) as u128).pow(4).ilog2()) * points / 4
}

pub fn likeliest_lines(
    run: &SteppedRun,
    cause: &StoryCause,
    statements: &[CodeStatement<'_>],
    reason: &str,
) -> Vec<u32> {
    let has_name = |text: &str| words(text).any(|word| cause.names.iter().any(|name| name == word));
    let is_in_reason = |word: &str| {
        word.starts_with(char::is_alphabetic)
            && !KEYWORDS.contains(&word)
            && words(reason).any(|other| other == word)
    };
    let rank = |edge: CodeEdge| {
        let line = edge.0;
        let statement = statements.iter().find(|statement| *statement.lines.start() == line)?;
        // A condition decides about the lines of its block, but the head of a loop seldom does.
        let block = line + 1..=statement.block_end.filter(|_| statement.target.is_empty()).unwrap_or(line);
        let signs = [
            has_name(statement.text),
            has_name(statement.target),
            statements.iter().any(|inner| block.contains(inner.lines.start()) && has_name(inner.target)),
            words(statement.text).any(is_in_reason),
            statement.text.split_whitespace().any(|part| OPERATORS.contains(&part)),
            cause.unique_lines.contains(&line),
            run.steps[..cause.step].iter().all(|earlier| !earlier.lines.contains(&line)),
        ];
        let uses = run.steps.iter().filter(|step| step.edges().any(|other| other == edge)).count();
        let points = POINTS_PER_SIGN * signs.into_iter().map(i64::from).sum::<i64>()
            + points_for_doublings(words(statement.text).count(), POINTS_PER_DOUBLED_LENGTH)
            + points_for_doublings(uses, POINTS_PER_DOUBLED_USE);
        Some((Reverse(points), line))
    };
    let mut ranked: Vec<_> = run.steps[cause.step].edges().filter_map(rank).collect();
    ranked.sort_unstable();
    ranked.into_iter().take(LINES_MAX).map(|(_, line)| line).collect()
}
