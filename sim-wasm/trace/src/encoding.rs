//! Decodes text files as editors and shells save them: UTF-8 or UTF-16, with or without a byte order mark.

use std::borrow::Cow;

/// The reason why a file is not Unicode text.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum EncodingError {
    Binary,
    /// The file is text in another encoding, such as Latin-1. `line` has the first byte that shows it.
    NotUnicode {
        line: usize,
    },
}

/// Returns the text of a file without its byte order mark. A line that ends with CR alone gets LF instead.
///
/// # Errors
/// Fails if the bytes are neither UTF-8 nor UTF-16 text.
pub fn decode_text(bytes: &[u8]) -> Result<Cow<'_, str>, EncodingError> {
    let text = decode(bytes)?;
    let has_lone_return = text.split('\r').skip(1).any(|rest| !rest.starts_with('\n'));
    Ok(if has_lone_return { text.replace("\r\n", "\n").replace('\r', "\n").into() } else { text })
}

fn decode(bytes: &[u8]) -> Result<Cow<'_, str>, EncodingError> {
    match bytes {
        [0xff, 0xfe, rest @ ..] | rest @ [1..=255, 0, _, 0, ..] => decode_utf16(rest, u16::from_le_bytes),
        [0xfe, 0xff, rest @ ..] | rest @ [0, 1..=255, 0, ..] => decode_utf16(rest, u16::from_be_bytes),
        _ if is_binary(bytes) => Err(EncodingError::Binary),
        [0xef, 0xbb, 0xbf, rest @ ..] | rest => {
            str::from_utf8(rest).map(Cow::Borrowed).map_err(|error| EncodingError::NotUnicode {
                line: rest[..error.valid_up_to()].split(|byte| *byte == b'\n').count(),
            })
        }
    }
}

/// Logs may contain a stray null byte, so one counts only in the file's header or among invalid UTF-8.
fn is_binary(bytes: &[u8]) -> bool {
    const HEADER_BYTES: usize = 8;
    let first_null = bytes.iter().position(|byte| *byte == 0);
    first_null.is_some_and(|position| position < HEADER_BYTES || str::from_utf8(bytes).is_err())
}

fn decode_utf16(bytes: &[u8], unit: fn([u8; 2]) -> u16) -> Result<Cow<'_, str>, EncodingError> {
    let (pairs, rest) = bytes.as_chunks();
    let text: Result<String, _> = char::decode_utf16(pairs.iter().copied().map(unit)).collect();
    text.ok()
        .filter(|text| rest.is_empty() && !text.contains('\0'))
        .map(Cow::Owned)
        .ok_or(EncodingError::Binary)
}
