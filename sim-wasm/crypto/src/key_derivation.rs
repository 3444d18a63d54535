//! HKDF with SHA-256 (RFC 5869), which derives independent keys from one secret.

use crate::error::{CryptoError, check_range};
use crate::hash::HASH_BYTES;
use hkdf::Hkdf;
use sha2::Sha256;

/// This limit comes from RFC 5869, section 2.3.
pub const DERIVED_BYTES_MAX: usize = 255 * HASH_BYTES;

/// Derives `length` bytes from `secret`, which must be hard to guess. For passwords, use [`crate::pbkdf2()`].
/// A different `salt` or `info` gives unrelated bytes, and both may be empty.
///
/// # Errors
/// Fails if `length` is 0 or greater than [`DERIVED_BYTES_MAX`].
pub fn hkdf(secret: &[u8], salt: &[u8], info: &[u8], length: usize) -> Result<Vec<u8>, CryptoError> {
    check_range("the length of a derived key", 1, DERIVED_BYTES_MAX as u64, length as u64)?;
    let mut derived = vec![0; length];
    let extracted = Hkdf::<Sha256>::new(Some(salt), secret);
    extracted.expand(info, &mut derived).expect("the length was checked above");
    Ok(derived)
}
