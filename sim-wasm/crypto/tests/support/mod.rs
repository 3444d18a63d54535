//! Test helpers that parse test vectors and generate random data.

use rand::prelude::*;

/// Decodes the hex digits of a test vector, ignoring whitespace.
pub fn bytes(digits: &str) -> Vec<u8> {
    let digits: Vec<u8> = digits.bytes().filter(|byte| !byte.is_ascii_whitespace()).collect();
    let pair = |pair: &[u8]| u8::from_str_radix(std::str::from_utf8(pair).unwrap(), 16).unwrap();
    assert_eq!(digits.len() % 2, 0, "expected an even number of hex digits");
    digits.chunks(2).map(pair).collect()
}

pub fn random_bytes(rng: &mut SmallRng, length: usize) -> Vec<u8> {
    let mut bytes = vec![0; length];
    rng.fill_bytes(&mut bytes);
    bytes
}

/// Returns a randomly modified copy, which always differs from the original.
pub fn corrupt(rng: &mut SmallRng, original: &[u8]) -> Vec<u8> {
    let mut copy = original.to_vec();
    while copy == original {
        mutate(rng, &mut copy);
    }
    copy
}

fn mutate(rng: &mut SmallRng, bytes: &mut Vec<u8>) {
    let index = rng.gen_range(0..bytes.len().max(1));
    match rng.gen_range(0..6) {
        // Half of the mutations flip a single bit, because that is the hardest to detect.
        0..=2 => bytes.iter_mut().skip(index).take(1).for_each(|byte| *byte ^= 1 << rng.gen_range(0..8)),
        3 => bytes.truncate(index),
        4 => bytes.insert(index, rng.r#gen()),
        _ => bytes.iter_mut().skip(index).take(8).for_each(|byte| *byte = rng.r#gen()),
    }
}
