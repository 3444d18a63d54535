//! Compares secrets in constant time.

use subtle::ConstantTimeEq;

/// Compares two byte strings. The running time reveals only their lengths, while `==` also reveals the
/// position of the first difference.
#[must_use]
pub fn equal(a: &[u8], b: &[u8]) -> bool {
    a.ct_eq(b).into()
}
