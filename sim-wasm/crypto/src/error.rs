//! What a caller can get wrong, each with a sentence for the learner that says what was wanted.

use std::fmt;

/// Why a function gave no bytes.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum CryptoError {
    /// Bytes of another length than the one wanted.
    Length {
        /// What they should be, with its article.
        subject: &'static str,
        /// How many bytes that is.
        expected: usize,
        /// How many there were.
        actual: usize,
    },
    /// A number that is too small or too large.
    Range {
        /// What it counts, with its article.
        subject: &'static str,
        /// The smallest that will do.
        min: u64,
        /// The largest that will do.
        max: u64,
        /// What it was.
        actual: u64,
    },
    /// A box that was not sealed with this key, nonce and associated data, or was changed since.
    DecryptionFailed,
    /// A public share with which everybody's shared secret is all zeros.
    ZeroSecret,
    /// Text that is no hexadecimal.
    InvalidHex {
        /// The first character that is no digit, from 0; `None` when their number is odd.
        position: Option<usize>,
    },
    /// Text that is no base64.
    InvalidBase64 {
        /// The first character that base64 does not have, from 0; `None` when length, padding or the
        /// last bits are wrong.
        position: Option<usize>,
    },
    /// What should be unfolded is not what was folded.
    Corrupt,
    /// What should be unfolded would be larger than allowed.
    TooLarge {
        /// The largest number of bytes allowed.
        limit: usize,
    },
}

impl fmt::Display for CryptoError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Length { subject, expected, actual } => {
                write!(f, "{subject} has {expected} bytes, and this one has {actual}")?;
                // The commonest cause by far: a key that came by message, still as text.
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
            Self::InvalidHex { position: Some(position) } => {
                write!(f, "this is no hex: character {position} (from 0) is none of 0-9 and a-f")
            }
            Self::InvalidHex { position: None } => {
                f.write_str("this is no hex: a byte takes two digits, so their number is even")
            }
            Self::InvalidBase64 { position: Some(position) } => {
                write!(
                    f,
                    "this is no base64: character {position} (from 0) is none of A-Z, a-z, 0-9, +, / and ="
                )
            }
            Self::InvalidBase64 { position: None } => f.write_str(
                "this is no base64: its length must divide by four, = may stand at its end only, and the \
                 bits that it leaves over must be zero",
            ),
            Self::Corrupt => {
                f.write_str("this is not what fold() gave: it was cut or changed, or never folded")
            }
            Self::TooLarge { limit } => write!(f, "this unfolds to more than the {limit} bytes allowed"),
        }
    }
}

impl std::error::Error for CryptoError {}

/// The bytes as an array.
///
/// # Errors
/// When there are fewer or more.
pub(crate) fn to_array<const N: usize>(subject: &'static str, bytes: &[u8]) -> Result<[u8; N], CryptoError> {
    bytes.try_into().map_err(|_| CryptoError::Length { subject, expected: N, actual: bytes.len() })
}

/// The number, if it lies between two others, both included.
///
/// # Errors
/// When it does not.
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
