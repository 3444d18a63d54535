//! Random scenarios and random processes for testing the engine. A whole run is a function of one seed, and
//! is the same natively and in WebAssembly.

mod actions;
mod connections;
mod director;
pub mod plan;
mod random_faults;
mod random_plan;
mod random_process;
pub mod run;

pub use director::PlanDirector;
pub use random_process::{RandomProcess, VIOLATION_PREFIX};

/// Unlike `SmallRng`, this generator is the same natively and in WebAssembly. Ranges of `usize` are not, so
/// don't sample them.
type PortableRng = rand_xoshiro::Xoshiro256PlusPlus;

/// The files that processes use.
pub const FILES: [&str; 3] = ["log", "a", "b"];

/// Returns the digest of a seed's run as two big-endian words.
#[must_use]
pub fn digest(seed: u64) -> [u64; 2] {
    let bytes = run::run_plan(&plan::ScenarioPlan::random(seed)).digest.0;
    let (high, low) = bytes.split_at(8);
    [high, low].map(|half| half.iter().fold(0, |word, byte| (word << 8) | u64::from(*byte)))
}

#[allow(unsafe_code, reason = "`no_mangle` exports a safe function to JavaScript")]
mod exports {
    /// Returns word 0 or 1 of [`super::digest`].
    #[unsafe(no_mangle)]
    pub extern "C" fn digest_half(seed: u32, half: u32) -> u64 {
        super::digest(u64::from(seed))[(half & 1) as usize]
    }
}
