//! Four protocols as models for the `search` crate. They have the same states, transitions and properties as
//! the examples of Stateright 0.31, so its counts test the search and its speed is a baseline (`benches/search`).
//!
//! Architecture Invariant: only tests and benchmarks use this crate.

pub mod register;
pub mod two_phase_commit;

use search::{Model, PropertyKind, Search, SearchCounts, SearchOptions, SearchStatus};

/// A browser searches in slices of about this many states. Returning between slices also lets a WebAssembly
/// runtime switch to its optimised code.
const SLICE_STATES: u64 = 4_096;

/// Searches all states without reductions. Panics at a violation, and if an example is missing.
pub fn verify<M: Model>((model, initial): (M, M::State)) -> SearchCounts {
    let options = SearchOptions { sleep_sets: false, symmetry: false, ..SearchOptions::default() };
    let mut search = Search::new(model, initial, options);
    while search.run(SLICE_STATES) == SearchStatus::Running {}
    assert_eq!(search.run(0), SearchStatus::Complete);
    for (property, kind) in search.model().properties().into_iter().enumerate() {
        let has_discovery = search.discovery(property).is_some();
        assert_eq!(has_discovery, kind == PropertyKind::Sometimes, "property {property}");
    }
    search.counts()
}
