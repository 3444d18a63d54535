//! Tests that compression is lossless and deterministic, and respects its size limits.

use crate::support::{corrupt, random_bytes};
use crypto::{CryptoError, UNCOMPRESSED_BYTES_MAX, compress, decompress, hex, sha256};
use rand::prelude::*;
use testing::cases;

/// Returns text with a small vocabulary, like that of logs and messages.
fn random_text(rng: &mut SmallRng, words: usize) -> Vec<u8> {
    let vocabulary =
        ["node", "leader", "append", "commit", "term", "index", "{\"type\": ", "12", "the", "log"];
    let word = |_| [*vocabulary.choose(rng).unwrap(), " "].concat();
    (0..words).map(word).collect::<String>().into_bytes()
}

fn samples() -> Vec<Vec<u8>> {
    let mut rng = SmallRng::seed_from_u64(7);
    let mut samples = vec![Vec::new(), vec![0], vec![7; 100_000]];
    for length in [1, 2, 3, 10, 100, 1_000, 40_000, 70_000, 200_000] {
        samples.push(random_bytes(&mut rng, length));
        samples.push(random_text(&mut rng, length / 4));
    }
    samples
}

#[test]
fn compression_round_trips() {
    for data in samples() {
        let compressed = compress(&data).unwrap();
        assert_eq!(decompress(&compressed, data.len()).as_ref(), Ok(&data), "{} bytes", data.len());
    }
}

#[test]
fn text_shrinks_and_random_data_barely_grows() {
    let mut rng = SmallRng::seed_from_u64(3);
    let text = random_text(&mut rng, 10_000);
    let compressed = compress(&text).unwrap().len();
    assert!(compressed * 3 < text.len(), "{} bytes of text to {compressed}", text.len());
    let noise = random_bytes(&mut rng, 50_000);
    // The checksum takes 4 bytes, and each stored block of up to 32 KiB adds 5.
    assert!(compress(&noise).unwrap().len() <= noise.len() + 4 + 5 * 2);
}

#[test]
fn the_size_limit_is_exact() {
    let compressed = compress(&[1; 1_000]).unwrap();
    assert_eq!(decompress(&compressed, 1_000).map(|data| data.len()), Ok(1_000));
    for limit in [999, 500, 3, 1, 0] {
        assert_eq!(decompress(&compressed, limit), Err(CryptoError::TooLarge { limit }), "{limit}");
    }
    let empty = compress(&[]).unwrap();
    assert_eq!(decompress(&empty, 0), Ok(Vec::new()));
}

#[test]
fn a_decompression_bomb_is_rejected() {
    // DEFLATE encodes at most 258 bytes in 2 bits, or 1,032 per byte. So 1,020,000 bytes need 989 plus
    // headers.
    let bomb = compress(&vec![0; 1_020_000]).unwrap();
    assert!(bomb.len() <= 1_024, "{} bytes", bomb.len());
    assert_eq!(decompress(&bomb, 1_000_000), Err(CryptoError::TooLarge { limit: 1_000_000 }));
}

#[test]
fn data_above_the_maximum_size_is_rejected_in_both_directions() {
    assert!(compress(&vec![0; UNCOMPRESSED_BYTES_MAX + 1]).is_err());
    let largest = compress(&vec![0; UNCOMPRESSED_BYTES_MAX]).unwrap();
    assert_eq!(decompress(&largest, usize::MAX).map(|data| data.len()), Ok(UNCOMPRESSED_BYTES_MAX));
    // An attacker can build larger input without `compress`.
    let deflated = miniz_oxide::deflate::compress_to_vec(&vec![0; UNCOMPRESSED_BYTES_MAX + 1], 6);
    let forged = [&sha256(&deflated)[..4], &deflated].concat();
    assert_eq!(decompress(&forged, usize::MAX), Err(CryptoError::TooLarge { limit: UNCOMPRESSED_BYTES_MAX }));
}

#[test]
fn compressed_output_is_stable_because_it_appears_in_traces() {
    // This hash comes from the pinned codec, not from a standard. If it changes, so do the digests of all
    // runs that use compression.
    let all: Vec<u8> = samples().iter().flat_map(|data| compress(data).unwrap()).collect();
    assert_eq!(hex(&sha256(&all)), "cf8f8887aeed65e248b87965c730438e9479bfb69b10093d08a0be54ba462938");
}

#[test]
fn forged_input_never_causes_a_panic() {
    // An attacker can compute a valid checksum, so the decoder itself must be robust.
    let mut rng = SmallRng::seed_from_u64(11);
    let deflated = &compress(&random_text(&mut rng, 300)).unwrap()[4..];
    let trials = cases(20_000);
    let mut rejected = 0;
    for _ in 0..trials {
        let corrupted = corrupt(&mut rng, deflated);
        let forged = [&sha256(&corrupted)[..4], &corrupted].concat();
        match decompress(&forged, 10_000) {
            Ok(data) => assert!(data.len() <= 10_000),
            Err(error) => {
                assert!(matches!(error, CryptoError::Corrupt | CryptoError::TooLarge { limit: 10_000 }));
                rejected += 1;
            }
        }
    }
    assert!(rejected > trials / 2, "{rejected} of {trials} were rejected");
    for length in 0..3_000 {
        let noise = random_bytes(&mut rng, length % 300);
        let forged = [&sha256(&noise)[..4], &noise].concat();
        assert!(decompress(&forged, 10_000).map_or(0, |data| data.len()) <= 10_000);
    }
}
