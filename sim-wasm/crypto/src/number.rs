//! Converts unsigned integers to and from big-endian bytes, the usual order in network protocols.

use crate::error::{CryptoError, check_range};

pub const NUMBER_BYTES_MAX: usize = 8;

/// Encodes `number` in `width` bytes.
///
/// # Errors
/// Fails if `width` is 0 or greater than [`NUMBER_BYTES_MAX`], or if the number does not fit.
pub fn pack(number: u64, width: usize) -> Result<Vec<u8>, CryptoError> {
    check_range("the width of a packed number", 1, NUMBER_BYTES_MAX as u64, width as u64)?;
    check_range("a number of this width", 0, u64::MAX >> (64 - 8 * width), number)?;
    Ok(number.to_be_bytes()[NUMBER_BYTES_MAX - width..].to_vec())
}

/// Decodes a big-endian number.
///
/// # Errors
/// Fails if `bytes` is empty or longer than [`NUMBER_BYTES_MAX`].
pub fn unpack(bytes: &[u8]) -> Result<u64, CryptoError> {
    check_range("the width of a packed number", 1, NUMBER_BYTES_MAX as u64, bytes.len() as u64)?;
    Ok(bytes.iter().fold(0, |number, byte| number << 8 | u64::from(*byte)))
}
