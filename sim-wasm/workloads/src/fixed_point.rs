//! Fixed-point powers for Zipf distributions. Unlike floating-point functions, they give the same bits on
//! every platform.

const FRACTION_BITS: u32 = 32;

/// Returns the binary logarithm of the integer `x >= 1` in fixed point, by repeatedly squaring the mantissa.
fn log2(x: u64) -> u64 {
    let whole = x.ilog2();
    let mut mantissa = u128::from(x) << (63 - whole);
    let mut fraction = 0;
    for bit in (0..FRACTION_BITS).rev() {
        mantissa = (mantissa * mantissa) >> 63;
        if mantissa >> 64 == 1 {
            mantissa >>= 1;
            fraction |= 1 << bit;
        }
    }
    (u64::from(whole) << FRACTION_BITS) | fraction
}

/// Returns `2^x` for `x < 31`, both in fixed point, as a product of repeated square roots of two.
fn exp2(x: u64) -> u64 {
    let one = 1_u128 << FRACTION_BITS;
    let mut root = one * 2;
    let mut product = one << (x >> FRACTION_BITS);
    for bit in (0..FRACTION_BITS).rev() {
        root = (root << FRACTION_BITS).isqrt();
        if x >> bit & 1 == 1 {
            product = (product * root) >> FRACTION_BITS;
        }
    }
    product as u64
}

/// Returns `2^32 / x^(hundredths / 100)` for `x >= 1`, rounded down.
pub fn inverse_power(x: u64, hundredths: u64) -> u64 {
    let exponent = u128::from(log2(x)) * u128::from(hundredths) / 100;
    // The integer part of the exponent becomes a shift, so that the computed power stays near one.
    let whole = (exponent >> FRACTION_BITS) as u32;
    let fraction = exponent as u64 & ((1 << FRACTION_BITS) - 1);
    let inverse = (1_u128 << (2 * FRACTION_BITS)) / u128::from(exp2(fraction));
    inverse.checked_shr(whole).unwrap_or(0) as u64
}

#[cfg(test)]
mod tests {
    use super::inverse_power;

    #[test]
    fn powers_match_reference_values() {
        // The expected values of 2^32 / x^(h / 100) come from a calculator.
        for (x, hundredths, expected) in [
            (1, 90, 4294967296.000),
            (2, 100, 2147483648.000),
            (3, 100, 1431655765.333),
            (10, 90, 540704347.176),
            (777, 120, 1460342.211),
            (5000, 200, 171.799),
            (100000, 50, 13581879.131),
        ] {
            let actual = inverse_power(x, hundredths) as f64;
            let expected: f64 = expected;
            assert!(
                (expected - actual).abs() <= expected * 1e-7 + 1.0,
                "{x}^{hundredths}: {expected} and {actual}"
            );
        }
    }

    #[test]
    fn a_base_of_one_or_an_exponent_of_zero_gives_one() {
        assert_eq!((inverse_power(1, 100), inverse_power(77, 0)), (1 << 32, 1 << 32));
    }
}
