//! Finds where a source uses a function that its task withholds, by an import or by an internal name.

use crate::api::aliases::{canonical_name, contains_name};
use crate::api::{NODE, internal_name};
use crate::load::script::PythonScript;
use ruff_python_ast::token::TokenKind;
use ruff_python_parser::Mode;
use ruff_python_parser::lexer::lex;

pub struct WithheldUse<'a> {
    pub name: &'a str,
    pub line: u32,
}

/// Returns a withheld name that the file uses, and the line of that use.
pub fn find_use<'a>(file: &'a PythonScript, withheld: &'a [String]) -> Option<WithheldUse<'a>> {
    if let Some((name, line)) = file.imports.iter().find(|(name, _)| contains_name(withheld, name)) {
        return Some(WithheldUse { name, line: *line });
    }
    withheld.iter().find_map(|name| {
        let offset = find_identifier(&file.original, internal_name(NODE, canonical_name(name))?)?;
        Some(WithheldUse { name: name.as_str(), line: file.source().position(offset).line })
    })
}

/// Returns the byte offset of an identifier outside of comments and strings.
fn find_identifier(source: &str, identifier: &str) -> Option<usize> {
    // This runs for every node, and hardly any source needs the lexer.
    if !source.contains(identifier) {
        return None;
    }
    let mut lexer = lex(source, Mode::Module);
    loop {
        match lexer.next_token() {
            TokenKind::EndOfFile => return None,
            TokenKind::Name if &source[lexer.current_range()] == identifier => {
                return Some(lexer.current_range().start().to_usize());
            }
            _ => {}
        }
    }
}
