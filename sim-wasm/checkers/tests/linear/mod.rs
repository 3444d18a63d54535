//! Tests of the `linearizable` and `sequential` checks.

mod fast_path;
mod histories;
mod malformed;
mod objects;
mod search;
