//! Message authentication with HMAC-SHA-256 (RFC 2104). Without the key, an attacker can't create a valid tag
//! for a new or modified message.

use crate::hash::HASH_BYTES;
use hmac::{Hmac, KeyInit, Mac};
use sha2::Sha256;

/// Returns the tag of `data`. The key may have any length. Compare tags with [`crate::equal`].
#[must_use]
pub fn hmac_sha256(key: &[u8], data: &[u8]) -> [u8; HASH_BYTES] {
    let mut mac = Hmac::<Sha256>::new_from_slice(key).expect("HMAC accepts keys of any length");
    mac.update(data);
    mac.finalize().into_bytes().into()
}
