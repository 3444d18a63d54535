//! Finds the bracket behind a syntax error. The parser notices a missing bracket only lines later.

use super::{LexedToken, SyntaxProblem};
use crate::syntax::text::SourceText;
use ruff_python_ast::token::TokenKind;
use ruff_text_size::{TextRange, TextSize};

/// Returns the problem of a bracket that comes no later than the parser's error.
pub fn unbalanced_bracket(
    source: SourceText<'_>,
    tokens: &[LexedToken],
    error: TextSize,
) -> Option<SyntaxProblem> {
    let text = |range: TextRange| &source.text[range];
    let line = |at: TextSize| source.position(at.to_usize()).line;
    let mut open: Vec<TextRange> = Vec::new();
    for &(kind, range) in tokens {
        match kind {
            TokenKind::Newline if range.start() >= error => break,
            TokenKind::Def | TokenKind::Class if range.start() > error => break,
            // A broken string may have swallowed the closing bracket.
            TokenKind::Unknown if !range.is_empty() => return None,
            TokenKind::Lpar | TokenKind::Lsqb | TokenKind::Lbrace => open.push(range),
            TokenKind::Rpar | TokenKind::Rsqb | TokenKind::Rbrace => {
                let found = text(range);
                let Some(opener) = open.pop() else {
                    let advice = "Remove it, or add the opening bracket.";
                    return Some(SyntaxProblem::new(range, &format!("`{found}` closes nothing"), advice));
                };
                let opened = text(opener);
                let expected = closing(text(opener));
                if found != expected {
                    let message =
                        format!("`{found}` doesn't match the `{opened}` in line {}", line(opener.start()));
                    let advice = format!("Close the `{opened}` with `{expected}` first.");
                    return Some(SyntaxProblem::new(range, &message, &advice));
                }
            }
            _ => {}
        }
    }
    let opener = *open.iter().rfind(|opener| opener.start() <= error)?;
    let advice = format!("Add the missing `{}`.", closing(text(opener)));
    Some(SyntaxProblem::new(opener, &format!("`{}` was never closed", text(opener)), &advice))
}

fn closing(opening: &str) -> &'static str {
    match opening {
        "(" => ")",
        "[" => "]",
        _ => "}",
    }
}
