//! Corrupts ciphertexts, signatures and compressed data at random, and checks that all of them are rejected.

mod support;

use crypto::{CryptoError, compress, decompress, ed25519_public, ed25519_sign, ed25519_verify, open, seal};
use support::Dice;

const TRIALS: usize = 2_000;

#[test]
fn corrupted_ciphertexts_are_rejected() {
    let mut rng = Dice(21);
    for trial in 0..TRIALS {
        let (key, nonce, length) = (rng.bytes(32), rng.bytes(12), rng.roll(200));
        let (plaintext, associated) = (rng.bytes(length), rng.bytes(length / 3));
        let sealed = seal(&key, &nonce, &plaintext, &associated).unwrap();
        let corrupted = rng.damaged(&sealed);
        assert_eq!(
            open(&key, &nonce, &corrupted, &associated),
            Err(CryptoError::DecryptionFailed),
            "trial {trial}"
        );
        assert_eq!(open(&key, &nonce, &sealed, &associated), Ok(plaintext), "trial {trial}");
    }
}

#[test]
fn corrupted_signatures_messages_and_keys_fail_verification() {
    let mut rng = Dice(22);
    for trial in 0..TRIALS {
        let (seed, length) = (rng.bytes(32), rng.roll(100));
        let message = rng.bytes(length);
        let public = ed25519_public(&seed).unwrap();
        let signature = ed25519_sign(&seed, &message).unwrap();
        // The trials corrupt the signature, the message and the key in turn.
        let is_valid = match trial % 3 {
            0 => ed25519_verify(&public, &message, &rng.damaged(&signature)),
            1 => ed25519_verify(&public, &rng.damaged(&message), &signature),
            _ => ed25519_verify(&rng.damaged(&public), &message, &signature),
        };
        assert!(!is_valid, "trial {trial}");
        assert!(ed25519_verify(&public, &message, &signature), "trial {trial}");
    }
}

#[test]
fn corrupted_compressed_data_is_rejected() {
    let mut rng = Dice(23);
    for trial in 0..TRIALS {
        let (alphabet_size, length) = (1 + rng.roll(255), rng.roll(500));
        let data: Vec<u8> =
            rng.bytes(length).iter().map(|byte| (usize::from(*byte) % alphabet_size) as u8).collect();
        let compressed = compress(&data).unwrap();
        let corrupted = rng.damaged(&compressed);
        assert_eq!(decompress(&corrupted, 1_000), Err(CryptoError::Corrupt), "trial {trial}");
        assert_eq!(decompress(&compressed, 1_000), Ok(data), "trial {trial}");
    }
}
