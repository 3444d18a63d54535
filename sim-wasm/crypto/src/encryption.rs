//! Authenticated encryption with ChaCha20-Poly1305 (RFC 8439). Decryption needs the key, and fails if the
//! ciphertext was modified.

use crate::error::{CryptoError, to_array};
use chacha20poly1305::aead::AeadInOut;
use chacha20poly1305::{ChaCha20Poly1305, KeyInit};

pub const SEAL_KEY_BYTES: usize = 32;
pub const NONCE_BYTES: usize = 12;
/// A sealed message is this much longer than its plaintext.
pub const TAG_BYTES: usize = 16;

/// Encrypts `plaintext`, and returns the ciphertext followed by the tag. The `associated` data is
/// authenticated but is not part of the result. Never use a nonce twice with the same key.
///
/// # Errors
/// Fails unless the key has [`SEAL_KEY_BYTES`] and the nonce has [`NONCE_BYTES`].
pub fn seal(key: &[u8], nonce: &[u8], plaintext: &[u8], associated: &[u8]) -> Result<Vec<u8>, CryptoError> {
    let cipher = cipher(key)?;
    let nonce: [u8; NONCE_BYTES] = to_array("a nonce", nonce)?;
    let mut sealed = Vec::with_capacity(plaintext.len() + TAG_BYTES);
    sealed.extend_from_slice(plaintext);
    let tag = cipher
        .encrypt_inout_detached(&nonce.into(), associated, sealed.as_mut_slice().into())
        .expect("a plaintext in memory is shorter than the cipher's limit of 256 GiB");
    sealed.extend_from_slice(&tag);
    Ok(sealed)
}

/// Verifies and decrypts the output of [`seal`].
///
/// # Errors
/// Fails if the key or the nonce has the wrong length. Returns [`CryptoError::DecryptionFailed`] if `sealed`
/// does not match the key, the nonce and the associated data.
pub fn open(key: &[u8], nonce: &[u8], sealed: &[u8], associated: &[u8]) -> Result<Vec<u8>, CryptoError> {
    let cipher = cipher(key)?;
    let nonce: [u8; NONCE_BYTES] = to_array("a nonce", nonce)?;
    let (ciphertext, tag) = sealed.split_last_chunk::<TAG_BYTES>().ok_or(CryptoError::DecryptionFailed)?;
    let mut plaintext = ciphertext.to_vec();
    cipher
        .decrypt_inout_detached(&nonce.into(), associated, plaintext.as_mut_slice().into(), &(*tag).into())
        .map_err(|_| CryptoError::DecryptionFailed)?;
    Ok(plaintext)
}

fn cipher(key: &[u8]) -> Result<ChaCha20Poly1305, CryptoError> {
    let key: [u8; SEAL_KEY_BYTES] = to_array("the key of a box", key)?;
    Ok(ChaCha20Poly1305::new(&key.into()))
}
