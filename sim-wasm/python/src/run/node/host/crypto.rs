//! Exposes the `crypto` crate to programs. It adds per-node random bytes, and charges simulated time for
//! password hashing.

use super::NodeHost;
use crate::interpreter::host::{HostResponse, HostResult, PyError};
use crate::run::arguments::Arguments;
use crate::run::crypto_call::CryptoCall;
use monty_types::MontyObject;

const RANDOM_BYTES_MAX: i64 = 65_536;

impl NodeHost<'_> {
    pub(super) fn crypto(&mut self, primitive: &str, id: u32, arguments: &Arguments<'_>) -> HostResult {
        if primitive == "random_bytes" {
            return Ok(HostResponse::Value(MontyObject::bytes(self.random_bytes(arguments)?)));
        }
        let mut call = CryptoCall::default();
        let output = call.run(primitive, arguments);
        self.charge_bytes(call.bytes);
        match call.duration {
            Some(duration) => self.occupy_core(id, duration, Some(output?)),
            None => output.map(HostResponse::Value),
        }
    }

    /// Returns the next bytes of this incarnation's stream, which is independent of Python's `random` and of
    /// other nodes.
    fn random_bytes(&mut self, arguments: &Arguments<'_>) -> Result<Vec<u8>, PyError> {
        let count =
            arguments.integer_in("count", "count, a number of bytes,", 0..=RANDOM_BYTES_MAX, None)? as usize;
        self.charge_bytes(count);
        let mut output = Vec::with_capacity(count + crypto::HASH_BYTES);
        while output.len() < count {
            let (seed, block) = self.state.random;
            self.state.random.1 += 1;
            let input = [b"netsplit random bytes ".as_slice(), &seed.to_le_bytes(), &block.to_le_bytes()];
            output.extend(crypto::sha256(&input.concat()));
        }
        output.truncate(count);
        Ok(output)
    }
}
