//! Instruments a source to report every statement that an exception leaves. The interpreter forgets where an
//! exception came from once it passes through `try` or `with`, so a replay with this source recovers that.
//!
//! Each statement gets its own `try`. Lines move, so each report carries the original line.

use ruff_python_ast::token::TokenKind;
use ruff_python_parser::Mode;
use ruff_python_parser::lexer::lex;

/// The list keeps exceptions alive, so that their numbers stay unique. The host can't be called inside
/// `key=`, so those reports are lost.
const REPORTER: &str = "\
_sim_exceptions = []
def _sim_report_unwind(error, file, line):
    if not [seen for seen in _sim_exceptions[-8:] if seen is error]:
        _sim_exceptions.append(error)
    number = _sim_len(_sim_exceptions) - 1
    while _sim_exceptions[number] is not error:
        number -= 1
    try:
        _sim_unwind(number, file, line)
    except _sim_BaseException:
        pass
";

struct LogicalLine<'a> {
    number: usize,
    /// The number of blocks around the line.
    depth: usize,
    first_token: TokenKind,
    /// Whether the line is directly inside a `class` or `match`, where no `try` may stand.
    is_member: bool,
    text: &'a str,
}

/// Returns the instrumented text. `file` is the index that its reports name.
pub fn instrument(source: &str, file: usize) -> String {
    use TokenKind::{Async, At, Class, Def, Elif, Else, Except, Finally, Global, Nonlocal};
    let mut text = REPORTER.to_owned();
    let mut open: Vec<usize> = Vec::new();
    let close = |depth: usize| {
        let report = format!("_sim_report_unwind(_sim_error, {file}, _sim_line{depth})");
        format!("{}except _sim_BaseException as _sim_error: {report}; raise\n", "  ".repeat(depth))
    };
    for LogicalLine { number, depth, first_token, is_member, text: line } in logical_lines(source) {
        let is_clause = matches!(first_token, Elif | Else | Except | Finally);
        while let Some(ended) = open.pop_if(|open| *open >= depth + usize::from(is_clause)) {
            text += &close(ended);
        }
        let indent = "  ".repeat(depth);
        if first_token == Elif && !is_member {
            text += &format!("{indent} elif not (_sim_line{depth} := {number}): pass\n");
        } else if !(is_clause
            || is_member
            || line.starts_with("from __future__")
            || matches!(first_token, At | Def | Async | Class | Global | Nonlocal))
        {
            text += &format!("{indent}_sim_line{depth} = {number}\n{indent}try:\n");
            open.push(depth);
        }
        text += &format!("{indent}{}{line}\n", if open.last() == Some(&depth) { " " } else { "" });
    }
    text.extend(open.into_iter().rev().map(close));
    text
}

fn logical_lines(source: &str) -> Vec<LogicalLine<'_>> {
    let mut lexer = lex(source, Mode::Module);
    let mut lines: Vec<LogicalLine<'_>> = Vec::new();
    let mut headers = Vec::new();
    let (mut first, mut number, mut counted) = (None, 1, 0);
    loop {
        let (kind, at) = (lexer.next_token(), lexer.current_range().start().to_usize());
        match kind {
            TokenKind::EndOfFile => return lines,
            TokenKind::Indent => headers.extend(lines.last().map(|line| line.first_token)),
            TokenKind::Dedent => _ = headers.pop(),
            TokenKind::Comment | TokenKind::NonLogicalNewline => {}
            TokenKind::Newline => {
                let Some((first_token, start)) = first.take() else { continue };
                number += source[counted..start].matches('\n').count();
                counted = start;
                let is_member = matches!(headers.last(), Some(TokenKind::Class | TokenKind::Match));
                lines.push(LogicalLine {
                    number,
                    depth: headers.len(),
                    first_token,
                    is_member,
                    text: &source[start..at],
                });
            }
            _ => _ = first.get_or_insert((kind, at)),
        }
    }
}
