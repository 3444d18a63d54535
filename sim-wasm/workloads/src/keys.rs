//! Chooses the key of an operation from a uniform or Zipf distribution, whose hot keys can change over time.

use crate::fixed_point::inverse_power;
use crate::sampling::uniform;
use rand::{Rng, RngCore};
use std::sync::Arc;

/// Key 0 is the most popular key until the first shift.
#[derive(Debug, Clone)]
pub struct KeyDistribution {
    count: u64,
    /// The sum of all weights up to each rank, or `None` for a uniform distribution.
    cumulative_weights: Option<Arc<[u64]>>,
    shift: Option<HotKeyShift>,
    sample_count: u64,
}

/// A periodic rotation of the popularity ranks.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct HotKeyShift {
    /// The number of samples between shifts, at least 1.
    pub every: u64,
    /// The number of positions by which the keys rotate.
    pub by: u64,
}

impl KeyDistribution {
    pub const COUNT_MAX: u64 = 100_000;

    #[must_use]
    pub fn uniform(count: u64) -> Self {
        Self {
            count: count.clamp(1, Self::COUNT_MAX),
            cumulative_weights: None,
            shift: None,
            sample_count: 0,
        }
    }

    /// Samples the key of rank `r`, counted from 1, in proportion to `1 / r^(hundredths / 100)`. With 0 the
    /// distribution is uniform, and with 100 it is the classic Zipf's law.
    #[must_use]
    pub fn zipf(count: u64, hundredths: u64) -> Self {
        let keys = Self::uniform(count);
        let mut sum = 0;
        let weights = (1..=keys.count).map(|rank| {
            sum += inverse_power(rank, hundredths).max(1);
            sum
        });
        Self { cumulative_weights: Some(weights.collect()), ..keys }
    }

    #[must_use]
    pub fn with_shift(self, shift: HotKeyShift) -> Self {
        Self { shift: Some(HotKeyShift { every: shift.every.max(1), by: shift.by }), ..self }
    }

    #[must_use]
    pub const fn count(&self) -> u64 {
        self.count
    }

    /// Returns a key in `0..count`.
    pub fn sample(&mut self, rng: &mut dyn RngCore) -> u64 {
        let rank = self.sample_rank(rng);
        let shifted = self.shift.map_or(0, |shift| self.sample_count / shift.every * shift.by);
        self.sample_count += 1;
        (rank + shifted) % self.count
    }

    fn sample_rank(&self, rng: &mut dyn RngCore) -> u64 {
        let Some(weights) = &self.cumulative_weights else { return uniform(rng, 0..self.count) };
        let point = rng.gen_range(0..weights.last().copied().unwrap_or(1));
        weights.partition_point(|sum| *sum <= point) as u64
    }
}

#[cfg(test)]
mod tests {
    use super::{HotKeyShift, KeyDistribution};
    use rand::SeedableRng;
    use rand::rngs::SmallRng;
    use rand::rngs::mock::StepRng;

    fn counts(mut keys: KeyDistribution, samples: u64) -> Vec<u64> {
        let mut rng = SmallRng::seed_from_u64(21);
        let mut counts = vec![0; keys.count() as usize];
        for _ in 0..samples {
            counts[keys.sample(&mut rng) as usize] += 1;
        }
        counts
    }

    #[test]
    fn zipf_gives_each_rank_its_share() {
        let counts = counts(KeyDistribution::zipf(4, 100), 100_000);
        // 1 + 1/2 + 1/3 + 1/4 = 25/12: shares 0.48, 0.24, 0.16, 0.12; six standard deviations are 950.
        for (count, share) in counts.iter().zip([48_000_u64, 24_000, 16_000, 12_000]) {
            assert!(count.abs_diff(share) < 950, "{counts:?}");
        }
    }

    #[test]
    fn an_exponent_of_zero_is_uniform() {
        // 25,000 each; six standard deviations are 822.
        for keys in [KeyDistribution::zipf(4, 0), KeyDistribution::uniform(4)] {
            let counts = counts(keys, 100_000);
            assert!(counts.iter().all(|count| count.abs_diff(25_000) < 822), "{counts:?}");
        }
    }

    #[test]
    fn hot_keys_shift_at_the_given_interval() {
        let mut keys = KeyDistribution::zipf(10, 100).with_shift(HotKeyShift { every: 3, by: 4 });
        let mut drawn = Vec::new();
        for _ in 0..9 {
            drawn.push(keys.sample(&mut StepRng::new(0, 0)));
        }
        assert_eq!(drawn, [0, 0, 0, 4, 4, 4, 8, 8, 8]);
    }
}
