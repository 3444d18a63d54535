//! Request mixes that are modelled on real systems. Tasks depend on the fields of their messages.

pub mod cache;
pub mod election;
pub mod file;
pub mod job;
pub mod lock;
pub mod proxy;
pub mod queue;
pub mod search;
pub mod stream;
