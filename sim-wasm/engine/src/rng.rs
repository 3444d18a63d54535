//! Connects the `rand` crate to the draws of a [`Chooser`](crate::Chooser), so that its ranges, samples and
//! shuffles are recorded and replayed like every other choice of a run.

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
