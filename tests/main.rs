//! The tests that need several crates or the whole repository.

#![cfg(test)]

mod architecture;
mod canary;
mod failures;
mod first_release;
mod live;
mod page_layers;
mod setup;
