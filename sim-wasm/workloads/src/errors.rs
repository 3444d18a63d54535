//! Maelstrom's error codes. A definite error means that the operation had no effect. After an indefinite
//! error, it may or may not have taken effect.

pub const TIMEOUT: i64 = 0;

/// Netsplit's own code for a response that does not match its schema. Codes from 1000 on are reserved for
/// custom use and are indefinite.
pub const MALFORMED_RESPONSE: i64 = 1_000;

/// An error code of Maelstrom's protocol.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct ErrorCode {
    /// The value of `code` in an error response.
    pub code: i64,
    pub name: &'static str,
    /// Whether the operation definitely had no effect.
    pub is_definite: bool,
    /// Whether sending the same request again may succeed.
    pub is_retryable: bool,
}

/// All codes that Maelstrom defines.
pub const ERRORS: [ErrorCode; 11] = [
    error(TIMEOUT, "timeout", false, true),
    error(1, "node-not-found", true, true),
    error(10, "not-supported", true, false),
    error(11, "temporarily-unavailable", true, true),
    error(12, "malformed-request", true, false),
    error(13, "crash", false, true),
    error(14, "abort", true, true),
    error(20, "key-does-not-exist", true, false),
    error(21, "key-already-exists", true, false),
    error(22, "precondition-failed", true, false),
    error(30, "txn-conflict", true, true),
];

const fn error(code: i64, name: &'static str, is_definite: bool, is_retryable: bool) -> ErrorCode {
    ErrorCode { code, name, is_definite, is_retryable }
}

/// The refusals of real systems that some tracks use: ZooKeeper's API errors and its `BadArguments`, the TLS alerts
/// about certificates and handshakes, and HTTP's client errors.
const fn is_known_refusal(code: i64) -> bool {
    matches!(code, -112..=-101 | -125 | -8 | 42..=51 | 400..=499)
}

/// Returns whether the operation definitely had no effect. Unknown codes are indefinite.
#[must_use]
pub fn is_definite(code: i64) -> bool {
    is_known_refusal(code) || is_definite_in_maelstrom(code)
}

pub fn is_definite_in_maelstrom(code: i64) -> bool {
    ERRORS.iter().any(|error| error.code == code && error.is_definite)
}

/// Returns whether sending the same request again may succeed.
#[must_use]
pub fn is_retryable(code: i64) -> bool {
    ERRORS.iter().any(|error| error.code == code && error.is_retryable)
}

#[cfg(test)]
mod tests {
    use super::{is_definite, is_retryable};

    #[test]
    fn timeouts_crashes_and_unknown_codes_are_indefinite() {
        let indefinite: Vec<i64> = (0..31).filter(|code| !is_definite(*code)).collect();
        let definite = [1, 10, 11, 12, 14, 20, 21, 22, 30];
        assert_eq!(indefinite, (0..31).filter(|code| !definite.contains(code)).collect::<Vec<_>>());
        assert!(!is_definite(1_000));
    }

    #[test]
    fn a_refusal_of_a_real_system_is_definite_but_a_lost_connection_is_not() {
        assert_eq!([-111, 48, 403].map(is_definite), [true; 3]);
        assert_eq!([-4, 500, 503].map(is_definite), [false; 3]);
    }

    #[test]
    fn a_failed_precondition_is_not_retryable() {
        assert!(is_retryable(11) && !is_retryable(22));
    }
}
