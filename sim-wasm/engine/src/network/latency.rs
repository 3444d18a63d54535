//! Latency distributions, computed with integers only. The platform's logarithm can differ between machines
//! in the last digit, which would change the order of events.

use crate::random::chooser::{Chooser, Draw};
use rand::Rng;
use rand::distributions::Distribution;
use trace::Time;

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Latency {
    Constant(Time),
    /// Both bounds are inclusive.
    Uniform(Time, Time),
    /// The value is the mean. The long tail lets messages overtake each other.
    Exponential(Time),
}

impl Latency {
    pub fn sample(self, chooser: &mut dyn Chooser, draw: Draw) -> Time {
        match self {
            Self::Constant(time) => time,
            Self::Uniform(low, high) => {
                Time(low.0 + chooser.choose_checked(draw, high.0.saturating_sub(low.0).saturating_add(1)))
            }
            Self::Exponential(mean) => {
                Time(exponential(mean.0, chooser.choose_checked(draw, 1 << 32) as u32))
            }
        }
    }
}

/// Samples with a generator instead of a single keyed draw. A distribution with only one value draws nothing.
impl Distribution<Time> for Latency {
    fn sample<R: Rng + ?Sized>(&self, rng: &mut R) -> Time {
        match *self {
            Self::Uniform(low, high) if low < high => Time(rng.gen_range(low.0..=high.0)),
            Self::Constant(time) | Self::Uniform(time, _) => time,
            Self::Exponential(mean) => Time(exponential(mean.0, rng.next_u32())),
        }
    }
}

/// `ln 2` in 32 fractional bits.
const LN_2: u128 = 2_977_044_472;

/// `-mean * ln((uniform + 1) / 2^32)`, in whole microseconds.
fn exponential(mean: u64, uniform: u32) -> u64 {
    let log2 = (32 << 32) - log2(u64::from(uniform) + 1);
    let scaled = u128::from(mean) * u128::from(log2) * LN_2;
    (scaled >> 64) as u64
}

/// Returns the binary logarithm of `x` (1 to 2^32) in 32 fractional bits, by repeatedly squaring the
/// mantissa. It has no branches, because random inputs would defeat branch prediction.
fn log2(x: u64) -> u64 {
    let integer_part = u64::from(x.ilog2());
    let mut mantissa = x << (63 - integer_part);
    let mut fraction = 0;
    for _ in 0..32 {
        let WideProduct { high, low } = square(mantissa);
        // The mantissa is in [1, 2) and its square in [1, 4). A square of 2 or more is halved and sets a bit.
        let halved = high >> 63;
        let shift = 1 - halved;
        mantissa = (high << shift) | ((low >> 63) & shift);
        fraction = (fraction << 1) | halved;
    }
    (integer_part << 32) | fraction
}

/// The two words of a number with 128 bits.
#[derive(Debug, PartialEq, Eq)]
struct WideProduct {
    high: u64,
    low: u64,
}

#[cfg(not(target_arch = "wasm32"))]
const fn square(x: u64) -> WideProduct {
    let square = x as u128 * x as u128;
    WideProduct { high: (square >> 64) as u64, low: square as u64 }
}

#[cfg(target_arch = "wasm32")]
use square_by_halves as square;

/// Computes the square from 32-bit halves. WebAssembly has no wide multiplication and would call a function
/// for it.
#[cfg(any(test, target_arch = "wasm32"))]
const fn square_by_halves(x: u64) -> WideProduct {
    let high = x >> 32;
    let low = x & 0xffff_ffff;
    let middle = high * low;
    let (word, carry) = (low * low).overflowing_add(middle << 33);
    WideProduct { high: high * high + (middle >> 31) + carry as u64, low: word }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::random::chooser::{DrawKind, Random};

    #[test]
    fn the_integer_logarithm_agrees_with_the_real_one() {
        for x in [1_u64, 2, 3, 10, 1_000, 123_456_789, 1 << 31, (1 << 32) - 1, 1 << 32] {
            let real = (x as f64).log2();
            let ours = log2(x) as f64 / 4_294_967_296.0;
            assert!((real - ours).abs() < 1e-8, "log2({x}): {real} and {ours}");
        }
    }

    #[test]
    fn the_wasm_square_equals_the_native_one() {
        let mut random = Random { seed: 1 };
        let samples = (0..100_000).map(|sequence| {
            random.choose(Draw { kind: DrawKind::Latency, subject: 1, sequence }, u64::MAX) | (1 << 63)
        });
        for x in samples.chain([1 << 63, u64::MAX, (1 << 63) | 0xffff_ffff, 0xffff_ffff << 32]) {
            assert_eq!(square_by_halves(x), square(x), "{x}");
        }
    }

    #[test]
    fn the_logarithm_matches_the_reference_bit_for_bit() {
        // Recorded traces depend on the exact results of this simpler version.
        let reference = |x: u64| {
            let integer_part = u64::from(x.ilog2());
            let mut mantissa = u128::from(x) << (63 - integer_part);
            let mut fraction = 0;
            for bit in (0..32).rev() {
                mantissa = (mantissa * mantissa) >> 63;
                if mantissa >> 64 == 1 {
                    mantissa >>= 1;
                    fraction |= 1 << bit;
                }
            }
            (integer_part << 32) | fraction
        };
        let mut random = Random { seed: 2 };
        let samples = (0..100_000).map(|sequence| {
            random.choose(Draw { kind: DrawKind::Latency, subject: 1, sequence }, 1 << 32) + 1
        });
        for x in samples.chain(1..1_000).chain((1 << 32) - 1_000..=1 << 32) {
            assert_eq!(log2(x), reference(x), "{x}");
        }
    }

    #[test]
    fn exponential_has_the_expected_mean_and_median() {
        let mut random = Random { seed: 5 };
        let mean = Latency::Exponential(Time::from_ms(20));
        let mut samples: Vec<u64> = (0..20_000)
            .map(|sequence| {
                mean.sample(&mut random, Draw { kind: DrawKind::Latency, subject: 1, sequence }).0
            })
            .collect();
        samples.sort_unstable();
        let average = samples.iter().sum::<u64>() / 20_000;
        // The mean is 20 ms with a standard error of 0.14 ms. The median is 20 ln 2 = 13.86 ms.
        assert!((19_300..=20_700).contains(&average), "{average}");
        assert!((13_300..=14_400).contains(&samples[10_000]), "{}", samples[10_000]);
    }

    #[test]
    fn uniform_includes_both_ends() {
        let mut random = Random { seed: 5 };
        let range = Latency::Uniform(Time(3), Time(5));
        let samples: std::collections::BTreeSet<u64> = (0..200)
            .map(|sequence| {
                range.sample(&mut random, Draw { kind: DrawKind::Latency, subject: 1, sequence }).0
            })
            .collect();
        assert_eq!(samples.into_iter().collect::<Vec<_>>(), [3, 4, 5]);
    }

    #[test]
    fn a_generator_and_a_keyed_draw_give_the_same_latency_for_the_same_choice() {
        let draw = Draw { kind: DrawKind::Workload, subject: 3, sequence: 9 };
        let ms = Time::from_ms;
        for (latency, options) in [
            (Latency::Constant(ms(5)), 1),
            (Latency::Uniform(ms(1), ms(9)), 8_001),
            (Latency::Exponential(ms(20)), 1 << 32),
        ] {
            let choice = crate::Choice { draw, options, chosen: options / 3 };
            let mut chooser = crate::Replay::new(&[choice], Random { seed: 1 });
            let expected = latency.sample(&mut chooser, draw);
            assert_eq!(crate::ChooserRng(|options| chooser.choose(draw, options)).sample(latency), expected);
        }
    }
}
