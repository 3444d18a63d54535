//! Making bytes fewer, without loss: DEFLATE (RFC 1951) behind a check.
//!
//! A fold is the first [`CHECKSUM_BYTES`] of the SHA-256 of what follows, then the deflated bytes. The
//! check finds every accident before the decoder sees it; against a forger there is
//! [`crate::hmac_sha256`]. Folded bytes travel in messages, so they are part of a trace: the codec's
//! version is pinned, its level is fixed.

use crate::error::{CryptoError, check_range};
use crate::hash::sha256;
use miniz_oxide::deflate::compress_to_vec;
use miniz_oxide::inflate::{TINFLStatus, decompress_to_vec_with_limit};

/// The most bytes that can be folded, and that anything unfolds to.
pub const UNCOMPRESSED_BYTES_MAX: usize = 16 * 1024 * 1024;

/// Bytes of the check.
const CHECKSUM_BYTES: usize = 4;

/// How hard the codec looks for repetitions, of 10: its own usual choice.
const LEVEL: u8 = 6;

/// `data`, folded: text to a third or so, noise to a few bytes more than it was.
///
/// # Errors
/// When there is more than [`UNCOMPRESSED_BYTES_MAX`] of it.
pub fn compress(data: &[u8]) -> Result<Vec<u8>, CryptoError> {
    check_range("the length of what is folded", 0, UNCOMPRESSED_BYTES_MAX as u64, data.len() as u64)?;
    let deflated = compress_to_vec(data, LEVEL);
    Ok([&checksum(&deflated), &deflated[..]].concat())
}

/// What was folded. Never makes more than `limit` bytes, nor more than [`UNCOMPRESSED_BYTES_MAX`]: a fold can
/// hold a thousand times its own length.
///
/// # Errors
/// [`CryptoError::Corrupt`] when this is not what [`compress`] gave, [`CryptoError::TooLarge`] when it
/// unfolds to more than the limit.
pub fn decompress(compressed: &[u8], limit: usize) -> Result<Vec<u8>, CryptoError> {
    let (stored_checksum, deflated) =
        compressed.split_first_chunk::<CHECKSUM_BYTES>().ok_or(CryptoError::Corrupt)?;
    if *stored_checksum != checksum(deflated) {
        return Err(CryptoError::Corrupt);
    }
    let limit = limit.min(UNCOMPRESSED_BYTES_MAX);
    decompress_to_vec_with_limit(deflated, limit).map_err(|error| match error.status {
        TINFLStatus::HasMoreOutput => CryptoError::TooLarge { limit },
        _ => CryptoError::Corrupt,
    })
}

fn checksum(deflated: &[u8]) -> [u8; CHECKSUM_BYTES] {
    let [a, b, c, d, ..] = sha256(deflated);
    [a, b, c, d]
}
