//! Lossless compression: DEFLATE (RFC 1951) with a checksum.
//!
//! The output is the first [`CHECKSUM_BYTES`] of the SHA-256 of the deflated data, followed by that data. The
//! checksum detects accidental corruption before decoding. To detect forgery, use [`crate::hmac_sha256`].
//!
//! Compressed bytes appear in messages and so in traces. Therefore the codec's version and level are fixed.

use crate::error::{CryptoError, check_range};
use crate::hash::sha256;
use miniz_oxide::deflate::compress_to_vec;
use miniz_oxide::inflate::{TINFLStatus, decompress_to_vec_with_limit};

/// This limits both the input of [`compress`] and the output of [`decompress`].
pub const UNCOMPRESSED_BYTES_MAX: usize = 16 * 1024 * 1024;

const CHECKSUM_BYTES: usize = 4;

/// This is the codec's default compression level, on a scale up to 10.
const LEVEL: u8 = 6;

/// Compresses `data`. Text shrinks to about a third, and random data grows by a few bytes.
///
/// # Errors
/// Fails if `data` is longer than [`UNCOMPRESSED_BYTES_MAX`].
pub fn compress(data: &[u8]) -> Result<Vec<u8>, CryptoError> {
    check_range("the length of the data", 0, UNCOMPRESSED_BYTES_MAX as u64, data.len() as u64)?;
    let deflated = compress_to_vec(data, LEVEL);
    Ok([&checksum(&deflated), &deflated[..]].concat())
}

/// Decompresses to at most `limit` bytes, and at most [`UNCOMPRESSED_BYTES_MAX`]. The limit is needed because
/// data can expand by a factor of 1,000.
///
/// # Errors
/// Returns [`CryptoError::Corrupt`] if the input did not come from [`compress`], and
/// [`CryptoError::TooLarge`] if the output exceeds the limit.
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
