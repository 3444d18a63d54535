//! A short hash that identifies a trace or a text.

use crate::{Event, Trace};
use serde::{Deserialize, Serialize};
use sha2::{Digest as _, Sha256};
use std::fmt;

/// The first 16 bytes of the SHA-256 of a trace's postcard encoding. Equal digests mean equal runs,
/// natively and in every browser.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub struct Digest(pub [u8; 16]);

impl Digest {
    /// Returns the first 16 bytes of the SHA-256 of a text, such as a program's source.
    #[must_use]
    pub fn of_text(text: &str) -> Self {
        Self::of_bytes(text.as_bytes())
    }

    #[must_use]
    pub fn of(trace: &Trace) -> Self {
        let bytes =
            postcard::to_allocvec(trace).expect("a trace is plain data, which postcard always encodes");
        Self::of_bytes(&bytes)
    }

    /// Returns the next link of a hash chain, so that a growing trace is hashed only once.
    #[must_use]
    pub fn chained(previous: Option<&Self>, events: &[Event]) -> Self {
        let bytes = postcard::to_allocvec(&(previous, events));
        Self::of_bytes(&bytes.expect("events are plain data, which postcard always encodes"))
    }

    #[must_use]
    pub fn of_bytes(bytes: &[u8]) -> Self {
        let hash = Sha256::digest(bytes);
        let mut truncated = [0; 16];
        truncated.copy_from_slice(&hash[..16]);
        Self(truncated)
    }
}

impl fmt::Display for Digest {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        self.0.iter().try_for_each(|byte| write!(f, "{byte:02x}"))
    }
}
