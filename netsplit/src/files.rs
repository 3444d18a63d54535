//! File access with error messages that include the path.

use std::path::Path;
use trace::{EncodingError, decode_text};

/// Reads a text file in UTF-8 or UTF-16.
pub fn read(path: &Path) -> Result<String, String> {
    let bytes = std::fs::read(path).map_err(|error| read_error(path, &error))?;
    decode(&path.display().to_string(), &bytes)
}

#[must_use]
pub fn read_error(path: &Path, error: &std::io::Error) -> String {
    match error.kind() {
        std::io::ErrorKind::NotFound => format!("{}: there is no such file.", path.display()),
        std::io::ErrorKind::IsADirectory => {
            format!("{}: this is a folder. Name a file in it.", path.display())
        }
        _ => format!("{}: cannot be read: {error}", path.display()),
    }
}

/// Decodes the content of the file `name`.
pub fn decode(name: &str, bytes: &[u8]) -> Result<String, String> {
    decode_text(bytes).map(String::from).map_err(|error| match error {
        EncodingError::Binary => format!("{name}: this is not a text file. Save it as plain text in UTF-8."),
        EncodingError::NotUnicode { line } => {
            format!("{name}: line {line} uses another encoding, such as Latin-1. Save the file as UTF-8.")
        }
    })
}

/// Removes a file, if there is one.
pub fn remove(path: &Path) -> Result<(), String> {
    if !path.is_file() {
        return Ok(());
    }
    std::fs::remove_file(path).map_err(|error| format!("{}: cannot be removed: {error}", path.display()))
}

/// Writes a file and creates its parent folders.
pub fn write(path: &Path, bytes: impl AsRef<[u8]>) -> Result<(), String> {
    let result =
        path.parent().map_or(Ok(()), std::fs::create_dir_all).and_then(|()| std::fs::write(path, bytes));
    result.map_err(|error| format!("{}: cannot be written: {error}", path.display()))
}
