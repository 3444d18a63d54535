//! Lists the calls whose coroutine is never awaited, each with the note that a node reports when it gets there.

use super::callees::{AwaitedCallee, ProgramIndex, suspect_calls};
use super::fate::{enclosing, is_lost, is_taken_for_result};
use crate::syntax::edits::may_follow_semicolon;
use crate::syntax::index::{CodeSpan, SyntaxIndex};
use crate::syntax::scan::last_name;
use ruff_python_ast::{Expr, Stmt, UnaryOp};
use ruff_text_size::{Ranged, TextRange};
use std::ops::RangeInclusive;
use trace::{Diagnostic, DiagnosticTopic, Origin, Severity};

/// One file has at most this many notes.
const CALLS_MAX: usize = 32;

#[derive(Debug, Clone)]
pub struct LostCall {
    pub range: TextRange,
    /// The lines of its statement, without a block.
    pub lines: RangeInclusive<u32>,
    /// Without a proof, the call is only named after an exception about a coroutine, and only if it is the only one.
    pub is_proved: bool,
    pub note: Diagnostic,
}

pub fn lost_calls<'a>(program: &ProgramIndex<'a>, file: &'a SyntaxIndex<'a>) -> Vec<LostCall> {
    let lost_call = |expr: &'a Expr| {
        let call = expr.as_call_expr()?;
        let callee = program.awaited_callee(file, call)?;
        let span = file.span(expr.range());
        let is_proved = is_lost(program, file, expr);
        if !is_proved && !is_taken_for_result(span) {
            return None;
        }
        let note = note(span, last_name(&call.func)?, file.span(call.func.range()).text(), &callee)?;
        Some(LostCall { range: span.range, lines: statement_lines(span)?, is_proved, note })
    };
    suspect_calls(program, file).into_iter().filter_map(lost_call).take(CALLS_MAX).collect()
}

/// Given code is right, so a call there counts only if the learner has made its function `async`.
fn note(call: CodeSpan<'_>, name: &str, written: &str, callee: &AwaitedCallee<'_>) -> Option<Diagnostic> {
    let mut frames = vec![call.frame()];
    let advice = match callee {
        _ if call.file.source.file.is_none() => {
            let can_wait = call.functions().next().is_some_and(|function| function.is_async);
            format!("Write `await {written}(...)`{}.", if can_wait { "" } else { ", in an `async def`" })
        }
        AwaitedCallee::Defined(own) if own.file.source.file.is_none() => {
            frames.push(own.name().frame());
            plain_def_advice(name)
        }
        AwaitedCallee::Defined(_) | AwaitedCallee::OfSim => return None,
    };
    let message = format!("`{name}` is called without `await`, so {}", consequence(call));
    let note = Diagnostic::new(Severity::Note, Origin::Program, message, Some(advice));
    Some(Diagnostic { frames, ..note.with_topic(DiagnosticTopic::MissingAwait) })
}

pub fn plain_def_advice(name: &str) -> String {
    format!("The given code doesn't wait for `{name}`, so define it without `async`.")
}

fn consequence(call: CodeSpan<'_>) -> &'static str {
    const TESTED: &str = "the condition tests a coroutine, which always counts as true";
    match (enclosing(call).next(), call.statements().next()) {
        (Some(Expr::UnaryOp(operation)), _) if operation.op == UnaryOp::Not => TESTED,
        (None, Some(Stmt::If(_) | Stmt::While(_) | Stmt::Assert(_))) => TESTED,
        (None, Some(Stmt::Expr(_))) => "nothing waits for it",
        _ => "the call gives a coroutine instead of its result",
    }
}

fn statement_lines(call: CodeSpan<'_>) -> Option<RangeInclusive<u32>> {
    let stmt = call.statements().next()?;
    let head = enclosing(call).last().map_or(call.range, Ranged::range);
    let range = if may_follow_semicolon(stmt) { stmt.range() } else { head };
    Some(call.file.span(range).line()..=call.file.source.position(range.end().to_usize()).line)
}
