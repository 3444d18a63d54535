//! Explains a source that doesn't parse. The parser says where it got stuck, and the tokens around that place
//! show the mistake.

mod brackets;
mod characters;

use crate::syntax::scan::similar;
use crate::syntax::text::SourceText;
use brackets::unbalanced_bracket;
use characters::invalid_character;
use ruff_python_ast::token::TokenKind;
use ruff_python_parser::lexer::lex;
use ruff_python_parser::{LexicalErrorType, Mode, ParseError, ParseErrorType};
use ruff_text_size::{TextLen, TextRange};
use trace::Diagnostic;

pub type LexedToken = (TokenKind, TextRange);

const BLOCK_KEYWORDS: [&str; 12] =
    ["def", "if", "elif", "else", "for", "while", "try", "except", "finally", "with", "class", "async"];

const OTHER_KEYWORDS: [&str; 6] = ["return", "import", "from", "global", "await", "raise"];

const COMMA_ADVICE: &str = "Add a comma after this value.";

const DICT_ADVICE: &str = "Write `\"key\": value` in a dict, and `==` to compare.";

/// Operators of other languages, and advice for each.
const FOREIGN_OPERATORS: &[(&str, &str)] = &[
    ("&&", "Write `and`."),
    ("||", "Write `or`."),
    ("===", "Write `==`."),
    ("!==", "Write `!=`."),
    ("<>", "Write `!=`."),
    ("++", "Write `+= 1`."),
    ("--", "Write `-= 1`."),
    ("=>", "Write `>=` to compare, or `lambda x: ...` for a function."),
    ("=<", "Write `<=`."),
    ("/*", "Start a comment with `#`."),
];

/// Parts of the parser's messages, and advice for each.
const PARSER_ADVICE: &[(&str, &str)] = &[
    ("assignment target", "You can assign only to a name, `x[key]` or `x.field`. To compare, write `==`."),
    ("Positional argument cannot", "Put the arguments with `name=` last."),
    ("without a default", "Put the parameters with `=` last."),
    ("is a keyword", "Python reserves this word. If you mean a name, choose another."),
    ("`except` or `finally`", "Add an `except` block, indented like its `try`."),
    ("f-string", "Close the quotes and each `{`. To show a brace, write it twice."),
    ("Expected an expression", "Add the missing value, or remove the extra sign."),
    ("Expected `(`", "A `def` needs brackets after a name of one word: `def name():`."),
    ("Expected `in`", "Write `for item in items:` or `for i in range(10):`."),
    ("must be separated", "Put an operator between the values, or start a new line."),
];

pub struct SyntaxProblem {
    kind: &'static str,
    range: TextRange,
    message: String,
    advice: String,
}

impl SyntaxProblem {
    pub fn new(range: TextRange, message: &str, advice: &str) -> Self {
        Self { kind: "SyntaxError", range, message: message.to_owned(), advice: advice.to_owned() }
    }
}

pub fn syntax_error(source: SourceText<'_>, error: &ParseError) -> Diagnostic {
    let mut lexer = lex(source.text, Mode::Module);
    let tokens: Vec<LexedToken> = std::iter::repeat_with(|| (lexer.next_token(), lexer.current_range()))
        .take_while(|(kind, _)| *kind != TokenKind::EndOfFile)
        .filter(|(kind, _)| !kind.is_trivia() && !matches!(kind, TokenKind::Indent | TokenKind::Dedent))
        .collect();
    let at = tokens.partition_point(|(_, range)| range.end() <= error.location.start() && !range.is_empty());
    let is_newline = |(kind, _): &LexedToken| *kind == TokenKind::Newline;
    let start = tokens[..at].iter().rposition(is_newline).map_or(0, |newline| newline + 1);
    let end = tokens[at..].iter().position(is_newline).map_or(tokens.len(), |newline| at + newline);
    let line =
        BrokenLine { source, error, earlier: &tokens[..start], tokens: &tokens[start..end], at: at - start };
    let problem = (line.invalid_token())
        .or_else(|| line.indentation())
        .or_else(|| line.first_word())
        .or_else(|| unbalanced_bracket(source, &tokens, error.location.start()))
        .or_else(|| line.foreign_operator())
        .or_else(|| line.dict_punctuation())
        .or_else(|| line.punctuation())
        .unwrap_or_else(|| line.parser_problem());
    source.diagnostic_at(problem.range, format!("{}: {}", problem.kind, problem.message), problem.advice)
}

/// The logical line in which the parser got stuck.
struct BrokenLine<'a> {
    source: SourceText<'a>,
    error: &'a ParseError,
    /// The tokens of all lines above.
    earlier: &'a [LexedToken],
    tokens: &'a [LexedToken],
    /// The index of the unexpected token, or the number of tokens if the line ended too early.
    at: usize,
}

impl BrokenLine<'_> {
    fn text(&self, index: usize) -> &str {
        self.tokens.get(index).map_or("", |(_, range)| &self.source.text[*range])
    }

    fn line_of(&self, range: TextRange) -> u32 {
        self.source.position(range.start().to_usize()).line
    }

    fn indentation_at(&self, range: TextRange) -> &str {
        let line = &self.source.text
            [self.source.text[..range.start().to_usize()].rfind('\n').map_or(0, |at| at + 1)..];
        &line[..line.len() - line.trim_start_matches([' ', '\t']).len()]
    }

    fn invalid_token(&self) -> Option<SyntaxProblem> {
        use LexicalErrorType::{MissingUnicodeLbrace, MissingUnicodeRbrace, UnicodeError, UnrecognizedToken};
        let location = self.error.location;
        match &self.error.error {
            ParseErrorType::Lexical(UnrecognizedToken { tok }) => {
                return Some(invalid_character(*tok, location));
            }
            ParseErrorType::Lexical(UnicodeError | MissingUnicodeLbrace | MissingUnicodeRbrace) => {
                let advice = "Type the character itself, or use `\\u` with four hex digits. For a backslash, write `\\\\`.";
                return Some(SyntaxProblem::new(location, "this escape sequence doesn't work here", advice));
            }
            _ if self.text(0) == "//" => return None,
            _ => {}
        }
        self.tokens.iter().find_map(|&(kind, range)| {
            let text = self.source.text[range].trim_start_matches(['b', 'r', 'f']);
            if kind == TokenKind::Unknown {
                let character = text.chars().next().filter(|character| !character.is_ascii())?;
                return Some(invalid_character(character, range));
            }
            let quote = ["\"\"\"", "'''", "\"", "'"].into_iter().find(|quote| text.starts_with(quote))?;
            let is_open = match kind {
                TokenKind::String => !text[quote.len()..].ends_with(quote),
                TokenKind::FStringStart => self.error.error.to_string().contains("unterminated"),
                _ => false,
            };
            let advice = format!("Put `{quote}` at both ends of the text. Inside it, write `\\{quote}`.");
            is_open.then(|| SyntaxProblem::new(range, "a quote was never closed", &advice))
        })
    }

    fn indentation(&self) -> Option<SyntaxProblem> {
        let mut lines = self.earlier.split(|(kind, _)| *kind == TokenKind::Newline);
        let above = lines.rfind(|line| !line.is_empty()).map(|line| line[0].1);
        let first = self.tokens.iter().find(|(kind, _)| *kind != TokenKind::Unknown).map(|(_, range)| *range);
        let range = first.or(above)?;
        let own = self.indentation_at(range);
        let other = above.map_or("", |above| self.indentation_at(above));
        let (message, advice) = match &self.error.error {
            ParseErrorType::OtherError(text) if text.starts_with("Expected an indented block") => {
                let header = if self.at == 0 { above? } else { range };
                let message = format!("expected an indented block after line {}", self.line_of(header));
                (message, "Indent the block by four more spaces. For an empty block, write `pass`.")
            }
            ParseErrorType::UnexpectedIndentation
            | ParseErrorType::Lexical(LexicalErrorType::IndentationError)
                if !own.starts_with(other) && !other.starts_with(own) =>
            {
                ("tabs and spaces are mixed".to_owned(), "Replace each tab with four spaces.")
            }
            ParseErrorType::UnexpectedIndentation => (
                "unexpected indent".to_owned(),
                "Align this line with its block. Indent further only after a `:`.",
            ),
            ParseErrorType::Lexical(LexicalErrorType::IndentationError) => {
                ("this line matches no block above".to_owned(), "Align it with the other lines of its block.")
            }
            _ => return None,
        };
        Some(SyntaxProblem { kind: "IndentationError", ..SyntaxProblem::new(range, &message, advice) })
    }

    /// Explains a line that starts with a misplaced, misspelt or foreign keyword.
    fn first_word(&self) -> Option<SyntaxProblem> {
        let &(kind, range) = self.tokens.first()?;
        let word = self.text(0);
        let opens_block = self.text(self.tokens.len() - 1) == ":";
        let is_like_keyword =
            kind == TokenKind::Name && (self.at == 1 || (self.at > 1 && opens_block)) && self.text(1) != "=";
        let advice = match word {
            "//" => "Start a comment with `#`.".to_owned(),
            "else" if self.text(1) == "if" => "Write `elif` instead of `else if`.".to_owned(),
            "else" | "elif" if self.at == 0 => {
                format!("Align `{word}` with its `if`, directly after that block.")
            }
            "except" | "finally" if self.at == 0 => format!("Align `{word}` with its `try`."),
            "else" if self.at == 1 && opens_block => "`else` takes no condition. Write `elif`.".to_owned(),
            _ if kind.is_keyword() && self.text(1) == "=" => {
                format!("Python reserves `{word}`. Choose another name.")
            }
            "@" if opens_block && self.at + 1 == self.tokens.len() => {
                "Remove the colon after the decorator.".to_owned()
            }
            _ if !is_like_keyword => return None,
            "print" if !opens_block => "Add brackets: `print(...)`.".to_owned(),
            "let" | "var" | "const" | "int" => format!("Remove `{word}`. Assigning a variable creates it."),
            "function" | "func" | "fn" => "Did you mean `def`?".to_owned(),
            "elseif" => "Did you mean `elif`?".to_owned(),
            "catch" => "Did you mean `except`?".to_owned(),
            "throw" => "Did you mean `raise`?".to_owned(),
            _ => format!(
                "Did you mean `{}`?",
                similar(word, if opens_block { &BLOCK_KEYWORDS } else { &OTHER_KEYWORDS })?
            ),
        };
        Some(SyntaxProblem::new(range, "invalid syntax", &advice))
    }

    fn foreign_operator(&self) -> Option<SyntaxProblem> {
        let mut nearby = self.tokens.iter().take(self.at + 1).skip(self.at.saturating_sub(2));
        nearby.find_map(|(kind, range)| {
            let rest = &self.source.text[range.start().to_usize()..];
            let (operator, advice) = match kind {
                TokenKind::Exclamation if range.start() == self.error.location.start() => {
                    ("!", "Write `not`.")
                }
                _ => *FOREIGN_OPERATORS.iter().find(|(operator, _)| rest.starts_with(operator))?,
            };
            let range = TextRange::at(range.start(), operator.text_len());
            Some(SyntaxProblem::new(range, &format!("Python has no `{operator}`"), advice))
        })
    }

    /// Counts a token in the line before the error.
    fn count(&self, text: &str) -> usize {
        (0..self.at).filter(|index| self.text(*index) == text).count()
    }

    fn dict_punctuation(&self) -> Option<SyntaxProblem> {
        let [.., (first, value), (second, _)] = self.tokens[..self.at] else { return None };
        match self.text(self.at) {
            _ if self.count("{") <= self.count("}") => None,
            "=" => Some(SyntaxProblem::new(self.error.location, "unexpected `=`", DICT_ADVICE)),
            // Python joins adjacent strings, so the value and the next key were read as one.
            ":" if matches!(first, TokenKind::String | TokenKind::FStringEnd)
                && second == TokenKind::String =>
            {
                Some(SyntaxProblem::new(value, "expected `,`", COMMA_ADVICE))
            }
            _ => None,
        }
    }

    /// Explains a missing colon or comma, and `=` in the place of `==`.
    fn punctuation(&self) -> Option<SyntaxProblem> {
        use TokenKind::{Colon, Comma, Equal, Lbrace};
        let ParseErrorType::ExpectedToken { expected, found } = self.error.error else { return None };
        let before = self.tokens.get(self.at.checked_sub(1)?)?.1;
        let here = self.error.location;
        let has_condition = self.count("if") + self.count("elif") + self.count("while") > 0;
        let (range, message, advice) = match (expected, found) {
            (_, Equal) if has_condition => (here, "a condition can't assign", "To compare, write `==`."),
            (Colon, _) if self.count("{") > self.count("}") => (before, "expected `:`", DICT_ADVICE),
            (Colon, Lbrace) => (here, "expected `:`", "Write a colon and indent the block, without braces."),
            (Colon, _) if self.text(self.tokens.len() - 1) != ":" && !found.is_operator() => {
                (before, "expected `:`", "A line that opens a block ends with a colon.")
            }
            (Comma, Colon) => {
                (here, "unexpected `:`", "Put `{` and `}` around a dict. Name an argument with `=`.")
            }
            (Comma, _) if !found.is_operator() || found == Lbrace => (before, "expected `,`", COMMA_ADVICE),
            _ => return None,
        };
        Some(SyntaxProblem::new(range, message, advice))
    }

    fn parser_problem(&self) -> SyntaxProblem {
        const GENERAL: &str =
            "Look for a missing or extra word or sign at the marked place, or just before it.";
        let message = self.error.error.to_string();
        let advice = PARSER_ADVICE
            .iter()
            .find(|(part, _)| message.contains(part))
            .map_or(GENERAL, |(_, advice)| advice);
        SyntaxProblem::new(self.error.location, &message, advice)
    }
}
