//! The searches that `bench.mjs` times, natively and as WebAssembly. The caller owns the clock.

use models::register::{AbdServer, LinkOrder, PaxosServer, RegisterSystem, SingleCopyServer};
use models::two_phase_commit::TwoPhaseCommitModel;
use models::verify;
use search::SearchCounts;

/// Searches the model with this index in `bench.mjs`. Returns `None` if there is no such model.
pub fn search_benchmark(index: u32) -> Option<SearchCounts> {
    Some(match index {
        0 => verify(TwoPhaseCommitModel::new(7)),
        1 => verify(RegisterSystem::<PaxosServer>::new(3, 3, LinkOrder::Unordered)),
        2 => verify(RegisterSystem::<SingleCopyServer>::new(1, 4, LinkOrder::Unordered)),
        3 => verify(RegisterSystem::<AbdServer>::new(3, 2, LinkOrder::Ordered)),
        _ => return None,
    })
}

#[cfg(target_arch = "wasm32")]
#[allow(unsafe_code, reason = "`no_mangle` exports a safe function to JavaScript")]
mod exports {
    /// Packs the counts into one number: 28 bits for `unique`, 28 for `generated` and 8 for `depth`.
    #[unsafe(no_mangle)]
    pub extern "C" fn search_benchmark(index: u32) -> u64 {
        super::search_benchmark(index)
            .map_or(0, |counts| (counts.unique << 36) | (counts.generated << 8) | u64::from(counts.depth))
    }
}
