//! A Bloom filter with 10 bits per key and 7 hashes, which gives about 0.8% false positives.

const BITS_PER_KEY: usize = 10;
const HASHES: usize = 7;

#[derive(Debug, Clone)]
pub struct BloomFilter(pub Vec<u8>);

struct FilterBit {
    byte: usize,
    mask: u8,
}

impl BloomFilter {
    pub fn new<'a>(keys: impl ExactSizeIterator<Item = &'a String>) -> Self {
        let mut filter = Self(vec![0; (keys.len() * BITS_PER_KEY).div_ceil(8)]);
        for key in keys {
            for FilterBit { byte, mask } in filter.positions(key) {
                filter.0[byte] |= mask;
            }
        }
        filter
    }

    pub const fn bit_count(&self) -> usize {
        self.0.len() * 8
    }

    pub fn may_contain(&self, key: &str) -> bool {
        !self.0.is_empty()
            && self.positions(key).into_iter().all(|FilterBit { byte, mask }| self.0[byte] & mask != 0)
    }

    /// Returns the key's bits. The filter must not be empty.
    fn positions(&self, key: &str) -> [FilterBit; HASHES] {
        let digest = crypto::sha256(key.as_bytes());
        let (words, _) = digest.as_chunks::<4>();
        std::array::from_fn(|hash| {
            let bit = u32::from_be_bytes(words[hash]) as usize % self.bit_count();
            FilterBit { byte: bit / 8, mask: 1 << (bit % 8) }
        })
    }
}
