//! How a run advances, and what it leaves behind.
//!
//! - `engine` is the event loop, and `director_input` is what it tells the director. In a `manual` run, the caller
//!   chooses each event instead.
//! - `queue` orders the `scheduled` events, and `dispatch` handles them within the `limits`.
//! - `record` writes the trace into the `log`.
//! - `invariants` checks that all parts of a world agree.

pub mod director_input;
pub mod dispatch;
pub mod engine;
pub mod invariants;
pub mod limits;
pub mod log;
pub mod manual;
pub mod queue;
pub mod record;
pub mod scheduled;
