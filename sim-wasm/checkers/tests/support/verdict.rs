//! Reduces a verdict to the form in which reference models return theirs.

use checkers::Verdict;

/// Returns whether a check passed, or `None` if the verdict is unknown.
pub const fn has_passed(verdict: &Verdict) -> Option<bool> {
    match verdict {
        Verdict::Pass => Some(true),
        Verdict::Fail(_) => Some(false),
        Verdict::Unknown { .. } => None,
    }
}
