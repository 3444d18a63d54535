//! Key agreement with X25519 (RFC 7748, section 6.1). Each side computes the same shared secret from its own
//! secret key and the public key of its peer.

use crate::error::{CryptoError, to_array};
use subtle::ConstantTimeEq;
use x25519_dalek::{X25519_BASEPOINT_BYTES, x25519};

/// The length of secret keys, public keys and shared secrets.
pub const X25519_KEY_BYTES: usize = 32;

/// Returns the public key for a secret key.
///
/// # Errors
/// Fails if the length of `secret` is not [`X25519_KEY_BYTES`].
pub fn x25519_public(secret: &[u8]) -> Result<[u8; X25519_KEY_BYTES], CryptoError> {
    Ok(x25519(to_array("a secret", secret)?, X25519_BASEPOINT_BYTES))
}

/// Returns the shared secret, from which [`crate::hkdf`] can derive keys. This does not authenticate the
/// peer.
///
/// # Errors
/// Fails if the length of a key is not [`X25519_KEY_BYTES`]. Returns [`CryptoError::ZeroSecret`] for the few
/// public keys that make every shared secret zero.
pub fn x25519_shared(secret: &[u8], public: &[u8]) -> Result<[u8; X25519_KEY_BYTES], CryptoError> {
    let shared = x25519(to_array("a secret", secret)?, to_array("a public share", public)?);
    if shared.ct_eq(&[0; X25519_KEY_BYTES]).into() { Err(CryptoError::ZeroSecret) } else { Ok(shared) }
}
