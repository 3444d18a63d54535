//! Formats bytes as text or in hexadecimal.

use std::fmt::Write as _;

/// Returns the bytes as text if they are UTF-8 and contain no control characters except tabs and line breaks.
#[must_use]
pub fn printable_text(data: &[u8]) -> Option<&str> {
    let is_printable = |character: char| !character.is_control() || matches!(character, '\t' | '\n' | '\r');
    std::str::from_utf8(data).ok().filter(|text| text.chars().all(is_printable))
}

/// Formats bytes like `16 03 01`.
#[must_use]
pub fn to_hex(data: &[u8]) -> String {
    let mut text = String::with_capacity(data.len() * 3);
    for (index, byte) in data.iter().enumerate() {
        let result = write!(text, "{}{byte:02x}", if index == 0 { "" } else { " " });
        debug_assert!(result.is_ok(), "writing to a string cannot fail");
    }
    text
}

#[cfg(test)]
mod tests {
    use super::{printable_text, to_hex};

    #[test]
    fn only_printable_utf8_counts_as_text() {
        assert_eq!(printable_text("GET /größe\r\n".as_bytes()), Some("GET /größe\r\n"));
        assert_eq!(printable_text(&[b'a', 0]), None);
        assert_eq!(printable_text(&[0xff]), None);
    }

    #[test]
    fn hexadecimal_keeps_leading_zeros() {
        assert_eq!(to_hex(&[0x16, 3, 0]), "16 03 00");
        assert_eq!(to_hex(&[]), "");
    }
}
