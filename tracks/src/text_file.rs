//! Reads files as editors and operating systems save them.

use trace::{EncodingError, decode_text};

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct TextFileError {
    pub line: Option<u32>,
    pub message: &'static str,
    pub fix: &'static str,
}

/// Returns the text with `\n` at the end of each line. Fails unless the file is plain text in UTF-8 or UTF-16.
pub fn read_text_file(bytes: &[u8]) -> Result<String, TextFileError> {
    let (line, message, fix) = match decode_text(bytes) {
        Ok(text) if !text.starts_with("{\\rtf") => return Ok(text.replace("\r\n", "\n").replace('\r', "\n")),
        Ok(_) => (None, "this is rich text (RTF)", "save it as plain text"),
        Err(EncodingError::Binary) => (None, "this is not a text file", "save it as plain text"),
        Err(EncodingError::NotUnicode { line }) => {
            (line.try_into().ok(), "this is not UTF-8 text", "save it as UTF-8")
        }
    };
    Err(TextFileError { line, message, fix })
}

/// Returns whether a tool has left this file or folder behind.
#[must_use]
pub fn is_clutter(name: &str) -> bool {
    let known = ["__pycache__", "__MACOSX", "Thumbs.db", "desktop.ini", "Icon\r"];
    name.starts_with('.')
        || name.starts_with("~$")
        || (name.starts_with('#') && name.ends_with('#'))
        || is_backup(name)
        || name.ends_with('~')
        || name.ends_with("Zone.Identifier")
        || known.iter().any(|other| other.eq_ignore_ascii_case(name))
}

/// Accepts `lesson.md.bak`, but not `anna.bak`, which can be a student's folder.
fn is_backup(name: &str) -> bool {
    let mut extensions = name.rsplit('.');
    extensions.next().is_some_and(|last| ["bak", "orig", "rej", "save", "swp", "tmp"].contains(&last))
        && extensions.next().is_some_and(|original| ["json", "md", "py", "toml"].contains(&original))
}
