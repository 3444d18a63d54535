//! Vetted primitives behind one plain face: what a learner's program may call to hash, to derive keys,
//! to seal, to sign and to agree on a key, and the byte helpers that its Python lacks.
//!
//! Every function takes bytes and gives bytes; what a caller can get wrong is a [`CryptoError`] with a
//! sentence that says what was wanted. No input makes a function panic.
//!
//! Architecture Invariant: nothing here draws a random byte or reads a clock. Keys, seeds, nonces and
//! salts come in as arguments, so equal arguments give equal bytes, natively and in wasm. No primitive
//! is written here: each is another's, named in `ARCHITECTURE.md`.

mod compression;
mod encoding;
mod encryption;
mod equal;
mod error;
mod hash;
mod key_agreement;
mod key_derivation;
mod mac;
mod number;
mod password;
mod signature;

pub use compression::{UNCOMPRESSED_BYTES_MAX, compress, decompress};
pub use encoding::{base64, hex, unbase64, unhex};
pub use encryption::{NONCE_BYTES, SEAL_KEY_BYTES, TAG_BYTES, open, seal};
pub use equal::equal;
pub use error::CryptoError;
pub use hash::{HASH_BYTES, sha256};
pub use key_agreement::{X25519_KEY_BYTES, x25519_public, x25519_shared};
pub use key_derivation::{DERIVED_BYTES_MAX, hkdf};
pub use mac::hmac_sha256;
pub use number::{NUMBER_BYTES_MAX, pack, unpack};
pub use password::{ROUNDS_MAX, pbkdf2};
pub use signature::{
    SEED_BYTES, SIGNATURE_BYTES, VERIFYING_KEY_BYTES, ed25519_public, ed25519_sign, ed25519_verify,
};
