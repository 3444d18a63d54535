//! SHA-256 (FIPS 180-4).

use sha2::{Digest, Sha256};

/// The length of a SHA-256 hash, and also of HMAC tags and password hashes.
pub const HASH_BYTES: usize = 32;

#[must_use]
pub fn sha256(data: &[u8]) -> [u8; HASH_BYTES] {
    Sha256::digest(data).into()
}
