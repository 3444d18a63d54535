//! Names the characters that Python rejects. Most arrive with code copied from a web page or a document, and
//! are invisible or look like the right one.

use super::SyntaxProblem;
use ruff_text_size::TextRange;

/// The distance from an ASCII character to its full-width form, which East Asian keyboards type.
const FULL_WIDTH_OFFSET: u32 = 0xFEE0;

pub fn invalid_character(character: char, range: TextRange) -> SyntaxProblem {
    let instead = |text: &str| format!("Type {text} instead.");
    let (name, advice) = match character {
        '\u{A0}' | '\u{202F}' => ("no-break space", instead("a normal space")),
        _ if character.is_whitespace() => ("special space", instead("a normal space")),
        '\0'..='\u{1F}'
        | '\u{AD}'
        | '\u{200B}'..='\u{200F}'
        | '\u{202A}'..='\u{202E}'
        | '\u{2060}'
        | '\u{FEFF}' => ("invisible character", "Delete it, or type the line again.".to_owned()),
        '“' | '”' | '„' => ("curly quote", instead("`\"`")),
        '‘' | '’' | '‚' => ("curly quote", instead("`'`")),
        '`' | '´' => ("accent", "Put text between `\"` and `\"`.".to_owned()),
        '\u{2010}'..='\u{2015}' | '−' => ("dash", instead("`-`")),
        '≤' => ("math symbol", instead("`<=`")),
        '≥' => ("math symbol", instead("`>=`")),
        '≠' => ("math symbol", instead("`!=`")),
        '×' => ("math symbol", instead("`*`")),
        '…' => ("ellipsis", instead("`...`")),
        '?' => ("question mark", "To choose between two values, write `a if condition else b`.".to_owned()),
        '\u{FF01}'..='\u{FF5E}' => {
            let ascii = char::from_u32(u32::from(character) - FULL_WIDTH_OFFSET).unwrap_or(character);
            ("full-width character", instead(&format!("`{ascii}`")))
        }
        _ => ("character", format!("Remove the `{character}`, or put it between quotes.")),
    };
    SyntaxProblem::new(range, &format!("invalid {name} (U+{:04X})", u32::from(character)), &advice)
}
