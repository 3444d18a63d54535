//! Connects the `rand` crate to the draws of a [`Chooser`](crate::Chooser). Its ranges, samples and
//! shuffles are then recorded and replayed like every other choice of a run.

use super::chooser::Choice;
use rand::RngCore;

const U32_OPTIONS: u64 = 1 << 32;
/// A draw can't have 2^64 options, so the largest 64-bit word never occurs.
const U64_OPTIONS: u64 = u64::MAX;

/// A random number generator that makes one draw per word. The function must return a number below its
/// argument, and must use a new draw key at every call.
///
/// Don't sample a range of `usize`: its words have 32 bits in WebAssembly and 64 bits natively, so the runs
/// would differ. Use `u64`, or the methods of [`rand::seq::SliceRandom`].
#[derive(Debug, Clone)]
pub struct ChooserRng<F>(pub F);

impl<F: FnMut(u64) -> u64> RngCore for ChooserRng<F> {
    fn next_u32(&mut self) -> u32 {
        self.0(U32_OPTIONS) as u32
    }

    fn next_u64(&mut self) -> u64 {
        self.0(U64_OPTIONS)
    }

    fn fill_bytes(&mut self, bytes: &mut [u8]) {
        for chunk in bytes.chunks_mut(4) {
            chunk.copy_from_slice(&self.next_u32().to_le_bytes()[..chunk.len()]);
        }
    }

    fn try_fill_bytes(&mut self, bytes: &mut [u8]) -> Result<(), rand::Error> {
        self.fill_bytes(bytes);
        Ok(())
    }
}

/// Converts a recorded choice to the smallest word that `rand` maps to the same result. Returns `None` unless
/// `options` asks for a word and the choice is valid and has another range.
///
/// The first release recorded bounded numbers where [`ChooserRng`] draws words, so its recorded runs need this.
/// `gen_range` returns the high half of `word * range`. It rejects only a large low half, and the smallest
/// word makes the low half less than the range.
pub(crate) fn equivalent_word(choice: &Choice, options: u64) -> Option<u64> {
    let bits = match options {
        U32_OPTIONS => u32::BITS,
        U64_OPTIONS => u64::BITS,
        _ => return None,
    };
    let is_convertible = choice.options != options && choice.chosen < choice.options;
    is_convertible.then(|| (u128::from(choice.chosen) << bits).div_ceil(u128::from(choice.options)) as u64)
}

#[cfg(test)]
mod tests {
    use super::ChooserRng;
    use crate::{Choice, Chooser, Draw, DrawKind, Random, Replay};
    use rand::rngs::SmallRng;
    use rand::seq::SliceRandom;
    use rand::{Rng, RngCore, SeedableRng};

    const FALLBACK: Random = Random { seed: 1 };

    const fn draw(sequence: u64) -> Draw {
        Draw { kind: DrawKind::Workload, subject: 0, sequence }
    }

    /// Replays pairs of `chosen` and `options`, and panics at any further draw.
    fn replay(recorded: &[(u64, u64)]) -> impl RngCore + use<> {
        let choice = |(sequence, &(chosen, options))| Choice { draw: draw(sequence), options, chosen };
        let choices: Vec<Choice> = (0..).zip(recorded).map(choice).collect();
        let mut chooser = Replay::new(&choices, FALLBACK);
        let mut draws = choices.into_iter().map(|choice| choice.draw);
        ChooserRng(move |options| chooser.choose(draws.next().expect("no word is rejected"), options))
    }

    #[test]
    fn gen_range_repeats_a_bounded_choice_with_one_word() {
        let mut rng = SmallRng::seed_from_u64(1);
        for bits in (0..64).cycle().take(6_400) {
            let options = rng.gen_range(1..=1_u64 << bits);
            for chosen in [0, rng.gen_range(0..options), options - 1] {
                assert_eq!(replay(&[(chosen, options)]).gen_range(0..options), chosen, "of {options}");
                if let Ok(end) = u32::try_from(options) {
                    assert_eq!(replay(&[(chosen, options)]).gen_range(0..end), chosen as u32, "of {options}");
                }
            }
        }
    }

    #[test]
    fn a_ratio_of_one_half_repeats_a_recorded_coin_flip() {
        let mut rng = replay(&[(0, 2), (1, 2)]);
        assert_eq!([rng.gen_ratio(1, 2), rng.gen_ratio(1, 2)], [true, false]);
    }

    #[test]
    fn a_shuffle_repeats_the_recorded_swaps_from_the_last_item_down() {
        let mut items = *b"abcd";
        items.shuffle(&mut replay(&[(1, 4), (0, 3), (1, 2)]));
        assert_eq!(&items, b"cdab");
    }

    #[test]
    fn recorded_words_are_replayed_unchanged() {
        let mut rng = replay(&[(7, 1 << 32), (7, u64::MAX)]);
        assert_eq!((rng.next_u32(), rng.next_u64()), (7, 7));
    }

    #[test]
    fn an_invalid_recorded_choice_does_not_divide_by_zero() {
        assert_eq!(replay(&[(5, 0)]).next_u64(), 5);
    }
}
