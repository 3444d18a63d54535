//! Tests the search on models whose states are known.

#![cfg(test)]

mod published_counts;
mod reductions;
