//! Rejects expressions whose syntax tree is too deep. Text such as `1+1+1+...` parses into a tree as deep as
//! it is long. Walking or dropping that tree would overflow a web worker's stack.
//!
//! One pass over the tokens computes an upper bound of the depth before the parser runs.

use ruff_python_ast::token::TokenKind;
use ruff_python_parser::Mode;
use ruff_python_parser::lexer::lex;

/// The maximum number of chained operators, attributes, calls and subscripts, including nested ones.
const CHAIN_MAX: u32 = 400;

/// Returns the byte offset at which the source first exceeds the depth limit.
pub fn find_too_deep(source: &str) -> Option<usize> {
    let mut lexer = lex(source, Mode::Module);
    let mut chains = vec![OperatorChain::default()];
    let mut ends_operand = false;
    loop {
        let kind = lexer.next_token();
        if kind == TokenKind::EndOfFile {
            return None;
        }
        track_token(&mut chains, kind, ends_operand);
        if chains.iter().map(|chain| chain.length).sum::<u32>() > CHAIN_MAX {
            return Some(lexer.current_range().start().to_usize());
        }
        ends_operand = may_end_operand(kind);
    }
}

/// Counts the chained operations inside one pair of brackets.
#[derive(Debug, Default)]
struct OperatorChain {
    /// The number of operations since the last separator.
    length: u32,
    /// The longest chain so far, which bounds the depth of the bracketed expression.
    length_max: u32,
}

impl OperatorChain {
    fn extend(&mut self, count: u32) {
        self.length += count;
        self.length_max = self.length_max.max(self.length);
    }
}

fn track_token(chains: &mut Vec<OperatorChain>, kind: TokenKind, after_operand: bool) {
    match kind {
        TokenKind::Lpar | TokenKind::Lsqb | TokenKind::Lbrace => {
            extend_innermost(chains, u32::from(after_operand));
            chains.push(OperatorChain::default());
        }
        TokenKind::Rpar | TokenKind::Rsqb | TokenKind::Rbrace if chains.len() > 1 => {
            let inner = chains.pop().unwrap_or_default();
            extend_innermost(chains, inner.length_max);
        }
        kind if is_chaining(kind) => extend_innermost(chains, 1),
        kind if is_separator(kind) => {
            if let Some(chain) = chains.last_mut() {
                chain.length = 0;
            }
        }
        _ => {}
    }
}

fn extend_innermost(chains: &mut [OperatorChain], count: u32) {
    if let Some(chain) = chains.last_mut() {
        chain.extend(count);
    }
}

/// Returns whether the token adds a tree level above the preceding expression.
const fn is_chaining(kind: TokenKind) -> bool {
    matches!(
        kind,
        TokenKind::Dot
            | TokenKind::Plus
            | TokenKind::Minus
            | TokenKind::Star
            | TokenKind::DoubleStar
            | TokenKind::Slash
            | TokenKind::DoubleSlash
            | TokenKind::Percent
            | TokenKind::At
            | TokenKind::Vbar
            | TokenKind::Amper
            | TokenKind::CircumFlex
            | TokenKind::LeftShift
            | TokenKind::RightShift
    )
}

/// Returns whether the token separates sibling expressions.
const fn is_separator(kind: TokenKind) -> bool {
    matches!(
        kind,
        TokenKind::Comma
            | TokenKind::Newline
            | TokenKind::Semi
            | TokenKind::Colon
            | TokenKind::Equal
            | TokenKind::And
            | TokenKind::Or
    )
}

const fn may_end_operand(kind: TokenKind) -> bool {
    matches!(
        kind,
        TokenKind::Name
            | TokenKind::String
            | TokenKind::FStringEnd
            | TokenKind::Rpar
            | TokenKind::Rsqb
            | TokenKind::Rbrace
    )
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn long_chains_of_operators_attributes_calls_and_subscripts_are_rejected() {
        for suffix in ["+1", ".a", "()", "[0]", "|b", "**1"] {
            assert_eq!(find_too_deep(&format!("x = a{}\n", suffix.repeat(390))), None, "{suffix}");
            assert!(find_too_deep(&format!("x = a{}\n", suffix.repeat(410))).is_some(), "{suffix}");
        }
        let nested =
            format!("x = {}1{}\n", "(".repeat(20), "+1+1+1+1+1+1+1+1+1+1+1+1+1+1+1+1+1+1+1+1+1)".repeat(20));
        assert!(find_too_deep(&nested).is_some());
    }

    #[test]
    fn wide_but_shallow_expressions_are_accepted() {
        let wide = ["a.b(c + d)"; 5_000];
        assert_eq!(find_too_deep(&format!("x = [{}]\n", wide.join(", "))), None);
        assert_eq!(find_too_deep(&format!("{}\n", wide.join("\n"))), None);
        assert_eq!(find_too_deep(&format!("x = {}\n", wide.join(" and "))), None);
    }
}
