//! Sampling from ranges that depend on settings, and may therefore be empty or have a single value.
//!
//! Recorded runs replay only if each decision makes the same draws as when they were recorded. So a range with
//! one value must not draw. For the same reason, workloads use `gen_ratio` only for one half, where it does not
//! round.

use rand::{Rng, RngCore};
use std::ops::Range;

/// Works like [`Rng::gen_range`], but returns the start of a range with fewer than two values without a draw.
pub fn uniform(rng: &mut dyn RngCore, range: Range<u64>) -> u64 {
    if range.end.saturating_sub(range.start) < 2 { range.start } else { rng.gen_range(range) }
}

/// Returns `true` with probability `1 / count`. As in the `..._one_in` settings, 0 means never.
pub fn is_one_in(rng: &mut dyn RngCore, count: u64) -> bool {
    count > 0 && uniform(rng, 0..count) == 0
}

#[cfg(test)]
mod tests {
    use super::{is_one_in, uniform};
    use engine::ChooserRng;

    #[test]
    fn a_certain_result_needs_no_draw() {
        let rng = &mut ChooserRng(|_| panic!("unexpected draw"));
        assert_eq!((uniform(rng, 7..8), uniform(rng, 0..0)), (7, 0));
        assert_eq!((is_one_in(rng, 1), is_one_in(rng, 0)), (true, false));
    }
}
