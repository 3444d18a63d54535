//! Hex and base64 (RFC 4648). Programs need them because JSON messages can't contain bytes.

use crate::error::CryptoError;
use base64ct::{Base64, Encoding};

/// Encodes each byte as two lowercase hex digits.
#[must_use]
pub fn hex(bytes: &[u8]) -> String {
    base16ct::lower::encode_string(bytes)
}

/// Decodes hex digits in upper or lower case.
///
/// # Errors
/// Fails if a character is not a hex digit, or if the number of digits is odd.
pub fn unhex(text: &str) -> Result<Vec<u8>, CryptoError> {
    let position = || first_invalid_position(text, |character| character.is_ascii_hexdigit());
    base16ct::mixed::decode_vec(text).map_err(|_| CryptoError::InvalidHex { position: position() })
}

/// Encodes with the standard alphabet, and pads with `=`.
#[must_use]
pub fn base64(bytes: &[u8]) -> String {
    Base64::encode_string(bytes)
}

/// Decodes canonical base64: padding is required, and unused trailing bits must be zero.
///
/// # Errors
/// Fails for any text that [`base64`] would not produce.
pub fn unbase64(text: &str) -> Result<Vec<u8>, CryptoError> {
    let position = || {
        first_invalid_position(text, |character| {
            character.is_ascii_alphanumeric() || matches!(character, '+' | '/' | '=')
        })
    };
    Base64::decode_vec(text).map_err(|_| CryptoError::InvalidBase64 { position: position() })
}

fn first_invalid_position(text: &str, is_valid: impl Fn(char) -> bool) -> Option<usize> {
    text.chars().position(|character| !is_valid(character))
}
