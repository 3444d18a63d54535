//! How a run advances: the event loop, its queue and limits, and the record of what happened.

pub mod director_input;
pub mod dispatch;
pub mod engine;
pub mod limits;
pub mod log;
pub mod manual;
pub mod queue;
pub mod record;
pub mod scheduled;
pub mod snapshots;
