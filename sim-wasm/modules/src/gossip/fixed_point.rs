//! Fractions and logarithms in fixed-point arithmetic, because floating-point logarithms differ between
//! platforms.

use trace::Value;

/// Fractions such as loss rates are in parts per million (ppm).
pub(super) const MILLION: u64 = 1_000_000;

/// The number of fractional bits in a logarithm.
pub(super) const FRACTION_BITS: u32 = 32;

/// The value of `ln 2` with [`FRACTION_BITS`] fractional bits.
const LN_2: u128 = 2_977_044_472;

/// Converts a number from 0 to 1, such as 0.25, to parts per million.
pub(super) fn parse_ppm(value: &Value) -> Option<u64> {
    match value {
        Value::Int(0) => Some(0),
        Value::Int(1) => Some(MILLION),
        // Unlike logarithms, multiplication and rounding give the same result on every platform.
        Value::Float(fraction) if (0.0..=1.0).contains(fraction) => {
            Some((fraction * MILLION as f64).round() as u64)
        }
        _ => None,
    }
}

/// Returns the natural logarithm with [`FRACTION_BITS`] fractional bits. It computes log2 bit by bit, by
/// repeatedly squaring the mantissa. An input of 0 counts as 1.
pub(super) fn ln(number: u64) -> u128 {
    let exponent = number.max(1).ilog2();
    // The mantissa is in [1, 2), so its square is in [1, 4). A square of 2 or more is halved and sets the
    // next bit.
    let mut mantissa = u128::from(number.max(1)) << (63 - exponent);
    let mut log2 = u128::from(exponent);
    for _ in 0..FRACTION_BITS {
        mantissa = (mantissa * mantissa) >> 63;
        let is_halved = mantissa >> 64;
        mantissa >>= is_halved;
        log2 = (log2 << 1) | is_halved;
    }
    (log2 * LN_2) >> FRACTION_BITS
}

/// Returns `ln(ln(number))` with [`FRACTION_BITS`] fractional bits. Inputs below 3 count as 3.
pub(super) fn ln_ln(number: u64) -> u128 {
    let logarithm = u64::try_from(ln(number.max(3))).expect("the logarithm of a u64 is less than 45");
    ln(logarithm) - u128::from(FRACTION_BITS) * LN_2
}

#[cfg(test)]
mod tests {
    use super::{FRACTION_BITS, ln, ln_ln};

    fn thousandths(logarithm: u128) -> u128 {
        (logarithm * 1_000) >> FRACTION_BITS
    }

    #[test]
    fn logarithms_match_known_values() {
        assert_eq!([1, 2, 3, 10, 40].map(|number| thousandths(ln(number))), [0, 693, 1_098, 2_302, 3_688]);
        assert_eq!([3, 10, 40].map(|number| thousandths(ln_ln(number))), [94, 834, 1_305]);
    }
}
