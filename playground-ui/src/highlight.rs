//! A small tokenizer for highlighting Python in lessons and solutions. It is separate from the editor's
//! parser, because lessons must be readable before the editor has loaded.

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum SyntaxKind {
    Plain,
    Keyword,
    String,
    /// A number, `True`, `False` or `None`.
    Number,
    Comment,
    /// The name after `def` or `class`.
    Definition,
    Decorator,
}

impl SyntaxKind {
    pub const fn css_class(self) -> Option<&'static str> {
        match self {
            Self::Plain => None,
            Self::Keyword => Some("code-keyword"),
            Self::String => Some("code-string"),
            Self::Number => Some("code-number"),
            Self::Comment => Some("code-comment"),
            Self::Definition => Some("code-name"),
            Self::Decorator => Some("code-meta"),
        }
    }
}

const KEYWORDS: [&str; 32] = [
    "and", "as", "assert", "async", "await", "break", "class", "continue", "def", "del", "elif", "else",
    "except", "finally", "for", "from", "global", "if", "import", "in", "is", "lambda", "nonlocal", "not",
    "or", "pass", "raise", "return", "try", "while", "with", "yield",
];

pub struct SyntaxToken<'a> {
    pub kind: SyntaxKind,
    pub text: &'a str,
}

/// Splits code into tokens without dropping any characters.
pub fn tokenize(code: &str) -> Vec<SyntaxToken<'_>> {
    let mut tokens = Vec::new();
    let mut rest = code;
    let mut in_definition = false;
    while !rest.is_empty() {
        let token = next_token(rest, in_definition);
        match token.kind {
            SyntaxKind::Keyword => in_definition = matches!(token.text, "def" | "class"),
            SyntaxKind::Plain if token.text.trim().is_empty() => {}
            _ => in_definition = false,
        }
        rest = &rest[token.text.len()..];
        tokens.push(token);
    }
    tokens
}

fn next_token(code: &str, in_definition: bool) -> SyntaxToken<'_> {
    let until = |stop: fn(char) -> bool| code.find(stop).unwrap_or(code.len());
    let is_word = |character: char| character.is_alphanumeric() || character == '_';
    let token = |kind, length: usize| SyntaxToken { kind, text: &code[..length] };
    match code.chars().next().unwrap_or(' ') {
        '#' => token(SyntaxKind::Comment, until(|character| character == '\n')),
        '@' => token(SyntaxKind::Decorator, until(|character| character == '\n' || character == '(')),
        quote @ ('"' | '\'') => token(SyntaxKind::String, string_length(code, quote)),
        digit if digit.is_ascii_digit() => token(
            SyntaxKind::Number,
            until(|character| !character.is_ascii_alphanumeric() && character != '.' && character != '_'),
        ),
        character if is_word(character) => scan_word(
            code,
            until(|character| !character.is_alphanumeric() && character != '_'),
            in_definition,
        ),
        _ => {
            let is_plain =
                |character: char| !is_word(character) && !matches!(character, '#' | '@' | '"' | '\'');
            token(SyntaxKind::Plain, code.find(|character| !is_plain(character)).unwrap_or(code.len()))
        }
    }
}

fn scan_word(code: &str, length: usize, in_definition: bool) -> SyntaxToken<'_> {
    let (word, remainder) = code.split_at(length);
    // A prefix such as `f` or `rb` is part of the string literal.
    if word.len() <= 2
        && word.chars().all(|character| "rbfuRBFU".contains(character))
        && let Some(quote @ ('"' | '\'')) = remainder.chars().next()
    {
        return SyntaxToken {
            kind: SyntaxKind::String,
            text: &code[..length + string_length(remainder, quote)],
        };
    }
    let kind = match word {
        "True" | "False" | "None" => SyntaxKind::Number,
        _ if KEYWORDS.contains(&word) => SyntaxKind::Keyword,
        _ if in_definition => SyntaxKind::Definition,
        _ => SyntaxKind::Plain,
    };
    SyntaxToken { kind, text: word }
}

/// Returns the length of a string literal, including its quotes. An unterminated literal ends with its line,
/// or with the code if it is triple-quoted.
fn string_length(code: &str, quote: char) -> usize {
    let triple: String = [quote; 3].iter().collect();
    if let Some(inner) = code.strip_prefix(triple.as_str()) {
        return inner.find(&triple).map_or(code.len(), |end| end + 6);
    }
    let mut escaped = false;
    for (index, character) in code.char_indices().skip(1) {
        match character {
            '\n' => return index,
            _ if escaped => escaped = false,
            '\\' => escaped = true,
            _ if character == quote => return index + 1,
            _ => {}
        }
    }
    code.len()
}

#[cfg(test)]
mod tests {
    use super::{SyntaxKind, tokenize};

    fn kinds(code: &str) -> Vec<(SyntaxKind, &str)> {
        let marked = tokenize(code).into_iter().filter(|token| token.kind != SyntaxKind::Plain);
        marked.map(|token| (token.kind, token.text)).collect()
    }

    #[test]
    fn a_handler_is_split_into_tokens() {
        let code = "@node.on(\"echo\")\nasync def echo(msg):  # why\n    return f'{1}' if None else 20\n";
        let expected = [
            (SyntaxKind::Decorator, "@node.on"),
            (SyntaxKind::String, "\"echo\""),
            (SyntaxKind::Keyword, "async"),
            (SyntaxKind::Keyword, "def"),
            (SyntaxKind::Definition, "echo"),
            (SyntaxKind::Comment, "# why"),
            (SyntaxKind::Keyword, "return"),
            (SyntaxKind::String, "f'{1}'"),
            (SyntaxKind::Keyword, "if"),
            (SyntaxKind::Number, "None"),
            (SyntaxKind::Keyword, "else"),
            (SyntaxKind::Number, "20"),
        ];
        assert_eq!(kinds(code), expected);
    }

    #[test]
    fn concatenated_tokens_equal_the_source() {
        for code in ["", "x = 'never closed\ny", "\"\"\"open", "ü = '\\'' @ 3_000.5 \\", "def", "r'"] {
            assert_eq!(tokenize(code).iter().map(|token| token.text).collect::<String>(), code);
        }
    }
}
