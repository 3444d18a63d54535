//! Errors for invalid arguments, with messages that tell the learner what was expected.

use std::fmt;

#[derive(Debug, Clone, PartialEq, Eq)]
pub enum CryptoError {
    /// A byte string has the wrong length.
    Length {
        /// The name of the argument with its article, such as "a nonce".
        subject: &'static str,
        expected: usize,
        actual: usize,
    },
    /// A number is outside `min..=max`.
    Range {
        /// The name of the argument with its article, such as "the number of rounds".
        subject: &'static str,
        min: u64,
        max: u64,
        actual: u64,
    },
    /// The key, nonce or associated data is wrong, or the ciphertext was modified.
    DecryptionFailed,
    /// The peer's public key has small order, so the shared secret is all zeros.
    ZeroSecret,
    InvalidHex {
        /// The index of the first invalid character, or `None` if the number of digits is odd.
        position: Option<usize>,
    },
    InvalidBase64 {
        /// The index of the first invalid character, or `None` if the length, the padding or the trailing
        /// bits are wrong.
        position: Option<usize>,
    },
    /// The input of `decompress` is not an output of `compress`.
    Corrupt,
    /// The decompressed data would exceed the limit.
    TooLarge {
        /// The maximum size in bytes.
        limit: usize,
    },
}

impl fmt::Display for CryptoError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Length { subject, expected, actual } => {
                write!(f, "{subject} has {expected} bytes, and this one has {actual}")?;
                // The most common cause is a key from a message that is still hex-encoded.
                let is_hex = *actual == expected * 2;
                f.write_str(if is_hex { "; is it still in hex? unhex() it first" } else { "" })
            }
            Self::Range { subject, min, max, actual } => {
                write!(f, "{subject} is at least {min} and at most {max}, and this one is {actual}")
            }
            Self::DecryptionFailed => f.write_str(
                "the box does not open: key, nonce and associated data must be those it was sealed with, and \
                 no bit of it may have changed",
            ),
            Self::ZeroSecret => f.write_str(
                "this public share makes the shared secret all zeros, which anybody can guess: refuse it",
            ),
            Self::InvalidHex { position: Some(index) } => {
                write!(f, "this is not valid hex: character {index} (from 0) is none of 0-9 and a-f")
            }
            Self::InvalidHex { position: None } => {
                f.write_str("this is not valid hex: a byte takes two digits, so their number is even")
            }
            Self::InvalidBase64 { position: Some(index) } => write!(
                f,
                "this is not valid base64: character {index} (from 0) is none of A-Z, a-z, 0-9, +, / and ="
            ),
            Self::InvalidBase64 { position: None } => f.write_str(
                "this is not valid base64: its length must be a multiple of four, = may appear only at its end, and the \
                 bits that it leaves over must be zero",
            ),
            Self::Corrupt => f.write_str(
                "this is not the output of compress(): it is truncated, corrupted or uncompressed",
            ),
            Self::TooLarge { limit } => write!(f, "this decompresses to more than the {limit} bytes allowed"),
        }
    }
}

impl std::error::Error for CryptoError {}

pub(crate) fn to_array<const N: usize>(subject: &'static str, bytes: &[u8]) -> Result<[u8; N], CryptoError> {
    bytes.try_into().map_err(|_| CryptoError::Length { subject, expected: N, actual: bytes.len() })
}

pub(crate) fn check_range(
    subject: &'static str,
    min: u64,
    max: u64,
    actual: u64,
) -> Result<u64, CryptoError> {
    if (min..=max).contains(&actual) {
        Ok(actual)
    } else {
        Err(CryptoError::Range { subject, min, max, actual })
    }
}
