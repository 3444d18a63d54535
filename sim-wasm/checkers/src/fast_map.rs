//! The hash map of the checks. Its iteration order doesn't depend on the hash, so findings are deterministic.

use indexmap::IndexMap;
use rustc_hash::FxBuildHasher;

/// A map with a fast hash that iterates in insertion order.
pub(crate) type FastMap<K, V> = IndexMap<K, V, FxBuildHasher>;
