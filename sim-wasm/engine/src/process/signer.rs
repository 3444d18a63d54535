//! Ideal signatures: only the owner can sign, and every process can verify. They need no real cryptography,
//! because simulated programs can't read the key.

use siphasher::sip::SipHasher13;
use std::hash::Hasher;
use trace::ProcessId;

/// Creates and verifies the signatures of one run.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Signer {
    key: u64,
}

impl Signer {
    pub(crate) const fn new(key: u64) -> Self {
        Self { key }
    }

    #[must_use]
    pub fn sign(self, process: ProcessId, text: &str) -> u64 {
        let mut hasher = SipHasher13::new_with_keys(self.key, u64::from(process.0));
        hasher.write(text.as_bytes());
        hasher.finish()
    }

    #[must_use]
    pub fn verify(self, process: ProcessId, text: &str, signature: u64) -> bool {
        self.sign(process, text) == signature
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_signature_is_valid_only_for_its_process_and_text() {
        let signer = Signer::new(7);
        let signature = signer.sign(ProcessId(1), "yes");
        assert!(signer.verify(ProcessId(1), "yes", signature));
        assert!(!signer.verify(ProcessId(2), "yes", signature));
        assert!(!signer.verify(ProcessId(1), "no", signature));
        assert!(!Signer::new(8).verify(ProcessId(1), "yes", signature));
    }
}
